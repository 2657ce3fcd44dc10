"""Per-session recording keys: access, rotation and recovery after a key is lost."""

import asyncio
import random
import shutil
import zipfile
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from pyrage import DecryptError, x25519

from recording.encryption import decrypt
from server import app
from server.base.errors import Conflict
from server.config import Config
from server.ops.backup.backup import make_backup, restore_backup
from server.ops.key_rotation import replace_lost_keys
from server.recordings.committee import key_escrow
from server.recordings.keys import age_key, session_keys
from server.recordings.keys.session_keys import rotate
from server.recordings.playback.reader import open_recording
from server.recordings.storage import derived
from server.routes import ROUTES
from server.store import key_values
from server.store.blobs import BlobMissing
from server.store.composition import build_core
from tests.server.recordings.retention.escrow import escorted
from tests.support.desk import Desk
from tests.support.handover import OFFICER, segments
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok
from tests.support.reported import get_verdict, sentences
from tests.support.retention import (
    SAID,
    Taping,
    checked_export,
    holding,
    reported,
    sentences_at_level,
)
from tests.support.snapshots import from_snapshot

VOICE = f"{OFFICER}/recording/TR_mic1-0.webm"


async def heard(side: Installation) -> bool:
    reader = await open_recording(side.services, SESSION)
    try:
        return await reader.read_plaintext("TR_mic1", 0) == SAID + b"TR_mic1-0"
    except Conflict:
        return False


def test_encoded_secret_key_round_trips_through_age_identity_parser():
    rng = random.Random(14)
    for secret in (bytes(32), b"\xff" * 32, *(rng.randbytes(32) for _ in range(50))):
        written = age_key.encode_identity(secret)
        assert str(x25519.Identity.from_str(written)) == written


async def test_concurrent_requests_create_one_recording_encryption_key_per_session(desk: Desk):
    recipients = await asyncio.gather(
        *(session_keys.recipient_for(desk.services, "s1") for _ in range(8))
    )
    others = await session_keys.recipient_for(desk.services, "s2"), age_key.recipient(desk.services)
    assert len({*recipients, *others}) == 3
    assert (
        session_keys.unwrap_key(
            desk.services, "s2", await session_keys.read_key_file(desk.services, "s1")
        )
        is None
    )
    (desk.services.config.recording_dir / "s1/key.age").write_bytes(b"damaged")
    assert (
        await session_keys.recipient_for(desk.services, "s1") == others[1]
    )  # recorded, and sealed


async def test_encrypted_chunked_film_file_supports_byte_range_reads(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(derived, "CHUNK_BYTES", 100)
    of, data = (desk.services, "s1", "film.mp4"), random.Random(1).randbytes(250)
    await derived.put(*of, bytes(900))
    await derived.put(*of, data)
    assert len(list(desk.services.config.data_dir.glob("blobs/derived/**/*.age"))) == 3
    for first, last in ((0, 249), (99, 100), (100, 199), (249, 900), (250, 300)):
        piece = await derived.read(*of, first, last)
        assert b"".join([chunk async for chunk in piece.chunks]) == data[first : last + 1]
    await derived.delete(*of)
    with pytest.raises(BlobMissing):
        await derived.get(*of)


async def test_recording_is_encrypted_at_rest_and_verifiable_without_cell(
    pair: Pair, tmp_path: Path
):
    await from_snapshot(pair, reported)
    for side in pair:
        await derived.put(side.services, SESSION, "transcript", SAID)
        assert holding(side, SAID) == holding(side, b"AGE-SECRET-KEY") == []
    async with await pair[1].officer() as officer:
        assert (await officer.get(f"{OFFICER}/recording/TR_cam5-0.webm")).is_success
        await pair[0].stop()
        shutil.rmtree(pair[0].config.data_dir)
        assert len(ok(await officer.get(f"{OFFICER}/recording"))["tracks"]) == 3
        assert (await officer.get(VOICE)).content == SAID + b"TR_mic1-0"
        findings = await checked_export(officer, OFFICER, tmp_path)
    assert findings.intact, findings.found
    assert "2 báo cáo của máy ghi có chữ ký đúng" in sentences_at_level(findings, "ok")
    assert "4 tệp bản ghi nguyên vẹn" in sentences_at_level(findings, "ok")
    with zipfile.ZipFile(tmp_path / "export.zip") as file:
        assert file.read("recording/segments/TR_mic1-00001.webm") == SAID + b"TR_mic1-1"
    verdict = await get_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)
    assert "khóa của bản ghi" not in sentences(verdict)


async def test_recording_key_is_escrowed_after_upgrade_and_survives_rotation_and_loss(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    cell, committee = pair
    await committee.stop()
    with monkeypatch.context() as before:
        before.setattr(
            app, "ROUTES", [route for route in ROUTES if "/peer/vault" not in route.path]
        )
        await committee.start()
    await reported(pair)
    assert not await heard(committee)
    assert "chưa có khóa của bản ghi" in sentences(await get_verdict(committee), "note")
    async with await committee.officer() as officer:  # opened by the cell
        assert (await officer.get(VOICE)).content == SAID + b"TR_mic1-0"
    await committee.stop()
    await committee.start()
    await escorted(cell)
    assert await heard(committee)

    media = segments(cell)
    for side, which in (
        (cell, session_keys.OWN_KEY_FILE),
        (committee, session_keys.ESCROWED_KEY_FILE),
    ):
        former = age_key.identities(side.services)
        assert "mã hóa lại 1 tệp khóa" in await rotate(side.services)
        assert await heard(side)
        with pytest.raises(DecryptError):
            decrypt(await session_keys.read_key_file(side.services, SESSION, which), *former)
        await escorted(cell)
        (side.config.keys_dir / age_key.FILE).unlink()
        assert not await heard(side)
        await escorted(cell)
        assert await heard(side)
    assert segments(cell) == media


async def test_restored_recording_decrypts_after_seal_key_is_lost(
    cell_side: Installation, tmp_path: Path
):
    await (await Taping.begun(cell_side)).end()
    await cell_side.stop()
    make_backup(cell_side.config, tmp_path / "backup.tar", None)
    assert SAID not in (tmp_path / "backup.tar").read_bytes()
    config = Config.load({"CHIBO_DATA": str(tmp_path / "restored")}, at_work=False)
    restore_backup(config, tmp_path / "backup.tar", None)
    shutil.copytree(cell_side.config.keys_dir, config.keys_dir)
    (config.keys_dir / "seal.pem").unlink()
    replace_lost_keys(config, cell_side.services.clock())
    services = build_core(config)
    with closing(services.database):
        assert await heard(replace(cell_side, services=services))


async def test_cell_ignores_key_escrow_public_key_not_signed_by_committee(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    genuine, other = (
        key_escrow.audit_key,
        {"recipient": str(x25519.Identity.generate().to_public())},
    )
    monkeypatch.setattr(
        key_escrow, "audit_key", lambda *args: genuine(*args).model_copy(update=other)
    )
    await escorted(pair[0])
    assert await pair[0].services.database.read(key_values.with_prefix, session_keys.AUDIT) == {}
    monkeypatch.undo()
    await escorted(pair[0])
    await pair[0].hold(meeting_of(pair[0]))
    key = await session_keys.session_key(pair[0].services, SESSION)
    file = await session_keys.read_key_file(pair[0].services, SESSION)
    assert session_keys.unwrap_key(pair[1].services, SESSION, file) == key
