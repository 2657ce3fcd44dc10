"""Words the warnings on references that a change of the draft has broken, or would break."""

from dataclasses import replace
from functools import lru_cache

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


def standing_warnings(draft: Draft) -> list[tuple[str, str]]:
    """Returns a row's id and a sentence for each stale reference and separated sub-item."""
    text = draft.current.text
    stale = _history(draft)[1]
    cited = zip((own.row for own in stale), _sentences("now", stale, text, text), strict=True)
    return [*separated_now(draft), *cited]


def amendment_warnings(draft: Draft, amendment: DraftAmendment) -> list[str]:
    if amendment.fate not in ("open", "set_aside") or not draft.applies(amendment):
        return []
    return _caused(draft, draft.amended(amendment), _as_read(draft, amendment))


def question_warnings(draft: Draft, question: DraftQuestion) -> list[str]:
    if question.part is not None:
        text = without_branch(draft.current.text, question.part)
        return _caused(draft, text, text)
    amendment = draft.amendment(question.amendment)
    if amendment and not draft.contains(amendment):
        return amendment_warnings(draft, amendment)
    return [sentence for _, sentence in standing_warnings(draft)]


def _caused(draft: Draft, text: ResolutionText, read: ResolutionText) -> list[str]:
    targets, standing = _history(draft)
    stale = stale_references(with_targets(targets, text, read), text)
    known = set(standing)
    new = [own for own in stale if own not in known]
    return separated_by(draft, text) + _sentences("then", new, draft.current.text, text)


def _as_read(draft: Draft, amendment: DraftAmendment) -> ResolutionText:
    """The proposed text with the numbers that its proposer saw."""
    seen = {part.id: part.label for part in implied_tree(draft.text_of(amendment.version)).parts}
    proposed = implied_tree(amendment.proposed)
    parts = (replace(part, label=seen.get(part.id, "")) for part in proposed.parts)
    return replace(proposed, parts=tuple(parts))


@lru_cache(maxsize=64)
def _history(draft: Draft) -> tuple[Targets, list[StaleReference]]:
    after: list[Targets] = [{}]  # by version
    for version in draft.versions:
        known = after[-1]
        amendment = draft.amendment(version.amendment)
        if amendment is None and version.cause in ("restored", "voted"):
            known = {**known, **_as_written(draft, version, after)}
        read = _as_read(draft, amendment) if amendment and version.cause != "edited" else None
        after.append(with_targets(known, version.text, read or version.text))
    return after[-1], stale_references(after[-1], draft.current.text)


def _as_written(draft: Draft, version: DraftVersion, after: list[Targets]) -> Targets:
    """The targets of the words that a version brings back."""
    return {
        name: targets[name]
        for number, targets in enumerate(after)
        for name in version.touched & targets.keys()
        if draft.text_of(number).wording(name) == version.text.wording(name)
    }


def _sentences(
    when: str, stale: list[StaleReference], shown: ResolutionText, text: ResolutionText
) -> list[str]:
    """Names each citing row as it stands in `shown`, and its target as it stands in `text`."""
    if not stale:
        return []
    targets = positions(text.parts)
    tasks = [task.id for task in text.tasks]
    rows = targets | positions(shown.parts)
    sentences = []
    for own in stale:
        if own.row in rows:
            place = place_at(rows[own.row])
        else:
            place = say("drafts.place.task", number=tasks.index(own.row) + 1)
        target = place_at(targets[own.target], whole=True) if own.target in targets else ""
        key = f"drafts.warning.{'moved' if target else 'deleted'}_{when}"
        place = transform(place, lambda name: name[0].upper() + name[1:])
        sentences.append(say(key, place=place, words=own.words, target=target))
    return sentences
