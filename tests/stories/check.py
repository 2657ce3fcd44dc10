"""Compares what chibo states about a session with its story."""

from collections import Counter
from datetime import datetime
from typing import Any

from server.base.texts import in_wording
from server.oversight.desk.figures import compute_figures
from server.oversight.verdict.record_points import record_grounds
from server.session.record.record import SessionRecord
from server.verify.answers import Outside
from tests.server.verify.answering import answers
from tests.stories.reading import read_minutes, read_report
from tests.stories.story import VIETNAM, Story
from tests.stories.truth import Facts, Truth
from tests.support.meeting import Meeting
from tests.support.sealed import sealed_texts

Differences = dict[str, dict[str, Any]]
# The minutes list these under their items, so a return to an item changes their order.
BY_ITEM = {
    *("speeches", "speeches of guests"),
    *("results", "other ballots", "present at openings", "void"),
}


def compare(story: Story, **sources: Facts) -> Differences:
    """Returns each wrong statement under "source: fact". Sets keep only what differs."""
    truth, found = Truth(story).facts(), {}
    for source, facts in sources.items():
        for fact, stated in facts.items():
            true = truth[fact]
            if source == "minutes" and fact in BY_ITEM:
                stated, true = sorted(stated), sorted(true)
            if stated != true:
                if isinstance(true, set):
                    stated, true = stated - true, true - stated
                found[f"{source}: {fact}"] = {"stated": stated, "true": true}
    return found


def _local(time: str) -> str:
    return f"{datetime.fromisoformat(time).astimezone(VIETNAM):%H giờ %M ngày %d/%m/%Y}"


def read_figures(session: dict[str, Any]) -> Facts:
    figures = session["figures"]
    return {
        "attendance": f"{figures['attended']}/{figures['expected']}",
        "partly present": figures["partly_present"],
        "length": figures["minutes"],
        "speakers": figures["speakers"],
        "opened": _local(session["opened_at"]),
        "month": session["month"],
    }


def differences(story: Story, m: Meeting) -> Differences:
    with in_wording(m.state.convened.wording):
        minutes, report = sealed_texts(m)
    stored = compute_figures(m.state).model_dump(mode="json")
    figures = read_figures(stored) | {
        "ended": _local(stored["ended_at"]),
        "excused": stored["excused"],
        "unexcused": len(stored["unexcused"]),
        "approved": m.state.stage == "closed",
    }
    return compare(
        story, minutes=read_minutes(minutes), report=read_report(report), figures=figures
    )


def verdict_differences(story: Story, m: Meeting) -> Differences:
    """Compares the officer's points with the breaches of the story."""
    record, truth = SessionRecord(m.state), Truth(story)
    points = answers(m, Outside(grounds=list(record_grounds(record)), asked=True), []).points
    first = Counter(point.key for point in points if point.question == "lawful")
    voids = {story.time(vote.end): vote for vote in story.votes if vote.void}
    voided = [point for point in points if "void" in point.params]
    founded = [p for p in voided if p.at in voids and truth.voiding_mattered(voids[p.at])]
    doubts = (p.key for p in points if p.tone in ("doubt", "bad") and p not in founded)
    compared = "session.short", "votes.put_out", "session.eligibility_contradicted"
    stated = {
        "half could come together": first["session.eligibility_contradicted"],
        "too short": first["session.short"],
        "unfinished": first["session.abandoned"] + first["session.adjourned"],
        "voided": len(voided),
        "removal decided": "votes.put_out" in first,
        "times without a quorum": first["record.no_quorum"],
        "fewest above the quorum": record.lowest_count.present - record.lowest_count.needed,
        "other doubts": [key for key in doubts if key not in compared],
    }
    return compare(story, verdict=stated)
