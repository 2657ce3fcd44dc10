"""Worker job that destroys a recording once two people have agreed to it.

Files are counted and a certificate is signed before anything is deleted, and the key is
deleted first. Whatever a crash leaves behind is no longer served, and the next run
deletes it.
"""

import asyncio
import json
import time
from dataclasses import asdict
from pathlib import Path
from typing import Any, NamedTuple

import structlog

from server.base.errors import Conflict, NotFound, Refused
from server.base.keys import Keyring
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM, to_text
from server.federation.cell.progress import committee_for
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.recordings.cell.key_escrow import PATH, deposit
from server.recordings.committee.evidence_types import segment_basename
from server.recordings.keys import session_keys
from server.recordings.playback.export import manifest_of
from server.recordings.queries import received_files
from server.recordings.queries import status as status_store
from server.recordings.retention import status as retention_status
from server.recordings.retention.remains import find_remains
from server.recordings.retention_models import DestructionCertificate
from server.recordings.storage import committee_copies, derived, segments
from server.recordings.storage.disk import recording_directory
from server.store.accounts.security_log import write_audit
from server.store.archive import gate, remains, retention
from server.store.blobs import remove_tree, translate_os_errors
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import handovers, peers
from server.verify.recording.destruction import PURPOSE, Certificate, certificate_fault
from server.verify.recording.manifest import Manifest, read_manifest
from server.verify.source import lines_of
from signaling.shared.backoff import Backoff
from signaling.shared.files import children
from voting.signing import to_base64url

BACKOFF = Backoff(10.0, 3600.0)  # each try reads all files
_COMMITTEE_REFUSALS = (
    "recording_held",
    "recording_not_due",
    "recording_not_accepted",
    "files_wanted",
)
log = structlog.get_logger()


def sign_with_key_history(ring: Keyring, statement: Any) -> dict[str, Any]:
    """Signs a statement and attaches our key rotations, which link it to our earlier keys."""
    return {
        "spki": to_base64url(ring.seal.public.spki),
        "signature": ring.seal.sign(statement),
        "rotations": [asdict(rotation) for rotation in ring.rotations],
    }


def mark_destroyed(conn: Connection, certificate: Certificate) -> None:
    """Stores a recording's destruction certificate, ending playback. A job deletes the files."""
    statement = certificate["statement"]
    session_id = statement["session"]
    decision = {"asked": statement["asked"], "approved": statement["approved"], "hold": None}
    outcome = {"certificate": json.dumps(certificate), "waits": ""}
    retention.change(conn, session_id, decision | outcome)
    received_files.forget(conn, session_id, kept_too=True)
    for delete_rows in derived.ROW_DELETERS:
        delete_rows(conn, session_id)


class _Retry(NamedTuple):
    """When a destruction was last attempted, and how many attempts there were."""

    attempted_at: float = 0.0
    attempts: int = 0


class RecordingDestroyer:
    """Deletes recordings approved for destruction, signing a certificate first. One per worker."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services = services
        self.client = client
        self._retries: dict[tuple[str, str], _Retry] = {}  # by session and time of approval

    async def step(self) -> bool:
        """Destroys recordings approved for it, except those in backoff. True if any was due."""
        approved_rows = await self.services.database.read(retention.to_destroy)
        for row in approved_rows:
            session_id = row.session_id
            assert row.approved is not None
            approval = session_id, row.approved["time"]
            retry = self._retries.get(approval, _Retry())
            if time.monotonic() < retry.attempted_at + BACKOFF.after(retry.attempts):
                continue
            self._retries[approval] = _Retry(time.monotonic(), retry.attempts + 1)
            try:
                await self.services.database.read(gate.require_open)
                if not row.certificate:
                    await self._certify(session_id)
                await _wipe(self.services, session_id)
            except (Refused, PeerUnavailable, PeerRefused) as error:
                log.info("destruction_waits", session=session_id, reason=str(error))
                await self.services.database.write(
                    retention.set_wait_reason, session_id, _failure_reason(error)
                )
                if isinstance(error, PeerRefused) and error.code == "recording_held":
                    await self.services.database.write(
                        retention_status.cancel_request,
                        session_id,
                        "recording",
                        self.services.clock(),
                    )
        return bool(approved_rows)

    async def _certify(self, session_id: str) -> None:
        services = self.services
        is_cell = session_keys.is_cell(self.services)
        take_inventory = _cell_inventory if is_cell else _committee_inventory
        inventory = await take_inventory(services, session_id)
        decision = await services.database.read(self._load_decision, session_id)
        now = services.clock()
        # Whether a bucket refuses shows only when the files are deleted, after the signing.
        remaining = await services.database.read(find_remains, now, services.config.has_bucket)
        statement = {
            "purpose": PURPOSE,
            "session": session_id,
            "installation": services.keys.installation_id,
            "side": services.config.installation_kind,
            "time": to_text(now),
            "remains": remaining,
            **decision,
            **inventory,
        }
        certificate: Certificate = {
            "statement": statement,
            "seal": sign_with_key_history(services.keys, statement),
        }
        if is_cell:
            certificate = await self._with_consent(session_id, certificate)

        def write(conn: Connection) -> None:
            retention.lock_row(conn, session_id)
            if self._load_decision(conn, session_id) != decision:
                raise Conflict("keeping_changed")
            mark_destroyed(conn, certificate)
            write_audit(conn, services.clock(), None, "recording.destroy", session_id)

        await services.database.write(write)

    def _load_decision(self, conn: Connection, session_id: str) -> dict[str, Any]:
        """Returns who requested and approved a recording's destruction, and under which rule.

        Raises Conflict if the decision no longer holds.
        """
        gate.require_open(conn)
        today = self.services.clock().astimezone(VIETNAM).date()
        state, _ = retention_status.load_retention_state(conn, session_id, today)
        if obstacle := state.destruction_blocker(today):
            raise obstacle
        if not state.approved:
            raise Conflict("keeping_changed")
        rule = {"months": state.term.months, "source": state.term.source}
        return {"rule": rule, "asked": state.asked, "approved": state.approved}

    async def _with_consent(self, session_id: str, certificate: Certificate) -> Certificate:
        """Has the committee countersign a destruction certificate, which a cell cannot forge."""
        database = self.services.database
        committee = await committee_for(self.services, session_id)
        if committee is None:
            raise PeerUnavailable("no committee")
        # The key is deposited first, so that the committee can still decrypt its own copy.
        await deposit(self.services, self.client, committee, session_id)
        address = PeerAddress(committee.id, committee.url)
        path = f"{PATH}/{session_id}/destruction"
        request = DestructionCertificate(**certificate)
        try:
            answer = await self.client.post_model(address, path, request, DestructionCertificate)
        except PeerRefused as refusal:
            if refusal.code == "files_wanted":
                await database.write(handovers.begin, session_id, self.services.clock())
            raise
        signed_certificate = {**certificate, "consent": answer.consent}
        if (
            certificate_fault(signed_certificate)
            or signed_certificate["consent"]["spki"] != committee.spki
        ):
            raise PeerUnavailable("not signed by the committee")
        return signed_certificate


async def _cell_inventory(services: CoreServices, session_id: str) -> dict[str, Any]:
    """Counts a cell's intact segments and lists lost ones, for the destruction certificate."""
    manifest = await _manifest(services, session_id)
    row = await services.database.read(status_store.by_session, session_id)
    if row is None or row.head not in manifest.heads:
        raise Conflict("destruction_without_manifest")
    hashes = await segments.hash_stored_segments(services, session_id, manifest.segments)
    lost_numbers = [
        seg["seq"] for seg in manifest.segments if hashes.get(seg["file"]) != seg["sha256"]
    ]
    return {
        "head": row.head,
        "files": len(manifest.segments) - len(lost_numbers),
        "lost": lost_numbers,
    }


