"""PostgreSQL as others run it: behind a pooler, and with a standby that takes over."""

import pytest
from sqlalchemy import text

from server.store import leases
from server.store.database import Connection, Database

pytestmark = pytest.mark.postgres


def test_no_transaction_counts_on_what_an_earlier_one_prepared(postgres_url: str) -> None:
    """A pooler in transaction mode gives the next one to another server process."""

    def prepared(conn: Connection) -> object:
        return conn.execute(text("SELECT count(*) FROM pg_prepared_statements")).scalar()

    database = Database(postgres_url)
    for _ in range(10):
        database.write_now(leases.take, "worker", "one", 6)
    assert database.write_now(prepared) == 0
    database.close()
