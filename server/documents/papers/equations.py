"""Writes equations on one line: Office Math, Word's EQ fields and MathML. Pure.

An equation with a construct that is not listed here is reported as unread, never in part.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator
from xml.etree.ElementTree import Element

from server.documents.papers.formatting import Position, shifted, unread

MAX_FIELD = 500  # characters of an EQ field
_GAP = "\0"  # beside a fraction or a root: becomes a space where two operands would touch
_OPERAND = re.compile(r"\d+(?:[.,]\d+)*%?|[^\W\d]+|\([^()]*\)|")
_CONTAINERS = frozenset(
    {"oMath", "e", "num", "den", "sub", "sup", "deg", "lim", "fName", "box", "r", "ins", "moveTo"}
)
_INVISIBLE = ("Pr", "del", "moveFrom", "Start", "End", "proofErr", "Break", "commentReference")
_FIELD_TOKEN = re.compile(r"(?:\\[a-z]+-?\d* *)+\(|\\?.", re.IGNORECASE | re.DOTALL)


class _NotUnderstood(Exception):
    pass


def equation_text(equation: Element) -> str:
    """Returns the text of an `oMath` element (ECMA-376, 22.1)."""
    return _one_line(_office, equation)


def field_equation_text(code: str) -> str:
    r"""Returns the text of an EQ field's code, such as `\f(2,3)`."""
    return _one_line(_field, code)


def mathml_text(math: Element) -> str:
    return _one_line(_mathml, math)


def _one_line[T](read: Callable[[T], str], source: T) -> str:
    try:
        text = read(source)
    except _NotUnderstood:
        return unread("equation")
    # Italic letters of the mathematical alphabets are in none of the fonts that we print with.
    text = re.sub("[\U0001d400-\U0001d7ff]", lambda m: unicodedata.normalize("NFKC", m[0]), text)
    return re.sub(rf"(?<=[\w)]){_GAP}+(?=[\w(])", " ", text).replace(_GAP, "")


def _operand(text: str) -> str:
    text = text.strip(f" {_GAP}")
    return text if _OPERAND.fullmatch(text) else f"({text})"


def _fraction(above: str, below: str) -> str:
    return f"{_GAP}{_operand(above)}/{_operand(below)}{_GAP}"


def _row(parts: Iterable[str]) -> str:
    """Joins parts. A fraction after a division sign needs brackets."""
    text = ""
    for part in parts:
        divisor = part.startswith(_GAP) and text.rstrip().endswith(("/", "÷", ":"))
        text += _operand(part) if divisor else part
    return text


def _index(text: str, position: Position) -> str:
    if re.fullmatch(r"[-−+\d]*|o", text := text.strip()):
        return shifted(text, position)
    return f"{'^' if position == 'raised' else '_'}{_operand(text)}{_GAP}"


def _indexed(base: str, below: str = "", above: str = "") -> str:
    base = _operand(base) if re.search(r".[-−+×/ ]|√", base.strip()) else base
    return base + _index(below, "lowered") + _index(above, "raised")


def _root(radicand: str, degree: str = "") -> str:
    return f"{_GAP}{_index(degree, 'raised')}√{_operand(radicand)}{_GAP}"


def _tag(element: Element) -> str:
    return str(element.tag).rpartition("}")[2]


def _setting(element: Element, name: str, default: str) -> str:
    for setting in element.iterfind(f"{{*}}{_tag(element)}Pr/{{*}}{name}"):
        return next(iter(setting.attrib.values()), "on")
    return default


def _office(element: Element) -> str:
    def parts(name: str) -> list[str]:
        return [_office(child) for child in element if _tag(child) == name]

    def part(name: str) -> str:
        return "".join(parts(name))

    def is_on(name: str) -> bool:
        return _setting(element, name, "0") not in ("0", "false", "off")

    if (tag := _tag(element)).endswith(_INVISIBLE) or is_on("vanish"):
        return ""
    if element.find(f"{{*}}{tag}Pr/{{*}}ctrlPr/{{*}}del") is not None:
        return _row(map(_office, element))
    match tag:
        case "t" | "br":
            return element.text or " " * (tag == "br")
        case _ if tag in _CONTAINERS and not (is_on("strike") or is_on("dstrike")):
            return _row(map(_office, element))
        case "f" if _setting(element, "type", "bar") != "noBar":
            return _fraction(part("num"), part("den"))
        case "sSup" | "sSub" | "sSubSup" | "limLow":
            return _indexed(part("e"), part("sub") + part("lim"), part("sup"))
        case "rad":
            return _root(part("e"), "" if is_on("degHide") else part("deg"))
        case "d":
            inside = _setting(element, "sepChr", "|").join(parts("e"))
            return _setting(element, "begChr", "(") + inside + _setting(element, "endChr", ")")
        case "nary":
            sign = _indexed(_setting(element, "chr", "∫"), part("sub"), part("sup"))
            return f"{sign} {_operand(part('e'))}"
        case "func":
            return part("fName") + _GAP + _operand(part("e"))
        case "eqArr":
            return " ".join(parts("e")).replace("&", "")
    raise _NotUnderstood


def _mathml(element: Element) -> str:
    match _tag(element), [_mathml(child) for child in element]:
        case (("mi" | "mn" | "mo" | "mtext" | "mspace"), []):
            return element.text or " "
        case "annotation", _:
            return ""
        case (("math" | "semantics" | "mrow" | "mstyle"), parts):
            return _row(parts)
        case "mfrac", [above, below]:
            return _fraction(above, below)
        case "msup", [base, above]:
            return _indexed(base, above=above)
        case (("msub" | "msubsup" | "munderover"), [base, *indices]) if len(indices) < 3:
            return _indexed(base, *indices)
        case "msqrt", parts:
            return _root(_row(parts))
        case "mroot", [radicand, degree]:
            return _root(radicand, degree)
    raise _NotUnderstood


def _field(code: str) -> str:
    if len(code) > MAX_FIELD:
        raise _NotUnderstood
    separator = ";" if ";" in code else ","  # ";" where the comma is the decimal sign
    tokens = iter(_FIELD_TOKEN.findall(code.strip() + ")"))
    text = separator.join(_arguments(tokens, separator))
    if next(tokens, None):
        raise _NotUnderstood
    return text


def _arguments(tokens: Iterator[str], separator: str) -> list[str]:
    """Reads the arguments of an EQ switch, with their closing bracket."""
    arguments: list[list[str]] = [[]]
    for token in tokens:
        if token == ")":
            return list(map(_row, arguments))
        if token == separator:
            arguments.append([])
        elif token.endswith("(") and token != "\\(":
            switch = re.sub("[^a-z]", "", token.lower())
            arguments[-1].append(_switch(switch, _arguments(tokens, separator), separator))
        elif token[1:].isalpha():
            break
        else:
            arguments[-1].append(token[-1])
    raise _NotUnderstood


def _switch(name: str, arguments: list[str], separator: str) -> str:
    match name, arguments:
        case "f", [above, below]:
            return _fraction(above, below)
        case "r", [_] | [_, _]:
            return _root(*reversed(arguments))
        case (("sup" | "sdo"), [text]):
            # Authors also shift a whole fraction, to align it with the line.
            return text if _GAP in text else _index(text, "raised" if name == "sup" else "lowered")
        case (("b" | ""), _):
            return f"({separator.join(arguments)})"
    raise _NotUnderstood
