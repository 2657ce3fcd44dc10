"""PostgreSQL behind a connection pooler and during failover to a standby."""

import pytest
from sqlalchemy import text

from server.base.errors import Unavailable
from server.store import leases
from server.store.database import Connection, Database
from server.store.schema import require_current

pytestmark = pytest.mark.postgres


def test_connections_keep_no_prepared_statements(postgres_url: str) -> None:
    """A transaction-mode pooler may run each transaction in a different server process."""

    def prepared(conn: Connection) -> object:
        return conn.execute(text("SELECT count(*) FROM pg_prepared_statements")).scalar()

    database = Database(postgres_url)
    for _ in range(10):
        database.write_blocking(leases.acquire, "worker", "one", 6)
    assert database.write_blocking(prepared) == 0
    database.close()


async def test_read_only_database_is_unavailable_until_writable(postgres_url: str) -> None:
    def run(conn: Connection, line: str) -> None:
        conn.execute(text(line))

    database, operator = Database(postgres_url), Database(postgres_url)
    only_reads = f"ALTER DATABASE {database.url.database} SET default_transaction_read_only ="
    await operator.write(run, f"{only_reads} off")  # its connection is from before
    await database.write(run, "SET default_transaction_read_only = on")  # as is this, in the pool
    await operator.write(run, f"{only_reads} on")
    with pytest.raises(Unavailable, match="database_away"):
        await database.write(leases.acquire, "worker", "one", 6)
    with pytest.raises(Unavailable, match="database_away"):
        await database.read(require_current)  # what /readyz asks
    await operator.write(run, f"{only_reads} off")
    assert await database.write(leases.acquire, "worker", "one", 6)
    database.close()
    operator.close()
