"""OCSP responses and revocation lists: embedded in a file, and fetched where that is turned on."""

import asyncio
import ssl
from dataclasses import replace
from datetime import timedelta

import pytest
from pyhanko_certvalidator import ValidationContext
from pyhanko_certvalidator.authority import AuthorityWithCert
from pyhanko_certvalidator.fetchers.common_utils import format_ocsp_request

from server.base.settings.signatures import SigningSettings
from server.documents.issuing.offline_check import verify_signed_document
from server.documents.issuing.record import Record, sha256_of, unsigned_file_fields
from server.documents.signatures import revocation_fetch
from server.documents.signatures.isolation import timestamp_pdf
from server.documents.signatures.revocation_data import RevocationData
from server.documents.signatures.signing import add_archive_timestamp
from server.documents.signatures.trust import TrustStore
from signaling.shared.settings import SettingsReader
from tests.server.documents.issuing.authorities import NOW, in_years, refusal
from tests.support.authority import Authority
from voting.signing import PrivateKey

NOT_FOUND, WEB_PAGE = (404, {}, b"<html>404</html>"), (200, {}, b"<html>Xin chao</html>")
CA_LIST = "/test/crls/ca/latest.crl"


@pytest.fixture
def fetching(desk, authorities, tmp_path, monkeypatch):
    """Signature expectations with no local CRLs and with revocation fetching enabled."""
    monkeypatch.setattr(authorities, "answers", {})
    authorities.asked.clear()
    folder = authorities.trusted(tmp_path / "trust", None)
    return replace(desk[1], trust_dir=folder, revocation_cache=tmp_path / "cache")


def response(authorities, label: str, issuer: str = "ca") -> RevocationData:
    request = format_ocsp_request(
        authorities.cert(label),
        AuthorityWithCert(authorities.cert(issuer)),
        certid_hash_algo="sha1",
        request_nonces=False,
    )
    return RevocationData.parse(authorities.answer(f"/ocsp/{issuer}", request.dump())[2])


def chain_of(authorities, expected, label: str = "chair"):
    return TrustStore(expected).chain(authorities.cert(label), expected.now)


def test_revocation_fetching_is_off_by_default(tmp_path):
    def read(**env: str):
        reader = SettingsReader(env, unreadable=str)
        return SigningSettings.read(reader, tmp_path).revocation_cache, len(reader.problems)

    assert read() == read(CHIBO_FETCH_REVOCATION="0") == (None, 0)
    assert read(CHIBO_FETCH_REVOCATION="1") == (tmp_path / "revocation-cache", 0)
    assert read(CHIBO_FETCH_REVOCATION="yes") == (None, 1)


@pytest.mark.parametrize("down", ["crl", "ocsp"])
async def test_fetched_revocation_data_is_embedded_for_offline_verification(
    desk, authorities, fetching, down, monkeypatch
):
    unsigned, _, stamping = desk
    authorities.answers[down] = NOT_FOUND
    signed = await authorities.signs(unsigned, "scribe")
    done = await asyncio.to_thread(timestamp_pdf, signed, fetching, stamping, 0)
    assert list(fetching.revocation_cache.iterdir())
    record = Record(
        session="s",
        name="minutes",
        version=1,
        title="Biên bản",
        number=1,
        issued_at=NOW,
        seq=1,
        head="0" * 64,
        texts={},
        reason="",
        signed=1,
        **unsigned_file_fields(unsigned) | {"sha256": sha256_of(done.pdf)},
        signers=fetching.signers,
    )
    sealed = record.signed_json(PrivateKey.generate()).encode()
    authorities.asked.clear()
    monkeypatch.setenv("CHIBO_FETCH_REVOCATION", "1")
    findings = await asyncio.to_thread(
        verify_signed_document, sealed, done.pdf, in_years(5), fetching.trust_dir
    )
    assert findings[0].level == "ok"
    assert authorities.asked == []
    assert (await refusal(chain_of(authorities, fetching, "revoked"))).code == "revoked"


async def test_embedded_ocsp_responses_are_used_without_fetching(desk, authorities, fetching):
    unsigned, _, stamping = desk
    data = response(authorities, "scribe") + response(authorities, "ca", "root")
    context = ValidationContext(
        [authorities.cert("root")], None, [authorities.cert("ca")], ocsps=data.responses, moment=NOW
    )
    signed = await authorities.signs(
        unsigned,
        "scribe",
        embed_validation_info=True,
        validation_context=context,
        signer_key_usage=set(),
    )
    offline = replace(fetching, revocation_cache=None)
    done = await add_archive_timestamp(signed, offline, replace(stamping, url=""), 0)
    assert done.signatures[0].independent
    assert authorities.asked == []


