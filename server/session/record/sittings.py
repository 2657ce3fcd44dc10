"""A session's figures over all its sittings, and what one sitting hands on to the next."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property

from server.base.times import from_text, to_text, vietnam_day
from server.session.log import events
from server.session.log.drafts import Draft
from server.session.log.events import Participation, Sitting, SittingMember
from server.session.log.state import ItemStage, State
from server.session.record.draft_changes import changes_to
from server.session.record.media import MissingMedia, missing_media
from server.session.record.opinions import opinions
from server.session.record.people import Person
from server.session.record.record import SessionRecord
from voting.score import Measure

_SECOND = timedelta(seconds=1)


@dataclass(frozen=True, slots=True)
class SessionMember:
    """A member's part in each sitting at which they were expected, by its number from 1."""

    member_id: str
    name: str
    sittings: dict[int, SittingMember]

    def _ever(self, *participations: Participation) -> bool:
        return any(row.participation in participations for row in self.sittings.values())

    @property
    def attended(self) -> bool:
        return self._ever("present", "partly")

    @property
    def partly_present(self) -> bool:
        return self.attended and any(
            row.participation != "present" for row in self.sittings.values()
        )

    @property
    def kept_out(self) -> bool:
        return not self.attended and self._ever("kept_out")

    @property
    def unexcused(self) -> bool:
        return not (self.attended or self.is_waived or self.excused) and self._ever("unexcused")

    @property
    def is_waived(self) -> bool:
        """Whether the member came to no sitting, and one kept them out or may have."""
        return self.kept_out or (not (self.attended or self.excused) and self._ever("outage"))

    def was_hindered(self, sitting: int) -> bool:
        row = self.sittings.get(sitting)
        return row is not None and row.participation in ("kept_out", "outage")

    @property
    def excused(self) -> bool:
        return not (self.attended or self.kept_out) and self._ever("excused")

    @property
    def uncounted(self) -> bool:
        """Whether the member did not attend, and is in none of the other groups."""
        return not (self.attended or self.kept_out or self.unexcused or self.excused)

    @property
    def spoke(self) -> bool:
        return any(row.spoke for row in self.sittings.values())


class WholeSession:
    """The sitting of `record` together with the earlier ones, of which most sessions have none."""

    def __init__(self, record: SessionRecord) -> None:
        self.record = record
        self.earlier = record.state.convened.sittings

    @property
    def working_minutes(self) -> int:
        return sum(sitting.minutes for sitting in self.earlier) + self.record.minutes

    @property
    def minutes_without_quorum(self) -> int:
        earlier_minutes = sum(sitting.minutes_without_quorum for sitting in self.earlier)
        return earlier_minutes + self.record.minutes_without_quorum

    @property
    def minutes(self) -> int:
        """The session's length, which the rules' least length is compared with."""
        return self.working_minutes - self.minutes_without_quorum

    @property
    def outage_minutes(self) -> int:
        """The time that our outages took. It is no length, but is not held against the cell."""
        return earlier_outage_minutes(self.record.state) + self.record.outage_minutes

    def is_short_by_outage(self, least_minutes: int) -> bool:
        return self.minutes < least_minutes <= self.minutes + self.outage_minutes

    @cached_property
    def expected(self) -> list[SessionMember]:
        """The cell's own members who came to any sitting, or had to come."""
        rolls = [*(sitting.members for sitting in self.earlier), _members(self.record)]
        names = {row.member_id: row.name for roll in rolls for row in roll}
        members = {key: SessionMember(key, name, {}) for key, name in names.items()}
        for number, roll in enumerate(rolls, 1):
            for row in roll:
                members[row.member_id].sittings[number] = row
        return list(members.values())

    @property
    def attendees(self) -> list[SessionMember]:
        return [member for member in self.expected if member.attended]

    @property
    def unexcused(self) -> list[SessionMember]:
        return [member for member in self.expected if member.unexcused]

    @property
    def partly_present(self) -> list[SessionMember]:
        return [member for member in self.expected if member.partly_present]

    @property
    def speakers(self) -> list[SessionMember]:
        return [member for member in self.attendees if member.spoke]

    @property
    def participation(self) -> dict[str, Measure]:
        """Who attended and who spoke, by the key of the score's criterion."""
        return {
            "present": Measure(len(self.attendees), len(self.expected), bool(self.unexcused)),
            "speakers": Measure(len(self.speakers), len(self.attendees)),
        }


def earlier_working_time(state: State) -> timedelta:
    lengths = (row.minutes - row.minutes_without_quorum for row in state.convened.sittings)
    return timedelta(minutes=sum(lengths))


def earlier_outage_minutes(state: State) -> int:
    return sum(sitting.outage_minutes for sitting in state.convened.sittings)


def earlier_score(state: State) -> int | None:
    """Returns the last score that an earlier sitting agreed, unless this one has agreed another."""
    scores = [sitting.score for sitting in state.convened.sittings if sitting.score is not None]
    return scores[-1] if scores and not state.work.score_agreed else None


def announced_at(state: State) -> datetime:
    return state.moves[-1].at if state.moves else state.convened_at


def first_summons_lead(state: State) -> timedelta:
    """Returns how long before its hour the session's first sitting was summoned."""
    if earlier := state.convened.sittings:
        return from_text(earlier[0].starts_at) - from_text(earlier[0].summoned_at)
    return state.starts_at - state.convened_at


