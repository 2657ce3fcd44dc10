"""Preconditions for convening a session.

`Preparation` holds all data that convening depends on; `convening_obstacles` lists what
still prevents it.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date, datetime, timedelta
from typing import NamedTuple

from server.accounts.people.roster import (
    cell_eligibility,
    eligibility_view,
    in_roster_order,
    standing_of,
)
from server.base.errors import Conflict
from server.base.texts import say
from server.base.times import VIETNAM, hour_vi
from server.base.user_text import shorten
from server.meeting.convening.admission import (
    SEARCH_RANGE,
    CapacitySlot,
    alternative_start_times,
    has_capacity,
)
from server.meeting.convening.agenda import item_bars
from server.meeting.convening.kinds import (
    group_months,
    group_rule_violations,
    participating_members,
)
from server.meeting.convening.queries import drafts, item_texts
from server.meeting.convening.sittings import earlier_sittings
from server.meeting.followup.open_tasks import answers_for, tasks_for
from server.meeting.rounds.groups import (
    current_groups,
    division_obstacles,
    has_other_round,
    shared_text,
    with_current_group,
)
from server.session.law.convened import needs_late_reason
from server.session.law.kinds import content_bars, kind_bars
from server.session.law.missing_draft import adopts_a_draft
from server.session.log import events
from server.session.log.events_convened import RoundLine
from server.session.log.item_texts import Parts
from server.session.log.resolution import ResolutionText
from server.session.log.rosters import COUNTED_FIELDS, compare_rosters
from server.session.log.state import State
from server.store.accounts import people
from server.store.accounts.people import MemberWithFactor
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection
from server.store.federation import permits
from server.store.meeting import convening as store
from server.store.meeting.convening import ReadDocument
from server.store.tables.meeting import AgendaItemRow, CellSession
from server.store.tables.people import AuthorisationRow, MemberRow, RoleRow
from voting.electorate import Exclusion, barred_from_attending, can_decide, official_members
from voting.eligibility import Eligibility
from voting.kinds import ONE_ROOM, PARTIAL, held_under
from voting.rules import RuleSet
from voting.translatable import join

_STANDING = ("title", *COUNTED_FIELDS)  # who counts and votes, and who presides
TITLES = {"secretary": "Bí thư", "deputy": "Phó Bí thư"}  # translated by `office_title`


@dataclass(frozen=True, slots=True)
class Preparation:
    """A consistent snapshot of a draft session with its cell's roster, rules and authorisation."""

    session: CellSession
    items: Sequence[AgendaItemRow]
    documents: Sequence[ReadDocument]
    members: Sequence[MemberRow]  # current members who take part, in roster order
    roles: Sequence[RoleRow]
    authorisation: AuthorisationRow | None  # in force on the session's day
    revoked: AuthorisationRow | None  # a revoked authorisation that would otherwise apply
    rules: RuleSet  # of that day
    cell_members: int
    group_months: frozenset[int]
    drafts: Mapping[str, ResolutionText]  # by agenda item, until the session is convened
    texts: Mapping[str, Parts]  # by agenda item
    tasks: tuple[events.TaskLine, ...] = ()  # open tasks that a draft session would review
    answers: tuple[events.AnswerLine, ...] = ()
    sittings: tuple[events.Sitting, ...] = ()  # that a draft session would continue

    @property
    def applicable_rules(self) -> RuleSet:
        return held_under(self.rules, self.session.kind, self.session.mode)

    @property
    def one_room(self) -> bool:
        return bool(self.session.mode == ONE_ROOM)

    @property
    def eligible(self) -> bool:
        return self.one_room or self.eligibility.eligible

    @property
    def day(self) -> date:
        return vietnamese_day(self.session.starts_at)

    @property
    def eligibility(self) -> Eligibility:
        return cell_eligibility(self.members, self.rules, self.day)

    @property
    def authorised(self) -> bool:
        return self.authorisation is not None or not self.applicable_rules.flag(
            "online.authorisation_required"
        )

    def holds_role(self, row: MemberRow, role: str) -> bool:
        return any(
            grant.role == role
            and grant.account_id == row.account_id
            and grant.cell_id == row.cell_id
            for grant in self.roles
        )

    def leaders(self, role: str) -> list[MemberRow]:
        """Returns the summoned members who hold the given role, such as secretary or deputy."""
        return [row for row in self.summoned if self.holds_role(row, role)]

    @property
    def presiding(self) -> list[MemberRow]:
        """The members who may preside: the chair first, then the substitutes."""
        leaders = [*self.leaders("secretary"), *self.leaders("deputy")]
        if self.session.kind != "group":
            return sorted(leaders, key=lambda row: row.id != self.session.chair_id)
        first = self.session.participants[:1]
        chair = [row for row in self.summoned if row.id in first and row.kind == "official"]
        return chair and [*chair, *(row for row in leaders if row not in chair)]

    @property
    def summoned(self) -> list[MemberRow]:
        """The roster without those who are suspended or prosecuted."""
        return [row for row in self.members if self.barred(row) is None]

    def if_summoned(self, member_id: str | None) -> str | None:
        summoned = any(row.id == member_id and not self.barred(row) for row in self.members)
        return member_id if summoned else None

    @property
    def chair_id(self) -> str | None:
        return next((row.id for row in self.presiding), None)

    @property
    def minute_taker_id(self) -> str | None:
        planned_minute_taker = self.if_summoned(self.session.minute_taker_id)
        return None if planned_minute_taker == self.chair_id else planned_minute_taker

    def barred(self, row: MemberRow) -> Exclusion | None:
        return barred_from_attending(standing_of(row), self.rules)

    def is_late(self, document: ReadDocument) -> bool:
        return needs_late_reason(self.rules, self.session.starts_at, document.uploaded_at)

    @property
    def pseudonyms(self) -> dict[str, str]:
        """The members' pseudonyms by member id: p01, p02, ... in roster order."""
        width = max(2, len(str(len(self.members))))
        return {row.id: f"p{n:0{width}d}" for n, row in enumerate(self.members, 1)}


