"""Builds the services that the application and the worker share from one Config.

It is separate from the application so that a worker starts without importing the handlers.
"""

from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime

from server.base.keys import new_id
from server.config import Config
from server.store.blob_inventory import InventoriedBlobs
from server.store.blobs import open_blobs
from server.store.core import CoreServices
from server.store.database import Database
from server.store.installation_keys import open_keys, require_keys
from server.store.schema import require_current


def utc_now() -> datetime:
    return datetime.now(UTC)


def build_core(config: Config, clock: Callable[[], datetime] = utc_now) -> CoreServices:
    """Builds the shared services, without starting them."""
    database = Database(config.database_url)
    return CoreServices(
        config=config,
        database=database,
        keys=open_keys(config, database),
        blobs=InventoriedBlobs(open_blobs(config.blob_url), database),
        clock=clock,
        new_id=new_id,
    )


@contextmanager
def existing_core(config: Config) -> Iterator[CoreServices]:
    """Yields the services for a command, after checking the database's schema and keys."""
    with closing(Database(config.database_url)) as database:
        database.write_blocking(require_current)
        database.write_blocking(require_keys, config)
    services = build_core(config)
    with closing(services.database):
        yield services
