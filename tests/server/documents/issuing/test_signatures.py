"""PDF signatures on real minutes: three signing methods, refusals and long-term validity."""

import subprocess
from dataclasses import replace
from io import BytesIO
from itertools import cycle

import pkcs11
import pytest
from asn1crypto import pem
from certomancer.registry import CertLabel
from pkcs11.util.x509 import decode_x509_certificate
from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.fields import MDPPerm

from server.documents.signatures.isolation import sign_pdf, signing_queue
from server.documents.signatures.messages import Pkcs11Token, SignatureExpectations
from server.documents.signatures.signing import add_archive_timestamp, add_signature
from server.documents.signatures.trust import TrustStore
from server.documents.signatures.validation import validate_signatures
from tests.server.documents.issuing.authorities import CHAIR, NOW, SCRIBE, in_years, refusal
from tests.server.documents.issuing.signing import another_page

SOFTHSM = "/usr/lib/softhsm/libsofthsm2.so"


def run(*command) -> str:
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


async def fault(work) -> str:
    return (await refusal(work)).code


async def test_signature_from_servers_own_ca_is_valid_but_not_marked_independent(desk, own):
    unsigned, expected, _ = desk
    name = "Nguyễn Thị Hoàng Phương Thảo Nguyên Diệu Huyền Tôn Nữ Ngọc"
    expected = replace(expected, signers=(replace(expected.signers[0], name=name),))
    done = await add_signature(
        unsigned, expected, own.timestamp_source("", NOW), 0, own.issue_personal_key(name, NOW)
    )
    (signature,) = (
        await validate_signatures(done.pdf, replace(expected, now=in_years(50)))
    ).signatures
    assert (signature.name, signature.independent, signature.stamp_independent) == (
        name,
        False,
        False,
    )
    assert done.pdf.startswith(unsigned + b"\n")  # or it is no PDF/A any more
    assert (
        await fault(validate_signatures(done.pdf, replace(expected, authorities=()))) == "no_stamp"
    )


@pytest.mark.needs("softhsm2-util", "pdfsig")
async def test_external_and_pkcs11_signatures_validate_in_poppler(
    desk, authorities, tmp_path, monkeypatch
):
    unsigned, expected, stamping = desk
    monkeypatch.chdir(tmp_path)
    first = await add_archive_timestamp(
        await authorities.signs(unsigned, "scribe"), expected, stamping, 0
    )

    (tmp_path / "tokens").mkdir()
    (tmp_path / "conf").write_text(f"directories.tokendir = {tmp_path}/tokens\n")
    monkeypatch.setenv("SOFTHSM2_CONF", str(tmp_path / "conf"))
    token_args = ("--label", "t", "--pin", "2468")
    run("softhsm2-util", "--init-token", "--free", "--so-pin", "1357", *token_args)
    file = authorities.folder / "person.key"
    run("softhsm2-util", "--import", file, "--token", "t", "--id", "01", *token_args)

    def by_token(pin: str):
        return signing_queue(sign_pdf, first.pdf, expected, stamping, 1, Pkcs11Token(SOFTHSM, pin))

    assert await fault(by_token("2468")) == "no_token"
    with pkcs11.lib(SOFTHSM).get_token(token_label="t").open(rw=True, user_pin="2468") as session:
        stored = decode_x509_certificate(authorities.key("chair").certificate)
        session.create_object(stored | {pkcs11.Attribute.ID: b"\1", pkcs11.Attribute.TOKEN: True})
    assert await fault(by_token("0000")) == "pin"
    done = await by_token("2468")
    assert [(s.name, s.issuer, s.independent, s.stamp_independent) for s in done.signatures] == [
        (name, "CA Thử", True, True) for name in (SCRIBE, CHAIR)
    ]
    (tmp_path / "2.pdf").write_bytes(done.pdf)
    output = run("pdfsig", "-nocert", "2.pdf")
    assert output.count("Signature is Valid") == 2, output
    assert output.count("Total document signed") == 1  # by the last time stamp
    (tmp_path / "2.pdf").write_bytes(done.pdf.replace(b"(ky", b"(kz"))
    assert "Signature is Valid" not in run("pdfsig", "-nocert", "2.pdf")


def a_script(writer) -> None:
    writer.root["/OpenAction"] = generic.DictionaryObject()
    writer.update_root()


@pytest.mark.parametrize(
    ("label", "how", "code"),
    [
        ("other", {}, "person"),
        ("chair", {}, "order"),
        ("expired", {}, "expired"),
        ("early", {}, "early"),
        ("revoked", {}, "revoked"),
        ("encrypts", {}, "usage"),
        ("scribe", {"md_algorithm": "sha1"}, "weak"),
        ("scribe", {"edit": another_page}, "changed"),
        ("scribe", {"edit": a_script}, "changed"),
        ("scribe", {"box": (80, 60, 560, 800)}, "covers"),
        ("scribe", {"box": (100, 600, 250, 620)}, "covers"),  # on the annex
        ("scribe", {"certify": True, "docmdp_permissions": MDPPerm.NO_CHANGES}, "locked"),
    ],
)
async def test_each_invalid_signature_has_specific_error_code(desk, authorities, label, how, code):
    unsigned, expected, stamping = desk
    signed = await authorities.signs(unsigned, label, **how)
    assert await fault(add_archive_timestamp(signed, expected, stamping, 0)) == code


