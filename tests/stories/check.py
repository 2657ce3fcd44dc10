"""Compares what chibo states about a session with its story."""

from collections import Counter
from datetime import datetime
from typing import Any

from server.base.texts import in_wording
from server.meeting.rounds.summary import GroupSession, summarise_round
from server.oversight.desk.figures import compute_figures
from server.oversight.verdict.record_points import record_grounds
from server.session.record.record import SessionRecord
from server.verify.answers import Outside
from tests.server.verify.answering import answers
from tests.stories.driver import Played, play
from tests.stories.reading import read_draft, read_minutes, read_report
from tests.stories.reading.rounds import read_summary
from tests.stories.reading.votes import BY_PASSAGE
from tests.stories.story import VIETNAM, Round, Story
from tests.stories.truth import Facts, true_facts
from tests.stories.truth.rounds import round_facts
from tests.stories.truth.verdict import voiding_mattered
from tests.support.meeting import Meeting
from tests.support.sealed import resolution_text, sealed_texts

Differences = dict[str, dict[str, Any]]
# The minutes list these under their items, so a return to an item changes their order.
BY_ITEM = {
    *("presentations", "speeches", "speeches of guests", "reservations", "tasks", "petitions"),
    *(*BY_PASSAGE, "void", "elections"),
}
# The doubts that a story can deserve, by the fact that counts them.
DOUBTS = {
    "half could come together": {"session.eligibility_contradicted"},
    "too short": {"session.short"},
    "removal decided": {"votes.put_out"},
    "hindrance decided": {
        *("votes.hindered", "votes.hindered_in_part"),
        *("votes.closed_early", "session.callers_kept_out"),
    },
    "early vote decided": {"votes.before_time"},
    "recovery decided": {"recoveries.recovered_decided"},
    "not in the summons": {"log_rules.other_majority"},
    "silent roll call": {"media.roll_call"},
    "silent vote": {"media.vote"},
    "silent discussion": {"media.discussion"},
    "no picture": {"media.picture"},
    "earlier sitting lacks media": {"sittings.lacks_media"},
}


def compare(story: Story, **sources: Facts) -> Differences:
    """Returns each wrong statement under "source: fact". Of a collection, only what differs."""
    truth, found = true_facts(story), {}
    for source, facts in sources.items():
        for fact, stated in facts.items():
            true = truth[fact]
            if source == "minutes" and fact in BY_ITEM:
                stated, true = _only_in(stated, true), _only_in(true, stated)
            elif isinstance(true, set):
                stated, true = stated - true, true - stated
            if stated != true:
                found[f"{source}: {fact}"] = {"stated": stated, "true": true}
    return found


def _only_in(rows: list[Any], others: list[Any]) -> list[Any]:
    return list((Counter(rows) - Counter(others)).elements())


def _local(time: str) -> str:
    return f"{datetime.fromisoformat(time).astimezone(VIETNAM):%H giờ %M ngày %d/%m/%Y}"


def read_figures(session: dict[str, Any]) -> Facts:
    figures = session["figures"]
    return {
        "whole attendance": f"{figures['attended']}/{figures['expected']}",
        "whole partly present": figures["partly_present"],
        "whole length": figures["minutes"],
        "speakers": figures["speakers"],
        "opened": _local(session["opened_at"]),
        "month": session["month"],
    }


def differences(story: Story, m: Played) -> Differences:
    with in_wording(m.state.convened.wording):
        minutes, report = sealed_texts(m)
    stored = compute_figures(m.state).model_dump(mode="json")
    figures = read_figures(stored) | {
        "ended": _local(stored["ended_at"]),
        "whole excused": stored["excused"],
        "whole unexcused": len(stored["unexcused"]),
        "undiscussed": [str(label) for _, label, _ in stored["undiscussed"]],
        "approved": m.state.stage == "closed",
    }
    is_resolved = any(draft.adopted_by for draft in m.state.drafts.values()) and not story.in_round
    in_summary = _round_differences(story.round, m) if story.round else {}
    in_minutes, in_report = read_minutes(minutes), read_report(report)
    found = compare(
        story,
        minutes=in_minutes,
        report=in_report,
        figures=figures,
        resolution=read_draft(resolution_text(m) if is_resolved else minutes),
        log={"tracked tasks": _voted_tasks(m)},
        documents={"printed in error": [w for w in story.withdrawn if w in minutes + report]},
    )
    hindered = {name for _, name, _ in in_report["hindered"]}
    if blamed := hindered.intersection(in_minutes["unexcused names"]):
        found["documents: hindered and unexcused"] = {"stated": blamed, "true": set()}
    return in_summary | found


def _voted_tasks(m: Played) -> list[tuple[str, str, str]]:
    tasks = (task for task in m.state.work.tasks.values() if task.motion)
    return sorted((m.story.name(task.person), task.text, task.due) for task in tasks)


def _round_differences(round_: Round, m: Played) -> Differences:
    """Plays the other groups that have met, and compares the summary of all."""
    others = [play(group) for group in round_.groups if group.acts and group is not m.story]
    states = [state for group in (*others, m) for state in (*group.earlier_states, group.state)]
    summary = summarise_round([GroupSession(state, reported=True) for state in states])
    stated, truth = read_summary(summary.model_dump(mode="json")), round_facts(round_)
    return {
        f"round: {fact}": {
            "stated": _only_in(rows, truth[fact]),
            "true": _only_in(truth[fact], rows),
        }
        for fact, rows in stated.items()
        if Counter(rows) != Counter(truth[fact])
    }


def verdict_differences(story: Story, m: Meeting) -> Differences:
    """Compares the officer's points with the breaches of the story."""
    record = SessionRecord(m.state)
    points = answers(m, Outside(grounds=list(record_grounds(record)), asked=True), []).points
    first = Counter(point.key for point in points if point.question == "lawful")
    voids = {story.time(vote.end): vote for vote in story.votes if vote.void}
    voided = [point for point in points if "void" in point.params]
    founded = [p for p in voided if p.at in voids and voiding_mattered(story, voids[p.at])]
    doubts = (p.key for p in points if p.tone in ("doubt", "bad") and p not in founded)
    expected_doubts = set().union(*DOUBTS.values())
    stated = {
        **{fact: any(p.key in keys for p in points) for fact, keys in DOUBTS.items()},
        "unfinished": first["session.abandoned"] + first["session.adjourned"],
        "voided": len(voided),
        "times without a quorum": first["record.no_quorum"],
        "fewest above the quorum": record.lowest_count.present - record.lowest_count.needed,
        "other doubts": [key for key in doubts if key not in expected_doubts],
    }
    return compare(story, verdict=stated)
