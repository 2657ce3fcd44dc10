from datetime import UTC, datetime, timedelta

import pytest
from alembic.autogenerate import compare_metadata
from alembic.runtime.migration import MigrationContext
from sqlalchemy import bindparam, column, table
from sqlalchemy.exc import StatementError

from server.accounts.identity.queries.factors import passkeys
from server.base.errors import BadInput
from server.documents.search.tables import FULL_TEXT
from server.store.accounts.people import create_account
from server.store.accounts.permissions import sign_ins_by_token
from server.store.columns import UtcDateTime, whole_schema
from server.store.database import Connection, Database
from server.store.schema import SchemaBehind, current, head, require_current, upgrade


async def test_migrated_schema_matches_table_definitions(database: Database):
    def differences(conn: Connection) -> object:
        def declared(name: str | None, *_: object) -> bool:
            return not (name or "").startswith(FULL_TEXT)  # each database's own

        options = {"compare_type": True, "include_name": declared}
        context = MigrationContext.configure(conn, opts=options)
        return compare_metadata(context, whole_schema())

    assert await database.read(differences) == []


async def test_overlong_string_insert_raises_on_sqlite_and_postgresql(database: Database):
    """SQLite ignores length limits, so the error would otherwise show only on PostgreSQL."""

    def put(conn: Connection, code: str) -> None:
        conn.execute(CODES.insert().values(code_hash=code, expires_at=datetime.now(UTC)))

    with pytest.raises(StatementError, match="more than 64 characters"):
        await database.write(put, "x" * 65)
    assert await database.read(lambda conn: conn.execute(CODES.select()).all()) == []
    sought = CODES.select().where(CODES.c.code_hash == "x" * 65)
    assert await database.read(lambda conn: conn.execute(sought).all()) == []
    prebuilt = CODES.select().where(CODES.c.code_hash == bindparam("code"))
    assert await database.read(lambda conn: conn.execute(prebuilt, {"code": "x" * 65}).all()) == []


async def test_nul_character_raises_bad_input_on_postgresql(postgres_url: str) -> None:
    database = Database(postgres_url)
    sought = CODES.select().where(CODES.c.code_hash == "x\0")
    with pytest.raises(BadInput, match="not_storable"):
        await database.read(lambda conn: conn.execute(sought).all())
    database.close()


async def test_integer_overflow_raises_bad_input(database: Database) -> None:
    audit = whole_schema().tables["audit"]
    line = audit.insert().values(n=-(2**86), at=datetime.now(UTC), action="x")
    with pytest.raises(BadInput, match="not_storable"):
        await database.write(lambda conn: conn.execute(line))


async def test_old_schema_is_refused_until_an_upgrade_that_keeps_sign_ins(bare_database: Database):
    database, now = bare_database, datetime.now(UTC)
    later = now + timedelta(hours=1)
    with pytest.raises(SchemaBehind, match=r"schema none.*chibo migrate"):
        await database.read(require_current)
    upgrade(database, "0010")
    with pytest.raises(SchemaBehind, match="schema 0010"):
        await database.read(require_current)

    def sign_in_as_before(conn: Connection) -> None:
        create_account(conn, "a", "0900000101", "Lò Văn Chung", now)
        words, times = (
            ("id", "token_hash", "account_id"),
            ("created_at", "last_seen_at", "expires_at"),
        )
        columns = [*map(column, words), *(column(name, UtcDateTime) for name in times)]
        row = dict(zip((*words, *times), ("s", "hash", "a", now, now, later), strict=True))
        conn.execute(table("sign_in", *columns).insert().values(row))

    await database.write(sign_in_as_before)
    assert upgrade(database)
    await database.read(require_current)
    assert await database.read(current) == head()
    assert not upgrade(database)
    assert await database.read(sign_ins_by_token, ["hash"], now)
    assert await database.read(passkeys, "a") == []


CODES = whole_schema().tables["enrolment_code"]


async def test_failed_write_is_rolled_back(database: Database) -> None:
    def half(conn: Connection) -> None:
        conn.execute(CODES.insert().values(code_hash="x", expires_at=datetime.now(UTC)))
        raise RuntimeError("the power went")

    with pytest.raises(RuntimeError):
        await database.write(half)
    assert await database.read(lambda conn: conn.execute(CODES.select()).all()) == []
