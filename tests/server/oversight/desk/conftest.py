"""Two installations, a session reported from one to the other, and the cell's people."""

from tests.support.correspondence import reported
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair", "reported"]
