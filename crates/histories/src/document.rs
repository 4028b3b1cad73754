//! A finding as a document of its own: plain text, an image, or a page without scripts.

use crate::finding::{Finding, Mark, Order, Step, capitalise};
use crate::picture::minimap::{self, Minimap};
use crate::picture::{self, Colour, Framing, Palette, Picture, Scene, Svg, Text, escape, text_width};
use crate::timeline::{Edit, Timeline};
use crate::{PagePart, Remark};

/// The room for the picture, as on the page.
const PICTURE_SIZE: (f64, f64) = (872.0, 460.0);

const MARGIN: f64 = 24.0;

const STYLE: &str = "body{max-width:920px;margin:24px auto;padding:0 16px;background:#fff;color:#111827;font:15px/1.5 system-ui,sans-serif}\
    h1{margin:0;font-size:24px}h2{font-size:17px}p,small{color:#475569}li{margin:6px 0}small{display:block}\
    figure{margin:16px 0;overflow-x:auto}.sheet{border:1px solid #d5dae2;border-radius:20px}";

/// Steps as lines of text, each with its number and its place in the file.
pub(crate) fn numbered(steps: &[Step]) -> impl Iterator<Item = String> {
    (1..).zip(steps).map(|(number, step): (usize, _)| match step.lines.strip_prefix('L') {
        Some(rest) => format!("{number}. {} (l{rest})", step.text),
        None => format!("{number}. {}", step.text),
    })
}

/// The steps of a finding, which for a valid order are those of the bars that the picture has `numbered`.
pub fn steps(timeline: &Timeline, finding: &Finding, numbered: &[usize]) -> Vec<Step> {
    let step = |bar: &usize| Step { text: Order::sentence(timeline, *bar), lines: String::new(), mark: Mark::On(*bar) };
    if finding.order.is_some() { numbered.iter().map(step).collect() } else { finding.steps.clone() }
}

/// What a finding says after its steps. Of a valid order, the picture may have only a part.
pub fn closing(timeline: &Timeline, finding: &Finding, drawn: &[usize], numbered: &[usize]) -> String {
    let Some(order) = &finding.order else { return finding.closing.clone() };
    let part = match () {
        () if numbered.is_empty() && !drawn.is_empty() => "Too many operations are in view to number them. ",
        () if drawn.len() < timeline.bars.len() => "These are only the operations in view. ",
        () => "",
    };
    let is_skipped = |bar: &usize| order.points[*bar].is_none();
    let skipped = if drawn.iter().any(is_skipped) { " A bar without a number has no effect in this one." } else { "" };
    format!("{part}{}{skipped}", finding.closing)
}

fn note_text(note: &Remark) -> String {
    let part = |part: PagePart| match part {
        PagePart::Words(words) => words.to_owned(),
        PagePart::Button(adjustment) => adjustment.flag(),
    };
    capitalise(&note.on_page().map(part).collect::<String>())
}

pub struct Document<'d> {
    timeline: &'d Timeline,
    finding: &'d Finding,
    picture: Picture,
    minimap: Option<String>,
    /// The file's name and size.
    source: String,
    steps: Vec<Step>,
    closing: String,
}

impl<'d> Document<'d> {
    /// The document of a finding, with the operations in `framing`, or else with those that are shown first.
    pub fn new(timeline: &'d Timeline, finding: &'d Finding, framing: Option<&Framing>, edits: &[Edit]) -> Self {
        let first = Framing::of(timeline, Some(finding), edits, PICTURE_SIZE.0, false);
        let framing = framing.unwrap_or(&first);
        let (size, palette) = (PICTURE_SIZE, Palette::File);
        let picture = picture::draw(&Scene {
            timeline,
            finding: Some(finding),
            framing,
            edits,
            selected: None,
            size,
            palette,
            is_preview: false,
        });
        let violation = finding.wrong.map(|bar| timeline.bar(bar, edits).end);
        let minimap = || Minimap::new(timeline, size.0).draw(timeline, Some(framing.scale.span()), violation, palette);
        Self {
            timeline,
            finding,
            minimap: (timeline.bars.len() >= minimap::OPERATIONS_MIN).then(minimap),
            source: format!("{}{}: {}", timeline.name, if edits.is_empty() { "" } else { ", edited" }, timeline.size()),
            steps: steps(timeline, finding, &picture.numbered),
            closing: closing(timeline, finding, &picture.bars, &picture.numbered),
            picture,
        }
    }

