"""Pairing two installations with a one-time code and a comparison of fingerprints."""

import json
import socket
from dataclasses import asdict, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from structlog.testing import capture_logs

from server.base.errors import BadInput, Refused
from server.base.keys import Keyring, fingerprint
from server.federation.peers import pairing
from server.store.federation import peers as store
from server.verify import findings
from tests.support.authority import Authority
from tests.support.delivery import closed
from tests.support.https_server import https_server
from tests.support.installations import (
    SESSION,
    Installation,
    confirm,
    enrol,
    officers_board,
    ok,
    signed_post,
)
from tests.support.meeting import START
from tests.support.security_log import audit_lines
from tests.support.waiting import until
from voting.signing import PrivateKey, PublicKey, to_base64url


async def test_peer_requests_are_refused_until_pairing_is_confirmed(
    cell_side: Installation, committee: Installation
):
    cell_admin = await cell_side.officer("administrator")
    upper_admin = await committee.officer("administrator")
    async with cell_admin, upper_admin:
        code = ok(await upper_admin.post("/api/admin/peers/code"))["code"]
        added = ok(
            await cell_admin.post("/api/admin/peers", json={"url": committee.url, "code": code})
        )
        assert not added["confirmed"]
        refused = await signed_post(cell_side, committee, "/api/peer/schedule", b"{}")
        assert (refused.status_code, refused.json()["code"]) == (401, "peer_unknown")
        again = await cell_admin.post("/api/admin/peers", json={"url": committee.url, "code": code})
        assert again.json()["code"] == "peer_code"
        listed = ok(await upper_admin.get("/api/admin/peers"))["peers"]
        ok(await confirm(upper_admin, listed[0]))
        known = await signed_post(cell_side, committee, "/api/peer/schedule", b"{}")
        assert known.json()["code"] == "bad_fields"
        [line] = [
            line
            for line in ok(await upper_admin.post("/api/admin/security-log/search", json={}))[
                "lines"
            ]
            if line["action"] == "peer.confirm"
        ]
        assert listed[0]["fingerprint"] in line["subject"]


async def test_pairing_confirmation_is_refused_if_peer_key_changed(
    cell_side: Installation, committee: Installation
):
    """The administrator's page still shows the fingerprint that was checked by phone."""
    here = await cell_side.officer("administrator")
    there = await committee.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        [shown] = ok(await there.get("/api/admin/peers"))["peers"]
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        false = replace(cell_side.services.keys, seal=PrivateKey.generate())
        hello = pairing.build_hello(replace(cell_side.services, keys=false), code)
        ok(await there.post("/api/peer/enrol", json=hello.model_dump()))
        refused = await confirm(there, shown)
        assert (refused.status_code, refused.json()["code"]) == (409, "peer_changed")
        [now] = ok(await there.get("/api/admin/peers"))["peers"]
        assert (now["id"], now["confirmed"]) == (shown["id"], False)


async def test_paired_peers_key_cannot_be_overwritten(
    cell_side: Installation, committee: Installation
):
    await enrol(cell_side, committee)
    stranger = PrivateKey.generate()
    row = await committee.services.database.read(store.peer_by_id, "installation1")
    values = asdict(row) | {"spki": to_base64url(stranger.public.spki), "key_id": stranger.key_id}
    assert not await committee.services.database.write(store.put_peer, values)


@pytest.mark.logs("peers.change_address")
async def test_report_is_delivered_after_committee_address_is_updated(
    pair: tuple[Installation, Installation],
):
    cell_side, committee = pair
    assert cell_side.services
    database, upper = cell_side.services.database, Keyring.open(committee.config.keys_dir)
    path = f"/api/admin/peers/{upper.installation_id}/address"
    await database.write(store.set_peer_url, upper.installation_id, "http://127.0.0.1:9", START)
    await cell_side.hold(closed(cell_side))
    async with cell_side.worker(), await cell_side.officer("administrator") as administrator:

        async def put_off() -> bool:
            message = await database.read(store.report_message, SESSION)
            return message is not None and message.attempts >= 3

        await until(put_off)
        for wrong in ("", "hop.example", committee.url + "/x", "ftp://hop.example"):
            refused = await administrator.post(path, json={"url": wrong})
            assert (refused.status_code, refused.json()["code"]) == (400, "peer_url")
        unknown = await administrator.post("/api/admin/peers/x/address", json={"url": "https://x"})
        assert unknown.status_code == 404
        moved = ok(await administrator.post(path, json={"url": committee.url + "/"}))
        assert (moved["url"], moved["key_id"]) == (committee.url, upper.seal.key_id)
        await until(lambda: cell_side.events("report-received"))
    (line, *_) = await database.read(audit_lines, 1)
    assert (line.action, line.subject) == (
        "peer.move",
        f"Đảng ủy xã Thử: http://127.0.0.1:9 → {committee.url}",
    )


