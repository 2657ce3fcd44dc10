"""Rotation of an installation's key: signed rotations, manual acceptance and forgeries."""

import asyncio
import contextlib
import copy
import os
import zipfile
from dataclasses import asdict, replace
from datetime import UTC, datetime
from itertools import pairwise
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.base.keys import Keyring, KeysUnusable, fingerprint, rotate
from server.demo.log_checks import HistoryChanged, LogVerifier
from server.http.peer_signatures import signed_headers
from server.ops.key_rotation import RotationRefused, rotate_key
from server.ops.queries import heartbeats
from server.oversight.exports.cell import write_export
from server.store.database import Database
from server.store.federation import peer_keys
from server.store.federation import peers as store
from server.verify.command import verify
from tests.server.federation.rotation import keys, new_unsigned_key, tell
from tests.server.federation.worker_process import START_SECONDS, ended, started
from tests.support.installations import SESSION, Installation, introduce, ok, signed_post
from tests.support.meeting import Meeting, convened
from tests.support.security_log import audit_lines
from tests.support.waiting import until
from voting.signing import PrivateKey, statement_hash, to_base64url
from voting.succession import Rotation, successors

NOW = datetime(2026, 11, 22, 12, tzinfo=UTC)


async def known_key(site: Installation, peer: Installation) -> str:
    assert site.services
    row = await site.services.database.read(store.peer_by_id, keys(peer).installation_id)
    assert row is not None
    return str(row.key_id)


async def change_key(side: Installation) -> None:
    """Rotates a key as an administrator does: stop, `chibo rotate-key`, start."""
    await side.stop()
    assert "Mã đối chiếu mới" in rotate_key(side.config, datetime.now(UTC))
    await side.start()


async def everything(side: Installation) -> Any:
    assert side.services
    read = side.services.database.read
    return (
        await read(store.peers),
        await read(peer_keys.proposals),
        [await read(peer_keys.keys_of, row.id) for row in await read(store.peers)],
    )


async def actions(side: Installation) -> list[str]:
    assert side.services
    return [line.action for line in await side.services.database.read(audit_lines, 50)]


@pytest.mark.logs("peers.receive_key_rotation")
async def test_committee_accepts_signed_key_rotation_and_notifies_administrator(
    cell_side: Installation, committee: Installation
):
    await introduce(cell_side, committee)
    administrator = await committee.officer("administrator")
    old = keys(cell_side)
    await change_key(cell_side)
    await change_key(cell_side)  # the committee hears of both at once
    async with cell_side.worker(), administrator:

        async def follows() -> bool:
            return await known_key(committee, cell_side) == keys(cell_side).seal.key_id

        await until(follows)
        known = await signed_post(cell_side, committee, "/api/peer/schedule", b"{}")
        assert known.json()["code"] == "bad_fields"  # authenticated, then refused as invalid
        [notice] = ok(await administrator.get("/api/me/notices"))["notices"]
        assert fingerprint(keys(cell_side).seal.public.spki) in notice["text"]
    to = keys(committee).installation_id
    headers = signed_headers(old, to, "POST", "/api/peer/schedule", b"{}", datetime.now(UTC))
    async with httpx.AsyncClient() as http:
        late = await http.post(committee.url + "/api/peer/schedule", content=b"{}", headers=headers)
    assert (late.status_code, late.json()["code"]) == (401, "peer_unknown")
    assert (await actions(committee))[0] == "peer.key.rotate"

    async def peers_informed() -> bool:
        assert cell_side.services
        untold = await cell_side.services.database.read(
            peer_keys.peers_unaware_of_key, keys(cell_side).seal.key_id
        )
        return not untold

    async with cell_side.worker():
        await until(peers_informed)
    again = await tell(committee, keys(cell_side).installation_id, *keys(cell_side).rotations)
    assert again.is_success


