"""Reads a session's roster, rules and permit from its log, for the committee to check. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from server.base.times import VIETNAM
from server.federation.protocol.register import RosterMember, RosterStanding
from server.session.log.rosters import COUNTED_FIELDS
from server.verify.chain import VerifiedEntry
from server.verify.log.amendments import last_summons, roster_of
from server.verify.log.vote_history import read_history
from server.verify.verdict.lawful import outage_minutes, working_time
from voting.kinds import ONE_ROOM, PARTIAL
from voting.rules import RuleSet, rules_of_log


@dataclass(frozen=True, slots=True)
class SessionClaims:
    cell_name: str
    day: date  # selects the rules that apply
    summoned_at: datetime  # with this roster
    opened_at: datetime
    whole_cell: bool
    online: bool  # at least in part
    roster: Mapping[str, RosterMember]  # by member id, without contacts
    rules: RuleSet
    permit: str  # its number; empty if none is cited
    margin: int | None  # the fewest voters who could reverse a result; None without a vote
    kind: str
    length: timedelta | None  # its working time; None unless it was closed
    closed_seq: int | None
    outage_minutes: int = 0  # that are not held against its length


def read_claims(log: Sequence[VerifiedEntry]) -> SessionClaims:
    """Reads roster, rules, permit and times from a log. Raises KeyError, TypeError, ValueError."""
    first = log[0].data or {}
    appointments = [row.data for row in log if row.type in ("convened", "rescheduled") and row.data]
    rules = [data["rules"] for data in appointments if data.get("rules")]
    starts_at = datetime.fromisoformat(appointments[-1]["starts_at"])
    history = read_history(log)
    return SessionClaims(
        cell_name=first["cell_name"],
        day=starts_at.astimezone(VIETNAM).date(),
        summoned_at=last_summons(log).time,
        opened_at=next((entry for entry in log if entry.type == "opened"), log[-1]).time,
        whole_cell=first.get("kind") not in PARTIAL,
        online=first["mode"] != ONE_ROOM,
        roster={row["member_id"]: _member(row) for row in roster_of(log)},
        rules=rules_of_log(rules[-1]),
        permit=str(appointments[-1]["authorisation"]["number"]),
        margin=min(_margins(log), default=None),
        kind=str(first.get("kind", "monthly")),
        length=working_time(history),
        outage_minutes=outage_minutes(history),
        closed_seq=next((entry.seq for entry in log if entry.type == "closed"), None),
    )


def earlier_names(logs: Sequence[Sequence[VerifiedEntry]]) -> dict[str, str]:
    """Returns each member id's most recent name, given the logs newest first."""
    return {row["member_id"]: str(row["name"]) for log in reversed(logs) for row in roster_of(log)}


def _member(row: Mapping[str, Any]) -> RosterMember:
    standing = RosterStanding(**{name: row[name] for name in COUNTED_FIELDS if name in row})
    return RosterMember(id=row["member_id"], name=row["name"], standing=standing)


def _margins(log: Sequence[VerifiedEntry]) -> Iterator[int]:
    """Yields for each announced result how many changed votes would reverse it."""
    in_favour: dict[str, list[int]] = {}
    for entry in log:
        if (data := entry.data) is None:
            continue
        if entry.type in ("count-entered", "box-counted"):
            in_favour[data["motion"]] = [marks[0] for marks in data["sheet"]["marks"]]
        elif entry.type == "vote-announced":
            in_favour[data["motion"]] = [data["approve"]]
        if entry.type in ("vote-announced", "count-announced"):
            for votes in in_favour.get(data["motion"], ()):
                yield max(votes - data["needed"] + 1, data["needed"] - votes)