def has_only_late_summons(state: State) -> bool:
    """Whether no paper was sent, and the first summons was later than a paper may be."""
    least_lead = timedelta(days=state.rules.number("materials.lead_days"))
    return not paper_leads(state) and first_summons_lead(state) < least_lead


def paper_leads(state: State) -> list[timedelta]:
    """Returns how long before its hour each paper was sent, for the first sitting that had it."""
    earlier_leads: dict[str, timedelta] = {}
    for sitting in state.convened.sittings:
        for paper in sitting.papers:
            earlier_leads.setdefault(paper.sha256, paper.lead_seconds * _SECOND)
    new_leads = (lead for sha256, lead in _own_leads(state) if sha256 not in earlier_leads)
    return [*earlier_leads.values(), *new_leads]


def _own_leads(state: State) -> Iterator[tuple[str, timedelta]]:
    for attachment in state.documents:
        sent_at = from_text(attachment.uploaded_at)
        if state.convened.under_law(4):  # members get no paper before the summons
            sent_at = max(sent_at, state.convened_at)
        yield attachment.sha256, state.starts_at - sent_at
    for text in state.texts.values():
        yield text.hash, state.starts_at - text.sent_at


def sitting_of(record: SessionRecord, numbers: Sequence[tuple[str, int]]) -> Sitting:
    """Describes a sitting for the next one. `record` must end with the entry that ended it."""
    state = record.state
    results = (vote.motion.result for vote in record.votes.values())
    items = tuple(_item(state, key) for key, item in state.items.items() if item.started_at)
    return Sitting(
        session=state.session,
        head=state.head,
        summoned_at=to_text(state.convened_at),
        announced_at=to_text(announced_at(state)),
        starts_at=to_text(state.starts_at),
        opened_at=to_text(record.opened_at),
        ended_at=to_text(record.ended_at),
        minutes_number=dict(numbers).get("minutes"),
        resolution_number=dict(numbers).get("resolution"),
        minutes=record.minutes if items else 0,
        minutes_without_quorum=record.minutes_without_quorum if items else 0,
        outage_minutes=record.outage_minutes if items else 0,
        quorate=any(count.quorate for count in state.history.counts),
        discussed=any(opinion.person not in state.guests for opinion in opinions(state)),
        lacks_media=state.convened.under_law(5) and missing_media(record) != MissingMedia(),
        members=_members(record),
        items=items,
        papers=tuple(
            events.SittingPaper(sha256, lead // _SECOND) for sha256, lead in _own_leads(state)
        ),
        passed=sum(bool(result and result.passed) for result in results),
        reserved=sum(note.kind == "reserved" for note in state.notes),
        petitions=len(state.work.petitions),
        score=state.work.score.total if state.work.score and state.work.score_agreed else None,
        tasks=tuple(_given_tasks(record)),
        reviews=tuple(
            events.SittingReview(task, state.work.reviews[task.id].outcome)
            for task in state.convened.tasks
            if task.id in state.work.reviews
        ),
        amendments=tuple(
            amendment
            for draft in state.drafts.values()
            if not draft.withdrawn and draft.adopted_by is None
            for amendment in _open_amendments(record, draft)
        ),
    )


def _item(state: State, key: str) -> events.SittingItem:
    item = state.items[key]
    results = (motion.result for motion in state.motions_on(key))
    return events.SittingItem(
        title=item.line.title,
        finished=item.stage is ItemStage.DONE,
        rejected=sum(result is not None and not result.passed for result in results),
        changes=tuple(changes_to(state.drafts.get(key))),
    )


def _members(record: SessionRecord) -> tuple[SittingMember, ...]:
    partly_ids = {person.id for person in record.partly_present}
    return tuple(
        SittingMember(
            member_id=person.member.line.member_id,
            name=person.name,
            participation="partly" if person.id in partly_ids else _participation(record, person),
            spoke=person.attended and person.id in record.speakers,
        )
        for person in record.expected
    )


def _participation(record: SessionRecord, person: Person) -> Participation:
    if person.attended:
        return "present"
    if person.kept_out or record.waited_uncalled(person):
        return "kept_out"
    if person.excused:
        return "excused"
    if person.excused_by_outage:
        return "outage"
    return "unexcused" if person.unexcused else "absent"


def _given_tasks(record: SessionRecord) -> Iterator[events.TaskLine]:
    state = record.state
    for task in state.work.tasks.values():
        yield events.TaskLine(
            id=f"{state.session}:{task.id}",
            member_id=state.members[task.person].line.member_id,
            name=state.name(task.person),
            text=task.text,
            due=task.due,
            given_on=vietnam_day(record.opened_at).isoformat(),
        )


def _open_amendments(record: SessionRecord, draft: Draft) -> Iterator[events.OpenAmendment]:
    state = record.state
    people = {**state.former, **state.members}
    open_ones = {amendment.id: amendment for amendment in draft.open_amendments}
    for step in record.steps(events.AmendmentProposed):
        proposal = step.event
        if isinstance(proposal, events.AmendmentProposed) and proposal.id in open_ones:
            part = draft.text_of(proposal.version).part(proposal.part)
            yield events.OpenAmendment(
                draft=draft.current.text.title,
                member_id=people[proposal.person].line.member_id,
                name=people[proposal.person].line.name,
                action=proposal.action,
                part=proposal.part,
                part_text=part.text if part else "",
                text=proposal.text,
                inside=proposal.inside,
                cell=proposal.cell,
            )
