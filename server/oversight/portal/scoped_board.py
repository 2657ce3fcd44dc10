"""Filters the dashboard down to what one officer may see. Pure."""

from collections.abc import Collection, Mapping

from server.base.access_scope import AccessScope, Cell
from server.base.names import name_order
from server.federation.protocol.models import CellBoard, CellTile
from server.oversight.portal.board import EMPTY_TILE

# What every officer of its body may know of a cell.
PUBLIC_TILE_FIELDS = (
    "peer_id",
    "cell_id",
    "name",
    "state",
    "session_id",
    "hours_late",
    "overdue",
    "has_reported",
)


def filter_board(board: CellBoard, sight: AccessScope, cells: Mapping[str, Cell]) -> CellBoard:
    """The board as this officer may see it; `cells` are those of its sessions."""
    hidden = {one for one, cell in cells.items() if not sight.covers_session(cell, one)}
    return board.model_copy(
        update={
            "tiles": [_filter_tile(tile, sight, hidden) for tile in board.tiles],
            "unsigned": tuple(tile for tile in board.unsigned if tile.session_id not in hidden),
            "waiting": [tile for tile in board.waiting if tile.session_id not in hidden],
        }
    )


def _filter_tile(tile: CellTile, sight: AccessScope, hidden: Collection[str]) -> CellTile:
    cell = tile.peer_id, tile.cell_id
    dossiers = [one for one in tile.dossiers if one.session_id not in hidden]
    if sight.covers_cell(cell):
        return tile.model_copy(update={"dossiers": dossiers})
    values = {
        "dossiers": dossiers,
        "followed": False,
        "followers": tuple(sorted(sight.assigned[cell].values(), key=name_order)),
    }
    if tile.session_id is not None and tile.session_id not in hidden:
        return tile.model_copy(update=values)
    stands = {name: getattr(tile, name) for name in PUBLIC_TILE_FIELDS}
    return CellTile.model_validate(EMPTY_TILE | stands | values)
