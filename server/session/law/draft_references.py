"""Builds the warnings on references that a change of the draft has broken, or would break."""

from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from server.base.texts import say
from server.session.law.draft_sub_items import separated_by, separated_now
from server.session.log.drafts import Draft, DraftAmendment, DraftVersion
from server.session.log.events import DraftQuestion
from server.session.log.resolution import ResolutionText, positions
from server.session.log.resolution_nesting import implied_tree
from server.session.log.resolution_references import (
    StaleReference,
    Targets,
    stale_references,
    with_targets,
)
from server.session.log.resolution_tree import without_branch
from server.session.minutes.phrases import place_at
from voting.translatable import transform


class _TracedReferences(NamedTuple):
    targets: Targets  # the parts that each reference meant when it was written
    stale: list[StaleReference]  # those references that no longer name these parts


def standing_warnings(draft: Draft) -> list[tuple[str, str]]:
    """Returns a row's id and a sentence for each stale reference and separated sub-item."""
    text = draft.current.text
    stale = _trace_references(draft).stale
    reference_warnings = zip(
        (reference.row for reference in stale), _sentences("now", stale, text, text), strict=True
    )
    return [*separated_now(draft), *reference_warnings]


def amendment_warnings(draft: Draft, amendment: DraftAmendment) -> list[str]:
    if amendment.fate not in ("open", "set_aside") or not draft.applies(amendment):
        return []
    return _warnings_caused_by(
        draft, draft.amended(amendment), _text_seen_by_proposer(draft, amendment)
    )


def question_warnings(draft: Draft, question: DraftQuestion) -> list[str]:
    if question.part is not None:
        text = without_branch(draft.current.text, question.part)
        return _warnings_caused_by(draft, text, text)
    amendment = draft.amendment(question.amendment)
    if amendment and not draft.contains(amendment):
        return amendment_warnings(draft, amendment)
    return [sentence for _, sentence in standing_warnings(draft)]


def _warnings_caused_by(draft: Draft, text: ResolutionText, seen_text: ResolutionText) -> list[str]:
    """Returns the new warnings that changing the draft to `text` would cause."""
    targets, existing_stale = _trace_references(draft)
    all_stale = stale_references(with_targets(targets, text, seen_text), text)
    known_stale = set(existing_stale)
    newly_stale = [reference for reference in all_stale if reference not in known_stale]
    return separated_by(draft, text) + _sentences("then", newly_stale, draft.current.text, text)


def _text_seen_by_proposer(draft: Draft, amendment: DraftAmendment) -> ResolutionText:
    """The proposed text with the numbers that its proposer saw."""
    seen_labels = {
        part.id: part.label for part in implied_tree(draft.text_of(amendment.version)).parts
    }
    proposed_tree = implied_tree(amendment.proposed)
    parts = (replace(part, label=seen_labels.get(part.id, "")) for part in proposed_tree.parts)
    return replace(proposed_tree, parts=tuple(parts))


@lru_cache(maxsize=64)
def _trace_references(draft: Draft) -> _TracedReferences:
    """Follows the draft through its versions to find what each reference was meant to cite."""
    targets_by_version: list[Targets] = [{}]  # index 0 is the empty text before version 1
    for version in draft.versions:
        known_targets = targets_by_version[-1]
        amendment = draft.amendment(version.amendment)
        if amendment is None and version.cause in ("restored", "voted"):
            known_targets = {
                **known_targets,
                **_restored_targets(draft, version, targets_by_version),
            }
        seen_text = (
            _text_seen_by_proposer(draft, amendment)
            if amendment and version.cause != "edited"
            else None
        )
        targets_by_version.append(
            with_targets(known_targets, version.text, seen_text or version.text)
        )
    targets = targets_by_version[-1]
    return _TracedReferences(targets, stale_references(targets, draft.current.text))


def _restored_targets(
    draft: Draft, version: DraftVersion, targets_by_version: list[Targets]
) -> Targets:
    """Returns the earlier targets of the rows whose former wording a version restores."""
    return {
        row_id: targets[row_id]
        for number, targets in enumerate(targets_by_version)
        for row_id in version.touched & targets.keys()
        if draft.text_of(number).wording(row_id) == version.text.wording(row_id)
    }


def _sentences(
    tense: str, stale: list[StaleReference], shown_text: ResolutionText, text: ResolutionText
) -> list[str]:
    """Names each citing row as it stands in `shown_text`, and its target as it stands in `text`."""
    if not stale:
        return []
    target_positions = positions(text.parts)
    task_ids = [task.id for task in text.tasks]
    row_positions = target_positions | positions(shown_text.parts)
    sentences = []
    for reference in stale:
        if reference.row in row_positions:
            place = place_at(row_positions[reference.row])
        else:
            place = say("drafts.place.task", number=task_ids.index(reference.row) + 1)
        target = (
            place_at(target_positions[reference.target], whole=True)
            if reference.target in target_positions
            else ""
        )
        key = f"drafts.warning.{'moved' if target else 'deleted'}_{tense}"
        place = transform(place, lambda name: name[0].upper() + name[1:])
        sentences.append(say(key, place=place, words=reference.words, target=target))
    return sentences
