"""Warns when a change of a flat draft separates sub-items from their point.

Sessions before law 3 amend single paragraphs, so the sub-items then read as another point's.
"""

from functools import lru_cache

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law.draft_text import QUOTED_CHARACTERS
from server.session.log.drafts import Draft
from server.session.log.resolution import Part, ResolutionText
from server.session.log.resolution_nesting import implied_tree


def separated_now(draft: Draft) -> list[tuple[str, str]]:
    """Returns for each point the id of its first separated sub-item, and a sentence."""
    return _warnings("now", _separated_sub_items(draft, draft.current.text))


def separated_by(draft: Draft, text: ResolutionText) -> list[str]:
    """Returns a sentence for each point that would lose sub-items if the draft became `text`."""
    existing_pairs = _separated_sub_items(draft, draft.current.text)
    new_pairs = [pair for pair in _separated_sub_items(draft, text) if pair not in existing_pairs]
    return [sentence for _, sentence in _warnings("then", new_pairs)]


def _points(text: ResolutionText) -> dict[str, Part | None]:
    """Returns by id the point, or the introducing sentence, that each part stands under."""
    parts = implied_tree(text).parts
    points = {part.id: part for part in parts if part.kind != "section"}
    return {part.id: points.get(part.parent or "") for part in parts}


@lru_cache(maxsize=64)
def _written_under(draft: Draft) -> dict[Part, Part | None]:
    """Returns the point under which members first read each wording of a part."""
    original_points: dict[Part, Part | None] = {}
    for version in draft.versions[draft.circulated - 1 :]:
        points = _points(version.text)
        original_points = {part: points[part.id] for part in version.text.parts} | original_points
    return original_points


def _separated_sub_items(draft: Draft, text: ResolutionText) -> list[tuple[Part, Part]]:
    if draft.current.text.is_tree:
        return []
    original_points = _written_under(draft)
    current_point_ids = {part_id: point.id for part_id, point in _points(text).items() if point}
    return [
        (part, point)
        for part in text.parts
        if part.kind == "paragraph" and (point := original_points.get(part))
        if current_point_ids.get(part.id) != point.id
    ]


def _warnings(tense: str, separated_pairs: list[tuple[Part, Part]]) -> list[tuple[str, str]]:
    warnings_by_point: dict[str, tuple[str, str]] = {}
    for part, point in separated_pairs:
        words = {
            "words": shorten(part.text, QUOTED_CHARACTERS),
            "point": shorten(point.text, QUOTED_CHARACTERS),
        }
        warnings_by_point.setdefault(
            point.id, (part.id, say(f"drafts.warning.separated_{tense}", **words))
        )
    return list(warnings_by_point.values())