class Roster(NamedTuple):
    members: Sequence[MemberWithFactor]
    roles: Sequence[RoleRow]


def current_roster(conn: Connection, cell_id: str) -> Roster:
    members = people.current_members(conn, cell_id)
    return Roster(members, people.roles_of(conn, {m.account_id for m in members if m.account_id}))


def vietnamese_day(time: datetime) -> date:
    return time.astimezone(VIETNAM).date()


def load_preparation(
    conn: Connection, session: CellSession, roster: Roster | None = None
) -> Preparation:
    """Loads the data needed to convene a session; a preview may pass its own `roster`."""
    members, roles = roster or current_roster(conn, session.cell_id)
    session = with_current_group(conn, session, members)
    day = vietnamese_day(session.starts_at)
    return Preparation(
        session=session,
        items=store.agenda(conn, session.id),
        documents=store.documents(conn, session.id, None),
        members=in_roster_order(participating_members(session, members, roles), roles),
        roles=roles,
        authorisation=permits.permit_on(conn, session.cell_id, day),
        revoked=permits.permit_on(conn, session.cell_id, day, revoked=True),
        rules=rules_of_cell(conn, session.cell_id, day),
        cell_members=sum(row.temporary != "here" for row in members),
        group_months=group_months(conn, session),
        drafts=drafts.texts(conn, session.id),
        texts=item_texts.texts(conn, session.id),
    )


def with_open_work(conn: Connection, prepared: Preparation) -> Preparation:
    """Adds what the session takes over from earlier sessions, and from its earlier sittings."""
    sittings = earlier_sittings(conn, prepared.session)
    handled_ids = {task.id for sitting in sittings for task in sitting.tasks}
    handled_ids |= {review.task.id for sitting in sittings for review in sitting.reviews}
    open_tasks = tasks_for(conn, prepared.session, prepared.pseudonyms)
    return replace(
        prepared,
        tasks=tuple(task for task in open_tasks if task.id not in handled_ids),
        answers=answers_for(conn, prepared.session),
        sittings=sittings,
    )


def convening_obstacles(
    conn: Connection, prepared: Preparation, now: datetime, at_once: int
) -> list[str]:
    """Everything that forbids convening, each a sentence with what to do; empty when nothing.

    `at_once` is how many sessions the installation carries at the same time; 0: any number.
    """
    session = prepared.session
    if session.is_round_draft:
        return _round_obstacles(conn, prepared, now, at_once)
    obstacles = [say("round.second")] if has_other_round(conn, session) else []
    if session.starts_at <= now:
        obstacles.append(say("convening.time_past"))
    obstacles += capacity_obstacles(conn, prepared, now, at_once)
    if not prepared.items:
        obstacles.append(say("convening.no_items"))
    obstacles += rule_violations(prepared)
    if not prepared.presiding:
        group = session.kind == "group"
        obstacles.append(say("course.no_group_chair" if group else "convening.no_chair"))
    for document in prepared.documents:
        if prepared.is_late(document) and not document.late_reason:
            obstacles.append(say("convening.document_late", name=document.name))
    return obstacles + _stray_task_obstacles(prepared)


