"""The two installations of the submission tests, and real media."""

from tests.support.peers import cell_side, committee, pair
from tests.support.recorded import media

__all__ = ["cell_side", "committee", "media", "pair"]
