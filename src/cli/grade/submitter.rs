//! Tells who submitted a file, from the name that a course system gives it in its download.

/// The course systems whose downloads are recognised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CourseSystem {
    Moodle,
    Canvas,
    Blackboard,
}

/// A student as a course system knows them.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Submitter {
    pub(super) system: CourseSystem,
    /// Moodle's participant number, Canvas's user id or Blackboard's user name.
    pub(super) id: String,
    pub(super) name: String,
}

impl Submitter {
    /// The submitter named by the outermost part of a path that names one. Students choose the parts below it.
    pub(super) fn of(path: &str) -> Option<Self> {
        let (system, id, name) = path
            .split(['/', '\\'])
            .find_map(|part| moodle(part).or_else(|| blackboard(part)).or_else(|| canvas(part)))?;
        Some(Self { system, id: id.to_owned(), name: name.to_owned() })
    }
}

type Match<'a> = Option<(CourseSystem, &'a str, &'a str)>;

/// Whether the text is one or more ASCII digits.
fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// `Full Name_PARTICIPANT_assignsubmission_…`
fn moodle(part: &str) -> Match<'_> {
    let (name, id) = part.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
    is_number(id).then_some((CourseSystem::Moodle, id, name))
}

/// `lastfirst_USER_FILE_…` or `lastfirst_USER_text.html`, with `LATE_` before the user if it was late.
fn canvas(part: &str) -> Match<'_> {
    let (name, rest) = part.split_once('_')?;
    let (id, rest) = rest.strip_prefix("LATE_").unwrap_or(rest).split_once('_')?;
    // A date in a file's name, as in `sam_2027_01_15.txt`, has a shorter number there.
    let is_upload = rest.split_once('_').is_some_and(|(file, _)| is_number(file) && file.len() > 2);
    let is_name = !name.is_empty() && name.chars().all(|letter| letter.is_alphanumeric() && !letter.is_uppercase());
    (is_name && is_number(id) && (is_upload || ["text.html", "link.html"].contains(&rest))).then_some((
        CourseSystem::Canvas,
        id,
        name,
    ))
}

/// `Assignment_USER_attempt_2027-01-15-09-30-00…`
fn blackboard(part: &str) -> Match<'_> {
    let id = split_blackboard(part)?.0.rsplit_once('_')?.1;
    Some((CourseSystem::Blackboard, id, id))
}

/// What comes before and after the time of the attempt in a name from Blackboard.
fn split_blackboard(part: &str) -> Option<(&str, &str)> {
    let (before, after) = part.rsplit_once("_attempt_")?;
    let (time, rest) = after.split_at_checked("2027-01-15-09-30-00".len())?;
    (time.split('-').filter(|it| is_number(it)).count() == 6).then_some((before, rest))
}

/// Whether a file is the receipt that Blackboard adds to each submission.
pub(super) fn is_receipt(path: &str) -> bool {
    split_blackboard(path).is_some_and(|(_, rest)| rest == ".txt")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_names_that_course_systems_give_have_a_submitter() {
        for (path, id) in [
            ("a.zip/Sam Lee_512_assignsubmission_file/leesam_7_123_hw.txt", Some("512")),
            ("Sam Lee_512_assignsubmission_onlinetext_onlinetext.html", Some("512")),
            ("in\\leesam_LATE_77_90210_hw.txt", Some("77")),
            ("leesam_77_text.html", Some("77")),
            ("Week_3_slee_attempt_2027-01-15-09-30-00_hw.txt", Some("slee")),
            ("sam_2027_01_15.txt", None),
            ("anon_x1Yz2_90210_hw.txt", None),
            ("my_second_attempt_at_this_homework_file.txt", None),
        ] {
            assert_eq!(Submitter::of(path).map(|it| it.id).as_deref(), id, "{path}");
        }
    }
}