def _stray_task_obstacles(prepared: Preparation) -> list[str]:
    """Lists the tasks in draft resolutions that are assigned to somebody who is not summoned."""
    summoned_ids = {row.id for row in prepared.summoned}
    return [
        say("convening.draft_task_person", number=number)
        for text in prepared.drafts.values()
        for number in stray_tasks(text, summoned_ids)
    ]


def group_preparations(conn: Connection, prepared: Preparation, at_once: int) -> list[Preparation]:
    """Returns the session that each party group gets from a round's draft; [] for other drafts.

    A group for which the installation has no capacity is summoned for the next free day.
    """
    draft = prepared.session
    minutes = sum(item.minutes for item in prepared.items)
    if not draft.is_round_draft:
        return []
    roster = current_roster(conn, draft.cell_id)
    groups = current_groups(conn, draft.cell_id, roster.members)
    texts = {item: shared_text(text, roster.members) for item, text in prepared.drafts.items()}
    nearby_sessions = store.sessions_near(conn, draft.starts_at, timedelta(days=31), draft.id)
    booked_slots = [CapacitySlot.for_session(*row) for row in nearby_sessions]
    starts_at = draft.starts_at
    result = []
    for group in groups:
        while at_once and not (
            prepared.one_room or has_capacity(booked_slots, starts_at, minutes, at_once)
        ):
            starts_at += timedelta(days=1)
        booked_slots.append(CapacitySlot.for_session(starts_at, minutes))
        session = replace(
            draft,
            title=say(
                "round.title", title=shorten(draft.title, 150), group=shorten(group.name, 45)
            ),
            starts_at=starts_at,
            for_month=draft.month,
            participants=list(group.members),
            chair_id=group.members[0],
            round=asdict(RoundLine(draft.id, group.id, groups)),
        )
        result.append(replace(load_preparation(conn, session, roster), drafts=texts))
    return result


def _round_obstacles(
    conn: Connection, prepared: Preparation, now: datetime, at_once: int
) -> list[str]:
    """Lists the obstacles of all groups. One that only some have names the group."""
    groups = current_groups(conn, prepared.session.cell_id, prepared.members)
    if undivided := list(division_obstacles(groups, prepared.members)):
        return [
            *group_rule_violations(prepared.cell_members, prepared.group_months, prepared.rules),
            *undivided,
        ]
    obstacle_lists = [
        convening_obstacles(conn, group_preparation, now, at_once)
        for group_preparation in group_preparations(conn, prepared, at_once)
    ]
    common_obstacles = [
        obstacle
        for obstacle in obstacle_lists[0]
        if all(obstacle in group_obstacles for group_obstacles in obstacle_lists)
    ]
    return common_obstacles + [
        say("round.of_group", group=group.name, why=obstacle)
        for group, group_obstacles in zip(groups, obstacle_lists, strict=True)
        for obstacle in group_obstacles
        if obstacle not in common_obstacles
    ]


def stray_tasks(text: ResolutionText, member_ids: Collection[str]) -> list[int]:
    """Returns the numbers of a draft's tasks whose assignee is not in `member_ids`."""
    assignees = ((number, task.person) for number, task in enumerate(text.tasks, 1))
    return [number for number, person in assignees if person and person not in member_ids]


def capacity_obstacles(
    conn: Connection, prepared: Preparation, now: datetime, at_once: int
) -> list[str]:
    """Returns an error message with other start times if too many sessions overlap; else []."""
    if not at_once or prepared.one_room:
        return []
    session = prepared.session
    minutes = sum(item.minutes for item in prepared.items)
    starts_at = session.starts_at
    other_slots = [
        CapacitySlot.for_session(*booking)
        for booking in store.sessions_near(conn, starts_at, 2 * SEARCH_RANGE, session.id)
    ]
    if has_capacity(other_slots, starts_at, minutes, at_once):
        return []
    alternatives = "; ".join(
        map(hour_vi, alternative_start_times(other_slots, starts_at, minutes, at_once, now))
    )
    return [
        say(
            "convening.full" if alternatives else "convening.full_all_day",
            n=at_once,
            hours=alternatives,
        )
    ]


