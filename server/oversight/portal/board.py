"""Builds the upper committee's dashboard. Pure.

It has one tile per cell, most urgent first, and lists each session that waits for an
officer.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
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
from server.session.log.stages import BROKEN_OFF, ENDED, GATHERING, RUNNING, Stage
from server.store.federation.peers import BoardSession
from server.store.federation.verdicts import StoredMarks
from voting.signing import from_base64url

ORDER = ("late", "returned", "in_session", "due", "reported", "idle")
# A running session without an update for this long is shown as it was, without counts.
STALE_AFTER = timedelta(seconds=60)
UNSIGNED_LIST_PERIOD = timedelta(
    days=60
)  # an accepted dossier stays among the tasks for its signatures
MAX_DOSSIERS = 12  # listed with each cell
_folded = lru_cache(maxsize=16_384)(fold_for_matching)  # the board is built every second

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
    sessions: Iterable[BoardSession],
    deadline_days: int,
    now: datetime,
    marks: Iterable[StoredMarks] = (),
    listed: Iterable[tuple[tuple[str, str], str]] = (),
) -> CellBoard:
    """Builds the committee's dashboard. Cells in `listed` get a tile even if they never met."""
    verdicts = {(mark.peer_id, mark.session_id): mark for mark in marks}
    tiles: dict[tuple[str, str], CellTile] = {}
    waiting: list[CellTile] = []
    unsigned: list[CellTile] = []
    reported: set[tuple[str, str]] = set()
    dossiers = defaultdict[tuple[str, str], list[DossierListed]](list)
    names = dict(listed)
    month = month_of(now)
    for row in sessions:
        key = (row.peer_id, row.cell_id)
        if row.review is not None:
            dossiers[key].append(_dossier(row))
        past = row.month < month
        names[key] = row.cell_name
        if (
            row.review == "accepted"
            and _signatures(row, now)
            and row.received_at
            and now - row.received_at < UNSIGNED_LIST_PERIOD
        ):
            unsigned.append(_tile(row, deadline_days, now))
        if row.review == "accepted" and past:
            continue  # finished, and from a past month
        tile = _tile(row, deadline_days, now, verdicts.get((row.peer_id, row.session_id)))
        if tile.to_review or tile.state in ("late", "returned"):
            waiting.append(tile)
        if tile.state == "reported":
            if past:
                continue  # it waits for its officer, and says nothing of this month
            if row.month == month:
                reported.add(key)
        if key not in tiles or _rank(tile, now) < _rank(tiles[key], now):
            tiles[key] = tile
    known = {peer.peer_id: peer for peer in peers}
    for key, name in names.items():
        if key not in tiles and key[0] in known:
            tiles[key] = _idle(*key, name)
    peers_with_tiles = {peer_id for peer_id, _ in tiles}
    silent = [
        _idle(peer.peer_id, "", peer.name)
        for peer in known.values()
        if peer.peer_id not in peers_with_tiles and not peer.spread
    ]
    cells = (*tiles.values(), *silent)
    twins = _twins(cells)
    shown = [
        _with_installation(_with_dossiers(tile, dossiers), known, twins).model_copy(
            update={"has_reported": (tile.peer_id, tile.cell_id) in reported}
        )
        for tile in cells
    ]
    local = now.astimezone(VIETNAM)
    return CellBoard(
        committee=committee,
        month=f"{local.month:02d}/{local.year}",
        tiles=sorted(shown, key=lambda tile: _rank(tile, now)),
        waiting=sorted(
            (_with_installation(tile, known, twins) for tile in waiting), key=_review_order
        ),
        unsigned=tuple(unsigned),
        updated_at=now,
    )


class _Reported(NamedTuple):
    kind: str
    part: RoundPart | None


def with_rounds(
    board: CellBoard, sessions: Iterable[BoardSession], groups: Mapping[str, RoundPart | None]
) -> CellBoard:
    """Marks the cells whose only reports of this month are those of some of their party groups.

    `groups` has the month's indexed reports of party groups. Only these can complete a round.
    """
    month = month_of(board.updated_at)
    reported = defaultdict[tuple[str, str], list[BoardSession]](list)
    for row in sessions:
        if row.review is not None and row.month == month:
            reported[row.peer_id, row.cell_id].append(row)
    awaited = {
        cell
        for cell, rows in reported.items()
        if all(row.session_id in groups or row.status.get("in_round") for row in rows)
        and not sessions_meeting_month(
            _Reported("group", groups.get(row.session_id))
            for row in rows
            if row.stage not in BROKEN_OFF
        )
    }
    marks = {"has_reported": False, "groups_awaited": True}
    tiles = [
        tile.model_copy(update=marks) if (tile.peer_id, tile.cell_id) in awaited else tile
        for tile in board.tiles
    ]
    return board.model_copy(update={"tiles": tiles})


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
    starts = tile.meets_at.timestamp() if tile.meets_at else 0.0
    within = starts if tile.state in ("late", "due", "in_session") else -starts
    return ORDER.index(tile.state), within, title_order(tile.name)


