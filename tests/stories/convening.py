"""Builds the summons of a story, and the entries that change it."""

from dataclasses import asdict, replace
from datetime import UTC, timedelta

from server.base.times import to_text
from server.session.log import events
from server.session.log.events_convened import GroupLine, RoundLine
from server.session.log.state import State
from tests.server.session.amending import amendment
from tests.stories.story import Member, Story
from tests.support.ballot_box import RULING
from tests.support.callers import TELEPHONE_RULING
from tests.support.meeting import Meeting, convened
from voting.rules import RuleValue
from voting.signing import PrivateKey

HALL = "Nhà văn hóa"
OTHER_GROUP = 50  # members, in a cell that meets in a round


def summons_of(story: Story, seal: PrivateKey) -> events.Convened:
    hall = any(member.in_hall for member in story.members.values())
    first = convened(
        mode="in_room" if story.one_room else "hybrid" if hall else "online",
        items=tuple(
            events.AgendaLine(id=f"i{n}", number=n, kind="discussion", title=title, minutes=20)
            for n, title in enumerate(story.agenda, 1)
        ),
        seal=seal,
        rules=_rulings(story),
        month=f"{story.sittings[0].summoned:%Y-%m}",
        starts_at=story.summoned.astimezone(UTC),
        tasks=tuple(_earlier_task(story, task) for task in story.earlier_tasks),
    )
    members = {person: member for person, member in story.members.items() if not member.joined}
    if story.departed:
        members[f"p{len(story.members) + 1:02}"] = Member(story.departed)
    first = replace(
        first,
        title=f"Sinh hoạt thường kỳ tháng {story.sittings[0].summoned.month}",
        place=HALL if hall else first.place,
        roster=tuple(map(_roster_line, members, members.values())),
    )
    if story.in_round:
        first = _in_round(first)
    return replace(first, eligibility=amendment(Meeting(first).state, {}).eligibility)


def _in_round(first: events.Convened) -> events.Convened:
    own = GroupLine("group1", "Tổ 1", tuple(line.member_id for line in first.roster))
    other = GroupLine("group2", "Tổ 2", tuple(f"other{n}" for n in range(OTHER_GROUP)))
    line = RoundLine("round1", own.id, (own, other))
    return replace(first, kind="group", round=line, cell_members=len(own.members) + OTHER_GROUP)


def _rulings(story: Story) -> dict[str, RuleValue]:
    rulings: dict[str, RuleValue] = {}
    if story.at_place("telephone", story.members):
        rulings |= TELEPHONE_RULING
    if story.ballots:
        rulings |= RULING | {"online.secret_ballot_allowed": story.ballots == "box"}
    return rulings


def _roster_line(person: str, member: Member) -> events.RosterLine:
    line = events.RosterLine(
        id=person,
        member_id=f"member{int(person[1:])}",
        name=member.name,
        title={"p01": "Bí thư", "p02": "Phó Bí thư"}.get(person, ""),
        honour="",
        official=member.standing != "probationary",
        exempt=member.standing == "exempt",
        circumstance="work_far_from_home",
    )
    if member.standing == "visitor":
        return replace(line, temporary="here")
    return replace(line, temporary="elsewhere") if member.standing == "elsewhere" else line


def _earlier_task(story: Story, task: str) -> events.TaskLine:
    return events.TaskLine(
        id=task,
        member_id="member2",
        name=story.members["p02"].name,
        text=f"Lập danh sách số {task[-1]}",
        due=f"{story.summoned - timedelta(days=2):%Y-%m-%d}",
        given_on=f"{story.summoned - timedelta(days=30):%Y-%m-%d}",
    )


def roster_amendment(story: Story, state: State) -> events.SummonsAmended:
    """Returns the entry after which the roster has exactly the story's members."""
    changes: dict[str, dict[str, object] | None] = dict.fromkeys(
        person for person in state.members if person not in story.members
    )
    for person, member in story.members.items():
        if member.joined:
            changes[person] = asdict(_roster_line(person, member))
    event = amendment(state, changes)
    return replace(event, cell_members=event.cell_members + OTHER_GROUP * story.in_round)


def paper(state: State, document: str) -> events.DocumentLine:
    return events.DocumentLine(
        id=document,
        item_id=None,
        name=f"Báo cáo {document}",
        pages=1,
        size=9,
        sha256="0" * 64,
        uploaded_at=to_text(state.time),
        late_reason="Mới nhận được",
    )
