"""Signatures, chains and timestamps shaped like those of real Vietnamese CAs."""

from dataclasses import replace
from io import BytesIO
from itertools import cycle

from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign.fields import MDPPerm
from pyhanko.sign.signers import PdfSigner

from server.documents.issuing.record import signature_findings
from server.documents.issuing.signing import as_http_refusal
from server.documents.signatures.messages import INCONCLUSIVE_CODES
from server.documents.signatures.signing import add_archive_timestamp, add_signature
from server.documents.signatures.trust import TrustStore
from server.documents.signatures.trust_files import read_trust_folder
from server.documents.signatures.validation import validate_signatures
from tests.server.documents.issuing.authorities import CHAIR, ISSUERS, NOW, SCRIBE, refusal
from tests.server.documents.issuing.signing import another_page

CERTIFIES = {"certify": True, "docmdp_permissions": MDPPerm.FILL_FORMS}


async def test_certified_pdf_allows_further_signatures_but_no_edits(desk, authorities):
    unsigned, expected, stamping = desk
    certified = await authorities.signs(unsigned, "scribe", **CERTIFIES)
    first = (await add_archive_timestamp(certified, expected, stamping, 0)).pdf
    outside = await authorities.signs(first, "chair", (350, 60, 500, 80))
    for done in (
        await add_archive_timestamp(outside, expected, stamping, 1),
        await add_signature(first, expected, stamping, 1, authorities.key("chair")),
    ):
        assert [signature.name for signature in done.signatures] == [SCRIBE, CHAIR]
    for code, how in {
        "changed": {"edit": another_page},
        "covers": {"box": (9, 9, 560, 800)},
    }.items():
        second = await authorities.signs(first, "chair", **how)
        assert (await refusal(add_archive_timestamp(second, expected, stamping, 1))).code == code
    writer = IncrementalPdfFileWriter(edited := BytesIO(done.pdf))
    another_page(writer)
    writer.write_in_place()
    assert (await refusal(validate_signatures(edited.getvalue(), expected))).code == "changed"


async def test_pdf_certification_is_refused_if_not_first_or_forbidding_all_changes(
    desk, authorities, monkeypatch
):
    unsigned, expected, stamping = desk
    monkeypatch.setattr(PdfSigner, "_enforce_certification_constraints", lambda *_: None)
    late = await authorities.signs(
        await authorities.signs(unsigned, "scribe"), "chair", **CERTIFIES
    )
    fault = await refusal(add_archive_timestamp(late, expected, stamping, 1))
    assert "không chọn chứng nhận" in as_http_refusal(fault).message
    locked = await authorities.signs(
        unsigned, "scribe", certify=True, docmdp_permissions=MDPPerm.NO_CHANGES
    )
    fault = await refusal(add_archive_timestamp(locked, expected, stamping, 0))
    assert "chọn mức cho phép" in as_http_refusal(fault).message
    both = await authorities.signs(locked, "chair")
    assert (await refusal(validate_signatures(both, expected))).code == "changed"


async def test_sha1_intermediate_is_trusted_only_with_allow_sha1_filename(
    desk, authorities, tmp_path
):
    unsigned, expected, stamping = desk
    cell = replace(expected, trust_dir=authorities.trusted(tmp_path / "cell", NOW, ISSUERS))
    committee = replace(expected, trust_dir=authorities.trusted(tmp_path / "upper", NOW, ISSUERS))
    signed = await authorities.signs(unsigned, "old-scribe")

    def allow(name: str) -> None:
        (cell.trust_dir / f"{name}.cer").rename(cell.trust_dir / f"allow-sha1-{name}.cer")

    allow("old-root")  # says nothing of what the root has signed
    refused = as_http_refusal(await refusal(add_archive_timestamp(signed, cell, stamping, 0)))
    assert refused.code == "sign_weak"
    assert all(word in refused.message for word in ("CA Cũ", "SHA-1", "allow-sha1-", "quản trị"))
    assert "SHA-256" not in refused.message

    allow("old-ca")
    done = await add_archive_timestamp(signed, cell, stamping, 0)
    (finding,) = signature_findings(done.signatures)
    assert finding.level == "note"
    assert "CA Cũ, ký bằng SHA-1" in finding.sentence
    unwilling = await refusal(validate_signatures(done.pdf, committee))
    assert unwilling.code == "sha1_authority"
    assert unwilling.code in INCONCLUSIVE_CODES

    by_sha1 = await authorities.signs(unsigned, "old-scribe", md_algorithm="sha1")
    assert (await refusal(add_archive_timestamp(by_sha1, cell, stamping, 0))).code == "weak"
    (cell.trust_dir / "allow-sha1-person.cer").write_bytes(
        authorities.key("sha1-scribe").certificate
    )
    for label, code in {"sha1-scribe": "weak_certificate", "old-revoked": "revoked"}.items():
        assert (await refusal(TrustStore(cell).chain(authorities.cert(label), NOW))).code == code


async def test_timestamp_request_is_retried_until_stamp_has_trusted_root(
    desk, authorities, monkeypatch
):
    unsigned, expected, stamping = desk
    monkeypatch.setattr(authorities, "stampers", cycle(["old-tsa", "next", "tsa"]))
    signed = await authorities.signs(unsigned, "scribe")
    (signature,) = (await add_archive_timestamp(signed, expected, stamping, 0)).signatures
    assert signature.stamp_independent


async def test_signed_pdf_embeds_crls_for_its_timestamp(desk, authorities, tmp_path, monkeypatch):
    unsigned, expected, stamping = desk
    monkeypatch.setattr(authorities, "stampers", iter(["tsa", "old-tsa", "old-tsa"]))
    both = replace(expected, trust_dir=authorities.trusted(tmp_path / "cell", NOW, ISSUERS))
    done = await add_archive_timestamp(
        await authorities.signs(unsigned, "scribe"), both, stamping, 0
    )
    no_lists = replace(expected, trust_dir=authorities.trusted(tmp_path / "upper", None, ISSUERS))
    assert (await validate_signatures(done.pdf, no_lists)).signatures == done.signatures
    one_root = await refusal(validate_signatures(done.pdf, expected))
    assert one_root.code == "no_stamp"
    assert "chưa có chứng thư gốc của Gốc Cũ" in one_root.sentence


async def test_corrupt_trust_file_fails_only_dependent_certificates(
    desk, authorities, own, tmp_path
):
    unsigned, expected, stamping = desk
    expected = replace(expected, trust_dir=authorities.trusted(tmp_path))
    (tmp_path / "ca.crl").write_text("<html>404</html>")
    (tmp_path / "folder.cer").mkdir()
    by_password = own.issue_personal_key(SCRIBE, NOW)
    assert (await add_signature(unsigned, expected, replace(stamping, url=""), 0, by_password)).pdf
    fault = await refusal(TrustStore(expected).chain(authorities.cert("revoked"), NOW))
    assert fault.code == "no_list"
    assert "CA Thử" in fault.sentence
    assert "ca.crl, folder.cer" in fault.sentence


async def test_damaged_ca_certificate_copy_does_not_hide_intact_copy(desk, authorities, tmp_path):
    expected = replace(desk[1], trust_dir=authorities.trusted(tmp_path))
    intact = (tmp_path / "ca.cer").read_bytes()
    (tmp_path / "ca (1).cer").write_bytes(intact[:-1] + bytes([intact[-1] ^ 1]))
    (tmp_path / "ca (2).cer").write_bytes(intact)
    assert (await TrustStore(expected).chain(authorities.cert("scribe"), NOW)).independent
    assert read_trust_folder(tmp_path).bad_files == ["ca (1).cer"]
