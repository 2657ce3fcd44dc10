"""A signer whose name was corrected after the opening signs with her own certificate."""

from datetime import UTC, datetime

from server.documents.issuing.offline_check import verify_signatures
from server.documents.issuing.session_documents import load_session_documents
from server.store.accounts import people
from tests.server.documents.issuing.authorities import SCRIBE
from tests.server.documents.issuing.office import ISSUED, by_name, reported
from tests.server.federation.installations import SESSION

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
