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
    found = [Reference((("", mark),), mark) for mark in re.findall(r"\[\w+\]", words)]
    for typed in words.splitlines():
        line = _BRACKETED_ITEM.sub(r"\1", _LIST_SEPARATOR.sub(", ", " ".join(typed.split())))
        for phrase in _PHRASE.finditer(line):
            if not phrase["compound"] and not _of_other_document(line, phrase.end()):
                found += _phrase_references(phrase[0])
    return tuple(found)


def _of_other_document(words: str, end: int) -> bool:
    """Many names of documents are verbs too: "điểm 3, báo cáo chi ủy" cites no report."""
    if not (match := _OTHER_DOCUMENT.match(words, end)):
        return False
    named = re.search("của|trong|tại|thuộc|điều lệ|luật|ước", match[0]) or not match[0].islower()
    return bool(named or re.match(r" (?:(?:số )?\d|đó|(?:nêu|nói) trên)", words[match.end() :]))


def _phrase_references(phrase: str) -> Iterator[Reference]:
    """Reads "điểm 1, 2 và điểm 4 phần I" as three references into phần I."""
    steps = [
        (_NOUNS.index(noun.lower()), noun, re.split(_AND, numerals))
        for noun, numerals in re.findall(_STEP, phrase)
    ]
    if " và " not in phrase and all(left[0] > right[0] for left, right in pairwise(steps)):
        steps.reverse()
    for at, (rank, noun, numerals) in enumerate(steps):
        outer = []
        reached = rank
        for other, name, numbers in steps[at + 1 :]:
            if other > reached:
                outer.append((name, numbers[0]))
                reached = other
        qualifies = at > 0 and steps[at - 1][0] < rank
        for numeral in numerals[qualifies:]:
            chain = ((noun, numeral), *outer)
            if numeral != "này":
                named = tuple((name.lower(), own) for name, own in chain if own != "này")
                yield Reference(named, " ".join(map(" ".join, chain)))


class _Index:
    """Looks references up in one version."""

    def __init__(self, text: ResolutionText) -> None:
        parts = implied_tree(text).parts
        self.lines = lineages(parts)
        self.labels = labels(parts)
        self._found: dict[tuple[Step, ...], list[str]] = {}

    def resolve(self, reference: Reference, row: str) -> list[str]:
        """Returns the matching parts that are nearest to the citing row."""
        (noun, numeral), *outer = reference.steps
        dotted = [("", own) for own in re.findall(r"\d+|[^\W\d]+", numeral)[::-1]]  # "II.1", "2a"
        found = self._matching(reference.steps)
        if not found and noun and len(dotted) > 1:
            found = self._matching((*dotted, *outer))
        around = {part.id for part in self.lines.get(row, ())[1:]}
        distance = {}
        for name in found:
            shared = sum(part.id in around for part in self.lines[name][1:])
            distance[name] = (name == row, -shared, len(self.lines[name]))
        nearest = min(distance.values(), default=None)
        return [name for name in found if distance[name] == nearest]

    def _matching(self, steps: tuple[Step, ...]) -> list[str]:
        if steps not in self._found:
            self._found[steps] = [name for name in self.lines if self._fits(name, steps)]
        return self._found[steps]

    def _fits(self, name: str, steps: Sequence[Step]) -> bool:
        line = iter(self.lines[name])
        return self._named(next(line), steps[0]) and all(
            any(self._named(part, step) for part in line) for step in steps[1:]
        )

    def _named(self, part: Part, step: Step) -> bool:
        return _names(self.labels[part.id], *step)


@lru_cache(maxsize=4096)
def _names(label: str, noun: str, numeral: str) -> bool:
    if label.startswith("[") or numeral.startswith("["):
        return label == numeral
    found = readings(label)
    cited = readings(numeral)
    if not found or not cited:
        return False
    if own := found[0].style.noun:  # "Chương II" is also cited as "Chương 2"
        return noun in ("", own) and (found[0].number, found[0].outer) == (
            cited[0].number,
            cited[0].outer,
        )
    return noun not in ("điều", "chương", "phụ lục") and found[0].numeral == numeral


def _rows(text: ResolutionText) -> dict[str, str]:
    return {row.id: row.text for rows in (text.parts, text.tasks) for row in rows}


def with_targets(known: Targets, text: ResolutionText, read: ResolutionText) -> Targets:
    """Adds the references that are new in `text`. `read` is the text that their author saw."""
    targets = dict(known)
    index = None
    for row, words in _rows(text).items():
        old = known.get(row, ())
        cited = references(words)
        if cited == tuple(reference for reference, _ in old):
            continue
        index = index or _Index(read)
        bound = []
        for at, reference in enumerate(cited):
            # When "điểm 3 và 4" is corrected to "điểm 2 và 3", the 3 is a new reference.
            same = dict(old[at : at + 1] if len(old) == len(cited) else old)
            bound.append((reference, same.get(reference) or index.resolve(reference, row)))
        targets[row] = bound
    return targets


def stale_references(targets: Targets, text: ResolutionText) -> list[StaleReference]:
    """Returns the references that no longer name the part that they were written for."""
    index = _Index(text)
    stale = (
        StaleReference(row, reference.words, target)
        for row in _rows(text)
        for reference, meant in targets.get(row, ())
        for target in meant
        if target not in index.resolve(reference, row)
    )
    return list(dict.fromkeys(stale))
