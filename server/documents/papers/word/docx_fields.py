"""The text of those Word fields for which the file stores no result (ECMA-376, 17.16)."""

import re
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from server.base.symbol_fonts import symbol
from server.documents.papers.equations import field_equation_text
from server.documents.papers.formatting import unread
from server.documents.papers.word.docx_numbering import is_on, number, value

_SYMBOL = re.compile(r'(?:0x([0-9A-Fa-f]{1,4})|([0-9]{1,5}))\b(?:.*?\\f *"?([^"\\]+))?')


@dataclass(slots=True)
class Field:
    start: Element
    code: str = ""
    in_result: bool = False
    has_result: bool = False


def field_text(field: Field) -> str:
    name, *rest = re.split(r"\s+|(?=\\)", field.code.strip(), maxsplit=1)
    arguments = "".join(rest)
    match name.upper():
        case "EQ":
            return field_equation_text(arguments)
        case "FORMCHECKBOX":
            settings = (value(field.start, f"*/checkBox/{tag}") for tag in ("checked", "default"))
            return "☒" if is_on(next((s for s in settings if s is not None), None)) else "☐"
        case "FORMDROPDOWN":
            chosen = value(field.start, "*/ddList/result") or value(field.start, "*/ddList/default")
            return value(field.start, f"*/ddList/listEntry[{number(chosen, 0) + 1}]") or ""
        case "MACROBUTTON" | "GOTOBUTTON":
            return arguments.partition(" ")[2]
        case "SYMBOL" if sign := _SYMBOL.match(arguments):
            return symbol(int(sign[1], 16) if sign[1] else int(sign[2]), (sign[3] or "").strip())
        case "SYMBOL" | "AUTONUM" | "AUTONUMLGL" | "AUTONUMOUT" | "LISTNUM" | "SEQ":
            return "" if "\\h" in arguments else unread("number")
    return ""