def _review_order(tile: CellTile) -> tuple[int, int, float]:
    """Returns a sort key: unreviewed dossiers first, then worst verdict, then oldest."""
    at = tile.received_at or tile.starts_at
    kind = 0 if tile.to_review else ORDER.index(tile.state) + 1
    return kind, _concern(tile), at.timestamp() if at else 0.0


def _concern(tile: CellTile) -> int:
    """Ranks a dashboard tile: 0 for a bad verdict, 1 if doubtful or broken off, else 2."""
    tones = {answer.tone for answer in tile.verdict.answers} if tile.verdict else set()
    return 0 if "bad" in tones else 1 if "doubt" in tones or tile.broken_off else 2


def _twins(tiles: Sequence[CellTile]) -> set[tuple[str, str]]:
    """Returns the cells that share their name with another cell."""
    names = {(tile.peer_id, tile.cell_id): _folded(tile.name) for tile in tiles}
    counts = Counter(names.values())
    return {cell for cell, name in names.items() if counts[name] > 1}


def _with_dossiers(
    tile: CellTile, by_cell: Mapping[tuple[str, str], Sequence[DossierListed]]
) -> CellTile:
    listed = by_cell.get((tile.peer_id, tile.cell_id), ())
    others = [dossier for dossier in listed if dossier.session_id != tile.session_id]
    newest = sorted(others, key=lambda dossier: dossier.meets_at, reverse=True)
    return tile.model_copy(update={"dossiers": newest[:MAX_DOSSIERS]})


def _with_installation(
    tile: CellTile, known: Mapping[str, CellInstallation], twins: Collection[tuple[str, str]]
) -> CellTile:
    cell = known.get(tile.peer_id)
    if cell is None:
        return tile
    label = ""
    if cell.spki and (tile.peer_id, tile.cell_id) in twins:
        label = f"{cell.name}, {fingerprint(from_base64url(cell.spki))[:9]}"
    return tile.model_copy(
        update={"contact": cell.contact, "phone": cell.phone, "installation": label}
    )


def _dossier(row: BoardSession) -> DossierListed:
    return DossierListed.from_row(row, number=row.status.get("number", ""), state=row.review)


def _tile(
    row: BoardSession, deadline_days: int, now: datetime, stored: StoredMarks | None = None
) -> CellTile:
    status = row.status
    stage = Stage(row.stage)
    deadline = row.starts_at + timedelta(days=deadline_days)
    late = max(0, int((now - deadline).total_seconds() // 3600)) if now > deadline else 0
    state = _state(row, stage, deadline, now)
    results = status.get("results") or []
    live = state == "in_session" and now - row.heard_at < STALE_AFTER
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
        present=status.get("present") if live else None,
        base=status.get("base") if live else None,
        needed=status.get("needed") if live else None,
        item=status.get("item", "") if state == "in_session" else "",
        stage=stage.value,
        recorder=status.get("recorder", "") if live else "",
        arithmetic=results[-1]["arithmetic"] if results else "",
        results=tuple(
            (str(vote.get("title", "")), str(vote.get("arithmetic", "")))
            for vote in (results if state == "in_session" else ())
        ),
        hours_late=late if state == "late" else 0,
        received_at=row.received_at,
        number=status.get("number", "") if row.review is not None else "",
        to_review=row.review == "received",
        signatures=_signatures(row, now),
        overdue=state == "due" and stage in GATHERING and now > row.starts_at,
        corrected=row.review == "received" and bool(row.corrected),
        broken_off=stage in BROKEN_OFF and state != "idle",
        verdict=verdict_summary(stored) if stored else None,
        dossiers=[],
    )


def _signatures(row: BoardSession, now: datetime) -> Any:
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


def _idle(peer_id: str, cell_id: str, name: str) -> CellTile:
    values = {"peer_id": peer_id, "cell_id": cell_id, "name": name, "state": "idle"}
    return CellTile.model_validate(EMPTY_TILE | values)
