"""PostgreSQL as others run it: behind a pooler, and with a standby that takes over."""

import pytest
from sqlalchemy import text

from server.base.errors import Unavailable
from server.store import leases
from server.store.database import Connection, Database
from server.store.schema import require_current

pytestmark = pytest.mark.postgres


def test_no_transaction_counts_on_what_an_earlier_one_prepared(postgres_url: str) -> None:
    """A pooler in transaction mode gives the next one to another server process."""

    def prepared(conn: Connection) -> object:
        return conn.execute(text("SELECT count(*) FROM pg_prepared_statements")).scalar()

    database = Database(postgres_url)
    for _ in range(10):
        database.write_blocking(leases.acquire, "worker", "one", 6)
    assert database.write_blocking(prepared) == 0
    database.close()


async def test_a_database_that_only_reads_is_away_until_it_writes_again(postgres_url: str) -> None:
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
