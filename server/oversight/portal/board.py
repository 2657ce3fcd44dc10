"""Builds the upper committee's dashboard. Pure.

It has one tile per cell, most urgent first, and lists each session that waits for an
officer.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import lru_cache
from typing import Any, NamedTuple

from server.base.keys import fingerprint
from server.base.months import month_of
from server.base.names import fold_for_matching, title_order
from server.base.times import VIETNAM
from server.federation.protocol.models import CellBoard, CellTile, DossierListed
from server.meeting.rounds.month import RoundPart, sessions_meeting_month
from server.oversight.desk.models import verdict_summary
from server.oversight.desk.sitting_chains import finished_later, key_of
from server.session.log.stages import BROKEN_OFF, ENDED, GATHERING, RUNNING, Stage
from server.store.federation.peers import BoardSession
from server.store.federation.verdicts import StoredMarks
from voting.signing import from_base64url

ORDER = ("late", "returned", "in_session", "due", "reported", "idle")
# A running session without an update for this long is shown as it was, without counts.
STALE_AFTER = timedelta(seconds=60)
# An accepted dossier that lacks signatures is listed among the tasks for this long.
UNSIGNED_LIST_PERIOD = timedelta(days=60)
MAX_DOSSIERS = 12  # listed with each cell
SHORT_FINGERPRINT_LENGTH = 9  # characters
CellKey = tuple[str, str]  # the ids of the peer and of its cell
_fold_name = lru_cache(maxsize=16_384)(fold_for_matching)  # the board is built every second

# A tile without a session, or with one whose content the viewer may not see.
EMPTY_TILE: dict[str, Any] = {
    "session_id": None,
    "title": "",
    "starts_at": None,
    "month": None,
    "present": None,
    "base": None,
    "needed": None,
    "item": "",
    "stage": None,
    "recorder": "",
    "arithmetic": "",
    "hours_late": 0,
    "received_at": None,
    "dossiers": [],
}


@dataclass(frozen=True, slots=True)
class CellInstallation:
    """A paired installation that hosts one or more cells."""

    peer_id: str
    name: str
    contact: str = ""
    phone: str = ""
    spki: str = ""
    spread: bool = False  # its cells were placed in bodies one by one


def build_board(
    committee: str,
    peers: Iterable[CellInstallation],
    sessions: Sequence[BoardSession],
    deadline_days: int,
    now: datetime,
    marks: Iterable[StoredMarks] = (),
    listed: Iterable[tuple[CellKey, str]] = (),
) -> CellBoard:
    """Builds the committee's dashboard. Cells in `listed` get a tile even if they never met."""
    summary = _summarise_sessions(sessions, marks, deadline_days, now)
    installations = {peer.peer_id: peer for peer in peers}
    cell_names = dict(listed) | summary.cell_names
    cell_tiles = _with_idle_tiles(summary.tiles, cell_names, installations)
    twins = _cells_sharing_a_name(cell_tiles)
    tiles = []
    for cell_tile in cell_tiles:
        tile = _with_dossiers(cell_tile, summary.dossiers)
        tile = _with_installation(tile, installations, twins)
        has_reported = (tile.peer_id, tile.cell_id) in summary.reported_cells
        tiles.append(tile.model_copy(update={"has_reported": has_reported}))
    waiting_tiles = [_with_installation(tile, installations, twins) for tile in summary.waiting]
    local_now = now.astimezone(VIETNAM)
    return CellBoard(
        committee=committee,
        month=f"{local_now.month:02d}/{local_now.year}",
        tiles=sorted(tiles, key=lambda tile: _rank(tile, now)),
        waiting=sorted(waiting_tiles, key=_review_order),
        unsigned=tuple(summary.unsigned),
        updated_at=now,
    )


@dataclass(slots=True)
class _SessionsSummary:
    """What the cells' sessions contribute to the dashboard."""

    tiles: dict[CellKey, CellTile] = field(default_factory=dict)  # each cell's most urgent session
    waiting: list[CellTile] = field(default_factory=list)  # late, returned or to be reviewed
    unsigned: list[CellTile] = field(default_factory=list)
    reported_cells: set[CellKey] = field(default_factory=set)  # with a report for this month
    dossiers: dict[CellKey, list[DossierListed]] = field(default_factory=dict)
    cell_names: dict[CellKey, str] = field(default_factory=dict)