def reserve_capacity(
    conn: Connection, prepared: Preparation, now: datetime, at_once: int, refusal: str
) -> None:
    """Rechecks the limit on concurrent sessions under a lock, while the start time is stored.

    Raises Conflict if other sessions have taken the capacity meanwhile.
    """
    store.lock_schedule(conn)
    if obstacles := capacity_obstacles(conn, prepared, now, at_once):
        raise Conflict(refusal, why=join(obstacles))


def rule_violations(prepared: Preparation) -> list[str]:
    """Lists how the agenda, cell or permit to meet online break the rules on the session's day."""
    rules = prepared.applicable_rules
    kind = prepared.session.kind
    mode = prepared.session.mode
    violations = [
        say("convening.item", number=item.number, why=why)
        for item in prepared.items
        for why in item_bars(item.decision, item.contents, mode, rules)
    ]
    violations += [
        say("course.paper_barred", name=attachment.name, why=bar.text_vi)
        for attachment in prepared.documents
        for bar in content_bars(mode, attachment.contents, rules)
    ]
    violations += [
        say("course.kind_barred", why=bar.text_vi) for bar in kind_bars(kind, mode, rules)
    ]
    if kind == "group":
        violations += group_rule_violations(prepared.cell_members, prepared.group_months, rules)
    if not prepared.eligible:
        view = eligibility_view(prepared.members, prepared.rules, prepared.day)
        violations.append(
            say(
                "convening.not_eligible",
                source=view.source,
                cannot_meet=view.cannot_meet,
                denominator=view.denominator,
                needed=view.needed,
            )
        )
    if not prepared.authorised and prepared.revoked:
        violations.append(say("register.not_convened", number=prepared.revoked.number))
    elif not prepared.authorised:
        violations.append(say("convening.not_authorised", day=f"{prepared.day:%d/%m/%Y}"))
    standings = [standing_of(row) for row in prepared.members]
    if not can_decide(standings, rules):
        min_official_members = rules.number("cell.min_official_members")
        official = official_members(standings, rules)
        key = "course.part_too_few" if kind in PARTIAL else "convening.too_few"
        violations.append(say(key, official=official, needed=min_official_members))
    return violations


def with_noted_standings(prepared: Preparation, state: State) -> Preparation:
    """Returns the preparation with suspensions and detentions logged since the convening."""
    noted_standings = {m.line.member_id: m.standing for m in state.members.values() if m.noted}
    members = [
        replace(
            row,
            suspended=noted_standings[row.id].suspended,
            detained=noted_standings[row.id].prosecuted,
        )
        if row.id in noted_standings
        else row
        for row in prepared.members
    ]
    return replace(prepared, members=members)


def members_changed_since(
    prepared: Preparation, state: State, fields: Sequence[str] = _STANDING
) -> list[str]:
    """Returns the names of members who joined, left or changed status since the convening."""
    then = [member.line for member in state.members.values()]
    now = [roster_line(prepared, row, "") for row in with_noted_standings(prepared, state).members]
    changes = compare_rosters(then, now, fields)
    return sorted((*changes.gone, *changes.new, *changes.other))


def changes_blocking_opening(prepared: Preparation, state: State) -> list[str]:
    """Names the members whose status changed so that the session cannot open.

    A leader must first amend the summons and give a reason.
    """
    # Before law 2, a change of any counted field blocks the opening.
    if not state.convened.under_law(2):
        return members_changed_since(prepared, state, COUNTED_FIELDS)
    eligible = with_noted_standings(prepared, state).eligible
    fields = _STANDING if eligible else (*_STANDING, "circumstance")
    return members_changed_since(prepared, state, fields)


def roster_line(prepared: Preparation, row: MemberRow, person: str) -> events.RosterLine:
    office = next((role for role in TITLES if prepared.holds_role(row, role)), None)
    return events.RosterLine(
        id=person,
        member_id=row.id,
        name=row.name,
        title=TITLES[office] if office else "",
        honour=row.honour,
        official=row.kind == "official",
        exempt=row.exempt,
        suspended=row.suspended,
        prosecuted=row.detained,
        temporary=row.temporary,
        circumstance=row.circumstance,
    )


def lacks_draft(prepared: Preparation, item: AgendaItemRow) -> bool:
    """Whether the item would adopt a draft, but has neither a text nor an attachment."""
    attached = any(document.item_id == item.id for document in prepared.documents)
    has_draft = attached or item.id in prepared.drafts
    return not has_draft and adopts_a_draft(item.motion or "", item.decision)
