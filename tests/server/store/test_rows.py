"""Tags of tables, and the mapping of query results to dataclasses."""

from typing import Any

import pytest
from sqlalchemy import literal, select

from server.store.columns import tables_tagged
from server.store.database import Database
from server.store.meeting.sessions import ReadMark
from server.store.rows import fetch_all, fetch_first


def test_expected_tables_are_tagged_private_or_deleted_with_member() -> None:
    private = "cell_opinion dues_mark record_entry record_request self_assessment"
    deleted = "media_check member_period message notice_recipient record_reading"
    for tag, names in (("private", private), ("deleted_with_member", deleted)):
        assert sorted(table.name for table in tables_tagged(tag)) == names.split()


def constants(**columns: object) -> Any:
    return select(*(literal(value).label(name) for name, value in columns.items()))


async def test_columns_are_mapped_to_fields_by_name(database: Database) -> None:
    query = constants(last_page=3, member_id="m", document_id="d")
    mark = ReadMark(document_id="d", member_id="m", last_page=3)
    assert await database.read(fetch_all, ReadMark, query) == [mark]
    assert await database.read(fetch_first, ReadMark, query) == mark
    assert await database.read(fetch_first, ReadMark, query.limit(0)) is None


@pytest.mark.parametrize("fetch", [fetch_all, fetch_first])
async def test_query_with_mismatched_columns_fails_even_without_rows(
    database: Database, fetch: Any
) -> None:
    query = constants(page=3, member_id="m", document_id="d").limit(0)
    with pytest.raises(TypeError, match="ReadMark"):
        await database.read(fetch, ReadMark, query)