    pub fn text(&self) -> String {
        let Finding { headline, summary, heading, notes, .. } = self.finding;
        let opening = [headline.clone(), summary.clone(), self.source.clone(), String::new(), format!("{heading}:")];
        let notes = notes.iter().map(|note| format!("Note: {}", note_text(note)));
        let lines = opening.into_iter().chain(numbered(&self.steps)).chain([self.closing.clone()]).chain(notes);
        lines.map(|line| line + "\n").collect()
    }

    pub fn html(&self) -> String {
        let [title, headline, summary, heading, source, closing] = [
            &self.timeline.name,
            &self.finding.headline,
            &self.finding.summary,
            &self.finding.heading,
            &self.source,
            &self.closing,
        ]
        .map(|text| escape(text));
        let step = |step: &Step| format!("<li>{}<small>{}</small></li>\n", escape(&step.text), escape(&step.lines));
        let steps: String = self.steps.iter().map(step).collect();
        let notes: String =
            self.finding.notes.iter().map(|it| format!("<p>Note: {}</p>\n", escape(&note_text(it)))).collect();
        let (picture, minimap) = (&self.picture.svg, self.minimap.as_deref().unwrap_or_default());
        format!(
            "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{title}: {headline}</title>\n\
             <style>{STYLE}</style>\n<h1>{headline}</h1>\n<p>{summary}</p>\n<figure class=\"sheet\">{picture}</figure>\n\
             <figure>{minimap}</figure>\n<h2>{heading}</h2>\n<ol>\n{steps}</ol>\n<p>{closing}</p>\n{notes}<p>{source}</p>\n</html>\n"
        )
    }

    /// The headline, the picture and the steps as one image.
    pub fn svg(&self) -> String {
        let width = self.picture.size.0 + 2.0 * MARGIN;
        let mut sheet = Sheet { svg: Svg::new(Palette::File), width, y: MARGIN };
        let paper = sheet.svg.colour(Colour::CARD);
        sheet.svg.add(format_args!(r#"<rect width="100%" height="100%" fill="{paper}"/>"#));
        sheet.paragraph(&self.finding.headline, 24.0, true);
        sheet.paragraph(&self.finding.summary, 14.0, false);
        sheet.image(&self.picture.svg, self.picture.size.1);
        self.minimap.iter().for_each(|svg| sheet.image(svg, minimap::HEIGHT + 12.0));
        sheet.paragraph(&self.finding.heading, 15.0, true);
        for line in numbered(&self.steps).chain([self.closing.clone(), self.source.clone()]) {
            sheet.paragraph(&line, 13.0, false);
        }
        sheet.svg.finish((width, sheet.y + MARGIN), &self.finding.headline) + "\n"
    }
}

/// An image that is filled from the top.
struct Sheet {
    svg: Svg,
    width: f64,
    y: f64,
}

impl Sheet {
    fn image(&mut self, svg: &str, height: f64) {
        self.svg.add(format_args!(r#"<g transform="translate({MARGIN} {:.0})">{svg}</g>"#, self.y));
        self.y += height;
    }

    /// SVG doesn't wrap text, so this does.
    fn paragraph(&mut self, text: &str, size: f64, is_bold: bool) {
        let room = (self.width - 2.0 * MARGIN) / if is_bold { 1.1 } else { 1.0 };
        let mut lines = vec![String::new()];
        for word in text.split_inclusive(' ') {
            match lines.last_mut().filter(|line| text_width(line, size) + text_width(word, size) <= room) {
                Some(line) => *line += word,
                None => lines.push(word.to_owned()),
            }
        }
        for line in lines {
            let (plain, bold) = if is_bold { ("", &*line) } else { (&*line, "") };
            self.svg.text(
                (MARGIN, self.y + size * 0.75),
                Text { size, colour: Colour::INK, anchor: "start" },
                plain,
                bold,
            );
            self.y += size * 1.5;
        }
        self.y += 4.0;
    }
}
