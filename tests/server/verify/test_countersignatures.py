"""Countersignatures by a key that is not the upper committee's."""

from typing import Any

import pytest

from server.session.log.chain import Entry
from server.verify.chain import read_log
from server.verify.findings import Findings, Level
from server.verify.log.session import check_witness
from tests.server.verify.exports import COMMITTEE
from tests.server.verify.tampering import line_of, whole
from tests.support.evidence import forged, lines
from voting.signing import PrivateKey


@pytest.mark.parametrize("level", ["note", "unchecked", "broken"])
def test_unknown_countersigning_key_gives_finding_of_severity_chosen_by_caller(level: Level):
    """An export may lack a key of the committee; the committee itself has all of its own."""
    line = line_of("head-witnessed")

    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.seq == line:
            data["key_id"] = PrivateKey.generate().key_id
        return True

    findings = Findings()
    log = read_log(lines(forged(whole()[0], change)).split(b"\n")[:-1], findings)
    check_witness(log, [COMMITTEE.public], findings, unknown=level)
    (finding,) = [check for check in findings.found if "không" in check.sentence]
    assert finding.level == level
    if level == "broken":
        expected = f"Chữ ký ghi là của cấp trên ở dòng {line} không do khóa nào của cấp trên."
        assert finding.sentence == expected
