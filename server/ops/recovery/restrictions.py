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

_UNASKED = {"asked": None, "approved": None, "waits": ""}


def hold(what: Holdable, conn: Connection, lost: RevocationRow, _now: datetime) -> Outcome | None:
    """Places or lifts a hold, also for a session that is not back yet."""
    if (present := _decisions(conn, lost.subject, what)) is None:
        return None
    if "reason" in lost.detail:
        placed = {name: lost.detail[name] for name in ("account", "name", "time", "reason")}
        return _decide(conn, lost.subject, what, {"hold": placed, **_UNASKED}, "held")
    if present["hold"]:
        return _decide(conn, lost.subject, what, {"hold": None}, "released")
    return None


def withdrawal(conn: Connection, lost: RevocationRow, _now: datetime) -> Outcome | None:
    """Cancels the one request for destruction that was withdrawn, and no later one."""
    what = cast(Holdable, lost.detail["what"])
    present = _decisions(conn, lost.subject, what)
    if present and present["asked"] and present["asked"]["time"] == lost.detail["asked"]:
        return _decide(conn, lost.subject, what, _UNASKED, "withdrawn")
    return None


def _decisions(conn: Connection, session_id: str, what: Holdable) -> dict[str, Any] | None:
    """Locks and returns the present hold and request, or None after a destruction."""
    recording = retention.lock_row(conn, session_id)
    if what == "recording":
        return None if recording.certificate else {"hold": recording.hold, "asked": recording.asked}
    files = disposals.get_disposal(conn, session_id, what)
    return None if files.destroyed else {"hold": files.hold, "asked": files.asked}


def _decide(
    conn: Connection, session_id: str, what: Holdable, values: Mapping[str, Any], effect: str
) -> Outcome:
    if what == "recording":
        retention.change(conn, session_id, values)
    else:
        disposals.change(conn, session_id, what, values)
    row = retention.subject(conn, session_id)
    return Outcome(effect, what, [row.cell_id] if row and not row.peer_id else [], session_id)


def suspension(
    field: DatedField, conn: Connection, lost: RevocationRow, now: datetime
) -> Outcome | None:
    """Sets a member's suspension or detention, with the days of its earlier changes."""
    if (member := people.member_by_id(conn, lost.subject)) is None:
        return None
    value = lost.detail["value"]
    ended = json.loads(lost.detail["ended"])
    people.change_member(conn, member.id, {field: value == "yes"}, vietnam_day(now))
    periods = tuple(Period(was, date.fromisoformat(until)) for was, until in ended)
    member_periods.put_timeline(conn, member.id, field, Timeline(periods, value))
    return Outcome(f"{field}_{value}", member.name, [member.cell_id])


def assignment(conn: Connection, lost: RevocationRow, now: datetime) -> Outcome:
    """Assigns a cell's officers. What else the restore lost must not open the cell to everybody."""
    cell = lost.detail["peer"], lost.detail["cell"]
    officers: dict[str, str] = json.loads(lost.detail["officers"])
    for account_id, name in officers.items():
        if accounts.by_id(conn, account_id) is None:  # it counts like that of a former officer
            people.create_account(conn, account_id, account_id[:20], name, now)
    day = vietnam_day(lost.at)
    body_id = body_of_cell(conn, cell, day)
    same_body = body_id == lost.detail["body"]
    if officers or same_body:
        assignments.put_assignment(conn, cell, officers, lost.at)
    usable = same_body and officers.keys() <= assignments.officers_of(conn, body_id, day).keys()
    names = ", ".join(sorted(officers.values())) or say("approval.everybody")
    named = f"{assignments.cell_name(conn, cell) or cell[1]} ({names})"
    return Outcome("assigned" if usable else "assign_again", named)


def manager(conn: Connection, lost: RevocationRow, now: datetime) -> Outcome | None:
    """Takes an account from its former cell, and gives it to the new one if that entry exists."""
    control.lock(conn, lost.subject)
    entries = [row for row in control.entries_of(conn, lost.subject) if row.control != "asked"]
    if not entries:
        return None
    for entry in entries:
        manages = entry.id == lost.detail["member"]
        people.change_member(conn, entry.id, {"control": "manages" if manages else "shares"})
    absent = all(entry.id != lost.detail["member"] for entry in entries)
    key_values.set_flag(conn, people.MANAGER_LOST + lost.subject, absent, now)
    name = accounts.name_of(conn, lost.subject)
    cell_ids = [entry.cell_id for entry in entries]
    return Outcome("manager_lost" if absent else "manager", name, cell_ids)