async def test_installation_api_publishes_cell_and_committee_key_rotation_chains(
    cell_side: Installation, committee: Installation
):
    """A device trusts the keys that it saw first, and their signed successors."""
    await introduce(cell_side, committee)
    first, above = keys(cell_side).seal.public, keys(committee).seal.public
    upper = keys(committee).installation_id
    await change_key(cell_side)
    changes = []
    for _ in range(2):
        rotate(committee.config.keys_dir, "t")
        changes = list(keys(committee).rotations)
    ok(await tell(cell_side, upper, *changes))
    async with httpx.AsyncClient() as http:
        published = ok(await http.get(cell_side.url + "/api/installation"))
    for key, old, owner, new in (
        (published["seal"], first, keys(cell_side).installation_id, keys(cell_side).seal),
        (published["witness"], above, upper, keys(committee).seal),
    ):
        assert key["key_id"] == new.key_id
        chain = successors(old, owner, [Rotation(**row) for row in key["rotations"]])
        assert chain[-1] == new.public


async def test_forged_key_rotations_are_refused(cell_side: Installation, committee: Installation):
    await introduce(cell_side, committee)
    cell, stranger = keys(cell_side), PrivateKey.generate()
    name, ours, new = cell.installation_id, keys(committee).seal, PrivateKey.generate()
    before = await everything(committee)
    forged = Rotation.make(name, cell.seal, stranger, "t")
    lawful = Rotation.make(name, cell.seal, new, "t")
    hostile: list[tuple[str, list[Rotation]]] = [
        (name, []),
        (name, [Rotation.make(name, stranger, new, "t")]),
        (name, [replace(forged, signature=forged.proof)]),
        (name, [replace(forged, proof=forged.signature)]),
        (name, [Rotation.make("installation2", cell.seal, stranger, "t")]),
        (name, [Rotation.make(name, cell.seal, ours, "t")]),
        (name, [lawful, Rotation.make(name, new, ours, "t")]),
        (name, [lawful, Rotation.make(name, new, cell.seal, "t")]),
    ]
    for installation, changes in hostile:
        answer = await tell(committee, installation, *changes)
        assert (answer.status_code, answer.json()["code"]) == (400, "peer_rotation"), changes
    unknown = await tell(committee, "nobody", forged)
    assert (unknown.status_code, unknown.json()["code"]) == (401, "peer_unknown")
    assert (await tell(committee, name, *[forged] * 21)).status_code == 400
    assert await everything(committee) == before
    assert await actions(committee) == []


async def test_replayed_rotation_cannot_restore_old_key(
    cell_side: Installation, committee: Installation
):
    await introduce(cell_side, committee)
    cell, second, third = keys(cell_side), PrivateKey.generate(), PrivateKey.generate()
    name = cell.installation_id
    first = Rotation.make(name, cell.seal, second, "t")
    ok(await tell(committee, name, first))
    ok(await tell(committee, name, Rotation.make(name, second, third, "t")))
    before = await everything(committee)
    for replayed in (first, Rotation.make(name, third, cell.seal, "t")):
        assert (await tell(committee, name, replayed)).json()["code"] == "peer_rotation"
    assert await everything(committee) == before


