"""Health checks: probes the database, media engine, storage, disks and certificates."""

import asyncio
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from email.utils import mktime_tz, parsedate_tz
from functools import cache
from pathlib import Path

import aiohttp
import structlog

from server.accounts.messages.failures import failing_channels
from server.archive import queries as archive_queries
from server.archive.report_folder import status as report_folder
from server.base.errors import Unavailable
from server.base.machine import free_bytes
from server.base.probe_state import RECORDER_SILENCE, ProbeState
from server.base.times import vietnam_day
from server.config import Config
from server.federation.peers.addresses import names_of_moved_peers
from server.federation.peers.formats import FormatMismatches, format_mismatches
from server.meeting.calls.room_systems.queries import is_gateway_up
from server.ops.backup.schedule import backup_status
from server.ops.condition import PEER_SILENT, BackupStatus, HealthStatus
from server.ops.monitoring import alert_receivers
from server.ops.monitoring.alert_receivers import receivers
from server.ops.queries import health, heartbeats
from server.ops.security_log.chain import has_recent_fault
from server.ops.tls.certificates import CertificateReport, inspect_certificate, served_certificates
from server.recordings.storage import disk_space
from server.recordings.transcription import health as transcription_health
from server.store import key_values, leases
from server.store.archive import gate, remains
from server.store.core import CoreServices
from server.store.database import FULL, Connection
from server.store.federation import outbox, routing
from server.store.schema import SchemaBehind, require_current
from signaling.client.localhost import tls_context
from signaling.shared import overload
from signaling.shared.files import children

TIMEOUT = 2.0  # seconds; a probe must never wait longer than its caller
RECORDER_STATUS_LASTS = timedelta(seconds=25)  # validity of a status that another process stored
STORAGE_EVERY = timedelta(seconds=15)
CERTIFICATES_EVERY = timedelta(minutes=1)  # even for unchanged files: the trust store may change
# After our own outage, peers need this long to end their backoff and contact us again.
PEERS_RETURN = timedelta(minutes=10)
STORAGE_WORDS = {"disk_full": "full", "storage_refused": "refused"}
log = structlog.get_logger()
# Loading the CA certificates blocks the process, and anybody may request /readyz.
_tls = cache(tls_context)


async def check_health(services: CoreServices, probes: ProbeState, now: datetime) -> HealthStatus:
    """Runs all health checks from this process. Never raises, and takes seconds at most."""
    config = services.config
    is_cell = config.installation_kind == "cell"
    probes.listening_since = probes.listening_since or now
    # The clock is read again, because `now` may already be old on a busy machine.
    probes.detect_clock_step(services.clock(), time.monotonic())
    database, media, storage, certificates, bad_trust_files = await asyncio.gather(
        check_database(services),
        _media_status(config, probes, now),
        _storage_status(services, probes, now),
        _certificate_reports(config, probes, now),
        _bad_trust_files(config.signing.trust_dir, probes),
    )
    stored_health = (
        _StoredHealth() if database == "away" else await _try_reading_health(services, now)
    )
    receiver_names = [receiver.name for receiver in receivers(config)]
    recorder_seen_at = _latest(probes.recorder_seen, stored_health.recorder_at)
    heartbeat = stored_health.scribe or transcription_health.TranscriberHeartbeat(now)
    return HealthStatus(
        database=database,
        media=media,
        storage=storage,
        recorder=_recorder_status(probes, stored_health, now) if is_cell else "ok",
        recorder_silent=now
        - max(recorder_seen_at or probes.listening_since, probes.listening_since),
        scribe_silent=now - max(heartbeat.at, probes.listening_since),
        scribe_problem=heartbeat.text or heartbeat.captions,
        worker=stored_health.worker,
        gateway=stored_health.gateway if config.gateway.enabled else None,
        disks=_free_disk_space(config),
        disk_needed=stored_health.disk_needed,
        upload_waits=stored_health.upload_waits,
        versions_kept=stored_health.versions_kept,
        certificate_ends=min(
            (cert.expires_at for cert in certificates if cert.expires_at), default=None
        ),
        certificate_faults=dict(fault for cert in certificates for fault in cert.faults(now)),
        bad_trust_files=bad_trust_files,
        backups=None if config.demo else stored_health.backups,
        damaged=stored_health.damaged,
        report_folder_problem=stored_health.report_folder_problem,
        waiting_since=stored_health.waiting_since,
        unsendable=stored_health.unsendable,
        failing_channels=stored_health.failing_channels,
        sms_unchecked=config.sms is not None and not config.sms.accepted,
        committee_away=stored_health.committee_away,
        gate_reasons=stored_health.gate_reasons,
        history_differs=stored_health.history_differs,
        security_log_changed=stored_health.security_log_changed,
        ruling_missing=stored_health.ruling_missing,
        unclear_cells=stored_health.unclear_cells,
        older_committees=stored_health.formats.older_committees,
        older_cells=stored_health.formats.older_cells,
        newer_cells=stored_health.formats.newer_cells,
        silent_peers=stored_health.silent_peers
        if now - probes.listening_since > PEERS_RETURN
        else (),
        moved_peers=stored_health.moved_peers,
        unsent={
            name: stored_health.unsent[name]
            for name in receiver_names
            if name in stored_health.unsent
        },
        clock_jumped=probes.jumped,
        media_clock_offset=probes.media_clock_offset if media == "ok" else 0.0,
        overloaded_at=_latest(probes.overloaded_at, stored_health.overloaded_at),
    )


