"""The styles and the automatic numbering of a Word document (ECMA-376, 17.7 and 17.9)."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from server.base.symbol_fonts import symbols
from server.documents.papers.formatting import unread

_ROMAN = (("M", 1000), ("CM", 900), ("D", 500), ("CD", 400), ("C", 100), ("XC", 90), ("L", 50),
          ("XL", 40), ("X", 10), ("IX", 9), ("V", 5), ("IV", 4), ("I", 1))  # fmt: skip
LEVELS = 9
LARGEST = 32767  # Word counts no further
_NOT_CONTENT = {"del", "moveFrom", "pPr", "rPr", "sdtPr", "sdtEndPr", "tblPr", "trPr", "tcPr", "rt",
                "sectPr", "fldData"}  # fmt: skip
_TOGGLES = ("b", "caps", "strike")  # set in both a paragraph's and a run's style, they are off
_FONT_NAMES = ("hAnsiTheme", "hAnsi", "asciiTheme", "ascii")
_CHECK_BOXES = ("☐", "☑", "☒", "✗")


def children(parent: Element, *tags: str) -> Iterator[Element]:
    """Yields the content under an element, without properties and deletions.

    With tags, yields only those, also from inside content controls, links and insertions.
    """
    for child in parent:
        if child.tag == "AlternateContent":
            for choice in child[:1]:
                yield from children(choice, *tags)
        elif child.tag not in _NOT_CONTENT:
            yield from children(child, *tags) if tags and child.tag not in tags else [child]


def value(element: Element | None, path: str) -> str | None:
    """The `val` of the element at `path`: empty if it has none, None if there is no element."""
    child = None if element is None else element.find(path)
    if child is not None and child.tag == "rFonts":  # its value is the font of Latin letters
        return next(filter(None, map(child.get, _FONT_NAMES)), None)
    return None if child is None else child.get("val", "")


def number(text: str | None, default: int) -> int:
    return min(int(text), LARGEST) if text and re.fullmatch(r"[0-9]{1,9}", text) else default


def is_on(text: str | None) -> bool:
    return text is not None and text not in ("0", "false", "off")


class Styles:
    def __init__(self, root: Element) -> None:
        self._styles = {style.get("styleId"): style for style in root.findall("style")}
        usual = (s for s in self._styles.values() if is_on(s.get("default")))
        self._normal = next((s.get("styleId") for s in usual if s.get("type") == "paragraph"), None)
        self._defaults = root.find("docDefaults/rPrDefault/rPr")
        self.table: str | None = None  # the style of the table that is being read
        self._known: dict[tuple[str | None, str], str | None] = {}

    def of(self, paragraph: Element) -> str | None:
        named = value(paragraph.find("pPr"), "pStyle")
        return named if named and named in self._styles else self._normal

    def of_run(self, run_style: str | None, paragraph_style: str | None, tag: str) -> str | None:
        """Returns a run property from the styles that apply, or else the document's default."""
        path = f"rPr/{tag}"
        own = self.value(run_style, path)
        outer = self.value(paragraph_style, path)
        if tag in _TOGGLES and is_on(own) and is_on(outer):
            return "off"
        for setting in (own, outer, self.value(self.table, path)):
            if setting is not None:
                return setting
        return value(self._defaults, tag)

    def chain(self, name: str | None) -> Iterator[Element]:
        for _ in range(20):  # a damaged file may have a cycle
            if name is None or (style := self._styles.get(name)) is None:
                return
            yield style
            name = value(style, "basedOn")

    def value(self, name: str | None, path: str) -> str | None:
        """Returns a property of the named style, or else of the styles it is based on."""
        if (name, path) not in self._known:
            values = (value(style, path) for style in self.chain(name))
            self._known[name, path] = next((text for text in values if text is not None), None)
        return self._known[name, path]


class Numbering:
    """Computes Word's automatic list numbers for paragraphs, which must be given in order."""

    def __init__(self, root: Element, styles: Styles) -> None:
        self._abstract = {node.get("abstractNumId"): node for node in root.findall("abstractNum")}
        self._lists = {node.get("numId"): node for node in root.findall("num")}
        self._styles = styles
        self._counts: dict[str | None, dict[int, int]] = {}
        self._begun: set[tuple[str, int]] = set()

    def level_of_style(self, list_id: str, style: str | None) -> int:
        levels = (n for n in range(LEVELS) if value(self._level(list_id, n), "pStyle") == style)
        return next(levels, 0) if style else 0

    def font(self, list_id: str, depth: int) -> str:
        return value(self._level(list_id, depth), "rPr/rFonts") or ""

    def next_label(self, list_id: str, depth: int) -> str:
        level = self._level(list_id, depth)
        if level is None:
            return ""
        counts = self._counts.setdefault(self._abstract_id(list_id), {})
        restart = value(self._override(list_id, depth), "startOverride")
        if restart is not None and (list_id, depth) not in self._begun:
            counts[depth] = number(restart, 1)
        else:
            counts[depth] = counts.get(depth, self._start(list_id, depth) - 1) + 1
        self._begun.add((list_id, depth))
        for deeper in [n for n in counts if n > depth]:
            if depth < number(value(self._level(list_id, deeper), "lvlRestart"), LEVELS):
                del counts[deeper]
        pattern = (value(level, "lvlText") or "")[:60]
        if value(level, "numFmt") == "bullet":
            sign = symbols(pattern, self.font(list_id, depth)).replace("−", "-").strip()
            return sign if sign in ("", "-", "–", "+", "*", *_CHECK_BOXES) else "•"

        def counted(match: re.Match[str]) -> str:
            n = int(match[1]) - 1
            form = value(self._level(list_id, n), "numFmt")
            count = counts.setdefault(n, self._start(list_id, n))
            return written_number(count, "decimal" if is_on(value(level, "isLgl")) else form)

        return re.sub(r"%([1-9])", counted, pattern)

    def _start(self, list_id: str, depth: int) -> int:
        return number(value(self._level(list_id, depth), "start"), 0)

    def _abstract_id(self, list_id: str) -> str | None:
        name = value(self._lists.get(list_id), "abstractNumId")
        if link := value(self._abstract.get(name), "numStyleLink"):
            linked = self._lists.get(self._styles.value(link, "pPr/numPr/numId"))
            return value(linked, "abstractNumId")
        return name

    def _override(self, list_id: str, depth: int) -> Element | None:
        num = self._lists.get(list_id)
        return None if num is None else num.find(f"lvlOverride[@ilvl='{depth}']")

    def _level(self, list_id: str, depth: int) -> Element | None:
        for owner in (
            self._override(list_id, depth),
            self._abstract.get(self._abstract_id(list_id)),
        ):
            if owner is not None and (level := owner.find(f"lvl[@ilvl='{depth}']")) is not None:
                return level
        return None


def written_number(count: int, form: str | None) -> str:
    if form == "none":
        return ""
    if form in ("upperRoman", "lowerRoman") and 0 < count < 4000:
        text = ""
        for letters, worth in _ROMAN:
            times, count = divmod(count, worth)
            text += letters * times
        return text if form == "upperRoman" else text.lower()
    if form in ("upperLetter", "lowerLetter") and 0 < count < 260:
        rounds, letter = divmod(count - 1, 26)
        return chr(ord("A" if form == "upperLetter" else "a") + letter) * (rounds + 1)
    if form and not form.startswith(("decimal", "upper", "lower", "bullet")):
        return unread("number")
    return f"{count:02}" if form == "decimalZero" else str(count)
