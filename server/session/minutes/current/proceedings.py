"""The proceedings of the minutes: each item once, and under it what happened, by the clock."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import groupby

from server.base.texts import say, wording_before
from server.session.log import events
from server.session.log.history import BRIEF, Step
from server.session.log.state import Item, ItemStage
from server.session.log.telephone_hold import is_kept_from_callers
from server.session.minutes import drafts
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.course_facts import course_facts
from server.session.minutes.current import slips, work
from server.session.minutes.current.attendance import roll_sentences
from server.session.minutes.current.presentations import presenter_blocks, shown_paper_blocks
from server.session.minutes.current.quotations import followed_by, quotation
from server.session.minutes.current.sentences import (
    capital,
    circumstance,
    comrades,
    day_text,
    in_quotes,
    item_title,
    joined,
    text,
    time_in,
)
from server.session.minutes.current.votes import held_votes, vote_blocks
from server.session.minutes.document import (
    Block,
    Heading,
    Paragraph,
    paragraph,
    plain,
    sentence,
    time_vi,
)
from server.session.minutes.origins import Origin, said_by_chair
from server.session.minutes.phrases import quoted
from server.session.record.opinions import unnoted_speakers
from server.session.record.record import SessionRecord


@dataclass(frozen=True, slots=True)
class _Turn:
    """Marks where somebody was given the floor."""

    person: str
    is_unnoted: bool = field(default=False, compare=False)  # set on their first turn in the item


@dataclass(slots=True, eq=False)
class Section:
    """A stretch of the session under one item, or between two."""

    first: Step
    end: datetime | None = None
    content: list[Block | _Turn] = field(default_factory=list)
    has_conclusion: bool = False
    papers: list[str] = field(default_factory=list)  # the ids of the attachments that were shown

    @property
    def is_slip(self) -> bool:
        """Whether the session moved on at once, and nothing happened in between."""
        is_brief = self.end is not None and self.end - self.first.at < BRIEF
        return is_brief and not (self.content or self.has_conclusion)


class Proceedings:
    """Writes the proceedings. Notes appear as last corrected, and withdrawn tasks are left out."""

    def __init__(self, record: SessionRecord) -> None:
        self.record = record
        self.state = record.state
        self.course = course_facts(self.state)
        self.votes = {
            vote.motion.id: (vote, vote_details) for vote, vote_details in held_votes(record)
        }
        self.notes = {note.id: note for note in self.state.notes}
        self.between_items = replace(circumstance(text("between_items")), leads_in=True)
        self.unnoted_turns = _first_unnoted_turns(record)
        item_ids_by_number = {item.line.number: key for key, item in self.state.items.items()}
        self.drafts = {
            item_ids_by_number[draft.item]: draft for draft in drafts.draft_facts(self.state)
        }

    def blocks(self) -> Iterator[Block]:
        opening, *sections = self._sections()
        yield from self._content(opening)
        yield from self._papers([opening])
        if self.state.agenda_approved_at is None:
            yield paragraph(say("reports.minutes.agenda_open"))
        item_sections = _without_slips([section for section in sections if section.first.item])
        for item in self.state.items.values():
            yield from self._item_blocks(item, item_sections)
        other_sections = [section for section in sections if section.first.item is None]
        other_blocks = [block for section in other_sections for block in self._content(section)]
        if other_blocks := [*other_blocks, *self._papers(other_sections)]:
            yield self.between_items
            yield from other_blocks

    def _item_blocks(self, item: Item, sections: list[Section]) -> Iterator[Block]:
        """Yields an item's heading, and under it all its sections among `sections`."""
        own_sections = [section for section in sections if section.first.item == item.line.id]
        blocks: list[Block] = []
        for section in own_sections:
            if section is not own_sections[0]:
                previous_section = sections[sections.index(section) - 1]
                if previous_section not in own_sections:
                    blocks.append(paragraph(self._return_sentence(section.first)))
            blocks += self._content(section)
            if section.has_conclusion and section is not own_sections[-1]:
                blocks.append(conclusion_paragraph(item.conclusion))
        is_concluded_last = bool(own_sections) and own_sections[-1].has_conclusion
        blocks += self._outcome(item, is_concluded_last)
        if own_sections:
            time = time_in(self.record, own_sections[0].first.at)
            yield self._heading(item, text("begun_at", time=time))
        else:
            yield self._heading(item)
        empty_key = "done_without_notes" if item.stage is ItemStage.DONE else "no_notes"
        introduction = list(self._introduction(item))
        yield from introduction
        yield from presenter_blocks(self.state, item)
        yield from self._papers(own_sections)
        yield from blocks
        if not (introduction or blocks or item.line.id in self.state.presentations):
            yield circumstance(text(empty_key))

    def _papers(self, sections: list[Section]) -> Iterator[Block]:
        papers = (paper for section in sections for paper in section.papers)
        return shown_paper_blocks(self.state, papers)

    def _return_sentence(self, step: Step) -> str:
        for correction in self.state.corrected_steps:
            if correction.event is step.event:
                return correction_sentence(self.state, correction)
        return text("resumed", time=time_in(self.record, step.at))

    def _content(self, section: Section) -> Iterator[Block]:
        for are_turns, run in groupby(section.content, lambda part: isinstance(part, _Turn)):
            parts = list(run)
            if not are_turns:
                yield from (part for part in parts if not isinstance(part, _Turn))
            elif speakers := [p.person for p in parts if isinstance(p, _Turn) and p.is_unnoted]:
                names = comrades(map(self.state.name, speakers))
                yield circumstance(capital(text("unnoted_turn", names=names)))

    def _concluding_step(self, item: Item) -> Step | None:
        """Returns the step in which the item got its final conclusion, if it has one.

        If the item was finished again with the same conclusion, the earlier step counts.
        """
        concluding_step: Step | None = None
        for step in self.record.steps(events.ItemFinished):
            if isinstance(step.event, events.ItemFinished) and step.event.item == item.line.id:
                concluding_step = (
                    (concluding_step or step) if step.event.conclusion == item.conclusion else None
                )
        return concluding_step if item.conclusion else None

    def _sections(self) -> list[Section]:
        steps = self.state.history.steps
        concluding_steps = filter(None, map(self._concluding_step, self.state.items.values()))
        concluding_seqs = {step.seq for step in concluding_steps}
        sections = [Section(steps[0])]
        for step in steps:
            if step.seq in concluding_seqs:
                sections[-1].has_conclusion = True
            if sections[-1].first.item != step.item:
                sections[-1].end = step.at
                sections.append(Section(step))
            if isinstance(step.event, events.NoteAdded):
                self._add_note(sections, step.event.id)
            elif isinstance(step.event, events.RecessBegun):  # it needs no section of its own
                item_sections = (section for section in reversed(sections) if section.first.item)
                next(item_sections, sections[0]).content += self._procedure(step)
            else:
                sections[-1].content += (*self._procedure(step), *self._work(step))
        for showing in self.state.showings:
            begun_sections = [section for section in sections if section.first.at <= showing.start]
            begun_sections[-1].papers.append(showing.place.document)
        return sections

    def _add_note(self, sections: list[Section], note_id: str) -> None:
        """Puts a note under its item, even if it was written later."""
        if (note := self.notes.get(note_id)) is None:
            return
        # Before wording 6, the legend named this source once for all notes.
        stated_origins = (Origin.NOTED_BY_SECRETARY,) if wording_before(6) else ()
        block = work.note_paragraph(self.state, note, *stated_origins)
        section = sections[-1]
        if note.item and note.item != section.first.item:
            label = self.state.items[note.item].label
            block = followed_by(block, text("noted_at", label=label, time=time_vi(note.at)))
            item_sections = [other for other in sections if other.first.item == note.item]
            section = (_without_slips(item_sections) or sections)[-1]
        content = section.content
        speaker = _Turn(note.person or "")
        if speaker in content and note.kind not in ("task", "conclusion", "reserved"):
            # The note takes the place of its speaker's last turn.
            last_turn = len(content) - 1 - content[::-1].index(speaker)
            content[last_turn] = block
        else:
            content.append(block)

    def _procedure(self, step: Step) -> Iterator[Block | _Turn]:
        record = self.record
        time = time_vi(step.at)
        match step.event:
            case events.RollCallFinished():
                yield from map(paragraph, roll_sentences(record))
            case events.AgendaApproved():
                yield paragraph(text("agenda", count=len(self.state.convened.items)))
            case events.RecessBegun():
                for recess in (pause for pause in record.recesses if pause.start == step.at):
                    if not slips.is_mistaken_recess(record, recess):
                        yield circumstance(slips.recess_sentence(record, recess))
            case events.StepBegun(_, kind):
                yield paragraph(say(f"course.minutes.step.{kind}", time=time))
            case events.ChairTaken() | events.ChairHanded() if step.item:
                name = self.state.name(step.chair)
                yield circumstance(text("chair_changed", time=time, name=name))
            case events.HandLowered():
                corrections = (
                    correction
                    for correction in slips.denied_requests(self.state)
                    if correction.event is step.event
                )
                yield from (
                    paragraph(correction_sentence(self.state, correction))
                    for correction in corrections
                )
            case events.FloorGiven(person):
                yield _Turn(person, step.seq in self.unnoted_turns)
            case events.VoteOpened(motion=motion) if motion in self.votes:
                yield from vote_blocks(record, *self.votes[motion])
            case events.AmendmentProposed(id=key, item=item, carried=None) if item in self.drafts:
                pairs = zip(
                    self.state.drafts[item].amendments, self.drafts[item].amendments, strict=True
                )
                yield from (
                    drafts.amendment_paragraph(amendment_facts)
                    for amendment, amendment_facts in pairs
                    if amendment.id == key
                )
            case events.DraftWithdrawn(item) if step.at >= record.opened_at:
                versions = self.state.drafts[item].versions
                if versions[-1].at > step.at:
                    title = [
                        draft_version for draft_version in versions if draft_version.at <= step.at
                    ][-1].text.title
                    yield paragraph(text("draft_replaced", time=time, title=in_quotes(title)))
            case events.DraftRevised(item=item, version=version) if item in self.drafts:
                requests = self.drafts[item].requests
                yield from (drafts.request_paragraph(r) for r in requests if r.version == version)
            case _:
                pass

    def _work(self, step: Step) -> Iterator[Block]:
        writer = _writer(step)
        match step.event:
            case events.TaskGiven(key):
                for task in self.course.tasks:
                    if task.id == key and not task.text.voted:
                        words = in_quotes(task.text.raw)
                        due = day_text(task.due)
                        yield paragraph(
                            text("task", who=writer, name=task.name, text=words, due=due)
                        )
            case events.TaskReviewed(key) if step is self._reviews(key)[0]:
                writer = _writer(self._reviews(key)[-1])
                for reviewed_task in (
                    reviewed_task
                    for reviewed_task in self.course.reviewed
                    if reviewed_task.id == key
                ):
                    task_fields = {
                        "text": quoted(reviewed_task.text),
                        "name": reviewed_task.name,
                        "due": day_text(reviewed_task.due),
                    }
                    yield paragraph(
                        joined(
                            text("review", **task_fields, who=writer),
                            work.review_outcome(reviewed_task),
                        )
                    )
            case events.ScoreClaimed() if step.item:
                if step is self.record.steps(events.ScoreClaimed)[0]:
                    yield circumstance(text("scored_here"))
            case events.PetitionMade(key):
                petitions = (petition for petition in self.course.petitions if petition.id == key)
                yield from map(work.petition_paragraph, petitions)
            case _:
                pass

    def _reviews(self, task: str) -> list[Step]:
        steps = self.record.steps(events.TaskReviewed)
        return [step for step in steps if getattr(step.event, "task", None) == task]

    def _heading(self, item: Item, time_note: str = "") -> Heading:
        return Heading(f"{item.label}. {item_title(self.record, item.line.id)}", time_note)

    def _introduction(self, item: Item) -> Iterator[Block]:
        if item.line not in self.state.convened.items:
            yield paragraph(text("added"))
        if draft := self.drafts.get(item.line.id):
            yield from drafts.origin_paragraphs(draft)
            amendments = self.state.drafts[item.line.id].amendments
            for amendment, amendment_facts in zip(amendments, draft.amendments, strict=True):
                if amendment.carried:
                    words = plain(drafts.amendment_paragraph(amendment_facts))
                    yield paragraph(joined(text("sittings.carried"), words))

    def _outcome(self, item: Item, concluded: bool) -> Iterator[Block]:
        if draft := self.drafts.get(item.line.id):
            fate = "withdrawn" if draft.withdrawn else "unadopted"
            key = "group_text_attached" if self.state.convened.kind == "group" else "text_attached"
            attachment_sentence = text(key, version=draft.version)
            yield paragraph(
                attachment_sentence if draft.motion else drafts.text(fate, version=draft.version)
            )
        for motion in self.state.motions_on(item.line.id):
            is_unput = motion.opened_at is None and not (draft or motion.matter)
            if is_unput and not is_kept_from_callers(self.state, item.line.id):
                yield paragraph(text("not_put", text=in_quotes(motion.text)))
        if concluded:
            yield conclusion_paragraph(item.conclusion)
        if unfinished := unfinished_sentence(self.record, item):
            yield paragraph(unfinished)