def _latest(*times: datetime | None) -> datetime | None:
    return max(filter(None, times), default=None)


async def are_processes_well(services: CoreServices, probes: ProbeState, now: datetime) -> bool:
    """Checks that the other processes are running, far more cheaply than `check_health`."""
    probes.listening_since = probes.listening_since or now
    probes.detect_clock_step(services.clock(), time.monotonic())
    if (
        services.config.installation_kind == "cell"
        and _recorder_status(probes, _StoredHealth(), now) == "away"
    ):
        return False
    with suppress(Unavailable, TimeoutError):
        async with asyncio.timeout(TIMEOUT):
            has_gateway = services.config.gateway.enabled
            if has_gateway and not await services.database.read(is_gateway_up, now):
                return False
            return await services.database.read(_worker_status, now) == "ok"
    return False


@dataclass(frozen=True, slots=True)
class _StoredHealth:
    """Health data from the database. The defaults apply while it is unreachable."""

    worker: str = "unknown"
    gateway: str = "unknown"
    recorder_at: datetime | None = None
    recorder_problem: str = ""
    scribe: transcription_health.TranscriberHeartbeat | None = None  # also None if switched off
    damaged: int = 0
    report_folder_problem: str = ""
    waiting_since: datetime | None = None
    unsendable: int = 0
    failing_channels: Mapping[str, str] = field(default_factory=dict)
    committee_away: datetime | None = None
    gate_reasons: Mapping[str, str] = field(default_factory=dict)
    history_differs: bool = False
    security_log_changed: bool = False
    ruling_missing: bool = False
    unclear_cells: int = 0
    formats: FormatMismatches = field(default_factory=FormatMismatches)
    silent_peers: tuple[str, ...] = ()
    moved_peers: tuple[str, ...] = ()
    disk_needed: int = 0
    upload_waits: datetime | None = None
    versions_kept: bool = False
    overloaded_at: datetime | None = None
    backups: BackupStatus | None = None
    unsent: Mapping[str, datetime] = field(default_factory=dict)


async def _try_reading_health(services: CoreServices, now: datetime) -> _StoredHealth:
    """Reads the stored health data, or returns the defaults if that fails.

    The database may have become unreachable since it was probed, or may have another schema.
    """
    with suppress(Exception):
        async with asyncio.timeout(TIMEOUT):
            return await services.database.read(_read_stored_health, services.config, now)
    return _StoredHealth()


def _read_stored_health(conn: Connection, config: Config, now: datetime) -> _StoredHealth:
    recorder, recorder_at = key_values.get(conn, "recorder") or ({"problem": ""}, None)
    committee_away_at = _stored_at(conn, "committee_away")
    waiting_times = (outbox.waiting_since(conn), key_values.unsealed_since(conn))
    upload_waits_at = _stored_at(conn, "upload_waits")
    overloaded_at = _stored_at(conn, "overloaded")
    return _StoredHealth(
        worker=_worker_status(conn, now),
        gateway="ok" if config.gateway.enabled and is_gateway_up(conn, now) else "away",
        recorder_at=recorder_at,
        recorder_problem=recorder["problem"],
        scribe=transcription_health.last_heartbeat(conn) if config.words.recognises else None,
        damaged=archive_queries.count_damaged(conn),
        report_folder_problem=report_folder.describe_problem(conn),
        waiting_since=min(filter(None, waiting_times), default=None),
        unsendable=outbox.count_faults(conn),
        failing_channels=failing_channels(conn, now),
        committee_away=committee_away_at,
        history_differs=key_values.get(conn, "history_differs") is not None,
        security_log_changed=has_recent_fault(conn, now),
        ruling_missing=key_values.get(conn, "ruling_missing") is not None,
        unclear_cells=routing.count_unclear_cells(conn, vietnam_day(now)),
        formats=format_mismatches(conn),
        silent_peers=health.silent_since(conn, now - PEER_SILENT),
        moved_peers=names_of_moved_peers(conn),
        disk_needed=disk_space.bytes_needed(conn, bool(config.recording_url), now),
        upload_waits=upload_waits_at,
        versions_kept=bool(remains.kept_versions(conn)),
        overloaded_at=overloaded_at,
        backups=backup_status(conn),
        unsent=alert_receivers.failed_receivers(conn),
        gate_reasons=gate.reasons(conn, pruning=config.upkeep.backup_dir is not None),
    )


def _stored_at(conn: Connection, key: str) -> datetime | None:
    _, stored_at = key_values.get(conn, key) or (None, None)
    return stored_at