@pytest.mark.logs("peers.accept_enrolment", "peers.accept_key")
async def test_unsigned_replacement_key_needs_administrator_to_enter_fingerprint(
    cell_side: Installation, committee: Installation
):
    await introduce(cell_side, committee)
    old = keys(cell_side).seal
    await new_unsigned_key(cell_side)
    new = keys(cell_side).seal
    here = await cell_side.officer("administrator")
    there = await committee.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        [peer] = ok(await there.get("/api/admin/peers"))["peers"]
        assert peer["fingerprint"] == fingerprint(old.public.spki)
        assert peer["proposed"]["fingerprint"] == fingerprint(new.public.spki)
        # Until somebody has judged it, the old key stands and the new one opens nothing.
        assert await known_key(committee, cell_side) == old.key_id
        refused = await signed_post(cell_side, committee, "/api/peer/schedule", b"{}")
        assert refused.status_code == 401
        path = f"/api/admin/peers/{peer['id']}/key"
        for wrong in ("", fingerprint(old.public.spki), "0" * 32):
            mistyped = await there.post(path, json={"fingerprint": wrong})
            assert (mistyped.status_code, mistyped.json()["code"]) == (400, "peer_fingerprint")
        assert await known_key(committee, cell_side) == old.key_id
        typed = fingerprint(new.public.spki).lower().replace(" ", "-")
        accepted = ok(await there.post(path, json={"fingerprint": typed}))
        assert (accepted["key_id"], accepted["proposed"]) == (new.key_id, None)
        assert (await there.post(path, json={"fingerprint": typed})).status_code == 404
        known = await signed_post(cell_side, committee, "/api/peer/schedule", b"{}")
        assert known.json()["code"] == "bad_fields"
    done = await actions(committee)
    assert done[:2] == ["peer.key.accept", "peer.key.mistyped"]
    assert done[-2:] == ["peer.key.propose", "peer.code"]


@pytest.mark.logs("peers.refuse_key")
async def test_rejected_replacement_key_is_discarded_and_old_key_kept(
    cell_side: Installation, committee: Installation
):
    await introduce(cell_side, committee)
    old = keys(cell_side).seal
    await new_unsigned_key(cell_side)
    here = await cell_side.officer("administrator")
    there = await committee.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        path = f"/api/admin/peers/{keys(cell_side).installation_id}/key"
        left = ok(await there.post(f"{path}/refuse"))
        assert (left["key_id"], left["proposed"]) == (old.key_id, None)
        assert (await there.post(f"{path}/refuse")).status_code == 404
        typed = {"fingerprint": fingerprint(keys(cell_side).seal.public.spki)}
        assert (await there.post(path, json=typed)).status_code == 404


async def test_key_rotation_is_refused_if_session_is_unfinished_or_server_runs(
    cell_side: Installation,
):
    assert cell_side.services
    database, before = cell_side.services.database, keys(cell_side).seal.key_id
    for role in ("app", "worker"):
        await database.write(heartbeats.beat, role, "one", NOW)
        with pytest.raises(RotationRefused, match="dừng chibo"):
            rotate_key(cell_side.config, NOW)
        await database.write(heartbeats.end, role, "one")
    meeting = Meeting(convened())  # from now on devices may be certified
    for stage in ("convened", "open"):
        if stage == "open":
            meeting.gather().open()
        await cell_side.hold(meeting)
        with pytest.raises(RotationRefused, match="Sinh hoạt"):
            rotate_key(cell_side.config, NOW)
    assert keys(cell_side).seal.key_id == before


async def test_key_rotation_is_refused_while_app_process_runs(tmp_path: Path):
    """The app would keep signing with the key that it read at startup."""
    installation = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ")
    database = Database(installation.config.database_url)
    process = await started(installation, "app")
    try:

        async def serves() -> bool:
            with contextlib.suppress(httpx.HTTPError):
                async with httpx.AsyncClient() as http:
                    return (await http.get(installation.url + "/healthz")).is_success
            return False

        await until(serves, START_SECONDS)
        with pytest.raises(RotationRefused, match="dừng chibo"):
            rotate_key(installation.config, datetime.now(UTC))
        process.terminate()
        await asyncio.wait_for(process.wait(), 40)
        assert "Mã đối chiếu mới" in rotate_key(installation.config, datetime.now(UTC))
    finally:
        await ended(process)
        database.close()


