"""Alarm rules: derives the alarms from an installation's health status. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from server.base.user_text import shorten_list
from server.session.law.recording import MIN_DISK_FREE  # below it no session opens

DISK_LOW = 10 * 1024**3  # bytes: a long session with twenty-five cameras
CERTIFICATE_SOON = timedelta(days=14)  # automatic renewal happens a month before expiry
RESTARTING = timedelta(seconds=30)  # a process that was killed is back before that
UNWITNESSED = timedelta(minutes=3)  # a committee that merely restarts is back before that
WAITS_LONG = timedelta(hours=1)  # a report that the upper committee has not received
UPLOAD_WAITS = timedelta(minutes=5)
SCRIBE_SILENT = timedelta(minutes=1)  # allows for the transcription service's slow start
CLOCK_REMEMBERED = timedelta(hours=6)
MEDIA_CLOCK_TOLERANCE = 30  # seconds; at 60, LiveKit refuses our times and some tokens
OVERLOAD_REMEMBERED = timedelta(hours=20)  # still shown on the afternoon after a session
PEER_SILENT = timedelta(hours=1)  # an upgrade or a short power cut takes less
NAMED_PEERS = 5  # in one alarm
EXPIRED = "certificate_expired"
# Alarms that a full disk causes, and that free space alone resolves.
OF_FULL_DISK = (
    "database_away",
    "recorder_refused",
    "storage_away",
    "worker_away",
    "scribe_away",
    "scribe_fails",
    "gateway_away",
)
BACKUP_LATE = timedelta(hours=36)  # one is due every day


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """The last good backup, and the outcome of the last attempt."""

    good_at: datetime | None = None
    problem: str = ""  # of the last attempt
    tried_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class HealthStatus:
    """The result of one health check. The status values are those of `/readyz`."""

    app: str = "ok"  # ok, away
    database: str = "ok"  # ok, away, full, old schema
    media: str = "ok"  # ok, away
    storage: str = "ok"  # ok, full, refused, away
    recorder: str = "ok"  # ok, away, refused: it cannot write
    recorder_silent: timedelta = timedelta(0)  # since its last report or our start, if later
    scribe_silent: timedelta = timedelta(0)  # likewise; zero if transcription is off
    scribe_problem: str = ""
    worker: str = "ok"  # ok, idle, away, unknown
    gateway: str | None = None  # ok, away, unknown; None if it is switched off
    disks: dict[str, int] = field(default_factory=dict)  # free bytes, by the disk's purpose
    disk_needed: int = 0  # bytes, for the recordings of the coming week
    upload_waits: datetime | None = None  # since when the recording store refuses uploads
    versions_kept: bool = False  # a bucket refuses to delete the versions of destroyed files
    certificate_ends: datetime | None = None  # the earliest expiry
    certificate_faults: Mapping[str, str] = field(default_factory=dict)  # sentences by alarm
    bad_trust_files: tuple[str, ...] = ()  # names in the trust folder
    backups: BackupStatus | None = None  # None: a trial installation has no backups
    damaged: int = 0  # sessions with stored data that was found damaged
    report_folder_problem: str = ""
    waiting_since: datetime | None = None  # the oldest undelivered message
    unsendable: int = 0  # outbox messages that fail because of a fault on this side
    failing_channels: Mapping[str, str] = field(default_factory=dict)  # why, by email or sms
    sms_unchecked: bool = False  # the gateway's reply of success is not configured
    committee_away: datetime | None = None  # since when countersigning has failed
    history_differs: bool = False  # the committee holds log entries that differ from ours
    security_log_changed: bool = False
    gate_reasons: Mapping[str, str] = field(default_factory=dict)  # why nothing is destroyed
    ruling_missing: bool = False  # our rules allow a secret vote that the committee's do not
    unclear_cells: int = 0  # that report to none of the paired committees
    older_committees: tuple[str, ...] = ()  # too old to verify all of this release's data
    newer_cells: tuple[str, ...] = ()  # their data is too new for this release to verify
    older_cells: tuple[str, ...] = ()  # too old to exchange records with
    silent_peers: tuple[str, ...] = ()  # that report here, and have not called for long
    moved_peers: tuple[str, ...] = ()  # whose new address awaits an administrator
    unsent: Mapping[str, datetime] = field(default_factory=dict)  # undelivered alerts, by receiver
    clock_jumped: tuple[datetime, float] | None = None  # when, and by how many seconds
    media_clock_offset: float = 0.0  # seconds by which the media engine's clock is ahead
    overloaded_at: datetime | None = None  # when load last reduced the recorded video size


@dataclass(frozen=True, slots=True)
class Alarm:
    """An operational problem, worded by `alarm.<code>`. `urgent` means no session can be held."""

    code: str
    urgent: bool = False
    params: dict[str, Any] = field(default_factory=dict)


def evaluate_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    """Returns the active alarms for a health status, urgent ones first."""
    alarms = [*_urgent_alarms(health, now), *_non_urgent_alarms(health, now)]
    if any(alarm.code == "disk_full" for alarm in alarms):
        alarms = [alarm for alarm in alarms if alarm.code not in OF_FULL_DISK]
    return sorted(alarms, key=lambda alarm: not alarm.urgent)


def _urgent_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    """Returns the alarms that prevent sessions from being held."""
    codes = []
    full_disks = [place for place, free in health.disks.items() if free < MIN_DISK_FREE]
    if health.app != "ok":
        codes.append("app_away")
    if full_disks or health.database == "full":
        codes.append("disk_full")
    if health.database == "away":
        codes.append("database_away")
    if health.database == "old schema":
        codes.append("schema_old")
    if health.media != "ok":
        codes.append("media_away")
    if health.recorder == "refused":
        codes.append("recorder_refused")
    elif health.recorder != "ok" and health.recorder_silent > RESTARTING:
        codes.append("recorder_away")
    alarms = [Alarm(code, urgent=True) for code in codes]
    if EXPIRED in health.certificate_faults:
        problem = health.certificate_faults[EXPIRED]
        alarms.append(Alarm(EXPIRED, urgent=True, params={"problem": problem}))
    return alarms


def _non_urgent_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    """Returns the warnings, which do not prevent sessions from being held."""
    return [
        *_storage_alarms(health, now),
        *_service_alarms(health),
        *_certificate_alarms(health, now),
        *_delivery_alarms(health, now),
        *_integrity_alarms(health),
        *_peer_alarms(health),
        *_upkeep_alarms(health, now),
    ]


def _storage_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    alarms = []
    low_free_bytes = [free for free in health.disks.values() if MIN_DISK_FREE <= free < DISK_LOW]
    if low_free_bytes:
        alarms.append(Alarm("disk_low", params={"free": min(low_free_bytes)}))
    elif DISK_LOW <= (free := health.disks.get("recordings", 0)) < health.disk_needed:
        alarms.append(Alarm("disk_short", params={"free": free, "needed": health.disk_needed}))
    if health.upload_waits and now - health.upload_waits > UPLOAD_WAITS:
        alarms.append(Alarm("upload_waits", params={"since": health.upload_waits}))
    if health.versions_kept:
        alarms.append(Alarm("versions_kept"))
    if health.storage != "ok":
        alarms.append(Alarm("storage_away"))
    return alarms


def _service_alarms(health: HealthStatus) -> list[Alarm]:
    alarms = []
    if health.worker in ("away", "idle"):
        alarms.append(Alarm("worker_away"))
    if health.gateway == "away":
        alarms.append(Alarm("gateway_away"))
    if health.scribe_silent > SCRIBE_SILENT:
        alarms.append(Alarm("scribe_away"))
    elif health.scribe_problem:
        alarms.append(Alarm("scribe_fails", params={"problem": health.scribe_problem}))
    return alarms


def _certificate_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    alarms = []
    # Not urgent: users may connect through a proxy that has its own certificate.
    for code, problem in health.certificate_faults.items():
        if code != EXPIRED:
            alarms.append(Alarm(code, params={"problem": problem}))
    expires_at = health.certificate_ends
    if expires_at and now < expires_at <= now + CERTIFICATE_SOON:
        alarms.append(Alarm("certificate_soon", params={"ends": expires_at}))
    if health.bad_trust_files:
        alarms.append(Alarm("trust_file_bad", params={"names": ", ".join(health.bad_trust_files)}))
    return alarms


def _delivery_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    alarms = []
    if health.waiting_since and now - health.waiting_since > WAITS_LONG:
        alarms.append(Alarm("report_waiting", params={"since": health.waiting_since}))
    if health.unsendable:
        alarms.append(Alarm("outbox_fault"))
    if health.report_folder_problem:
        params = {"problem": health.report_folder_problem}
        alarms.append(Alarm("report_folder_failing", params=params))
    for channel, problem in health.failing_channels.items():
        alarms.append(Alarm(f"{channel}_failing", params={"problem": problem}))
    if health.sms_unchecked:
        alarms.append(Alarm("sms_unchecked"))
    if health.committee_away and now - health.committee_away > UNWITNESSED:
        alarms.append(Alarm("committee_away", params={"since": health.committee_away}))
    return alarms


def _integrity_alarms(health: HealthStatus) -> list[Alarm]:
    alarms = []
    if health.history_differs:
        alarms.append(Alarm("history_differs"))
    if health.security_log_changed:
        alarms.append(Alarm("security_log_changed"))
    alarms += gate_alarms(health.gate_reasons)
    return alarms


def _peer_alarms(health: HealthStatus) -> list[Alarm]:
    alarms = []
    if health.ruling_missing:
        alarms.append(Alarm("ruling_missing"))
    if health.unclear_cells:
        alarms.append(Alarm("cells_unclear", params={"count": health.unclear_cells}))
    if health.older_committees:
        alarms.append(
            Alarm("committee_older", params={"names": ", ".join(health.older_committees)})
        )
    if health.newer_cells:
        alarms.append(Alarm("cell_newer", params={"names": ", ".join(health.newer_cells)}))
    if health.older_cells:
        names = shorten_list(health.older_cells, NAMED_PEERS)
        alarms.append(Alarm("cell_older", params={"names": names}))
    if silent_peers := health.silent_peers:
        names = shorten_list(silent_peers, NAMED_PEERS)
        alarms.append(Alarm("peers_silent", params={"count": len(silent_peers), "names": names}))
    if health.moved_peers:
        names = shorten_list(health.moved_peers, NAMED_PEERS)
        alarms.append(Alarm("peer_moved", params={"names": names}))
    return alarms


def _upkeep_alarms(health: HealthStatus, now: datetime) -> list[Alarm]:
    alarms = []
    if health.clock_jumped:
        jumped_at, jump_seconds = health.clock_jumped
        if now - jumped_at < CLOCK_REMEMBERED:
            alarms.append(Alarm("clock_jumped", params={"seconds": round(jump_seconds)}))
    if (offset := abs(health.media_clock_offset)) > MEDIA_CLOCK_TOLERANCE:
        alarms.append(Alarm("media_clock", params={"seconds": round(offset)}))
    if health.overloaded_at and now - health.overloaded_at < OVERLOAD_REMEMBERED:
        alarms.append(Alarm("overloaded", params={"at": health.overloaded_at}))
    if health.damaged:
        alarms.append(Alarm("archive_damaged"))
    if health.unsent:
        params = {"receivers": ", ".join(health.unsent), "since": min(health.unsent.values())}
        alarms.append(Alarm("alarm_unsent", params=params))
    if health.backups:
        alarms += _backup_alarms(health.backups, now)
    return alarms


def gate_alarms(reasons: Mapping[str, str]) -> list[Alarm]:
    return [Alarm(code, params={"names": names}) for code, names in reasons.items()]


def _backup_alarms(status: BackupStatus, now: datetime) -> list[Alarm]:
    if status.problem:
        return [Alarm("backup_bad", params={"problem": status.problem})]
    if status.good_at is None:
        return [Alarm("backup_none")]
    if abs(now - status.good_at) > BACKUP_LATE:  # or dated by a clock that was ahead
        return [Alarm("backup_late", params={"since": status.good_at})]
    return []
