"""Checks whether an administrator manages the body, cell, member or staff account in a URL."""

from collections.abc import Callable, Mapping
from datetime import date

from server.store.accounts import permissions
from server.store.bodies import administration
from server.store.database import Connection

Manages = Callable[[Connection, str, Mapping[str, str], date], bool]


def body(conn: Connection, account_id: str, path: Mapping[str, str], day: date) -> bool:
    return path["body_id"] in administration.managed_by(conn, account_id, day)


def cell(conn: Connection, account_id: str, path: Mapping[str, str], day: date) -> bool:
    key = "", path["cell_id"]
    exists = permissions.cell_exists(conn, key[1])
    return exists and administration.manages_cell(conn, account_id, key, day)


def member(conn: Connection, account_id: str, path: Mapping[str, str], day: date) -> bool:
    cell_id = permissions.cell_of_member(conn, path["member_id"])
    return cell_id is not None and administration.manages_cell(conn, account_id, ("", cell_id), day)


def staff(conn: Connection, account_id: str, path: Mapping[str, str], day: date) -> bool:
    managed = administration.managed_by(conn, account_id, day)
    return any(id_ in managed for _, id_ in administration.staff_roles(conn, path["account_id"]))
