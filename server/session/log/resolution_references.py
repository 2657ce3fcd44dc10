"""Finds a resolution's references to its own parts, such as `điểm a khoản 2 Điều 1`.

They are only reported. Nothing that is logged or hashed depends on them.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise

from server.session.log.resolution import Part, ResolutionText, labels, lineages
from server.session.log.resolution_labels import readings
from server.session.log.resolution_nesting import implied_tree

_NOUNS = ("ý", "tiết", "điểm", "khoản", "điều", "tiểu mục", "mục", "chương", "phần", "phụ lục")
_NOUN = f"(?i:{'|'.join(_NOUNS)})"
_NUMERAL = (
    r"(?:(?:\d{1,3}|[IVX]+|[A-ZĐa-zđ])(?:\.(?:\d\d?|[IVX]+|[a-zđ]))*|\d\d?[a-zđ]"
    r"|(?i:thứ (?:nhất|hai|ba|tư|năm|sáu|bảy|tám|chín|mười|\d+))|Một|Hai|Ba|Bốn|này)"
    r"(?![\w%]|[.,/]\d| (?:triệu|nghìn|ngàn|tỷ)\b)"
)
_AND = r"\)?(?:, ?|[-–]| và | hoặc | đến (?:hết )?)\(?"
# "khoản 1,2 Điều 3" is a list, and "khoản 1,2 triệu" an amount.
_LIST_SEPARATOR = re.compile(rf"(?<=\d)[,;] ?(?=\d\d?(?:[,;] ?\d\d?){{0,20}} (?:và|{_NOUN})\b)")
_BRACKETED_ITEM = re.compile(r"(?<=\d) ?\(([a-zđ])\)")  # "điểm 2(b)"
_STEP = rf"({_NOUN}) (?:số )?\(?({_NUMERAL}(?:{_AND}{_NUMERAL})*)"
# "thời điểm 3" is a time, and "tài khoản 2" an account.
_COMPOUND = r"(?i:(?:thời|địa|ưu|khuyết|kiểm|thí|đạt|thang|cao|trọng|tài|hạng|danh|thành|góp) )"
_PHRASE = re.compile(
    rf"\b(?P<compound>{_COMPOUND})?{_STEP}(?:(?:{_AND}|\)? (?:của |thuộc |tại )?){_STEP})*"
)
_OTHER_DOCUMENT = re.compile(
    r"\)?,? \(?(?:(?:của|trong|tại|thuộc) )?(?:bản )?(?:điều lệ|(?:bộ )?luật|hiến pháp|pháp lệnh"
    r"|nghị (?:quyết|định)|quy (?:định|chế|ước)|quyết định|hướng dẫn|chỉ thị|thông (?:tư|báo)"
    r"|kế hoạch|kết luận|công văn|báo cáo|hương ước|đề án|tờ trình|chương trình|văn bản"
    r"|NQ|QĐ|NĐ|HD)\b"
    r"(?!(?<!luật)(?<!điều lệ) này|(?<=nghị quyết)(?:[.,;:)]|$| (?:được|phải|thì|là|để)\b))",
    re.I,
)
Step = tuple[str, str]  # noun and numeral


@dataclass(frozen=True, slots=True)
class Reference:
    steps: tuple[Step, ...]  # innermost first
    words: str = field(compare=False)


@dataclass(frozen=True, slots=True)
class StaleReference:
    row: str  # the id of the citing part or task
    words: str
    target: str  # the id of the part that was meant


# By citing row: each reference, with the parts that it could mean when it was written.
Targets = Mapping[str, Sequence[tuple[Reference, Sequence[str]]]]


@lru_cache(maxsize=2048)
def references(words: str) -> tuple[Reference, ...]:
    all_references = [Reference((("", mark),), mark) for mark in re.findall(r"\[\w+\]", words)]
    for typed_line in words.splitlines():
        line = _BRACKETED_ITEM.sub(r"\1", _LIST_SEPARATOR.sub(", ", " ".join(typed_line.split())))
        for phrase in _PHRASE.finditer(line):
            if not phrase["compound"] and not _refers_to_other_document(line, phrase.end()):
                all_references += _phrase_references(phrase[0])
    return tuple(all_references)


def _refers_to_other_document(words: str, end: int) -> bool:
    """Many names of documents are verbs too: "điểm 3, báo cáo chi ủy" cites no report."""
    if not (match := _OTHER_DOCUMENT.match(words, end)):
        return False
    is_document_name = (
        re.search("của|trong|tại|thuộc|điều lệ|luật|ước", match[0]) or not match[0].islower()
    )
    return bool(
        is_document_name or re.match(r" (?:(?:số )?\d|đó|(?:nêu|nói) trên)", words[match.end() :])
    )


def _phrase_references(phrase: str) -> Iterator[Reference]:
    """Reads "điểm 1, 2 và điểm 4 phần I" as three references into phần I."""
    steps = [
        (_NOUNS.index(noun.lower()), noun, re.split(_AND, numerals))
        for noun, numerals in re.findall(_STEP, phrase)
    ]
    if " và " not in phrase and all(left[0] > right[0] for left, right in pairwise(steps)):
        steps.reverse()
    for index, (rank, noun, numerals) in enumerate(steps):
        outer_steps = []
        outermost_rank = rank
        for later_rank, later_noun, later_numerals in steps[index + 1 :]:
            if later_rank > outermost_rank:
                outer_steps.append((later_noun, later_numerals[0]))
                outermost_rank = later_rank
        qualifies_previous_step = index > 0 and steps[index - 1][0] < rank
        # In "điểm a khoản 1, 2", khoản 1 only locates điểm a and is no reference of its own.
        first_cited = 1 if qualifies_previous_step else 0
        for numeral in numerals[first_cited:]:
            chain = ((noun, numeral), *outer_steps)
            if numeral != "này":
                cited_steps = tuple(
                    (later_noun.lower(), step_numeral)
                    for later_noun, step_numeral in chain
                    if step_numeral != "này"
                )
                yield Reference(cited_steps, " ".join(map(" ".join, chain)))


class _Index:
    """Looks references up in one version."""

    def __init__(self, text: ResolutionText) -> None:
        parts = implied_tree(text).parts
        self.lines = lineages(parts)
        self.labels = labels(parts)
        self._matches_by_steps: dict[tuple[Step, ...], list[str]] = {}

    def resolve(self, reference: Reference, row: str) -> list[str]:
        """Returns the ids of the matching parts that are nearest to the citing row.

        Another part is preferred to the citing row itself, then the part that shares the most
        ancestors with the row, then the least deeply nested one.
        """
        (noun, numeral), *outer_steps = reference.steps
        # A compound numeral such as "II.1" or "2a" may name several levels, outermost first.
        components = re.findall(r"\d+|[^\W\d]+", numeral)
        numeral_steps = [("", component) for component in reversed(components)]
        candidates = self._matching(reference.steps)
        if not candidates and noun and len(numeral_steps) > 1:
            candidates = self._matching((*numeral_steps, *outer_steps))
        citing_ancestors = {part.id for part in self.lines.get(row, ())[1:]}
        distance = {}
        for part_id in candidates:
            shared_ancestors = sum(part.id in citing_ancestors for part in self.lines[part_id][1:])
            distance[part_id] = (part_id == row, -shared_ancestors, len(self.lines[part_id]))
        least_distance = min(distance.values(), default=None)
        return [part_id for part_id in candidates if distance[part_id] == least_distance]

    def _matching(self, steps: tuple[Step, ...]) -> list[str]:
        if steps not in self._matches_by_steps:
            self._matches_by_steps[steps] = [
                part_id for part_id in self.lines if self._fits(part_id, steps)
            ]
        return self._matches_by_steps[steps]

    def _fits(self, part_id: str, steps: Sequence[Step]) -> bool:
        """Whether the part matches the first step, and its ancestors match the others in order."""
        lineage = iter(self.lines[part_id])
        return self._matches_step(next(lineage), steps[0]) and all(
            any(self._matches_step(part, step) for part in lineage) for step in steps[1:]
        )

    def _matches_step(self, part: Part, step: Step) -> bool:
        return _label_matches(self.labels[part.id], *step)


@lru_cache(maxsize=4096)
def _label_matches(label: str, noun: str, numeral: str) -> bool:
    if label.startswith("[") or numeral.startswith("["):
        return label == numeral
    label_readings = readings(label)
    cited_readings = readings(numeral)
    if not label_readings or not cited_readings:
        return False
    if label_noun := label_readings[0].style.noun:  # "Chương II" is also cited as "Chương 2"
        return noun in ("", label_noun) and (label_readings[0].number, label_readings[0].outer) == (
            cited_readings[0].number,
            cited_readings[0].outer,
        )
    return noun not in ("điều", "chương", "phụ lục") and label_readings[0].numeral == numeral


def _rows(text: ResolutionText) -> dict[str, str]:
    return {row.id: row.text for rows in (text.parts, text.tasks) for row in rows}


def with_targets(
    known_targets: Targets, text: ResolutionText, seen_text: ResolutionText
) -> Targets:
    """Adds the references that are new in `text`. `seen_text` is the text that their author saw."""
    targets = dict(known_targets)
    index = None
    for row, words in _rows(text).items():
        old_bindings = known_targets.get(row, ())
        row_references = references(words)
        if row_references == tuple(reference for reference, _ in old_bindings):
            continue
        index = index or _Index(seen_text)
        bindings = []
        for position, reference in enumerate(row_references):
            # When "điểm 3 và 4" is corrected to "điểm 2 và 3", the 3 is a new reference.
            reusable_bindings = dict(
                old_bindings[position : position + 1]
                if len(old_bindings) == len(row_references)
                else old_bindings
            )
            bindings.append(
                (reference, reusable_bindings.get(reference) or index.resolve(reference, row))
            )
        targets[row] = bindings
    return targets


def stale_references(targets: Targets, text: ResolutionText) -> list[StaleReference]:
    """Returns the references that no longer name the part that they were written for."""
    index = _Index(text)
    mismatches = (
        StaleReference(row, reference.words, target)
        for row in _rows(text)
        for reference, intended_parts in targets.get(row, ())
        for target in intended_parts
        if target not in index.resolve(reference, row)
    )
    return list(dict.fromkeys(mismatches))
