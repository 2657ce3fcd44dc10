"""The two installations of the submission tests, and real media."""

from tests.server.federation.conftest import cell_side, committee, pair
from tests.server.recordings.playback.conftest import media

__all__ = ["cell_side", "committee", "media", "pair"]
