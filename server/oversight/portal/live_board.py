"""Loads the officer's dashboard and pushes it over a WebSocket whenever it changes."""

import asyncio
import time
from collections.abc import Collection, Mapping
from datetime import date
from math import ceil
from typing import NoReturn

from starlette.websockets import WebSocket

from server.base.access_scope import AccessScope, Cell
from server.base.interface_text import translate_model
from server.base.months import month_of
from server.base.names import name_order, title_order
from server.base.times import VIETNAM
from server.base.tree import Tree
from server.federation.protocol.models import CellBoard, CellTile, DisputeTask
from server.http.call import Call
from server.http.language import language_of
from server.http.services import Services
from server.http.sockets import wait_for_revocation
from server.oversight.confirmations import queries as confirmations_queries
from server.oversight.desk.queries import round_parts
from server.oversight.portal.board import (
    EMPTY_TILE,
    CellInstallation,
    build_board,
    month_start,
    with_rounds,
    with_secret_vote,
)
from server.secret_ballots.queries import committee_boxes
from server.store.accounts import assignments
from server.store.accounts.rulings import RuleBook, rules_on
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.federation import verdicts
from signaling.shared.sockets import close
from signaling.shared.tasks import first_result
from voting.threshold import Threshold

NORMAL_CLOSURE = 1000  # close code
POLL_INTERVAL = 1.0  # seconds between polls of the reported statuses
PAUSE_FACTOR = 4  # times a poll's duration, so a large board uses at most a fifth of the CPU time
# The fields of a cell's tile that every officer of its Party body may see.
PUBLIC_TILE_FIELDS = (
    "peer_id",
    "cell_id",
    "name",
    "state",
    "session_id",
    "hours_late",
    "overdue",
    "has_reported",
    "groups_awaited",
)


async def current_board(services: Services, account_id: str) -> CellBoard:
    """Loads the dashboard, filtered to what this officer may see."""
    now = services.clock()
    today = now.astimezone(VIETNAM).date()

    def read(conn: Connection) -> CellBoard:
        days = rules_on(conn, today).number("report.deadline_days")
        scope = assignments.access_scope(conn, account_id, today)
        sessions = store.all_followed(conn, month_start(now), scope)
        marks = verdicts.marks_on_board(conn, month_start(now), scope)
        listed = assignments.listed_cells(conn, scope).items()
        title = _own_bodies_name(tree_on(conn, today), scope, services.config.name)
        whole = build_board(title, _installations(conn, scope), sessions, days, now, marks, listed)
        whole = with_rounds(whole, sessions, round_parts(conn, month_of(now)))
        own = OwnRules(conn)
        boxes = committee_boxes.uncounted(conn)
        tiles = [with_secret_vote(own.with_quorum(tile, today), boxes) for tile in whole.tiles]
        whole = whole.model_copy(update={"tiles": tiles})
        cell_of = {row.session_id: (row.peer_id, row.cell_id) for row in sessions}
        disputes = tuple(
            map(DisputeTask.from_row, confirmations_queries.open_disputes(conn, scope))
        )
        return filter_board(whole, scope, cell_of).model_copy(update={"disputes": disputes})

    return await services.database.read(read)


def _own_bodies_name(tree: Tree, scope: AccessScope, installation: str) -> str:
    own = {tree.heir(body_id) for body_id in scope.own}
    names = (installation if id_ == tree.root else tree.bodies[id_].name for id_ in own)
    return ", ".join(sorted(names, key=title_order))


def _installations(conn: Connection, scope: AccessScope) -> list[CellInstallation]:
    """Returns the paired installations that host cells of the officer's own Party bodies."""
    placed = scope.placements.placed
    spread = {peer_id for peer_id, _ in placed}
    serving = {cell[0] for cell in placed if scope.in_own_body(cell)}
    return [
        CellInstallation(
            peer_id=row.id,
            name=row.name,
            contact=row.contact,
            phone=row.phone,
            spki=row.spki,
            spread=row.id in spread,
        )
        for row in store.peers(conn)
        if row.kind == "cell" and row.confirmed_at is not None
        if row.id in serving or scope.in_own_body((row.id, ""))
    ]


async def serve(call: Call, socket: WebSocket) -> None:
    """Pushes the dashboard now and on each change, until the officer leaves or is signed out."""
    await socket.accept()
    parts = (wait_for_revocation(call, socket), _send(call, socket), _receive(socket))
    await close(socket, await first_result(*parts))


async def _send(call: Call, socket: WebSocket) -> NoReturn:
    sent: CellBoard | None = None
    while True:
        began = time.monotonic()
        newest = await current_board(call.services, call.account_id)
        if sent is None or newest.model_copy(update={"updated_at": sent.updated_at}) != sent:
            await socket.send_text(translate_model(newest, language_of(socket)).model_dump_json())
            sent = newest
        await asyncio.sleep(max(POLL_INTERVAL, PAUSE_FACTOR * (time.monotonic() - began)))


async def _receive(socket: WebSocket) -> int:
    """Discards incoming WebSocket messages until the client disconnects."""
    while (await socket.receive())["type"] != "websocket.disconnect":
        pass
    return NORMAL_CLOSURE


def filter_board(board: CellBoard, scope: AccessScope, cells: Mapping[str, Cell]) -> CellBoard:
    """Removes what the officer may not see from the dashboard. `cells` is keyed by session id."""
    hidden = {id_ for id_, cell in cells.items() if not scope.covers_session(cell, id_)}
    return board.model_copy(
        update={
            "tiles": [_filter_tile(tile, scope, hidden) for tile in board.tiles],
            "unsigned": tuple(tile for tile in board.unsigned if tile.session_id not in hidden),
            "waiting": [tile for tile in board.waiting if tile.session_id not in hidden],
        }
    )


def _filter_tile(tile: CellTile, scope: AccessScope, hidden: Collection[str]) -> CellTile:
    cell = tile.peer_id, tile.cell_id
    dossiers = [dossier for dossier in tile.dossiers if dossier.session_id not in hidden]
    if scope.covers_cell(cell):
        return tile.model_copy(update={"dossiers": dossiers})
    values = {
        "dossiers": dossiers,
        "followed": False,
        "followers": tuple(sorted(scope.assigned[cell].values(), key=name_order)),
    }
    if tile.session_id is not None and tile.session_id not in hidden:
        return tile.model_copy(update=values)
    public = {name: getattr(tile, name) for name in PUBLIC_TILE_FIELDS}
    return CellTile.model_validate(EMPTY_TILE | public | values)


class OwnRules(RuleBook):
    def with_quorum(self, tile: CellTile, today: date) -> CellTile:
        """Raises a live session tile's required attendance to at least the committee's quorum."""
        if tile.needed is None or not tile.base:
            return tile
        rules = self.of_cell((tile.peer_id, tile.cell_id), today)
        half = (
            Threshold.MORE_THAN_HALF.needed(tile.base) if rules.flag("quorum.roll_call_half") else 1
        )
        floor = ceil((rules.share("quorum.attendance_floor") or 0) * tile.base)
        return tile.model_copy(update={"needed": max(tile.needed, half, floor)})
