//! A course system's download is graded as it comes, every file is accounted for, and the grades can be imported.

use std::fs;
use std::path::Path;
use std::process::Output;

use netsplit_session::session::homework::{Homework, HomeworkFile};

use super::{GOAL, archive, honest, rows_of};
use crate::cli::{err, folder, netsplit, out, run};

fn grade(folder: &Path, arguments: &[&str]) -> Output {
    netsplit(&["grade"]).args(arguments).current_dir(folder).output().expect("the program can be called")
}

fn write_all(folder: &Path, files: &[(&str, &[u8])]) {
    for (name, bytes) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder can be made");
        fs::write(path, bytes).expect("a file can be written");
    }
}

/// The lines of the gradebook for a ZIP file with these files, and the program's output.
fn gradebook(test: &str, files: &[(&str, &[u8])]) -> (Vec<String>, Output) {
    let folder = folder(test);
    write_all(&folder, &[("in.zip", &archive(files))]);
    let output = grade(&folder, &["in.zip", "--out", "grades.csv"]);
    let text = fs::read_to_string(folder.join("grades.csv")).unwrap_or_else(|_| panic!("{}", err(&output)));
    let text = text.strip_prefix('\u{feff}').expect("Excel needs the byte order mark");
    (text.split_terminator("\r\n").map(str::to_owned).collect(), output)
}

/// Homework without a solved goal, so that it resembles no other.
fn without_goal(name: &str, ms: u32) -> String {
    let mut homework = honest(name, ms);
    homework.work_mut(GOAL).actions = None;
    homework.to_file()
}

#[test]
fn a_download_and_its_unpacked_folder_account_for_every_file() {
    let (ada, ben, cy) = (honest("Ada", 1).to_file(), honest("Ben", 2).to_file(), honest("Cy", 3).to_file());
    let zipped = archive(&[("hw/cy.txt", cy.as_bytes()), ("__MACOSX/hw/._cy.txt", b"\0\x05\x16\x07")]);
    let files: [(&str, &[u8]); 8] = [
        ("Ada L_11_assignsubmission_file/a/b/c/homework", ada.as_bytes()),
        ("Ada L_11_assignsubmission_file/._homework.txt", b"\0\x05\x16\x07"),
        ("Ada L_11_assignsubmission_file/notes.txt", b"It was fun."),
        ("Ada L_11_assignsubmission_onlinetext/onlinetext.html", ada.as_bytes()),
        ("Ben M_12_assignsubmission_file/ben.txt", ben.as_bytes()),
        ("Cy N_13_assignsubmission_file/work.zip", &zipped),
        ("Di O_14_assignsubmission_file/di.pdf", b"%PDF-1.7"),
        ("roster.csv", b"name\n"),
    ];
    let folder = folder("download");
    write_all(&folder.join("in"), &files);
    write_all(&folder, &[("in.zip", &archive(&files))]);
    for source in ["in", "in.zip"] {
        let output = grade(&folder, &[source, "--csv"]);
        let rows = rows_of(&output.stdout);
        let seen: Vec<_> = rows.iter().map(|row| (row["name"].as_str(), row["flags"].as_str())).collect();
        let unread = "not graded: only text, HTML, RTF, DOCX, ODT and ZIP files can be read";
        assert_eq!(seen, [("Ada", ""), ("Ada", ""), ("Ben", ""), ("Cy", ""), ("", unread)]);
        let table = grade(&folder, &[source]);
        for skipped in ["._homework.txt: a system file", "notes.txt: it is not", "._cy.txt: a system", "roster.csv: "] {
            assert!(err(&output).contains(skipped) && out(&table).contains(skipped), "{skipped}: {}", err(&output));
        }
        assert!(out(&table).contains("points by step: cut-off 4/4, predict-without 4/4, predict-two 0/4"));
        assert!(out(&table).ends_with("Files: 5. Flagged with !: 1. Skipped: 4.\n"), "{}", out(&table));
    }
}

