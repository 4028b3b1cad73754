//! Rules about the headline: it is true of the samples, and agrees with the figures and the verdict beside it.

use netsplit_load::NodeSample;
use netsplit_view::stage::mechanisms::Tone;

use super::page::{Checks, Page, numbers, shows};

pub(super) fn check(page: &Page, checks: &mut Checks) {
    let headline = std::slice::from_ref(&page.narration.headline);
    let has_node = |is_wanted: fn(&NodeSample) -> bool| page.sample().nodes().any(is_wanted);
    let is_green = page.summary.tone == Tone::Ok;
    let (failed, served) = (page.failures("last second"), page.count("last second", |it| it.succeeded));
    check_keeping_up(page, checks);
    checks.texts(headline, "oodput is zero", |_| {
        served == 0.0 && page.figure("Goodput").is_none_or(|it| it == 0.0) && !is_green
    });
    checks.texts(headline, "is still zero", |_| served == 0.0 && page.figure("Goodput") == Some(0.0) && !is_green);
    checks.texts(headline, "Goodput is #/s", |it| page.figure("Goodput") == Some(it[0]));
    checks.texts(headline, "stalled", |_| has_node(|node| node.is_stalled) && !is_green);
    checks.texts(headline, "is partitioned", |_| has_node(|node| node.cut_links != 0) && !is_green);
    checks.texts(headline, "no leader", |_| page.sample().shards.iter().any(|it| it.leader.is_none()) && !is_green);
    checks.texts(headline, "n# is down", |it| {
        page.sample().shards.iter().any(|shard| shard.nodes[it[0] as usize - 1].role.is_none())
    });
    checks.texts(headline, "sheds load", |_| page.count("last second", |it| it.shed) > 0.0 && !is_green);
    checks.texts(headline, "can expect to wait", |_| has_node(|node| node.queued >= 30) && !is_green);
    checks.texts(headline, "Most calls time out", |_| failed > served && !is_green);
    checks.texts(headline, "#% of clients", |it| {
        page.figure("Clients affected").is_none_or(|figure| figure == it[0]) && !is_green
    });
    checks.texts(headline, "# calls/s is over capacity", |it| {
        let capacity = numbers(&page.narration.detail, "capacity is # calls/s");
        it[0] == f64::from(page.moment.settings.rate) && capacity.is_some_and(|limit| limit[0] < it[0]) && !is_green
    });
    checks.texts(headline, "#% of requests failed in the last second", |it| {
        let all = page.window("last second").unwrap_or_default().iter().map(|sample| sample.shards[0].counts);
        let (bad, good) = all.fold((0, 0), |(bad, good), it| (bad + it.rejected + it.timed_out, good + it.succeeded));
        shows(it[0], 100.0 * f64::from(bad) / f64::from(bad + good)) && !is_green
    });
    checks.texts(headline, " failed in the last ", |_| !is_green);
    checks.texts(headline, "# calls failed in the last", |it| it[0] == page.failures(&headline[0]));
    check_totals(page, checks);
}

/// A headline may say that the system keeps up only if nothing on the page says otherwise.
fn check_keeping_up(page: &Page, checks: &mut Checks) {
    let headline = &page.narration.headline;
    if !headline.contains("keep up") && !headline.contains("keeps up") {
        return;
    }
    let evidence = || format!("{:?}, “{}”, {:?}", page.summary, page.note, page.stage);
    let is_calm = matches!(page.summary.tone, Tone::Ok | Tone::Plain);
    checks.expect(
        "what keeps up has a calm verdict and no failures",
        is_calm && page.failures("last second") == 0.0,
        evidence,
    );
    let alarms = ["Partitioned", "Stalled", "Overloaded", "Hot:", "Failing", "Backed up"];
    let has_alarm = page.stage.iter().any(|text| alarms.iter().any(|alarm| text.starts_with(alarm)));
    checks.expect("what keeps up has no alarm on the stage", !has_alarm, evidence);
    let rate = f64::from(page.moment.settings.rate);
    if let Some(capacity) = numbers(&page.note, "capacity is # ").or_else(|| numbers(&page.note, "capacity of #")) {
        checks.expect("what keeps up is within its capacity", rate <= capacity[0], evidence);
    }
    checks.texts(std::slice::from_ref(headline), "up with # calls/s", |it| it[0] == rate);
}

/// Headlines that count something.
fn check_totals(page: &Page, checks: &mut Checks) {
    let (headline, so_far) = (std::slice::from_ref(&page.narration.headline), |of| page.count("so far", of));
    checks.texts(headline, "Of # calls, # got through", |it| {
        it[0] == so_far(|it| it.calls) && Some(it[1]) == page.figure("Calls served") && it[1] <= it[0]
    });
    checks.texts(headline, "through and # failed", |it| Some(it[0]) == page.figure("Failed"));
    checks.texts(headline, "caused # election", |it| it[0] == so_far(|it| it.elections));
    checks.texts(headline, "# reads returned stale data", |it| it[0] == so_far(|it| it.stale_reads));
    checks.texts(headline, "# jobs expired", |it| it[0] == so_far(|it| it.expired_jobs));
    checks.texts(headline, "# jobs are waiting", |it| it[0] == f64::from(page.sample().gauges.backlog));
    checks.texts(headline, "The median is # ", |it| page.figure("Median") == Some(it[0]));
    checks.texts(headline, "and p99 is # ", |it| page.figure("p99") == Some(it[0]));
}