def test_interrupted_key_rotation_is_detected_and_can_be_resumed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    first, replace_file = Keyring.open(tmp_path), os.replace

    def power_goes(source: Path, target: Path) -> None:
        if target.name == "seal.pem":
            raise OSError("the power went")
        replace_file(source, target)

    with monkeypatch.context() as patch:
        patch.setattr(os, "replace", power_goes)
        with pytest.raises(OSError, match="the power went"):
            rotate(tmp_path, "t")
    with pytest.raises(KeysUnusable, match="chibo rotate-key"):
        Keyring.open(tmp_path)
    rotate(tmp_path, "t")
    after = Keyring.open(tmp_path)
    assert after.public_keys == [after.seal.public, first.seal.public]
    assert len(after.rotations) == 1
    assert all(file.stat().st_mode & 0o077 == 0 for file in tmp_path.iterdir())


def alter(path: Path, altered: Path, file: str, old: bytes, new: bytes) -> None:
    """Copies an archive with one file of it changed."""
    with zipfile.ZipFile(path) as source, zipfile.ZipFile(altered, "w") as target:
        for name in source.namelist():
            data = source.read(name)
            target.writestr(name, data.replace(old, new) if name == file else data)


async def test_old_session_verifies_after_key_rotation(cell_side: Installation, tmp_path: Path):
    assert cell_side.services
    meeting = at_vote_of(cell_side)
    meeting.voted(p01="approve", p02="approve", p03="approve").to_close()
    await cell_side.hold(meeting)
    await change_key(cell_side)
    path = tmp_path / "export.zip"
    with await write_export(cell_side.services, SESSION, NOW, with_recording=False) as file:
        file.seek(0)
        path.write_bytes(file.read())
    findings = verify(path)
    assert findings.first_break is None
    assert any("đã đổi khóa 1 lần" in finding.sentence for finding in findings.found)
    altered = tmp_path / "altered.zip"
    alter(path, altered, "keys.json", b'"time":"', b'"time":"1')
    path.unlink()
    broken = verify(altered).first_break
    assert broken is not None
    assert "không có chữ ký của khóa trước" in broken.sentence


async def test_report_signed_after_key_rotation_verifies(
    cell_side: Installation, committee: Installation, tmp_path: Path
):
    """The session ended under the old key, and the new key signs its report."""
    await introduce(cell_side, committee)
    meeting = at_vote_of(cell_side)
    meeting.voted(p01="approve", p02="approve", p03="approve").to_close()
    await cell_side.hold(meeting)
    await change_key(cell_side)
    assert cell_side.services
    async with cell_side.worker(), await committee.officer() as officer:
        await until(lambda: cell_side.events("report-received"))
        verdict = ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))
    assert [c["sentence"] for c in verdict["checks"] if c["level"] == "broken"] == []
    message = await cell_side.services.database.read(store.report_message, SESSION)
    assert message
    path = tmp_path / "report.zip"
    path.write_bytes(await cell_side.services.blobs.get(message.blob))
    findings = verify(path)
    assert findings.intact, findings.first_break
    altered = tmp_path / "altered.zip"
    alter(path, altered, "signature.json", b'"rotations":[{', b'"rotations":[],"none":[{')
    (doubt,) = (found for found in verify(altered).found if found.level not in ("ok", "note"))
    assert doubt.level == "unchecked"
    assert "khóa khác với khóa ghi khi triệu tập" in doubt.sentence


def at_vote_of(side: Installation) -> Meeting:
    first = replace(convened(seal=keys(side).seal), installation=keys(side).installation_id)
    return Meeting(first).gather().open().roll_call().to_items().to_vote()


def countersigned(by: PrivateKey, seal: PrivateKey) -> tuple[Any, Any, Any]:
    """Returns a one-entry log, its head signed by `seal`, and a countersignature by `by`."""
    line = {"seq": 1, "prev": "0" * 64, "type": "convened", "actor": "p01", "payload_hash": "00"}
    line["time"] = time = "2026-11-22T12:00:00.000Z"
    line["hash"] = digest = statement_hash({"session": "session1"} | line)
    statement = {"session": "session1", "seq": 1, "hash": digest, "time": time}
    head = statement | {"key_id": seal.key_id, "signature": seal.sign(statement)}
    fields = {"seq": 1, "head": digest, "received_at": time}
    signed = by.sign({"purpose": "countersignature", "session": "session1"} | fields)
    return [line], head, fields | {"key_id": by.key_id, "signature": signed}


