"""A signer whose name was corrected after the opening signs with her own certificate."""

from dataclasses import replace
from datetime import UTC, datetime

from server.documents.issuing.offline_check import verify_signatures
from server.documents.issuing.session_documents import load_session_documents
from server.store.accounts import people
from tests.server.documents.issuing.authorities import SCRIBE
from tests.server.documents.issuing.office import ISSUED, by_name, reported
from tests.support import meeting
from tests.support.installations import SESSION

CORRECTED = "Đảng viên 05"  # the name in the certificate `other`


async def test_the_certificate_with_the_corrected_name_is_taken_and_the_result_says_so(
    pair, authorities
):
    cell, _ = pair
    trust_dir = cell.config.signing.trust_dir
    authorities.trusted(trust_dir)
    _, _, scribe, _ = await reported(cell)
    unsigned = (await scribe("GET", f"{ISSUED}/minutes/1.pdf")).content
    upload = {"files": {"file": await authorities.signs(unsigned, "other")}}
    refused = await scribe("POST", f"{ISSUED}/minutes/1/signed", **upload)
    assert refused.json()["code"] == "sign_person"

    await cell.services.database.write(people.change_member, "member3", {"name": CORRECTED})
    [version] = by_name(await scribe("POST", f"{ISSUED}/minutes/1/signed", **upload))["minutes"][
        "versions"
    ]
    said = f"Văn bản ghi người ký là {SCRIBE}; chứng thư mang họ tên {CORRECTED}."
    assert any(said in one["sentence"] for one in version["findings"])

    record = (await load_session_documents(cell.services, SESSION)).version("minutes", "1").record
    signed = (await scribe("GET", f"{ISSUED}/minutes/1.pdf")).content
    found = verify_signatures(record, signed, datetime.now(UTC), trust_dir)
    assert "broken" not in {one.level for one in found}
    assert [one.level for one in found if said in one.sentence] == ["unchecked"]


async def test_a_namesake_signs_with_a_certificate_that_lacks_her_letter(
    pair, authorities, monkeypatch
):
    names = {"p01": f"{SCRIBE} B", "p03": f"{SCRIBE} C"}
    plain = meeting.Meeting.__init__

    def with_namesakes(self, first):
        roster = tuple(replace(one, name=names.get(one.id, one.name)) for one in first.roster)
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
    assert any("không có chữ phân biệt" in one["sentence"] for one in version["findings"])
    assert (await upload(chair, "scribe")).json()["code"] == "sign_same_certificate"
