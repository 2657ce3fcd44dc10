"""Shared pytest setup: speed-ups, and a new SQLite or PostgreSQL database for each test.

Hypothesis has no deadline, because timing on shared machines is unreliable.
"""

import gc
import os
import ssl
from collections.abc import Iterator
from functools import cache
from itertools import count
from pathlib import Path
from typing import Any

import certifi
import pytest
import structlog
from hypothesis import HealthCheck, Phase, core, settings
from hypothesis.internal.conjecture import providers
from hypothesis.vendor.pretty import RepresentationPrinter
from structlog.dev import ConsoleRenderer, plain_traceback

import server.store.database
from server.http.web_bundle import Bundle
from server.store.database import SQLITE_PRAGMAS, Database
from tests.support.databases import engine_with_shared_cache, with_schema
from tests.support.postgres import Cluster

NUMBERS = count(1)
gc.set_threshold(20_000)  # tests have memory to spare, and no time
gc.disable()  # until the tests are collected

# Set here, because a folder's own conftest is loaded too late for earlier modules.
# Every run draws the same inputs, so failures are reproducible; `make fuzz` draws others.
settings.register_profile(
    "steady",
    deadline=None,
    derandomize=True,
    suppress_health_check=[HealthCheck.too_slow],
)
settings.register_profile("wandering", settings.get_profile("steady"), derandomize=False)
# For `make mutants`: shrinking a failure would take minutes.
settings.register_profile(
    "unshrunk", settings.get_profile("steady"), phases=[Phase.explicit, Phase.generate]
)
settings.load_profile("steady")
# Hypothesis would parse every loaded module for constants to draw. That takes seconds, and a test's
# inputs would depend on which other tests run in its process.
providers.is_local_module_file = lambda path: False

os.environ["CHIBO_SETTINGS"] = ""  # an installation of this machine is none of ours
os.environ["CHIBO_SCRIBE"] = "off"  # where it is not the subject, it only takes the processor
os.environ.pop("CHIBO_LANG", None)  # the tests expect the default output

# Only a power failure tells these from the real ones. Processes that tests start keep those.
SQLITE_PRAGMAS["synchronous"] = "OFF"
os.fsync = lambda descriptor: None

# SQL statements are compiled once in each process.
server.store.database.sqlite_engine = engine_with_shared_cache

# The built pages are read once in each process, not once for each application.
LOAD_BUNDLE = Bundle.load
BUILT_PAGES = Path(__file__).parent.parent / "web" / "dist"
built_bundle = cache(lambda: LOAD_BUNDLE(BUILT_PAGES))
Bundle.load = lambda dist: built_bundle() if dist == BUILT_PAGES else LOAD_BUNDLE(dist)


def pytest_collection_finish() -> None:
    """Excludes imported objects from garbage collection, which took a tenth of the run time."""
    gc.freeze()
    gc.enable()


def pytest_runtest_setup() -> None:
    """Restores Hypothesis's input printer, which Schemathesis disables, and plain tracebacks."""
    core.RepresentationPrinter = RepresentationPrinter
    if not structlog.is_configured():
        # Its default draws each traceback in colour, which blocks the event loop for a second.
        *processors, _ = structlog.get_config()["processors"]
        plain = ConsoleRenderer(colors=False, exception_formatter=plain_traceback)
        structlog.configure(processors=[*processors, plain])


# Loading the public authorities for every client is slow, and only the model hub's test needs them.
# A test's own authority is loaded as usual, whether given as a file or by SSL_CERT_FILE.
INHERITED_AUTHORITIES = os.environ.get("SSL_CERT_FILE")
PUBLIC_AUTHORITIES = {certifi.where(), INHERITED_AUTHORITIES} - {None}
LOAD_DEFAULT, LOAD_FILE = ssl.SSLContext.load_default_certs, ssl.SSLContext.load_verify_locations


def load_default_certs(context: ssl.SSLContext, *args: Any, **options: Any) -> None:
    if os.environ.get("SSL_CERT_FILE") != INHERITED_AUTHORITIES:
        LOAD_DEFAULT(context, *args, **options)


def load_verify_locations(
    context: ssl.SSLContext, cafile: Any = None, capath: Any = None, cadata: Any = None
) -> None:
    if cafile not in PUBLIC_AUTHORITIES:
        LOAD_FILE(context, cafile, capath, cadata)


ssl.SSLContext.load_default_certs = load_default_certs
ssl.SSLContext.load_verify_locations = load_verify_locations


@pytest.fixture(scope="session")
def postgres_cluster() -> Iterator[Cluster]:
    """A PostgreSQL cluster that runs for the whole test session."""
    cluster = Cluster()
    cluster.start()
    yield cluster
    cluster.stop()
    cluster.remove()


@pytest.fixture
def postgres_url(postgres_cluster: Cluster) -> Iterator[str]:
    """The address of a new database with today's schema."""
    name = f"test{next(NUMBERS)}"
    yield postgres_cluster.create_with_schema(name)
    postgres_cluster.drop(name)


@pytest.fixture(params=["sqlite", pytest.param("postgres", marks=pytest.mark.postgres)])
def database_url(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """The URL of a new SQLite or PostgreSQL database with the current schema."""
    if request.param == "sqlite":
        return with_schema(f"sqlite:///{tmp_path}/chibo.db")
    return str(request.getfixturevalue("postgres_url"))


@pytest.fixture(params=["sqlite", pytest.param("postgres", marks=pytest.mark.postgres)])
def bare_database(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Database]:
    """An open SQLite or PostgreSQL database without any tables."""
    if request.param == "sqlite":
        opened = Database(f"sqlite:///{tmp_path}/chibo.db")
    else:
        cluster: Cluster = request.getfixturevalue("postgres_cluster")
        opened = Database(cluster.create(f"bare{next(NUMBERS)}"))
    yield opened
    opened.close()


@pytest.fixture
def database(database_url: str) -> Iterator[Database]:
    """An open SQLite or PostgreSQL database with the current schema."""
    opened = Database(database_url)
    yield opened
    opened.close()
