"""Alarm rules: derives the alarms from an installation's health status. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from server.session.law.recording import MIN_DISK_FREE  # below it no session opens

DISK_LOW = 10 * 1024**3  # bytes: a long session with twenty-five cameras
CERTIFICATE_SOON = timedelta(days=14)  # authorities that renew by themselves do it a month before
RESTARTING = timedelta(seconds=30)  # a process that was killed is back before that
UNWITNESSED = timedelta(minutes=3)  # a committee that merely restarts is back before that
WAITS_LONG = timedelta(hours=1)  # a report that the upper committee has not received
UPLOAD_WAITS = timedelta(minutes=5)
SCRIBE_SILENT = timedelta(minutes=1)  # it starts behind all others
CLOCK_REMEMBERED = timedelta(hours=6)
OVERLOAD_REMEMBERED = timedelta(hours=20)  # an evening's until the next afternoon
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
)
BACKUP_LATE = timedelta(hours=36)  # one is due every day


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """The last good backup, and the outcome of the last attempt."""

    good_at: datetime | None = None  # when the last good one was made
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
    recorder_silent: timedelta = timedelta(0)  # since its last report, or since our start
    scribe_silent: timedelta = timedelta(0)  # likewise; none where nothing is recognised
    scribe_problem: str = ""
    worker: str = "ok"  # ok, idle, away, unknown
    disks: dict[str, int] = field(default_factory=dict)  # free bytes, by what lies there
    disk_needed: int = 0  # bytes, for the recordings of the coming week
    upload_waits: datetime | None = None  # since when the recording store refuses uploads
    certificate_ends: datetime | None = None  # of the first that ends
    certificate_faults: Mapping[str, str] = field(default_factory=dict)  # sentences by alarm
    bad_trust_files: tuple[str, ...] = ()  # names in the trust folder
    backups: BackupStatus | None = None  # None: a trial installation has no backups
    damaged: int = 0  # sessions with stored data that was found damaged
    waiting_since: datetime | None = None  # the oldest undelivered message
    unsendable: int = 0  # outbox messages that fail because of a fault on this side
    failing_channels: Mapping[str, str] = field(default_factory=dict)  # why, by email or sms
    committee_away: datetime | None = None  # since when it countersigns nothing of a session
    history_differs: bool = False  # it holds different entries of a session than we send
    ruling_missing: bool = False  # our rules allow a secret vote that the committee's do not
    unclear_cells: int = 0  # that report to none of the paired committees
    older_committees: tuple[str, ...] = ()  # that cannot judge all that this release writes
    newer_cells: tuple[str, ...] = ()  # that write what this release cannot judge
    silent_peers: tuple[str, ...] = ()  # that report here, and have not called for long
    unsent: Mapping[str, datetime] = field(default_factory=dict)  # alarms, by who did not get them
    clock_jumped: tuple[datetime, float] | None = None  # when, and by how many seconds
    overloaded_at: datetime | None = None  # when pictures last had to be recorded smaller


@dataclass(frozen=True, slots=True)
class Alarm:
    """`urgent`: no session can be held now. Its words are `alarm.<code>` in the texts."""

    code: str
    urgent: bool = False
    params: dict[str, Any] = field(default_factory=dict)


def evaluate_alarms(seen: HealthStatus, now: datetime) -> list[Alarm]:
    """Everything that somebody should do something about, the urgent first."""
    found = [*_urgent_alarms(seen, now), *_non_urgent_alarms(seen, now)]
    if any(alarm.code == "disk_full" for alarm in found):
        found = [alarm for alarm in found if alarm.code not in OF_FULL_DISK]
    return sorted(found, key=lambda alarm: not alarm.urgent)


def _urgent_alarms(seen: HealthStatus, now: datetime) -> list[Alarm]:
    """Why no session can be held."""
    found = []
    full = [place for place, free in seen.disks.items() if free < MIN_DISK_FREE]
    if seen.app != "ok":
        found.append("app_away")
    if full or seen.database == "full":
        found.append("disk_full")
    if seen.database == "away":
        found.append("database_away")
    if seen.database == "old schema":
        found.append("schema_old")
    if seen.media != "ok":
        found.append("media_away")
    if seen.recorder == "refused":
        found.append("recorder_refused")
    elif seen.recorder != "ok" and seen.recorder_silent > RESTARTING:
        found.append("recorder_away")
    alarms = [Alarm(code, urgent=True) for code in found]
    if EXPIRED in seen.certificate_faults:
        problem = seen.certificate_faults[EXPIRED]
        alarms.append(Alarm(EXPIRED, urgent=True, params={"problem": problem}))
    return alarms


def _non_urgent_alarms(seen: HealthStatus, now: datetime) -> list[Alarm]:
    """The alarms that are not urgent: sessions can still be held."""
    found = []
    low = [free for free in seen.disks.values() if MIN_DISK_FREE <= free < DISK_LOW]
    if low:
        found.append(Alarm("disk_low", params={"free": min(low)}))
    elif DISK_LOW <= (free := seen.disks.get("recordings", 0)) < seen.disk_needed:
        found.append(Alarm("disk_short", params={"free": free, "needed": seen.disk_needed}))
    if seen.upload_waits and now - seen.upload_waits > UPLOAD_WAITS:
        found.append(Alarm("upload_waits", params={"since": seen.upload_waits}))
    if seen.storage != "ok":
        found.append(Alarm("storage_away"))
    if seen.worker in ("away", "idle"):
        found.append(Alarm("worker_away"))
    if seen.scribe_silent > SCRIBE_SILENT:
        found.append(Alarm("scribe_away"))
    elif seen.scribe_problem:
        found.append(Alarm("scribe_fails", params={"problem": seen.scribe_problem}))
    # People may come through a proxy with a certificate of its own, and never meet this one.
    others = {code: why for code, why in seen.certificate_faults.items() if code != EXPIRED}
    found += [Alarm(code, params={"problem": problem}) for code, problem in others.items()]
    ends = seen.certificate_ends
    if ends and now < ends <= now + CERTIFICATE_SOON:
        found.append(Alarm("certificate_soon", params={"ends": ends}))
    if seen.bad_trust_files:
        found.append(Alarm("trust_file_bad", params={"names": ", ".join(seen.bad_trust_files)}))
    if seen.waiting_since and now - seen.waiting_since > WAITS_LONG:
        found.append(Alarm("report_waiting", params={"since": seen.waiting_since}))
    if seen.unsendable:
        found.append(Alarm("outbox_fault"))
    for way, problem in seen.failing_channels.items():
        found.append(Alarm(f"{way}_failing", params={"problem": problem}))
    if seen.committee_away and now - seen.committee_away > UNWITNESSED:
        found.append(Alarm("committee_away", params={"since": seen.committee_away}))
    if seen.history_differs:
        found.append(Alarm("history_differs"))
    if seen.ruling_missing:
        found.append(Alarm("ruling_missing"))
    if seen.unclear_cells:
        found.append(Alarm("cells_unclear", params={"count": seen.unclear_cells}))
    if seen.older_committees:
        found.append(Alarm("committee_older", params={"names": ", ".join(seen.older_committees)}))
    if seen.newer_cells:
        found.append(Alarm("cell_newer", params={"names": ", ".join(seen.newer_cells)}))
    if silent := seen.silent_peers:
        names = ", ".join(silent[:NAMED_PEERS]) + ("…" if silent[NAMED_PEERS:] else "")
        found.append(Alarm("peers_silent", params={"count": len(silent), "names": names}))
    if seen.clock_jumped and now - seen.clock_jumped[0] < CLOCK_REMEMBERED:
        found.append(Alarm("clock_jumped", params={"seconds": round(seen.clock_jumped[1])}))
    if seen.overloaded_at and now - seen.overloaded_at < OVERLOAD_REMEMBERED:
        found.append(Alarm("overloaded", params={"at": seen.overloaded_at}))
    if seen.damaged:
        found.append(Alarm("archive_damaged"))
    if seen.unsent:
        params = {"receivers": ", ".join(seen.unsent), "since": min(seen.unsent.values())}
        found.append(Alarm("alarm_unsent", params=params))
    if seen.backups:
        found += _backups(seen.backups, now)
    return found


def _backups(seen: BackupStatus, now: datetime) -> list[Alarm]:
    if seen.problem:
        return [Alarm("backup_bad", params={"problem": seen.problem})]
    if seen.good_at is None:
        return [Alarm("backup_none")]
    if abs(now - seen.good_at) > BACKUP_LATE:  # or dated by a clock that was ahead
        return [Alarm("backup_late", params={"since": seen.good_at})]
    return []