async def test_peer_contact_needs_name_and_valid_phone_and_is_shown_to_officers(
    pair: tuple[Installation, Installation],
):
    cell_side, committee = pair
    assert committee.services
    cell = Keyring.open(cell_side.config.keys_dir).installation_id
    path = f"/api/admin/peers/{cell}/contact"
    async with await committee.officer("administrator") as administrator:
        for name, phone, code in (("Lò Thị Hoa", "", "contact_half"), ("Hoa", "12", "bad_phone")):
            refused = await administrator.post(path, json={"name": name, "phone": phone})
            assert (refused.status_code, refused.json()["code"]) == (400, code)
        body = {"name": " Lò  Thị Hoa", "phone": "912 000 111"}
        saved = ok(await administrator.post(path, json=body))
        assert (saved["contact"], saved["phone"]) == ("Lò Thị Hoa", "0912000111")
    (tile,) = (await officers_board(committee.services)).tiles
    assert (tile.contact, tile.phone) == ("Lò Thị Hoa", "0912000111")


async def test_pairing_code_is_single_use_and_expires_in_ten_minutes(cell_side: Installation):
    database, now = cell_side.services.database, datetime.now(UTC)
    code = pairing.new_code(b"0123456789")
    hashed = pairing.code_hash(code)
    await database.write(store.put_code, hashed, now + pairing.CODE_TTL)
    late = now + timedelta(minutes=10)
    assert not await database.write(store.use_code, hashed, late)
    typed = pairing.code_hash(code.lower().replace("-", " "))
    assert await database.write(store.use_code, typed, now)
    assert not await database.write(store.use_code, hashed, now)


async def test_pairing_request_is_refused_if_tampered_or_from_cell_to_cell(
    cell_side: Installation, committee: Installation
):
    hello = pairing.build_hello(cell_side.services, "CODE")
    keys = committee.services.keys
    assert pairing.verify_card(hello, "CODE", keys, "committee").key_id == hello_key(cell_side)
    for change in ({"url": "http://elsewhere"}, {"name": "Another"}, {"signature": ""}):
        with pytest.raises(BadInput):
            pairing.verify_card(hello.model_copy(update=change), "CODE", keys, "committee")
    with pytest.raises(Refused) as caught:
        pairing.verify_card(hello, "CODE", keys, "cell")
    assert caught.value.code == "peer_kind"


async def test_pairing_error_and_log_name_tls_dns_or_connection_cause(
    cell_side: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    async def message(url: str, cause: str) -> str:
        with capture_logs() as logged, pytest.raises(Refused) as caught:
            await pairing.request_pairing(cell_side.services, url, "CODE", START)
        assert caught.value.code == "peer_away"
        (line,) = [entry for entry in logged if entry["event"] == "enrolment_failed"]
        assert cause in line["reason"]
        return caught.value.message

    authority = Authority(tmp_path)
    with https_server(*authority.issue("localhost")) as url:
        assert "SSL_CERT_FILE" in await message(url, "unknown_issuer")
    monkeypatch.setenv("SSL_CERT_FILE", str(authority.root))
    with https_server(*authority.issue("localhost", begins=-9, days=-1)) as url:
        assert "hết hạn" in await message(url, "expired")
    with https_server(*authority.issue("khac.example.vn")) as url:
        assert "tên khác" in await message(url, "other_name")
    assert "nhận kết nối" in await message(url, "closed")

    def no_such_name(*_: object, **__: object) -> None:
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", no_such_name)
    assert "Không tìm thấy tên miền" in await message(url, "no_name")


async def test_committee_cannot_pair_with_itself(committee: Installation):
    async with await committee.officer("administrator") as admin:
        code = ok(await admin.post("/api/admin/peers/code"))["code"]
        refused = await admin.post("/api/admin/peers", json={"url": committee.url, "code": code})
    assert "chính máy chủ này" in refused.json()["message"]


def hello_key(installation: Installation) -> str:
    return installation.services.keys.seal.key_id


@pytest.mark.parametrize(
    "url", ["ftp://a", "https://a/path", "https://user@a", "javascript:alert(1)", "", "https://a?x"]
)
def test_peer_url_allows_only_scheme_host_and_port(url: str):
    with pytest.raises(BadInput):
        pairing.validate_peer_url(url)
    assert pairing.validate_peer_url(" https://Cap-tren.vn:8443/ ") == "https://Cap-tren.vn:8443"


def test_peer_url_requires_https_except_on_localhost():
    for local in ("http://localhost:8001", "http://127.0.0.1:8001", "http://cap-tren.localhost"):
        assert pairing.validate_peer_url(local) == local
    for plain in ("http://cap-tren.vn", "http://10.0.0.5:8001", "http://localhost.cap-tren.vn"):
        with pytest.raises(BadInput, match="peer_url_plain"):
            pairing.validate_peer_url(plain)


def test_key_fingerprint_is_eight_groups_of_four_characters():
    groups = fingerprint(b"key").split(" ")
    assert len(groups) == 8
    assert all(len(group) == 4 and group == group.upper() for group in groups)


def test_key_fingerprint_matches_browser_test_vector():
    """The browser's tests (web/tests/canonical.test.ts) read the same vectors."""
    vectors = json.loads((Path(__file__).parents[2] / "voting/vectors.json").read_text())
    key = PublicKey.from_text(vectors["key"]["spki"])
    assert fingerprint(key.spki) == vectors["key"]["fingerprint"] == findings.fingerprint(key)