def _first_unnoted_turns(record: SessionRecord) -> set[int]:
    """Returns the entries in which an unnoted speaker first got the floor in an item."""
    first_turns: dict[tuple[str | None, str], int] = {}
    for step in record.steps(events.FloorGiven):
        if isinstance(step.event, events.FloorGiven):
            first_turns.setdefault((step.item, step.event.person), step.seq)
    return {first_turns[speaker] for speaker in unnoted_speakers(record.state)}


def _writer(step: Step) -> str:
    return text("by_chair" if step.actor == step.chair else "by_secretary")


def conclusion_paragraph(words: str) -> Paragraph:
    conclusion = sentence(said_by_chair(words)).unlabelled(Origin.SAID_BY_CHAIR)
    return quotation("reports.record.conclusion", conclusion)


def unfinished_sentence(record: SessionRecord, item: Item) -> str:
    has_result = any(motion.result for motion in record.state.motions_on(item.line.id))
    if item.stage is ItemStage.POSTPONED:
        key = "rest_postponed" if has_result else "postponed"
        return text(key, label=item.label, reason=in_quotes(item.postponed_why))
    if item.stage is ItemStage.DONE or (item.stage is ItemStage.CURRENT and record.running):
        return ""
    if has_result and item.stage is ItemStage.CURRENT:
        return text("stopped_after_vote", label=item.label)
    return text("unfinished" if item.started_at else "not_reached", label=item.label)


def _without_slips(sections: list[Section]) -> list[Section]:
    """Leaves out the slips. An item that has nothing else keeps its first section."""
    stated_items = {section.first.item for section in sections if not section.is_slip}
    kept_sections = []
    for section in sections:
        if not section.is_slip or section.first.item not in stated_items:
            kept_sections.append(section)
            stated_items.add(section.first.item)
    return kept_sections
