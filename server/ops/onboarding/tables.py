"""Tables for importing an organisation's list and inviting its members."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from server.store.columns import Id, Sql, ref, table


# Each administrator's or leader's latest list, removed after a week.
@dataclass(frozen=True, slots=True)
class ListImportRow:
    account_id: Annotated[str, ref("account", index=False, primary_key=True)]
    id: Id
    file_name: str
    kind: str  # the default kind of membership, for rows that give none
    state: Annotated[str, Sql(10)]
    summary: Any | None
    file: bytes | None  # encrypted; null once it is imported
    findings: bytes | None  # encrypted CSV
    changed_at: dt.datetime
    offices: Any | None  # the importer's answers, by unclear title
    cell_name: Annotated[str, Sql(default="")]  # for rows that name no cell
    cell_id: Annotated[str, Sql(40, default="")]  # that its leader imports into; else empty


list_import = table("list_import", ListImportRow)