async def _committee_inventory(services: CoreServices, session_id: str) -> dict[str, Any]:
    """Counts the committee's intact and lost segments for its destruction certificate."""
    manifest = await _manifest(services, session_id)
    read = services.database.read
    row = await read(peers.received, session_id)
    if row is None:
        raise NotFound("no_recording")
    wanted_names = {
        file.name for file in await read(received_files.list_files, row.peer_id, session_id)
    }
    copies = [seg for seg in manifest.segments if segment_basename(seg) in wanted_names]
    lost_numbers = [
        seg["seq"]
        for seg in copies
        if await committee_copies.read_replica(services, row, segment_basename(seg), seg["sha256"])
        is None
    ]
    return {
        "head": list(manifest.heads)[-1],
        "files": len(copies) - len(lost_numbers),
        "lost": lost_numbers,
    }


async def _manifest(services: CoreServices, session_id: str) -> Manifest:
    manifest = await in_thread_pool(
        read_manifest, lines_of(await manifest_of(services, session_id))
    )
    if isinstance(manifest, int) or not manifest.records:
        raise Conflict("destruction_without_manifest")
    return manifest


async def _wipe(services: CoreServices, session_id: str) -> None:
    await delete_files(services, session_id)
    await services.database.clear_journal()
    await services.database.write(retention.change, session_id, {"wiped_at": services.clock()})
    log.info("recording_destroyed", session=session_id)


async def delete_files(services: CoreServices, session_id: str) -> None:
    """Deletes a recording's keys, media and derived files, keeping only its manifest."""
    await session_keys.destroy_keys(services, session_id)
    if session_keys.is_cell(services):
        with translate_os_errors():
            await asyncio.to_thread(_empty, recording_directory(services, session_id))
        if store := segments.recording_store(services):
            key_file = f"{session_id}/{session_keys.OWN_KEY_FILE}"
            segment_folder = f"{session_id}/segments"
            await store.delete(key_file)
            await store.clear(segment_folder)
            for name in (key_file, segment_folder):
                await remains.purge(services.database, store, "recordings", name)
    await services.blobs.clear(committee_copies.folder(session_id))
    await services.blobs.clear(derived.folder(session_id))
    await services.blobs.delete(f"thumbnail/{session_id}.jpg")  # earlier versions kept one


def _empty(folder: Path) -> None:
    for name in ("segments", "open"):
        remove_tree(folder / name)
    for half_written in children(folder, f".{session_keys.OWN_KEY_FILE}.*"):
        half_written.unlink()


def _failure_reason(error: Refused | PeerUnavailable | PeerRefused) -> str:
    match error:
        case Refused():
            return error.message
        case PeerUnavailable():
            return say("vault.waits.away")
        case PeerRefused(code=code) if code in gate.REASONS:
            return say("refused.committee_paused")
        case _:
            return say(
                f"vault.waits.{error.code if error.code in _COMMITTEE_REFUSALS else 'refused'}"
            )
