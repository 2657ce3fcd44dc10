"""The cell of the convening tests, and two paired installations."""

from tests.server.federation.conftest import cell_side, committee, pair
from tests.server.meeting.convening.conftest import cell

__all__ = ["cell", "cell_side", "committee", "pair"]
