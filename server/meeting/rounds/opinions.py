"""What a group said and what it changed in a draft, for the summary of its round. Pure."""

from collections.abc import Iterator
from datetime import date

from server.base.texts import say
from server.meeting.rounds.models import RoundOpinion
from server.session.log.drafts import IN_TEXT, Draft, DraftAmendment, DraftVersion
from server.session.log.resolution import DraftTask
from server.session.log.resolution_difference import difference, task_changes
from server.session.log.stages import BROKEN_OFF
from server.session.log.state import Motion, State
from server.session.minutes.phrases import place_at, place_of
from server.session.minutes.vote_facts import in_order_held, vote_facts
from voting.translatable import join

_OPINIONS = ("opinion", "reserved", "question", "reply")  # criticism stays in the group's minutes


class GroupOpinions:
    """Lists the opinions of one session that was held, under the name `group`."""

    def __init__(self, state: State, group: str) -> None:
        self.state = state
        self.group = group

    def __iter__(self) -> Iterator[RoundOpinion]:
        state = self.state
        for note in state.notes:
            if note.kind in _OPINIONS or (note.kind == "conclusion" and note.item in state.drafts):
                kind = _text("own" if note.own else note.kind)
                yield self._opinion(note.item, note.person, kind, note.text)
        for draft in state.drafts.values():
            yield from self._on_draft(draft)
        for motion in state.motions.values():
            for person, words in () if motion.matter else motion.objections:
                yield self._opinion(motion.item, person, _text("objection"), words)
        for petition in state.work.petitions.values():
            yield self._opinion(None, petition.person, _text("petition"), petition.text)
        if state.stage in BROKEN_OFF:  # the summary's votes leave out those that are held again
            yield from self._whole_votes()

    def _whole_votes(self) -> Iterator[RoundOpinion]:
        for motion in in_order_held(list(self.state.motions.values())):
            is_on_part_of_draft = motion.draft and not motion.draft.whole
            if motion.result and not motion.matter and not is_on_part_of_draft:
                outcome = self._outcome(motion)
                yield self._opinion(motion.item, None, _text("vote"), motion.text, outcome=outcome)

    def _outcome(self, motion: Motion) -> str:
        assert motion.result is not None
        fate = say(f"round.outcome.{'adopted' if motion.result.passed else 'rejected'}")
        return join((fate, self._count(motion)), " ")

    def _opinion(
        self,
        item: str | None,
        person: str | None,
        kind: str,
        words: str,
        replaced: str = "",
        outcome: str = "",
    ) -> RoundOpinion:
        items = self.state.items
        return RoundOpinion(
            group=self.group,
            item=items[item].line.title if item and item in items else say("round.other"),
            source=join((self.state.name(person), kind), ", "),
            text=words,
            replaced=replaced,
            outcome=outcome,
        )

    def _on_draft(self, draft: Draft) -> Iterator[RoundOpinion]:
        opened_at = self.state.opened_at
        assert opened_at is not None
        yield from (self._amendment(draft, amendment) for amendment in draft.amendments)
        yield from self._votes_on_points(draft)
        for version in draft.versions:
            amendment = draft.amendment(version.amendment)
            is_as_proposed = amendment is not None and version.cause in ("amended", "voted")
            if version.at > opened_at and not is_as_proposed:
                yield from self._revision(draft, version)
        if draft.withdrawn_at and draft.withdrawn_at > opened_at:
            yield self._opinion(draft.item, None, _text("withdrawal"), draft.current.text.title)
        if conclusion := self.state.items[draft.item].conclusion:
            yield self._opinion(draft.item, None, _text("conclusion"), conclusion)

    def _amendment(self, draft: Draft, amendment: DraftAmendment) -> RoundOpinion:
        outcomes = [say(f"round.outcome.{amendment.fate}")]
        for motion in self._decided_motions(draft):
            if motion.draft and motion.draft.amendment == amendment.id:
                outcomes.append(self._count(motion))
        if amendment.fate in IN_TEXT and not draft.contains(amendment):
            outcomes.append(say("round.outcome.changed_again"))
        is_whole = amendment.new is None
        place_then = place_at(amendment.position, is_whole)
        place = _sent_place(draft, amendment.part, is_whole)
        kind = _text(amendment.action, place=place or _in_version(place_then, amendment.version))
        replaced = amendment.old.text if amendment.old and amendment.new else ""
        return self._opinion(
            draft.item, amendment.person, kind, amendment.words, replaced, join(outcomes, " ")
        )

    def _votes_on_points(self, draft: Draft) -> Iterator[RoundOpinion]:
        for motion in self._decided_motions(draft):
            question = motion.draft
            if question and question.part and not question.amendment:
                text = draft.text_of(question.version)
                part = text.part(question.part)
                assert part is not None
                kind = _text("point_vote", place=_place(draft, part.id, question.version))
                yield self._opinion(
                    draft.item, None, kind, part.text, outcome=self._outcome(motion)
                )

    def _decided_motions(self, draft: Draft) -> Iterator[Motion]:
        motions = in_order_held(self.state.motions_on(draft.item))
        return (motion for motion in motions if motion.result)

    def _count(self, motion: Motion) -> str:
        facts = vote_facts(self.state, motion)
        if facts.approve is None:
            return ""
        return say("round.outcome.count", approve=facts.approve, base=facts.base)

    def _revision(self, draft: Draft, version: DraftVersion) -> Iterator[RoundOpinion]:
        """Yields each title, part and task that a version changed, and whether it stayed so."""
        old_text = draft.text_of(version.number - 1)
        new_text = version.text
        last_text = draft.current.text
        author = None if version.cause == "voted" else version.by
        kept = "stood" if self.state.stage in BROKEN_OFF else "stands"
        requester = self.state.name(version.asked_by)
        request = _text("asked_by", name=requester) if requester else ""

        def change(
            kind: str, place: str, old: str, new: str, stands: bool, to: str = ""
        ) -> RoundOpinion:
            outcome = say(f"round.outcome.{kept if stands else 'changed_again'}")
            words = old if kind == "deleted" else new
            replaced = old if kind == "changed" else ""
            description = join((_text(kind, place=place, to=to), request), " ")
            return self._opinion(draft.item, author, description, words, replaced, outcome)

        if old_text.title != new_text.title:
            kind = "changed" if old_text.title else "inserted"
            stands = new_text.title == last_text.title
            yield change(kind, _text("title"), old_text.title, new_text.title, stands)
        changes = difference(old_text, new_text)
        for part in changes.parts:
            if part.change != "kept" or part.moved:
                key = part.row.id
                kind = "moved" if part.change == "kept" else part.change
                number = version.number
                place = _place(draft, key, number - 1 if kind in ("deleted", "moved") else number)
                to = _in_version(place_of(new_text, key), number) if kind == "moved" else ""
                stands = new_text.wording(key) == last_text.wording(key)
                old_words = part.old.text if part.old else ""
                yield change(kind, place, old_words, part.row.text, stands, to)
        last_tasks = {(t.id, t.person, last_text.words_of(t), t.due) for t in last_text.tasks}
        for task in task_changes(old_text, new_text):
            row = task.row
            is_in_last_text = (row.id, row.person, row.text, row.due) in last_tasks
            old_words = self._task_words(task.old) if task.old else ""
            stands = is_in_last_text != (task.change == "deleted")
            yield change(task.change, _text("task"), old_words, self._task_words(row), stands)
        if version.reason:
            yield self._opinion(draft.item, author, _text("reason"), version.reason)

    def _task_words(self, task: DraftTask) -> str:
        due = f"{date.fromisoformat(task.due):%d/%m/%Y}" if task.due else ""
        return " · ".join(filter(None, (task.text, self.state.name(task.person), due)))


def _place(draft: Draft, part_id: str, version: int) -> str:
    """Names a part of that version by its number in the draft that was sent, if it has one."""
    place_then = place_of(draft.text_of(version), part_id)
    return _sent_place(draft, part_id) or _in_version(place_then, version)


def _sent_place(draft: Draft, part_id: str, whole: bool = False) -> str | None:
    """Names a part as in the draft that was sent, since each group's later numbers are its own.

    The version is stated if the group's last text gives the part another number.
    """
    sent_text = draft.text_of(draft.circulated)
    last_text = draft.current.text
    if not sent_text.part(part_id):
        return None
    place = place_of(sent_text, part_id, whole)
    if last_text.part(part_id) and place_of(last_text, part_id, whole) != place:
        return _in_version(place, draft.circulated)
    return place


def _in_version(place: str, version: int) -> str:
    return _text("in_version", place=place, version=version)


def _text(key: str, /, **params: object) -> str:
    return say(f"round.opinion.{key}", **params)
