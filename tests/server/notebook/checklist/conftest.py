"""The cell of the convening tests, and two paired installations."""

from tests.support.convening import cell
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell", "cell_side", "committee", "pair"]
