"""Fixtures for server tests: a cell installation whose route handlers are called directly."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from server.app import build_services
from server.base.confined import runner
from server.base.texts import in_wording
from server.config import Config
from tests.support import forked_decoders
from tests.support.databases import with_schema
from tests.support.desk import NOW, Desk
from tests.support.log_observer import observing
from tests.support.settings import SECRETS
from tests.support.settling import Settled


@pytest.fixture(autouse=True)
def fast_children(request: pytest.FixtureRequest) -> Iterator[None]:
    """Speeds up decoder subprocesses by forking them at normal priority.

    Tests of the sandbox, of LibreOffice or of a token's library start them as the product does.
    """
    needs = {need for marker in request.node.iter_markers("needs") for need in marker.args}
    with pytest.MonkeyPatch.context() as patch:
        if needs <= {"ffmpeg", "tesseract", "piper", "huggingface.co"}:
            patch.setattr(runner, "_start", forked_decoders.start)
        yield


@pytest.fixture(autouse=True)
def logged_handlers(request: pytest.FixtureRequest) -> Iterator[None]:
    """Checks the marker `logs`."""
    if marker := request.node.get_closest_marker("logs"):
        with observing() as seen:
            yield
        assert set(marker.args) <= seen, "these handlers must each write exactly one entry"
    else:
        yield


@pytest.fixture
def site_url(request: pytest.FixtureRequest) -> str:
    """An installation's database URL: empty for SQLite, unless the test uses `database_url`."""
    on_both = "database_url" in request.fixturenames
    return str(request.getfixturevalue("database_url")) if on_both else ""


@pytest.fixture
def settled(
    request: pytest.FixtureRequest,
    tmp_path: Path,
    site_url: str,
    tmp_path_factory: pytest.TempPathFactory,
) -> Settled:
    """Copies only SQLite, and not under the marker `logs`, which also observes the set-up."""
    anew = site_url.startswith("postgresql") or request.node.get_closest_marker("logs")
    return Settled(tmp_path, site_url, None if anew else request.path, tmp_path_factory)


@pytest.fixture
def desk_url(site_url: str) -> str:
    return site_url


@pytest.fixture
def desk(tmp_path: Path, desk_url: str) -> Iterator[Desk]:
    env = {
        "CHIBO_DATABASE_URL": desk_url,
        "CHIBO_DATA": str(tmp_path),
        **SECRETS,
    }
    config = Config.load(env)
    with_schema(config.database_url)
    services = build_services(config, clock=lambda: NOW)
    yield Desk(services)
    services.database.close()


@pytest.fixture
async def cell_id(desk: Desk) -> str:
    body = {"name": "Chi bộ bản Phiêng Lót", "committee": "Đảng ủy xã Mường Tha"}
    return (await desk("POST", "/api/cells", body)).id


@pytest.fixture
def member() -> Callable[..., dict[str, Any]]:
    """A factory of request bodies for fictional members, each with a distinct phone number."""

    def make(n: int, **more: Any) -> dict[str, Any]:
        letter = "ABCDEGHIKLMNOPQRSTUVXY"[n % 22]
        body = {"name": f"Lò Văn {letter}", "phone": f"09120000{n:02d}", "kind": "official"}
        return body | more

    return make


@pytest.fixture
def wording_3() -> Iterator[None]:
    """Writes every session of the test in the wording of release 0.4.0."""
    with in_wording(3):
        yield
