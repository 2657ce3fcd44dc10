"""Compares what chibo states about a session with its story."""

from datetime import datetime
from typing import Any

from server.base.texts import in_wording
from server.oversight.desk.figures import compute_figures
from server.session.law.replay import find_breaches
from tests.stories.reading import read_minutes, read_report
from tests.stories.story import VIETNAM, Story
from tests.stories.truth import Facts, Truth
from tests.support.evidence import faults
from tests.support.meeting import Meeting
from tests.support.sealed import sealed_texts

Differences = dict[str, dict[str, Any]]


def compare(story: Story, **sources: Facts) -> Differences:
    """Returns each wrong statement under "source: fact". Sets keep only what differs."""
    truth, found = Truth(story).facts(), {}
    for source, facts in sources.items():
        for fact, stated in facts.items():
            if stated != (true := truth[fact]):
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


def log_faults(m: Meeting) -> list[object]:
    """Returns what the verifier and the replay object to."""
    return [*faults(m.entries), *find_breaches(m.session_id, [e.logged() for e in m.entries])]