async def test_good_ocsp_response_counts_only_while_current_and_uncontradicted(
    authorities, fetching, monkeypatch
):
    """The test certificate `scribe` is revoked after one year."""
    then = in_years(1) + timedelta(minutes=1)
    monkeypatch.setattr(authorities, "now", then - timedelta(minutes=2))
    good = response(authorities, "scribe") + response(authorities, "ca", "root")
    monkeypatch.setattr(authorities, "now", then + timedelta(days=31))
    listed = RevocationData.parse(authorities.answer(CA_LIST, b"")[2])
    monkeypatch.setattr(authorities, "now", then)

    def carrying(data: RevocationData, at=then, cache=None):
        trust = TrustStore(replace(fetching, now=at, revocation_cache=cache))
        trust.carried = data
        return trust.chain(authorities.cert("scribe"), at)

    assert (await carrying(good)).independent
    assert (await refusal(carrying(good, then + timedelta(hours=1)))).code == "no_list"
    for later in (response(authorities, "scribe"), listed):
        assert (await refusal(carrying(good + later))).code == "revoked"
    assert (await refusal(carrying(good, cache=fetching.revocation_cache))).code == "revoked"


async def test_no_revocation_data_is_fetched_for_untrusted_chain(authorities, fetching):
    assert (await refusal(chain_of(authorities, fetching, "old-scribe"))).code == "untrusted"
    authorities.trusted(fetching.trust_dir, None, ["old-ca"])
    by_a_cell = replace(fetching, authorities=(authorities.cert("old-root").dump(),))
    assert (await refusal(chain_of(authorities, by_a_cell, "old-tsa"))).code == "no_list"
    authorities.trusted(fetching.trust_dir, None, ["old-root"])
    assert (await refusal(chain_of(authorities, fetching, "old-scribe"))).code == "sha1_authority"
    assert authorities.asked == []


async def test_cached_crl_is_reused_until_it_expires(authorities, fetching):
    authorities.answers["ocsp"] = NOT_FOUND
    await chain_of(authorities, fetching)
    authorities.asked.clear()
    await chain_of(authorities, fetching)
    assert authorities.asked == []
    authorities.answers["crl"] = WEB_PAGE
    await chain_of(authorities, replace(fetching, now=NOW + timedelta(hours=2)))
    assert authorities.asked
    later = replace(fetching, now=NOW + timedelta(days=31))
    assert (await refusal(chain_of(authorities, later))).code == "no_list"


async def test_crl_download_error_message_includes_url_and_reason(
    authorities, fetching, monkeypatch
):
    authorities.trusted(fetching.trust_dir, NOW, ["root"])
    listed = authorities.answer(CA_LIST, b"")[2]
    same_server = authorities.url.replace("127.0.0.1", "localhost")
    authorities.answers |= {"ocsp": WEB_PAGE, "/moved": (200, {}, listed)}
    monkeypatch.setattr(revocation_fetch, "MAX_LIST_BYTES", 2000)
    for reason, answer in {
        "lỗi HTTP 404": NOT_FOUND,
        "nội dung không phải": WEB_PAGE,
        "tệp quá lớn": (200, {}, b"0" * 2001),
        "thông tin đã hết hạn hoặc không xác thực": (
            200,
            {},
            listed[:-1] + bytes([listed[-1] ^ 1]),
        ),
        "chuyển hướng quá nhiều": (302, {"location": CA_LIST}, b""),
        "chuyển hướng vào mạng nội bộ": (302, {"location": f"{same_server}/moved"}, b""),
    }.items():
        authorities.answers["crl"] = answer
        fault = await refusal(chain_of(authorities, fetching))
        assert fault.code == "no_list"
        assert f"{CA_LIST} ({reason}" in fault.sentence
    assert "/moved" not in authorities.asked
    assert not fetching.revocation_cache.exists()
    monkeypatch.setattr(revocation_fetch, "REQUEST_SECONDS", 0)
    assert "quá thời gian" in (await refusal(chain_of(authorities, fetching))).sentence


async def test_crl_fetch_falls_back_to_https(authorities, fetching, tmp_path, monkeypatch):
    """The certificate's HTTP address answers 404, and the same address with HTTPS redirects."""
    web, tls = Authority(tmp_path), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*web.issue("127.0.0.1"))
    monkeypatch.setenv("SSL_CERT_FILE", str(web.root))
    monkeypatch.setattr(authorities, "tls", tls)
    authorities.answers |= {
        "/moved": authorities.answer(CA_LIST, b""),
        CA_LIST: (301, {"location": "/moved"}, b""),
        "ocsp": NOT_FOUND,
    }
    assert (await chain_of(authorities, fetching)).independent
    assert "/moved" in authorities.asked