async def test_device_trusts_admin_accepted_committee_key_once_fingerprint_is_typed(
    cell_side: Installation, committee: Installation
):
    """Until then, a device that knew the old key treats it as neither forged nor trusted."""
    await introduce(cell_side, committee)
    async with httpx.AsyncClient() as http:
        before = ok(await http.get(cell_side.url + "/api/installation"))
    device = LogVerifier.for_session("session1", before)
    old = keys(committee).seal
    await new_unsigned_key(committee)
    new = keys(committee).seal
    here = await cell_side.officer("administrator")
    there = await committee.officer("administrator")
    async with here, there:
        code = ok(await there.post("/api/admin/peers/code"))["code"]
        ok(await here.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        code = ok(await here.post("/api/admin/peers/code"))["code"]
        await there.post("/api/admin/peers", json={"url": cell_side.url, "code": code})
        [peer] = ok(await here.get("/api/admin/peers"))["peers"]
        path, typed = f"/api/admin/peers/{peer['id']}/key", fingerprint(new.public.spki)
        ok(await here.post(path, json={"fingerprint": typed}))
        published = ok(await here.get("/api/installation"))
    [acceptance] = published["witness"]["acceptances"]
    assert (acceptance["by"], acceptance["former"]) == (
        "administrator",
        to_base64url(old.public.spki),
    )
    assert not device.knows_key(new.key_id)
    device.update_keys(published)
    assert device.knows_key(new.key_id)
    assert (device.witness, device.accepted) == (old.public, acceptance)
    cell_key = keys(cell_side).seal
    by_new = countersigned(new, cell_key)
    device.verify_update(*by_new)  # not called forged
    assert not device.confirm(fingerprint(old.public.spki))
    assert device.witness == old.public
    assert device.confirm(typed.lower())
    assert (device.witness, device.accepted) == (new.public, None)
    device.verify_update(*by_new)
    device.verify_update(*countersigned(old, cell_key))  # what it signed stands
    for name, value in (("by", "Khác"), ("former", acceptance["spki"]), ("signature", "A" * 86)):
        forged = copy.deepcopy(published)
        forged["witness"]["acceptances"][0][name] = value
        other = LogVerifier.for_session("session1", before)
        other.update_keys(forged)
        assert not other.knows_key(new.key_id)
        with pytest.raises(HistoryChanged, match="forged"):
            other.verify_update(*by_new)


def test_simulated_device_follows_signed_committee_key_rotations():
    seal, first, second, third = (PrivateKey.generate() for _ in range(4))
    changes = [Rotation.make("upper", *pair, "t") for pair in pairwise((first, second, third))]

    def published(witness: PrivateKey, *rotations: Rotation) -> dict[str, Any]:
        key = {"key_id": witness.key_id, "spki": to_base64url(witness.public.spki)}
        own = {"spki": to_base64url(seal.public.spki), "rotations": []}
        return {"seal": own, "witness": key | {"rotations": [asdict(step) for step in rotations]}}

    device = LogVerifier.for_session("session1", published(second, changes[0]))
    device.verify_update(*countersigned(first, seal))
    with pytest.raises(HistoryChanged):
        device.verify_update(*countersigned(third, seal))
    device.update_keys(published(third, *changes))
    assert device.witness == third.public
    for key in (first, second, third):
        device.verify_update(*countersigned(key, seal))
    stolen = replace(changes[1], signature=changes[0].signature)
    device = LogVerifier.for_session("session1", published(second, changes[0]))
    device.update_keys(published(third, changes[0], stolen))
    assert (device.witness, device.knows_key(third.key_id)) == (second.public, False)
