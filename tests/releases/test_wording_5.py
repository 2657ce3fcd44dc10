"""Untidy sessions of release 0.6.0 keep their documents' bytes.

That release played the stories, and computed the digests. All people are fictional.
"""

import json
from dataclasses import replace

import pytest

from server.federation.protocol.formats import formats_of_log, own_formats
from server.session.law.replay import replay_findings
from tests.releases.digests import FOLDER, digests_of, released_log
from tests.support.evidence import lines
from tests.support.meeting import Meeting, convened

RELEASED = json.loads((FOLDER / "5-digests.json").read_text())


@pytest.mark.parametrize("name", RELEASED)
def test_documents_keep_their_bytes(name: str) -> None:
    assert digests_of(released_log(5, name)) == RELEASED[name]


@pytest.mark.parametrize("name", RELEASED)
def test_minutes_that_were_read_out_are_still_the_lawful_ones(name: str) -> None:
    assert [finding.level for finding in replay_findings(released_log(5, name))] == ["ok"]


def test_committee_of_that_release_gets_no_report_in_a_later_wording() -> None:
    committee = own_formats().model_copy(update={"versions": {"law": 5, "wording": 5}})
    later = Meeting(replace(convened(), law=5))
    assert committee.lacks(formats_of_log(lines(later.entries))) == ["wording 6"]
    assert committee.lacks(formats_of_log(released_log(5, "story-0"))) == []
