"""The roll call records single sign-on or a passkey alone, and the officer is told."""

import json
from dataclasses import replace
from typing import Any

from server.session.law.replay import replay_findings
from server.session.log.chain import Entry
from server.session.log.events import SingleSignOn
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from tests.support.evidence import faults, forged, lines
from tests.support.meeting import Meeting, convened, meeting

ISSUER = "https://id.example.vn"
LOCAL, PROVIDER = SingleSignOn(ISSUER, "local"), SingleSignOn(ISSUER, "provider")


def called(m: Meeting, **ways: SingleSignOn | None) -> Meeting:
    m.gather().open().give("p01", "start-roll-call")
    for person, way in ways.items():
        m.sso = way
        m.check_in(person)
    return m


def check_ins(m: Meeting) -> list[dict[str, object]]:
    return [json.loads(entry.body)["data"] for entry in m.entries if entry.type == "checked-in"]


def test_single_sign_on_check_in_is_logged_and_reported_by_verifier() -> None:
    m = called(meeting(), p01=None, p02=LOCAL, p03=PROVIDER)
    password, local, provider = check_ins(m)
    assert "sso" not in password
    assert local["sso"] == {"issuer": ISSUER, "factor": "local"}
    assert provider["sso"] == {"issuer": ISSUER, "factor": "provider"}
    assert [finding.level for finding in replay_findings(lines(m.entries))] == ["ok"]

    findings = Findings()
    read_session(read_log(lines(m.entries).splitlines(), findings), findings)
    assert findings.intact
    first, second, note = (finding for finding in findings.found if ISSUER in finding.sentence)
    assert first.sentence.endswith(f"máy chủ của chi bộ kiểm tra: {m.state.name('p02')}.")
    assert second.sentence.endswith(f"do nơi đó kiểm tra: {m.state.name('p03')}.")
    assert (note.level, note.doubt) == ("note", False)
    assert note.sentence.startswith("1 đồng chí")


def test_check_in_under_law_version_1_refuses_sso_providers_second_factor() -> None:
    m = called(Meeting(replace(convened(), law=1)), p02=LOCAL)
    assert "sso" not in check_ins(m)[0]
    m.sso = PROVIDER
    assert m.refused("p03", "check-in", **m.check_in_of("p03")).code == "factor_stale"


def test_sso_field_fails_verification_under_law_version_1() -> None:
    m = called(Meeting(replace(convened(), law=1)), p02=None)

    def change(entry: Entry, data: dict[str, Any]) -> bool:
        if entry.type == "checked-in":
            data["sso"] = {"issuer": ISSUER, "factor": "provider"}
        return True

    assert faults(m.entries) == []
    assert any("cách đăng nhập" in fault for fault in faults(forged(m.entries, change)))


def test_check_in_after_passkey_alone_is_logged_and_reported_by_verifier() -> None:
    m = called(meeting(), p01=None)
    m.passkey_alone = True
    m.check_in("p02")
    assert [data.get("passkey_alone") for data in check_ins(m)] == [None, True]
    assert [finding.level for finding in replay_findings(lines(m.entries))] == ["ok"]
    findings = Findings()
    read_session(read_log(lines(m.entries).splitlines(), findings), findings)
    assert findings.intact
    (told,) = (found.sentence for found in findings.found if "mở khóa máy" in found.sentence)
    assert told.endswith(f": {m.state.name('p02')}.")


def test_law_version_2_neither_accepts_nor_verifies_passkey_alone() -> None:
    m = called(Meeting(replace(convened(), law=2)), p02=None)
    m.passkey_alone = True
    assert m.refused("p03", "check-in", **m.check_in_of("p03")).code == "password_needed"

    def change(entry: Entry, data: dict[str, Any]) -> bool:
        if entry.type == "checked-in":
            data["passkey_alone"] = True
        return True

    assert any("cách đăng nhập" in fault for fault in faults(forged(m.entries, change)))
