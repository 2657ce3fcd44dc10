"""Filters the dashboard down to what one officer may see. Pure."""

from collections.abc import Collection, Mapping

from server.portal.board import UNTOLD
from server.sight import Cell, Sight
from server.submission.models import CellBoard, CellTile

# What everybody may know of a cell.
HOW_IT_STANDS = (
    "peer_id",
    "cell_id",
    "name",
    "state",
    "session_id",
    "hours_late",
    "overdue",
    "has_reported",
)


def narrowed(board: CellBoard, sight: Sight, cells: Mapping[str, Cell]) -> CellBoard:
    """The board as this officer may see it; `cells` are those of its sessions."""
    hidden = {one for one, cell in cells.items() if not sight.sees(cell, one)}
    return board.model_copy(
        update={
            "tiles": [_narrowed(tile, sight, hidden) for tile in board.tiles],
            "unsigned": tuple(tile for tile in board.unsigned if tile.session_id not in hidden),
            "waiting": [tile for tile in board.waiting if tile.session_id not in hidden],
        }
    )


def _narrowed(tile: CellTile, sight: Sight, hidden: Collection[str]) -> CellTile:
    cell = tile.peer_id, tile.cell_id
    dossiers = [one for one in tile.dossiers if one.session_id not in hidden]
    if sight.whole(cell):
        return tile.model_copy(update={"dossiers": dossiers})
    told = {
        "dossiers": dossiers,
        "followed": False,
        "followers": tuple(sorted(sight.assigned[cell].values())),
    }
    if tile.session_id is not None and tile.session_id not in hidden:
        return tile.model_copy(update=told)
    stands = {name: getattr(tile, name) for name in HOW_IT_STANDS}
    return CellTile.model_validate(UNTOLD | stands | told)
