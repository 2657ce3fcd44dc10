"""Builds the summons of a story, and the entries that change it."""

from dataclasses import asdict, replace
from datetime import UTC, timedelta

from server.base.times import to_text
from server.session.log import events
from server.session.log.events_convened import GroupLine, RoundLine
from server.session.log.state import State
from tests.server.session.amending import amendment
from tests.stories.story import Member, Round, Story
from tests.support.ballot_box import RULING
from tests.support.callers import TELEPHONE_RULING
from tests.support.meeting import Meeting, convened
from voting.rules import RuleValue
from voting.signing import PrivateKey

HALL = "Nhà văn hóa"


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
    first = replace(
        first,
        title=f"Sinh hoạt thường kỳ tháng {story.sittings[0].summoned.month}",
        place=HALL if hall else first.place,
        roster=tuple(_roster_line(story, *row) for row in _summoned(story).items()),
    )
    if story.round:
        first = _in_round(first, story, story.round)
    return replace(first, eligibility=amendment(Meeting(first).state, {}).eligibility)


def _summoned(story: Story) -> dict[str, Member]:
    members = {person: member for person, member in story.members.items() if not member.joined}
    if story.departed:
        members[f"p{len(story.members) + 1:02}"] = Member(story.departed)
    return members


def _member_id(story: Story, person: str) -> str:
    return f"member{100 * story.group + int(person[1:])}"


def _in_round(first: events.Convened, story: Story, round_: Round) -> events.Convened:
    groups = tuple(
        GroupLine(
            f"group{group.group}",
            f"Tổ {group.group + 1}",
            tuple(_member_id(group, person) for person in _summoned(group.sittings[0])),
        )
        for group in round_.groups
    )
    line = RoundLine("round1", groups[story.group].id, groups)
    return replace(first, kind="group", round=line, cell_members=_cell_members(round_))


def _cell_members(round_: Round) -> int:
    members = (member for group in round_.groups for member in group.members.values())
    return sum(member.standing != "visitor" for member in members)


def _rulings(story: Story) -> dict[str, RuleValue]:
    rulings: dict[str, RuleValue] = {}
    if story.at_place("telephone", story.members):
        rulings |= TELEPHONE_RULING
    if story.ballots:
        rulings |= RULING | {"online.secret_ballot_allowed": story.ballots == "box"}
    if story.round and story.round.votes_added:
        rulings["kind.group.votes_added"] = True
    return rulings


def _roster_line(story: Story, person: str, member: Member) -> events.RosterLine:
    line = events.RosterLine(
        id=person,
        member_id=_member_id(story, person),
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
            changes[person] = asdict(_roster_line(story, person, member))
    event = amendment(state, changes)
    return replace(event, cell_members=_cell_members(story.round)) if story.round else event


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
