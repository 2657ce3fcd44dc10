"""Measures a cell's session by the rules of its committee, whatever rulings the cell entered."""

from datetime import date
from math import ceil

from server.federation.protocol.models import CellTile
from server.store.accounts.rulings import RuleBook
from voting.threshold import Threshold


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
