"""The proceedings of the minutes, in the order of the clock."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import NamedTuple

from server.base.texts import say
from server.session.log import events
from server.session.log.history import Step
from server.session.log.state import Item, ItemStage
from server.session.minutes import drafts
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.course_facts import course_facts
from server.session.minutes.document import Block, Heading, paragraph, sentence, time_vi
from server.session.minutes.earlier.wording4 import work
from server.session.minutes.earlier.wording4.attendance import roll_sentences
from server.session.minutes.earlier.wording4.sentences import (
    circumstance,
    comrades,
    day_text,
    in_quotes,
    item_title,
    joined,
    period_text,
    text,
    time_in,
)
from server.session.minutes.earlier.wording4.votes import held_votes, vote_blocks
from server.session.minutes.origins import Origin, said_by_chair
from server.session.minutes.phrases import quoted
from server.session.record.record import SessionRecord


class _Part(NamedTuple):
    heading: list[Block]
    content: list[Block]


@dataclass(slots=True)
class Section:
    """A stretch of the session under one item, or between two."""

    first: Step
    content: list[Block | str] = field(default_factory=list)  # a string is a speaker's name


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
        item_ids_by_number = {item.line.number: key for key, item in self.state.items.items()}
        self.drafts = {
            item_ids_by_number[draft.item]: draft for draft in drafts.draft_facts(self.state)
        }

    def blocks(self) -> Iterator[Block]:
        for heading, content in self._parts():
            yield from (*heading, *(content or [circumstance(text("no_notes"))]))
        if self.state.agenda_approved_at is None:
            yield paragraph(say("reports.minutes.agenda_open"))
        discussed_items = {step.item for step in self.state.history.steps}
        for key, item in self.state.items.items():
            if key not in discussed_items:
                yield self._heading(item)
                yield from (*self._introduction(item), *self._outcome(item, concluded=False))

    def _parts(self) -> list[_Part]:
        """Returns the heading and the content of each section that has something to tell."""
        sections = self._sections()
        parts: list[_Part] = []
        section_items = [section.first.item for section in sections]
        empty_item = None
        for index, (section, key) in enumerate(zip(sections, section_items, strict=True)):
            content = list(_with_speakers(section.content))
            if key is None:
                if content:
                    heading: list[Block] = [circumstance(text("between_items"))] if index else []
                    parts.append(_Part(heading, content))
                    empty_item = None
                continue
            is_resumed = key in section_items[:index]
            item = self.state.items[key]
            opening = () if is_resumed else self._introduction(item)
            content = [*opening, *content, *self._item_ending(item, section, sections)]
            if is_resumed and not content:
                continue
            if key == empty_item:  # the item's previous heading has nothing under it yet
                parts[-1].content.extend(content)
            else:
                time = time_in(self.record, section.first.at)
                time_note = text("resumed_at" if is_resumed else "begun_at", time=time)
                parts.append(_Part([self._heading(item, time_note)], content))
            empty_item = None if content else key
        return parts

    def _item_ending(self, item: Item, section: Section, sections: list[Section]) -> list[Block]:
        """Returns an item's outcome in its last section, and its conclusion where it was given."""
        is_concluded_here = section is self._concluded_in(sections, item)
        if section is [other for other in sections if other.first.item == item.line.id][-1]:
            return list(self._outcome(item, is_concluded_here))
        return [paragraph(conclusion_sentence(item.conclusion))] if is_concluded_here else []

    def _concluded_in(self, sections: list[Section], item: Item) -> Section | None:
        """Returns the section in which the item got its final conclusion, if it has one.

        If the item was finished again with the same conclusion, the earlier section counts.
        """
        concluding_step: Step | None = None
        for step in self.record.steps(events.ItemFinished):
            if isinstance(step.event, events.ItemFinished) and step.event.item == item.line.id:
                concluding_step = (
                    (concluding_step or step) if step.event.conclusion == item.conclusion else None
                )
        if concluding_step is None or not item.conclusion:
            return None
        return [section for section in sections if section.first.seq < concluding_step.seq][-1]

    def _sections(self) -> list[Section]:
        sections: list[Section] = []
        for step in self.state.history.steps:
            if not sections or sections[-1].first.item != step.item:
                sections.append(Section(step))
            if isinstance(step.event, events.NoteAdded):
                self._add_note(sections, step.event.id)
            elif isinstance(step.event, events.RecessBegun):  # it needs no section of its own
                visible_sections = (s for s in reversed(sections) if s.first.item or s.content)
                next(visible_sections).content += self._procedure(step)
            else:
                sections[-1].content += (*self._procedure(step), *self._work(step))
        return sections

    def _add_note(self, sections: list[Section], note_id: str) -> None:
        """Puts a note under its item, even if it was written later."""
        if (note := self.notes.get(note_id)) is None:
            return
        words = work.note_sentence(self.state, note, Origin.NOTED_BY_SECRETARY)
        item_sections = [section for section in sections if note.item in (None, section.first.item)]
        if note.item and note.item != sections[-1].first.item:
            label = self.state.items[note.item].label
            words = joined(words, text("noted_at", label=label, time=time_vi(note.at)))
        content = (item_sections or sections)[-1].content
        name = self.state.name(note.person)
        if name in content and note.kind not in ("task", "conclusion", "reserved"):
            # The note replaces the last bare mention of its speaker.
            last_mention = len(content) - 1 - content[::-1].index(name)
            content[last_mention] = paragraph(words)
        else:
            content.append(paragraph(words))

    def _procedure(self, step: Step) -> Iterator[Block | str]:
        record = self.record
        time = time_vi(step.at)
        match step.event:
            case events.RollCallFinished():
                yield from map(paragraph, roll_sentences(record))
            case events.AgendaApproved():
                yield paragraph(text("agenda", count=len(self.state.convened.items)))
            case events.RecessBegun():
                for recess in (pause for pause in record.recesses if pause.start == step.at):
                    period_words = period_text(
                        record, recess, holds_now=not self.state.recesses[-1].end
                    )
                    yield circumstance(text("recess", when=period_words))
            case events.StepBegun(_, kind):
                yield paragraph(say(f"course.minutes.step.{kind}", time=time))
            case events.ChairTaken() | events.ChairHanded() if step.item:
                name = self.state.name(step.chair)
                yield circumstance(text("chair_changed", time=time, name=name))
            case events.HandLowered():
                corrections = (
                    correction
                    for correction in self.state.corrected_steps
                    if correction.event is step.event
                )
                yield from (
                    paragraph(correction_sentence(self.state, correction))
                    for correction in corrections
                )
            case events.FloorGiven(person):
                yield self.state.name(person)
            case events.VoteOpened(motion=motion) if motion in self.votes:
                yield from vote_blocks(record, *self.votes[motion])
            case events.AmendmentProposed(id=key, item=item) if item in self.drafts:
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
            case events.PetitionMade(key):
                petitions = (petition for petition in self.course.petitions if petition.id == key)
                yield from map(paragraph, map(work.petition_sentence, petitions))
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

    def _outcome(self, item: Item, concluded: bool) -> Iterator[Block]:
        if draft := self.drafts.get(item.line.id):
            fate = "withdrawn" if draft.withdrawn else "unadopted"
            key = "group_text_attached" if self.state.convened.round else "text_attached"
            attachment_sentence = text(key, version=draft.version)
            yield paragraph(
                attachment_sentence if draft.motion else drafts.text(fate, version=draft.version)
            )
        for motion in self.state.motions_on(item.line.id):
            if motion.opened_at is None and not (draft or motion.matter):
                yield paragraph(text("not_put", text=in_quotes(motion.text)))
        if concluded:
            yield paragraph(conclusion_sentence(item.conclusion))
        if unfinished := unfinished_sentence(self.record, item):
            yield paragraph(unfinished)


def _writer(step: Step) -> str:
    return text("by_chair" if step.actor == step.chair else "by_secretary")


def conclusion_sentence(words: str) -> str:
    return text("conclusion", text=sentence(said_by_chair(words)).unlabelled(Origin.SAID_BY_CHAIR))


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


def _with_speakers(content: list[Block | str]) -> Iterator[Block]:
    for are_names, run in groupby(content, lambda part: isinstance(part, str)):
        if are_names:
            names = comrades(dict.fromkeys(map(str, run)))
            yield circumstance(say("reports.minutes.spoke", names=names))
        else:
            yield from (part for part in run if not isinstance(part, str))