#[test]
fn receipts_from_blackboard_are_skipped_unless_they_hold_the_homework() {
    let pasted =
        format!("Name: Ben M (bm2)\nAssignment: W3\n\nSubmission Field:\n{}\nComments:", without_goal("Ben", 2));
    let (lines, output) = gradebook(
        "blackboard",
        &[
            ("W3_al1_attempt_2027-01-15-09-30-00.txt", b"Name: Ada L (al1)\nAssignment: W3\n"),
            ("W3_al1_attempt_2027-01-15-09-30-00_ada.txt", honest("Ada", 1).to_file().as_bytes()),
            ("W3_bm2_attempt_2027-01-15-10-00-00.txt", pasted.as_bytes()),
        ],
    );
    assert_eq!(lines[1..], ["Ada,al1,,2,1,1,0,,", "Ben,bm2,,1,0,1,0,,"]);
    assert!(out(&output).contains("Blackboard's receipt") && output.status.success(), "{}", out(&output));
}

#[test]
fn grades_from_moodle_become_its_grading_worksheet() {
    let written = [("why".to_owned(), "=SUM(A1), a\n\"quorum\"".to_owned())].into();
    let zoe = HomeworkFile { homework: honest("Zoë", 1), written }.to_text();
    let (lines, _) = gradebook(
        "moodle",
        &[
            ("Zoë M_11_assignsubmission_file/zoe.txt", zoe.as_bytes()),
            ("Di O_14_assignsubmission_file/empty.txt", b""),
            ("Sam Lee_12_assignsubmission_file/sam.txt", without_goal("Sam", 2).as_bytes()),
            ("Sam Roy_13_assignsubmission_file/sam.txt", without_goal("Sam", 3).as_bytes()),
        ],
    );
    let expected = [
        "Identifier,Full name,Grade,Maximum Grade,Last modified (grade),cut-off,predict-without,predict-two,why,Flags and remarks",
        "Participant 14,Di O,,3,,,,,,not graded: it is not a homework file",
        "Participant 12,Sam,1,3,,0,1,0,,\"another student has the same name",
        "Participant 13,Sam,1,3,,0,1,0,,\"another student has the same name",
        "Participant 11,Zoë,2,3,,1,1,0,\"'=SUM(A1), a \"\"quorum\"\"\",",
    ];
    assert!(lines.len() == 5 && lines.iter().zip(expected).all(|(line, start)| line.starts_with(start)), "{lines:#?}");
}

#[test]
fn grades_from_canvas_become_its_gradebook_with_one_row_for_each_student() {
    let (lines, output) = gradebook(
        "canvas",
        &[
            ("lada_LATE_71_9001_early.txt", without_goal("Ada", 1).as_bytes()),
            ("lada_LATE_71_9002_final.txt", honest("Ada", 9_000).to_file().as_bytes()),
            ("mben_72_text.html", without_goal("Points Possible", 2).as_bytes()),
            ("ncy_73_9003_own.txt", without_goal("Cy", 3).as_bytes()),
            ("ncy_73_9004_other.txt", without_goal("Di", 4).as_bytes()),
        ],
    );
    let expected = [
        "Student,ID,Section,log-replication total,cut-off,predict-without,predict-two,why,Flags and remarks",
        "Points Possible,,,3,(read only),(read only),(read only),(read only),(read only)",
        "Ada,71,,2,1,1,0,,handed in twice: also in in.zip/lada_LATE_71_9001_early.txt",
        "Cy,,,1,0,1,0,,",
        "Di,,,1,0,1,0,,",
        "points possible,72,,1,0,1,0,,",
    ];
    assert_eq!(lines, expected);
    assert!(err(&output).contains("warning: Cy has no id"), "{}", err(&output));
}