def _summarise_sessions(
    sessions: Sequence[BoardSession],
    marks: Iterable[StoredMarks],
    deadline_days: int,
    now: datetime,
) -> _SessionsSummary:
    verdicts = {(mark.peer_id, mark.session_id): mark for mark in marks}
    month = month_of(now)
    summary = _SessionsSummary()
    finished = finished_later(sessions)
    for row in sessions:
        cell = (row.peer_id, row.cell_id)
        summary.cell_names[cell] = row.cell_name
        if row.review is not None:
            summary.dossiers.setdefault(cell, []).append(_dossier(row))
        is_finished = key_of(row) in finished
        if _awaits_signatures(row, now):
            summary.unsigned.append(_tile(row, deadline_days, now, is_finished))
        is_of_past_month = row.month < month
        if row.review == "accepted" and is_of_past_month:
            continue
        tile = _tile(
            row, deadline_days, now, is_finished, verdicts.get((row.peer_id, row.session_id))
        )
        if tile.to_review or tile.state in ("late", "returned"):
            summary.waiting.append(tile)
        if tile.state == "reported" and is_of_past_month:
            continue  # the report waits for an officer, but says nothing about this month
        if tile.state == "reported" and row.month == month:
            summary.reported_cells.add(cell)
        if cell not in summary.tiles or _rank(tile, now) < _rank(summary.tiles[cell], now):
            summary.tiles[cell] = tile
    return summary


def _awaits_signatures(row: BoardSession, now: datetime) -> bool:
    if row.review != "accepted" or not _signature_status(row, now) or not row.received_at:
        return False
    return now - row.received_at < UNSIGNED_LIST_PERIOD


def _with_idle_tiles(
    session_tiles: Mapping[CellKey, CellTile],
    cell_names: Mapping[CellKey, str],
    installations: Mapping[str, CellInstallation],
) -> list[CellTile]:
    """Adds a tile for each cell without one, and for each installation with no known cell."""
    tiles = list(session_tiles.values())
    for (peer_id, cell_id), name in cell_names.items():
        if (peer_id, cell_id) not in session_tiles and peer_id in installations:
            tiles.append(_idle_tile(peer_id, cell_id, name))
    peers_with_tiles = {tile.peer_id for tile in tiles}
    tiles.extend(
        _idle_tile(peer.peer_id, "", peer.name)
        for peer in installations.values()
        if peer.peer_id not in peers_with_tiles and not peer.spread
    )
    return tiles


class _GroupReport(NamedTuple):
    kind: str
    part: RoundPart | None


def with_rounds(
    board: CellBoard, sessions: Iterable[BoardSession], groups: Mapping[str, RoundPart | None]
) -> CellBoard:
    """Marks the cells whose only reports of this month are those of some of their party groups.

    `groups` has the month's indexed reports of party groups. Only these can complete a round.
    """
    month = month_of(board.updated_at)
    reports_by_cell = defaultdict[CellKey, list[BoardSession]](list)
    for row in sessions:
        if row.review is not None and row.month == month:
            reports_by_cell[row.peer_id, row.cell_id].append(row)
    incomplete_cells = {
        cell for cell, rows in reports_by_cell.items() if _awaits_groups(rows, groups)
    }
    update = {"has_reported": False, "groups_awaited": True}
    tiles = [
        tile.model_copy(update=update) if (tile.peer_id, tile.cell_id) in incomplete_cells else tile
        for tile in board.tiles
    ]
    return board.model_copy(update={"tiles": tiles})


def _awaits_groups(reports: Sequence[BoardSession], groups: Mapping[str, RoundPart | None]) -> bool:
    """Checks if a cell's reports are all from party groups, and do not yet complete a round."""
    if not all(row.session_id in groups or row.status.get("in_round") for row in reports):
        return False
    return not sessions_meeting_month(
        _GroupReport("group", groups.get(row.session_id))
        for row in reports
        if row.stage not in BROKEN_OFF
    )


def with_secret_vote(tile: CellTile, uncounted: Mapping[tuple[str, str], bool]) -> CellTile:
    """Marks a live session's tile if a secret ballot is ready or running.

    `uncounted` says for each session with an uncounted ballot box whether it holds a ballot.
    """
    has_ballots = uncounted.get((tile.peer_id, tile.session_id or ""))
    if has_ballots is None or tile.present is None:  # not in session, or silent
        return tile
    return tile.model_copy(update={"secret_vote": "running" if has_ballots else "ready"})


def month_start(now: datetime) -> datetime:
    """When this month began in Vietnam."""
    return now.astimezone(VIETNAM).replace(day=1, hour=0, minute=0, second=0, microsecond=0)


def _rank(tile: CellTile, now: datetime) -> tuple[int, float, tuple[object, ...]]:
    """Returns a tile's sort key: urgency, then time, then name.

    It ignores the verdict, because officers without access see the order too.
    """
    timestamp = tile.meets_at.timestamp() if tile.meets_at else 0.0
    time_order = timestamp if tile.state in ("late", "due", "in_session") else -timestamp
    return ORDER.index(tile.state), time_order, title_order(tile.name)


def _review_order(tile: CellTile) -> tuple[int, int, float]:
    """Returns a sort key: unreviewed dossiers first, then worst verdict, then oldest."""
    waiting_since = tile.received_at or tile.starts_at
    state_order = 0 if tile.to_review else ORDER.index(tile.state) + 1
    return state_order, _concern(tile), waiting_since.timestamp() if waiting_since else 0.0


