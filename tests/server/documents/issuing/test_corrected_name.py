"""Signing with a certificate whose name differs from the name in the session's roster."""

from dataclasses import replace
from datetime import UTC, datetime

from server.documents.issuing.offline_check import verify_signatures
from server.documents.issuing.session_documents import load_session_documents
from server.store.accounts import people
from tests.server.documents.issuing.authorities import SCRIBE
from tests.server.documents.issuing.office import ISSUED, by_name, people_after_report, reported
from tests.support import meeting
from tests.support.installations import SESSION

CORRECTED = "Đảng viên 05"  # the name in the certificate `other`


async def test_certificate_matching_corrected_roster_name_signs_with_mismatch_note(
    pair, authorities
):
    cell, _ = pair
    _, _, scribe, _ = await people_after_report(pair)
    trust_dir = cell.config.signing.trust_dir
    authorities.trusted(trust_dir)
    unsigned = (await scribe("GET", f"{ISSUED}/minutes/1.pdf")).content
    upload = {"files": {"file": await authorities.signs(unsigned, "other")}}
    refused = await scribe("POST", f"{ISSUED}/minutes/1/signed", **upload)
    assert refused.json()["code"] == "sign_person"

    await cell.services.database.write(people.change_member, "member3", {"name": CORRECTED})
    [version] = by_name(await scribe("POST", f"{ISSUED}/minutes/1/signed", **upload))["minutes"][
        "versions"
    ]
    assert version["signed_by"] == [CORRECTED]
    note = f"Văn bản ghi người ký là {SCRIBE}; chứng thư mang họ tên {CORRECTED}."
    assert any(note in finding["sentence"] for finding in version["findings"])

    record = (await load_session_documents(cell.services, SESSION)).version("minutes", "1").record
    signed = (await scribe("GET", f"{ISSUED}/minutes/1.pdf")).content
    findings = verify_signatures(record, signed, datetime.now(UTC), trust_dir)
    assert "broken" not in {finding.level for finding in findings}
    assert [finding.level for finding in findings if note in finding.sentence] == ["unchecked"]


async def test_certificate_lacking_name_suffix_signs_for_only_one_of_two_namesakes(
    pair, authorities, monkeypatch
):
    names = {"p01": f"{SCRIBE} B", "p03": f"{SCRIBE} C"}
    plain = meeting.Meeting.__init__

    def with_namesakes(self, first):
        roster = tuple(replace(line, name=names.get(line.id, line.name)) for line in first.roster)
        plain(self, replace(first, roster=roster))

    monkeypatch.setattr(meeting.Meeting, "__init__", with_namesakes)
    cell, _ = pair
    authorities.trusted(cell.config.signing.trust_dir)
    chair, _, scribe, _ = await reported(cell)

    async def upload(who, certificate):
        pdf = (await who("GET", f"{ISSUED}/minutes/1.pdf")).content
        files = {"file": await authorities.signs(pdf, certificate)}
        return await who("POST", f"{ISSUED}/minutes/1/signed", files=files)

    assert (await upload(scribe, "other")).json()["code"] == "sign_person"
    [version] = by_name(await upload(scribe, "scribe"))["minutes"]["versions"]
    assert any("không có chữ phân biệt" in finding["sentence"] for finding in version["findings"])
    assert (await upload(chair, "scribe")).json()["code"] == "sign_same_certificate"
