"""Exports a session as one ZIP file with everything that `chibo verify` needs."""

import asyncio
import shutil
import zipfile
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any, BinaryIO

from server.base.errors import Unavailable
from server.base.json_lines import json_lines
from server.base.scratch import scratch_file
from server.base.threads import in_long_task_pool, to_thread_uninterrupted
from server.base.times import to_text, vietnam_day
from server.federation.cell.reports import package_blob
from server.http.services import Services
from server.recordings.playback.export import recording_files
from server.recordings.statements import enrolled_key
from server.recordings.storage.committee_copies import DISK_RESERVE
from server.secret_ballots.queries import ballots
from server.session.log.chain import Entry
from server.session.view.signed import sign_head
from server.store.blobs import BlobMissing, translate_os_errors
from server.store.database import Connection
from server.store.federation import peer_keys
from server.store.meeting import events as event_store
from server.store.meeting import sessions as store
from server.store.tables.recordings import CheckpointRow
from server.verify.log.box_reader import ballot_file
from voting.signing import canonical_bytes, to_base64url

FORMAT = "chibo-export/1"
EPOCH = (1980, 1, 1, 0, 0, 0)  # ZIP's earliest date, used as every file's timestamp


async def write_export(
    services: Services, session_id: str, now: datetime, with_recording: bool
) -> BinaryIO:
    """Writes the export to a scratch file, which the caller closes.

    Raises NotFound for a session without a log. The recording's manifest is always included, its
    segments only when asked for: they may be gigabytes.
    """
    state = await services.session.state(session_id)
    entries = await services.database.read(event_store.entries_after, session_id, 0)
    entries = entries[: state.seq]
    head = sign_head(services.keys, state)
    about = {
        "format": FORMAT,
        "session": session_id,
        "made_at": to_text(now),
        "head": {
            "seq": head.seq,
            "hash": head.hash,
            "time": to_text(head.time),
            "key_id": head.key_id,
            "signature": head.signature,
        },
    }
    statements = await services.database.read(store.checkpoints, session_id)
    keys = await services.database.read(_keys, services, session_id)
    report = await _report(services, entries)

    def write(archive: zipfile.ZipFile) -> None:
        files = {
            "export.json": canonical_bytes(about),
            "keys.json": canonical_bytes(keys),
            "log.jsonl": json_lines(_exported_entry(entry) for entry in entries),
            "statements.jsonl": json_lines(_statement(row) for row in statements),
            **({"report.zip": report} if report else {}),
        }
        for name, data in files.items():
            archive.writestr(zipfile.ZipInfo(name, EPOCH), data, zipfile.ZIP_DEFLATED)

    with (
        translate_os_errors(),
        scratch_file(services.config.data_dir) as file,
        zipfile.ZipFile(file, "w") as archive,
    ):
        await in_long_task_pool(write, archive)
        await add_ballots(archive, services, session_id)
        await add_recording(archive, services, session_id, with_recording)
        await to_thread_uninterrupted(archive.close)  # lists thousands of files
    return file


async def add_ballots(archive: zipfile.ZipFile, services: Services, session_id: str) -> None:
    """Adds the encrypted ballots of counted secret votes to the archive, if still retained."""

    def write(texts: Mapping[str, str]) -> None:
        for digest, text in texts.items():
            name = zipfile.ZipInfo(ballot_file(digest), EPOCH)
            archive.writestr(name, text, zipfile.ZIP_DEFLATED)

    await in_long_task_pool(write, await services.database.read(ballots.of_session, session_id))


async def add_recording(
    archive: zipfile.ZipFile, services: Services, session_id: str, with_segments: bool
) -> None:
    """Adds the recording's files to the archive. Media segments are stored uncompressed."""
    async for name, data in recording_files(services, session_id, with_segments):
        if with_segments:
            require_room(services)
        method = zipfile.ZIP_STORED if ".webm" in name else zipfile.ZIP_DEFLATED
        await asyncio.to_thread(archive.writestr, zipfile.ZipInfo(name, EPOCH), data, method)


def require_room(services: Services) -> None:
    """Raises Unavailable if the disk is nearly full, so an export cannot stop a recording."""
    if shutil.disk_usage(services.config.data_dir).free < DISK_RESERVE:
        raise Unavailable("disk_full")


def _keys(conn: Connection, services: Services, session_id: str) -> dict[str, Any]:
    """Returns an export's public keys. Trust comes from comparing fingerprints separately."""
    recorder = enrolled_key(services.config.recorder_spki_file)
    seal = services.keys.seal
    today = vietnam_day(services.clock())
    return {
        "installation": {
            "id": services.keys.installation_id,
            "key_id": seal.key_id,
            "spki": to_base64url(seal.public.spki),
            "rotations": [asdict(rotation) for rotation in services.keys.rotations],
        },
        "recorder": recorder and {"key_id": recorder.key_id, "spki": to_base64url(recorder.spki)},
        "committees": [
            asdict(key) for key in peer_keys.of_sessions_committee(conn, session_id, today)
        ],
    }


async def _report(services: Services, entries: Sequence[Entry]) -> bytes | None:
    """Returns the latest report package that the log records as sealed, if there is one."""
    last_report_seq = max((row.seq for row in entries if row.type == "report-sealed"), default=0)
    if not last_report_seq:
        return None
    version = 1 + sum(row.type == "report-corrected" for row in entries[:last_report_seq])
    try:
        return await services.blobs.get(package_blob(entries[0].session, version))
    except BlobMissing:
        return None


def _exported_entry(entry: Entry) -> dict[str, Any]:
    return {**entry.header(), "hash": entry.hash, "salt": entry.salt, "body": entry.body}


def _statement(row: CheckpointRow) -> dict[str, Any]:
    return {
        "received_at": to_text(row.received_at),
        "key_id": row.key_id,
        "signature": row.signature,
        "body": row.body,
    }
