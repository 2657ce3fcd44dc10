"""Warns when a change of a flat draft separates sub-items from their point.

Sessions before law 3 amend single paragraphs, so the sub-items then read as another point's.
"""

from functools import lru_cache

from server.base.texts import say
from server.base.user_text import shorten
from server.session.law.draft_text import QUOTED
from server.session.log.drafts import Draft
from server.session.log.resolution import Part, ResolutionText
from server.session.log.resolution_nesting import implied_tree


def separated_now(draft: Draft) -> list[tuple[str, str]]:
    """Returns for each point the id of its first separated sub-item, and a sentence."""
    return _warnings("now", _separated(draft, draft.current.text))


def separated_by(draft: Draft, text: ResolutionText) -> list[str]:
    """Returns a sentence for each point that would lose sub-items if the draft became `text`."""
    standing = _separated(draft, draft.current.text)
    new = [pair for pair in _separated(draft, text) if pair not in standing]
    return [sentence for _, sentence in _warnings("then", new)]


def _points(text: ResolutionText) -> dict[str, Part | None]:
    """Returns by id the point, or the introducing sentence, that each part stands under."""
    parts = implied_tree(text).parts
    points = {part.id: part for part in parts if part.kind != "section"}
    return {part.id: points.get(part.parent or "") for part in parts}


@lru_cache(maxsize=64)
def _written_under(draft: Draft) -> dict[Part, Part | None]:
    """Returns the point under which members first read each wording of a part."""
    found: dict[Part, Part | None] = {}
    for version in draft.versions[draft.circulated - 1 :]:
        points = _points(version.text)
        found = {part: points[part.id] for part in version.text.parts} | found
    return found


def _separated(draft: Draft, text: ResolutionText) -> list[tuple[Part, Part]]:
    if draft.current.text.is_tree:
        return []
    written = _written_under(draft)
    now = {name: point.id for name, point in _points(text).items() if point}
    return [
        (part, point)
        for part in text.parts
        if part.kind == "paragraph" and (point := written.get(part))
        if now.get(part.id) != point.id
    ]


def _warnings(when: str, separated: list[tuple[Part, Part]]) -> list[tuple[str, str]]:
    first: dict[str, tuple[str, str]] = {}
    for part, point in separated:
        words = {"words": shorten(part.text, QUOTED), "point": shorten(point.text, QUOTED)}
        first.setdefault(point.id, (part.id, say(f"drafts.warning.separated_{when}", **words)))
    return list(first.values())
