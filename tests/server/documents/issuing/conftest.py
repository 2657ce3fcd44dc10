"""Two installations, and an authority that is neither's."""

import pytest

from tests.server.documents.issuing.authorities import running
from tests.server.federation.conftest import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]


@pytest.fixture(scope="module")
def authorities(tmp_path_factory):
    with running(tmp_path_factory.mktemp("authorities")) as found:
        yield found
