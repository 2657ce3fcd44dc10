"""Who meets in which group of a round, and which sessions a round has at the cell."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from pydantic import TypeAdapter

from server.accounts.people import queries as roster_queries
from server.base.names import title_order
from server.base.texts import say
from server.session.law.assignments import assignee
from server.session.law.opening import abbreviate_names
from server.session.log.events_convened import GroupLine, RoundLine
from server.session.log.resolution import DraftTask, ResolutionText
from server.session.log.stages import BROKEN_OFF, Stage
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession, SessionRow
from server.store.tables.people import MemberRow

_LINE = TypeAdapter(RoundLine)


def stored_line(stored: Mapping[str, Any] | None) -> RoundLine | None:
    return _LINE.validate_python(stored) if stored else None


def current_groups(
    conn: Connection, cell_id: str, members: Sequence[MemberRow]
) -> tuple[GroupLine, ...]:
    """Returns the cell's groups by name, each member in one. A head who has left stays first."""
    free = {row.id for row in members}
    groups = []
    for row in sorted(roster_queries.groups(conn, cell_id), key=lambda row: title_order(row.name)):
        own = free & {row.head_id, *row.member_ids}
        free -= own
        if own:
            groups.append(GroupLine(row.id, row.name, (row.head_id, *sorted(own - {row.head_id}))))
    return tuple(groups)


def division_obstacles(groups: Sequence[GroupLine], members: Sequence[MemberRow]) -> Iterator[str]:
    """Yields why these groups cannot meet in place of the whole cell."""
    placed_members = [member for group in groups for member in group.members]
    if len(groups) < 2:
        yield say("round.too_few_groups")
    elif names := [row.name for row in members if placed_members.count(row.id) != 1]:
        yield say("round.unplaced", names=abbreviate_names(names))


def round_sessions(conn: Connection, of: CellSession) -> list[tuple[str, CellSession]]:
    """Returns every session of this one's round with its group's id, in order of creation."""
    if not of.round:
        return []
    group_sessions = store.other_sessions(conn, of, ["group"], ("draft", *map(str, Stage)))
    rows = sorted([of, *group_sessions], key=lambda row: (row.created_at, row.id))
    return [
        (row.round["group"], row) for row in rows if row.round and row.round["id"] == of.round["id"]
    ]


def awaits_time(conn: Connection, session: CellSession) -> bool:
    """Whether a round's session can be moved, or was broken off and has no successor."""
    if not session.round or session.stage in ("draft", "convened"):
        return bool(session.round)
    of_group = (row for _, row in round_sessions(conn, session) if row.round == session.round)
    return all(row.stage in BROKEN_OFF for row in of_group)


def has_other_round(conn: Connection, session: CellSession) -> bool:
    """Whether another round for the same month has a session that is convened or completed."""
    own = session.round and session.round["id"]
    return bool(own) and any(
        other.round and other.round["id"] != own and other.month == session.month
        for other in store.other_sessions(conn, session, ["group"])
    )


def with_current_group(
    conn: Connection, session: CellSession, members: Sequence[MemberRow]
) -> CellSession:
    """Returns a round's session with its group's newcomers and present head.

    Whoever has a place in the round keeps it, even after moving to another group.
    """
    if (line := stored_line(session.round)) is None:
        return session
    places = {
        summons.member_id: group_id
        for group_id, row in round_sessions(conn, session)
        for summons in store.summonses(conn, row.id)
    }
    places |= {member: group.id for group in line.groups for member in group.members}
    groups = current_groups(conn, session.cell_id, members)
    now = next((group.members for group in groups if group.id == line.group), ())
    ordered_members = dict.fromkeys((*now[:1], *session.participants, *now, *places))
    own_members = [
        member for member in ordered_members if places.get(member, line.group) == line.group
    ]
    return replace(session, participants=own_members)


def shared_text(text: ResolutionText, members: Sequence[MemberRow]) -> ResolutionText:
    """Names a draft's assignees in words, so that it is the same text in every group."""
    names = {row.id: row.name for row in members}

    def named(task: DraftTask) -> DraftTask:
        if task.person is None or task.person not in names:
            return task
        words = text.words_of(task)
        if task.part and assignee(words, tuple(names.items())):
            return replace(task, person=None)
        words = say("round.task", text=words, name=names[task.person])
        return replace(task, person=None, text=words, part=None)

    standing_tasks = (task for task in text.tasks if task.part is None or text.part(task.part))
    return replace(text, tasks=tuple(map(named, standing_tasks)))


def group_name(session: SessionRow) -> str | None:
    """Returns the name of the group that meets, or None outside a round."""
    line = stored_line(session.round)
    return line.group_name if line else None


def groups_holding(conn: Connection, session_id: str, sha256: str) -> list[str]:
    """Names the groups of this session's round in which a file is still attached."""
    session = store.session_by_id(conn, session_id)
    if not session:
        return []
    names = {
        group_name(row) or ""
        for _, row in round_sessions(conn, session)
        if any(paper.sha256 == sha256 for paper in store.documents(conn, row.id, None))
    }
    return sorted(names, key=title_order)