#[test]
fn a_gradebook_is_for_one_lesson() {
    let other = Homework::new(&netsplit_test_assets::lesson("the-cut"), "Ben").expect("it has a name").to_file();
    let folder = folder("two-lessons");
    write_all(&folder, &[("a.txt", honest("Ada", 1).to_file().as_bytes()), ("b.txt", other.as_bytes())]);
    let both = grade(&folder, &["*.txt", "--out", "grades.csv"]);
    assert!(err(&both).contains("log-replication (1), the-cut (1)") && !folder.join("grades.csv").exists());
    assert_eq!(both.status.code(), Some(2));
    let one = grade(&folder, &["*.txt", "--out", "-", "--only", "log-replication"]);
    assert_eq!(out(&one).lines().skip(1).collect::<Vec<_>>(), ["Ada,,,2,1,1,0,,"]);
    assert_eq!(err(&one), "skipped b.txt: it is for the lesson the-cut\n");
}

#[test]
fn an_oversized_upload_costs_only_its_own_grade() {
    let zeros = vec![0; (16 << 20) + 1];
    let names: Vec<String> = (0..300).map(|number| format!("{number}.dat")).collect();
    let many = archive(&names.iter().map(|name| (name.as_str(), &b""[..])).collect::<Vec<_>>());
    let heavy = archive(&["a", "b", "c", "d"].map(|name| (name, &zeros[..11 << 20])));
    let deep = (0..4).fold(b"x".to_vec(), |inner, _| archive(&[("in.zip", &inner)]));
    let zed = honest("Zed", 1).to_file();
    // An archive can claim any size for a file.
    let mut lying = archive(&[("lying.txt", &zeros)]);
    let directory = lying.windows(4).rposition(|it| it == b"PK\x01\x02").expect("it has a central directory");
    lying[directory + 24..directory + 28].copy_from_slice(&9_u32.to_le_bytes());
    let class = archive(&[
        ("large.txt", &zeros),
        ("many.zip", &many),
        ("heavy.zip", &heavy),
        ("deep.zip", &deep),
        ("lying.zip", &lying),
        ("cut.zip", &many[..100]),
        ("../../zed.txt", zed.as_bytes()),
    ]);
    let folder = folder("oversized");
    write_all(&folder, &[("class.zip", &class)]);
    let rows = rows_of(&grade(&folder, &["class.zip", "--csv"]).stdout);
    assert_eq!((rows[0]["name"].as_str(), rows[0]["alone"].as_str()), ("Zed", "1"));
    let reasons = [
        ("large.txt", "larger than 16 MB"),
        ("many.zip", "only 200 of its 300"),
        ("heavy.zip", "only 3 of its 4"),
        ("deep.zip/in.zip/in.zip", "only 3 deep"),
        ("lying.txt", "not graded"),
        ("cut.zip", "damaged or incomplete"),
    ];
    assert_eq!(rows.len(), reasons.len() + 1, "{rows:#?}");
    for (row, (file, why)) in rows[1..].iter().zip(reasons) {
        assert!(row["file"].ends_with(file) && row["flags"].contains(why), "{row:?}");
    }
    assert_eq!(fs::read_dir(&folder).expect("it is a folder").count(), 1, "nothing is unpacked");
}

#[cfg(unix)]
#[test]
fn a_link_to_a_folder_above_is_named_and_not_followed() {
    let folder = folder("loop");
    write_all(&folder, &[("in/ada.txt", honest("Ada", 1).to_file().as_bytes())]);
    std::os::unix::fs::symlink("..", folder.join("in/up")).expect("a link can be made");
    let output = grade(&folder, &[".", "in/ada.txt"]);
    assert!(out(&output).ends_with("Files: 1. Flagged with !: 0. Skipped: 1.\n"), "{}", out(&output));
}

#[test]
fn a_folder_without_homework_is_an_error_that_names_its_files() {
    let folder = folder("no-homework");
    write_all(&folder, &[("notes.md", b"# Notes")]);
    let output = grade(&folder, &["."]);
    assert!(err(&output).contains("no homework to grade") && err(&output).contains("notes.md"), "{}", err(&output));
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn other_commands_expand_patterns_too() {
    let output = run(&["scenario", "check", "assets/scenarios/first-electio?.toml"]);
    assert!(output.status.success(), "{}", err(&output));
}
