"""What a reader of one session sees of each ground on the cell's other sessions."""

from datetime import UTC, datetime

import pytest

from server.oversight.verdict.readers import of_this_session
from server.store.federation.verdict_models import Verdict
from server.verify.answers import Answer, Answers, ground
from server.verify.catalogue import keys, row_of

# These say only what the session's own log or documents state.
OWN = {
    *("committee_sessions.withheld", "committee_sessions.round_size", "sittings.stated"),
    *("sittings.checked", "sittings.short_notice", "sittings.changes_lost", "sittings.lacks_media"),
}
ON_OTHERS = [
    key
    for key in keys()
    if key.startswith(("committee_sessions.", "sittings."))
    and row_of(key).weight
    and key not in OWN
]
TEXTS = ("at", "day", "sentence", "changes", "papers", "tasks")


@pytest.mark.parametrize("key", ON_OTHERS)
def test_ground_is_withheld_everywhere_and_the_colour_stays(key: str) -> None:
    found = ground(key, **dict.fromkeys(TEXTS, "OTHER"), count=7, said=8, had=9)
    answer = Answer("doubt", "Cần xem", f"{found.sentence} Còn 1 điểm.", (found,))
    verdict = Verdict(
        intact=False,
        notes=0,
        checks=[{"ok": False, "level": "note", "sentence": found.sentence}],
        checked_at=datetime(2026, 12, 3, tzinfo=UTC),
        answers=Answers(answer, answer, answer, (), (found,)),
    )
    shown = of_this_session(verdict)
    assert "OTHER" in verdict.model_dump_json()
    assert "OTHER" not in shown.model_dump_json()
    assert shown.answers is not None
    assert shown.answers.lawful.tone == "doubt"
