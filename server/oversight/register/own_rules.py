"""Measures a cell's session by the rules of its committee, whatever rulings the cell entered."""

from collections.abc import Mapping
from datetime import date
from functools import cached_property
from math import ceil

from server.base.access_scope import Cell
from server.federation.protocol.models import CellTile
from server.store.accounts.rulings import rules_on
from server.store.bodies.tree import own_body
from server.store.database import Connection
from server.store.oversight import register as store
from voting.rules import RuleSet
from voting.threshold import Threshold


class OwnRules:
    """The rules of each cell's body. It reads each body's rules of a day once."""

    def __init__(self, conn: Connection) -> None:
        self._conn = conn
        self._read: dict[tuple[str, date], RuleSet] = {}

    def on(self, cell: Cell, day: date) -> RuleSet:
        key = self._bodies.get(cell, self._own), day
        if key not in self._read:
            self._read[key] = rules_on(self._conn, day, key[0])
        return self._read[key]

    def with_quorum(self, tile: CellTile, today: date) -> CellTile:
        """A running session needs at least what our rules ask at the roll call."""
        if tile.needed is None or not tile.base:
            return tile
        rules = self.on((tile.peer_id, tile.cell_id), today)
        half = (
            Threshold.MORE_THAN_HALF.needed(tile.base) if rules.flag("quorum.roll_call_half") else 1
        )
        floor = ceil((rules.share("quorum.attendance_floor") or 0) * tile.base)
        return tile.model_copy(update={"needed": max(tile.needed, half, floor)})

    @cached_property
    def _bodies(self) -> Mapping[Cell, str]:
        return store.bodies(self._conn)

    @cached_property
    def _own(self) -> str:
        return own_body(self._conn)