def _worker_status(conn: Connection, now: datetime) -> str:
    """Returns the worker's status: `ok`, `away`, or `idle` if alive but none is the leader."""
    if leases.is_held(conn, "worker"):
        return "ok"
    return "idle" if heartbeats.any_alive(conn, "worker", now) else "away"


async def check_database(services: CoreServices) -> str:
    """Returns `ok`, `full`, `old schema` or `away`."""
    try:
        async with asyncio.timeout(TIMEOUT):
            await services.database.read(require_current)
    except SchemaBehind:
        return "old schema"
    except Exception:
        return "away"
    return "full" if services.database.trouble == FULL else "ok"


async def _storage_status(services: CoreServices, probes: ProbeState, now: datetime) -> str:
    """Probes the blob store, which attachments and reports need but a session does not.

    The result is cached, because the probe writes a file.
    """
    if probes.storage:
        probed_at, cached_status = probes.storage
        if now - probed_at < STORAGE_EVERY:
            return cached_status
    status = "ok"
    try:
        async with asyncio.timeout(TIMEOUT):
            await services.blobs.check()
    except Unavailable as refusal:
        status = STORAGE_WORDS.get(refusal.code, "away")
    except TimeoutError:
        status = "away"
    probes.storage = (now, status)
    return status


def _recorder_status(probes: ProbeState, stored_health: _StoredHealth, now: datetime) -> str:
    """Returns the recorder's status from its last heartbeat to this or another process."""
    if probes.recorder_seen and now - probes.recorder_seen < RECORDER_SILENCE:
        return "refused" if probes.recorder_problem() else "ok"
    if (
        stored_health.recorder_at
        and (probes.recorder_seen is None or probes.recorder_seen < stored_health.recorder_at)
        and now - stored_health.recorder_at < RECORDER_STATUS_LASTS
    ):
        return "refused" if stored_health.recorder_problem else "ok"
    return "away"


async def _media_status(config: Config, probes: ProbeState, now: datetime) -> str:
    """Returns the media server's status from an HTTP health check. Only a cell needs one.

    A TCP check is not enough, because `chibo serve` holds a dead engine's port open.
    """
    if config.installation_kind != "cell":
        return "ok"
    url = config.livekit_internal_url
    try:
        async with (
            asyncio.timeout(TIMEOUT),
            aiohttp.ClientSession() as http,
            http.get(
                f"{url.rstrip('/')}/healthz",
                ssl=_tls(url) if url.startswith("https") else True,
                allow_redirects=False,
            ) as answer,
        ):
            probes.record_overload(answer.headers.get(overload.HEADER, ""), now)
            if date := parsedate_tz(answer.headers.get("Date", "")):
                probes.media_clock_offset = mktime_tz(date) - time.time()
            # LiveKit has no /healthz, so any status except a server error counts as healthy.
            return "ok" if answer.status < 500 else "away"
    except aiohttp.ClientError, OSError, TimeoutError:
        return "away"


def _free_disk_space(config: Config) -> dict[str, int]:
    """Free bytes on the disks of the data and, in a cell's installation, the recordings."""
    places = {"data": config.data_dir}
    if config.installation_kind == "cell":
        places["recordings"] = config.recording_dir
    free_by_disk = {}
    for name, folder in places.items():
        with suppress(OSError):
            free_by_disk[name] = free_bytes(folder)
    return free_by_disk


async def _certificate_reports(
    config: Config, probes: ProbeState, now: datetime
) -> list[CertificateReport]:
    """Inspects the served TLS certificates. Cached for a minute, or until a file changes."""
    certificate_files = served_certificates(config)
    times = [
        _modified_ns(file)
        for entry in certificate_files
        for file in (entry.cert, entry.key)
        if file
    ]
    if probes.certificates:
        inspected_at, cached_times, cached_reports = probes.certificates
        if cached_times == times and now - inspected_at < CERTIFICATES_EVERY:
            return cached_reports
    reports = await asyncio.to_thread(
        lambda: [inspect_certificate(entry) for entry in certificate_files]
    )
    probes.certificates = now, times, reports
    return reports


async def _bad_trust_files(folder: Path, probes: ProbeState) -> tuple[str, ...]:
    """Returns the unusable files in the folder of trusted certificates; cached until changed."""
    times = await asyncio.to_thread(_change_times, folder)
    cached_times, _ = probes.trust_files
    if times != cached_times:
        # Imported late: most installations have no trust folder.
        from server.documents.signatures.trust_files import read_trust_folder

        contents = await asyncio.to_thread(read_trust_folder, folder)
        probes.trust_files = times, tuple(contents.bad_files)
    _, bad_files = probes.trust_files
    return bad_files


def _change_times(folder: Path) -> dict[str, int]:
    times = dict.fromkeys((file.name for file in children(folder, "[!.]*")), 0)
    for name in times:
        with suppress(OSError):  # a broken link
            times[name] = (folder / name).stat().st_ctime_ns
    return times


def _modified_ns(file: Path) -> int:
    try:
        return file.stat().st_mtime_ns
    except OSError:
        return 0
