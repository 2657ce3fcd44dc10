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