def _concern(tile: CellTile) -> int:
    """Ranks a dashboard tile: 0 for a bad verdict, 1 if doubtful or broken off, else 2."""
    tones = {answer.tone for answer in tile.verdict.answers} if tile.verdict else set()
    if "bad" in tones:
        return 0
    if "doubt" in tones or tile.broken_off:
        return 1
    return 2


def _cells_sharing_a_name(tiles: Sequence[CellTile]) -> set[CellKey]:
    """Returns the cells that share their name with another cell."""
    names = {(tile.peer_id, tile.cell_id): _fold_name(tile.name) for tile in tiles}
    counts = Counter(names.values())
    return {cell for cell, name in names.items() if counts[name] > 1}


def _with_dossiers(tile: CellTile, by_cell: Mapping[CellKey, Sequence[DossierListed]]) -> CellTile:
    dossiers = by_cell.get((tile.peer_id, tile.cell_id), ())
    other_dossiers = [dossier for dossier in dossiers if dossier.session_id != tile.session_id]
    newest_first = sorted(other_dossiers, key=lambda dossier: dossier.meets_at, reverse=True)
    return tile.model_copy(update={"dossiers": newest_first[:MAX_DOSSIERS]})


def _with_installation(
    tile: CellTile, installations: Mapping[str, CellInstallation], twins: Collection[CellKey]
) -> CellTile:
    installation = installations.get(tile.peer_id)
    if installation is None:
        return tile
    label = ""
    if installation.spki and (tile.peer_id, tile.cell_id) in twins:
        key_fingerprint = fingerprint(from_base64url(installation.spki))
        label = f"{installation.name}, {key_fingerprint[:SHORT_FINGERPRINT_LENGTH]}"
    return tile.model_copy(
        update={"contact": installation.contact, "phone": installation.phone, "installation": label}
    )


def _dossier(row: BoardSession) -> DossierListed:
    return DossierListed.from_row(row, number=row.status.get("number", ""), state=row.review)


def _tile(
    row: BoardSession,
    deadline_days: int,
    now: datetime,
    is_finished: bool,
    marks: StoredMarks | None = None,
) -> CellTile:
    status = row.status
    stage = Stage(row.stage)
    deadline = row.starts_at + timedelta(days=deadline_days)
    hours_late = max(0, (now - deadline) // timedelta(hours=1))
    state = _state(row, stage, deadline, now)
    results = status.get("results") or []
    is_live = state == "in_session" and now - row.heard_at < STALE_AFTER
    live_status = status if is_live else {}
    shown_results = results if state == "in_session" else ()
    return CellTile(
        cell_id=row.cell_id,
        peer_id=row.peer_id,
        name=row.cell_name,
        state=state,
        session_id=row.session_id,
        title=row.title,
        starts_at=row.starts_at,
        meets_at=row.meets_at,
        month=row.month,
        present=live_status.get("present"),
        base=live_status.get("base"),
        needed=live_status.get("needed"),
        item=status.get("item", "") if state == "in_session" else "",
        stage=stage.value,
        recorder=live_status.get("recorder", ""),
        arithmetic=results[-1]["arithmetic"] if results else "",
        results=tuple(
            (str(vote.get("title", "")), str(vote.get("arithmetic", ""))) for vote in shown_results
        ),
        hours_late=hours_late if state == "late" else 0,
        received_at=row.received_at,
        number=status.get("number", "") if row.review is not None else "",
        to_review=row.review == "received",
        signatures=_signature_status(row, now),
        overdue=state == "due" and stage in GATHERING and now > row.starts_at,
        corrected=row.review == "received" and bool(row.corrected),
        broken_off=stage in BROKEN_OFF and state != "idle" and not is_finished,
        verdict=verdict_summary(marks) if marks else None,
        dossiers=[],
    )


def _signature_status(row: BoardSession, now: datetime) -> Any:
    """Returns the state of a dossier's signatures. Missing ones count only after the deadline."""
    status = row.signatures or ""
    return "" if status == "missing" and row.sign_by and now <= row.sign_by else status


def _state(row: BoardSession, stage: Stage, deadline: datetime, now: datetime) -> Any:
    status = row.status
    if row.review == "returned":
        return "returned"
    if row.review is not None:
        return "reported"
    if stage in RUNNING:
        return "in_session" if now <= deadline else "late"
    if stage in ENDED and not status.get("opened"):
        return "idle"  # called off before it began: there is nothing to report
    return "late" if now > deadline else "due"


def _idle_tile(peer_id: str, cell_id: str, name: str) -> CellTile:
    values = {"peer_id": peer_id, "cell_id": cell_id, "name": name, "state": "idle"}
    return CellTile.model_validate(EMPTY_TILE | values)
