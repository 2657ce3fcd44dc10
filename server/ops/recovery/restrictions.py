"""Puts back the holds, suspensions, assignments and account managers that a restore lost.

Unlike revocations these can be lifted, so the caller passes only the state that is valid now.
"""

import json
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any, cast

from server.accounts.identity.queries import control
from server.base.texts import say
from server.base.timeline import Period, Timeline
from server.base.times import vietnam_day
from server.ops.recovery.outcomes import Outcome
from server.store import key_values
from server.store.accounts import accounts, assignments, member_periods, people
from server.store.archive import disposals, retention
from server.store.archive.holds import Holdable
from server.store.bodies.tree import body_of_cell
from server.store.database import Connection
from server.store.tables.federation import RevocationRow
from server.store.tables.people import DatedField

PHONE_PLACEHOLDER_LENGTH = 20
_NO_DESTRUCTION_REQUEST = {"asked": None, "approved": None, "waits": ""}


def hold(
    material: Holdable, conn: Connection, record: RevocationRow, _now: datetime
) -> Outcome | None:
    """Places or lifts a hold, also for a session that is not back yet."""
    if (decisions := _decisions(conn, record.subject, material)) is None:
        return None
    if "reason" in record.detail:
        new_hold = {name: record.detail[name] for name in ("account", "name", "time", "reason")}
        return _decide(
            conn, record.subject, material, {"hold": new_hold, **_NO_DESTRUCTION_REQUEST}, "held"
        )
    if decisions["hold"]:
        return _decide(conn, record.subject, material, {"hold": None}, "released")
    return None


def withdrawal(conn: Connection, record: RevocationRow, _now: datetime) -> Outcome | None:
    """Cancels the one request for destruction that was withdrawn, and no later one."""
    material = cast(Holdable, record.detail["what"])
    decisions = _decisions(conn, record.subject, material)
    if decisions and decisions["asked"] and decisions["asked"]["time"] == record.detail["asked"]:
        return _decide(conn, record.subject, material, _NO_DESTRUCTION_REQUEST, "withdrawn")
    return None


def _decisions(conn: Connection, session_id: str, material: Holdable) -> dict[str, Any] | None:
    """Locks and returns the present hold and request, or None after a destruction."""
    recording = retention.lock_row(conn, session_id)
    if material == "recording":
        return None if recording.certificate else {"hold": recording.hold, "asked": recording.asked}
    files = disposals.get_disposal(conn, session_id, material)
    return None if files.destroyed else {"hold": files.hold, "asked": files.asked}


def _decide(
    conn: Connection, session_id: str, material: Holdable, values: Mapping[str, Any], effect: str
) -> Outcome:
    if material == "recording":
        retention.change(conn, session_id, values)
    else:
        disposals.change(conn, session_id, material, values)
    row = retention.subject(conn, session_id)
    return Outcome(effect, material, [row.cell_id] if row and not row.peer_id else [], session_id)


def suspension(
    field: DatedField, conn: Connection, record: RevocationRow, now: datetime
) -> Outcome | None:
    """Sets a member's suspension or detention, with the days of its earlier changes."""
    if (member := people.member_by_id(conn, record.subject)) is None:
        return None
    value = record.detail["value"]
    past_periods = json.loads(record.detail["ended"])
    people.change_member(conn, member.id, {field: value == "yes"}, vietnam_day(now))
    periods = tuple(
        Period(past_value, date.fromisoformat(until)) for past_value, until in past_periods
    )
    member_periods.put_timeline(conn, member.id, field, Timeline(periods, value))
    return Outcome(f"{field}_{value}", member.name, [member.cell_id])


def assignment(conn: Connection, record: RevocationRow, now: datetime) -> Outcome:
    """Assigns a cell's officers again.

    An officer's account that the restore lost is replaced by a placeholder, so that the loss does
    not open the cell to everybody.
    """
    cell_id = record.detail["cell"]
    cell = record.detail["peer"], cell_id
    officers: dict[str, str] = json.loads(record.detail["officers"])
    for account_id, name in officers.items():
        if accounts.by_id(conn, account_id) is None:  # it counts like that of a former officer
            placeholder_phone = account_id[:PHONE_PLACEHOLDER_LENGTH]
            people.create_account(conn, account_id, placeholder_phone, name, now)
    day = vietnam_day(record.at)
    body_id = body_of_cell(conn, cell, day)
    is_same_body = body_id == record.detail["body"]
    if officers or is_same_body:
        assignments.put_assignment(conn, cell, officers, record.at)
    is_usable = (
        is_same_body and officers.keys() <= assignments.officers_of(conn, body_id, day).keys()
    )
    names = ", ".join(sorted(officers.values())) or say("approval.everybody")
    description = f"{assignments.cell_name(conn, cell) or cell_id} ({names})"
    return Outcome("assigned" if is_usable else "assign_again", description)


def manager(conn: Connection, record: RevocationRow, now: datetime) -> Outcome | None:
    """Takes an account from its former cell, and gives it to the new one if that entry exists."""
    control.lock(conn, record.subject)
    entries = [row for row in control.entries_of(conn, record.subject) if row.control != "asked"]
    if not entries:
        return None
    for entry in entries:
        manages = entry.id == record.detail["member"]
        people.change_member(conn, entry.id, {"control": "manages" if manages else "shares"})
    is_manager_lost = all(entry.id != record.detail["member"] for entry in entries)
    key_values.set_flag(conn, people.MANAGER_LOST + record.subject, is_manager_lost, now)
    name = accounts.name_of(conn, record.subject)
    cell_ids = [entry.cell_id for entry in entries]
    return Outcome("manager_lost" if is_manager_lost else "manager", name, cell_ids)