async def test_timestamping_refuses_pdf_unsigned_edited_or_with_extra_signatures(desk, authorities):
    unsigned, expected, stamping = desk
    signed = await authorities.signs(unsigned, "scribe")
    writer = IncrementalPdfFileWriter(edited := BytesIO(signed))
    another_page(writer)
    writer.write_in_place()
    flipped = signed.replace(b"(ky", b"(kz")
    both = await authorities.signs(signed, "chair")
    for file, code in (
        (unsigned, "unsigned"),
        (edited.getvalue(), "changed"),
        (flipped, "changed"),
        (both, "several"),
        (await authorities.signs(both, "other"), "no_authority"),
    ):
        assert await fault(add_archive_timestamp(file, expected, stamping, 0)) == code


async def test_missing_root_or_crl_fails_timestamping_without_any_download(
    desk, authorities, tmp_path
):
    unsigned, expected, stamping = desk
    signed, bare = (
        await authorities.signs(unsigned, "scribe"),
        replace(expected, trust_dir=tmp_path),
    )
    authorities.asked.clear()
    assert await fault(add_archive_timestamp(signed, bare, stamping, 0)) == "untrusted"
    for lists_of in (None, in_years(-1)):
        authorities.trusted(tmp_path, lists_of)
        assert await fault(add_archive_timestamp(signed, bare, stamping, 0)) == "no_list"
    assert authorities.asked == []  # though each certificate says where its list is
    (tmp_path / "ca.crl").write_text("<html>404</html>")
    assert await fault(add_archive_timestamp(signed, bare, stamping, 0)) == "no_list"
    down = replace(stamping, url=f"{authorities.url}/down")
    assert await fault(add_archive_timestamp(signed, expected, down, 0)) == "stamp_away"


@pytest.mark.needs("openssl")
async def test_signature_outlives_certificate_while_timestamps_are_renewed(
    desk, authorities, tmp_path, monkeypatch
):
    """The signer's certificate is revoked in year 1 and expires in year 2; the TSA's in 10."""
    unsigned, expected, stamping = desk
    done = await add_signature(unsigned, expected, stamping, 0, authorities.key("scribe"))

    def after(years: int, lists: bool = False) -> SignatureExpectations:
        then = in_years(years)
        folder = authorities.trusted(tmp_path / str(years), then if lists else None)
        return replace(expected, now=then, trust_dir=folder)

    old_lists = replace(expected, now=in_years(8))
    revoked = authorities.pki.get_cert(CertLabel("revoked"))
    assert await fault(TrustStore(old_lists).chain(revoked, in_years(1), listed=False)) == "revoked"
    for later in (after(5, lists=True), after(8), old_lists):
        assert (await validate_signatures(done.pdf, later)).signatures == done.signatures
    assert await fault(validate_signatures(done.pdf, after(25))) == "stamp_lapsed"
    monkeypatch.setattr(authorities, "now", in_years(9))
    monkeypatch.setattr(authorities, "stampers", cycle(["next"]))
    renewed = await add_archive_timestamp(done.pdf, after(9, lists=True), stamping, None)
    assert renewed.good_until == in_years(30)
    assert (await validate_signatures(renewed.pdf, after(25))).signatures == done.signatures

    # OpenSSL follows the same chain back: each link at the time that the next one vouches for.
    monkeypatch.chdir(tmp_path)
    roots = (pem.armor("CERTIFICATE", authorities.key(ca).certificate) for ca in ("root", "ca"))
    (tmp_path / "roots").write_bytes(b"".join(roots))

    def holds(link, years: int) -> bool:
        _, length, start, more = link.byte_range
        (tmp_path / "data").write_bytes(renewed.pdf[:length] + renewed.pdf[start : start + more])
        (tmp_path / "link").write_bytes(link.pkcs7_content)
        stamp = link.sig_object_type == "/DocTimeStamp"
        how = "ts -token_in -data" if stamp else "cms -binary -inform DER -content"
        rest = f"data -verify -in link -CAfile roots -attime {in_years(years).timestamp():.0f}"
        return not subprocess.run(f"openssl {how} {rest}".split(), capture_output=True).returncode

    links = PdfFileReader(BytesIO(renewed.pdf)).embedded_signatures
    assert [holds(*args) for args in zip(links, (0, 9, 25), strict=True)] == [True] * 3
    assert [holds(link, 25) for link in links] == [False, False, True]
