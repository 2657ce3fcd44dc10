"""Untidy sessions of release 0.5.0 keep their documents' bytes and their first answer's colour.

That release wrote the logs, and computed the digests and the colours. All people are fictional.
"""

import json
import re
from pathlib import Path

import pytest

from server.documents.issuing.kinds import fold_history
from server.oversight.verdict.record_points import record_grounds
from server.session.law.replay import replay_findings
from server.session.log.received import parse_log_entries
from server.session.record.record import SessionRecord
from server.verify.answers import Outside
from tests.releases.digests import FOLDER, digests_of, released_log
from tests.server.verify.answering import answers_to_log

RELEASED = json.loads((FOLDER / "4-digests.json").read_text())


@pytest.mark.parametrize("name", RELEASED)
def test_documents_keep_their_bytes(name: str) -> None:
    assert digests_of(released_log(4, name)) == RELEASED[name]["documents"]


@pytest.mark.parametrize("name", RELEASED)
def test_law_still_accepts_the_log(name: str) -> None:
    assert [finding.level for finding in replay_findings(released_log(4, name))] == ["ok"]


@pytest.mark.parametrize("name", [name for name in RELEASED if "lawful" in RELEASED[name]])
def test_first_answer_keeps_its_colour(name: str) -> None:
    log = released_log(4, name)
    record = SessionRecord(fold_history(parse_log_entries(log)).state)
    outside = Outside(grounds=list(record_grounds(record)), asked=True)
    assert answers_to_log(log, outside).lawful.tone == RELEASED[name]["lawful"]


def test_one_switch_chooses_between_wording_4_and_later_ones() -> None:
    sources = (Path(__file__).parents[2] / "server").rglob("*.py")
    guard = re.compile(r"wording_before\(5\)|wording (<|>=) 5|wording (<=|>) 4")
    assert [path.name for path in sources if guard.search(path.read_text("utf-8"))] == [
        "minutes.py"
    ]
