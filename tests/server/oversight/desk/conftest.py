"""Fixtures: two installations, and a session that one has reported to the other."""

from tests.support.convening import pdf
from tests.support.correspondence import reported
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair", "pdf", "reported"]
