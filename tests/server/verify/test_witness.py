"""Countersignatures by a key that is not the upper committee's."""

from typing import Any

import pytest

from server.session.log.chain import Entry
from server.verify.chain import read_log
from server.verify.findings import Findings, Level
from server.verify.session import check_witness
from tests.server.verify.exports import COMMITTEE
from tests.server.verify.tampering import line_of, whole
from tests.support.evidence import forged, lines
from voting.signing import PrivateKey


@pytest.mark.parametrize("level", ["note", "unchecked", "broken"])
def test_what_an_unknown_key_is_worth(level: Level) -> None:
    """An export may lack a key of the committee; the committee itself has all of its own."""
    line = line_of("head-witnessed")

    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.seq == line:
            data["key_id"] = PrivateKey.generate().key_id
        return True

    findings = Findings()
    log = read_log(lines(forged(whole()[0], change)).split(b"\n")[:-1], findings)
    check_witness(log, [COMMITTEE.public], findings, unknown=level)
    (found,) = [one for one in findings.found if "không" in one.sentence]
    assert found.level == level
    if level == "broken":
        told = f"Chữ ký ghi là của cấp trên ở dòng {line} không do khóa nào của cấp trên."
        assert found.sentence == told
