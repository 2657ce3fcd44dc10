"""Handles the equations that LibreOffice would drop without notice.

It always drops EQ fields and those in a slide's text, and without its Math module all others.
"""

import io
import re
import zipfile

from lxml import etree

from server.documents.papers.equations import equation_text, field_equation_text
from server.documents.papers.formatting import touch
from server.documents.papers.office_formats import RejectedOffice
from server.documents.papers.opendocument.odf import Element

_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
_FIELD = re.compile(r"\s*EQ\b(.*)", re.IGNORECASE | re.DOTALL)
_MAY_HAVE = re.compile(rb'oMath>|[>"] *(?:EQ|eq|Eq)\b')
# The code of an EQ field in RTF, or in DOC with one or two bytes for each character.
_OLD_FIELD = re.compile(
    rb"\\fldinst[^}]{0,400}?[ {]eq(?![a-z])"
    rb"|\x13[ \0]{0,9}e\0?q\0? [^\x15]{0,80}\\\0?[a-z][\0 ]*[(\\]",
    re.IGNORECASE,
)


def loses_equations(data: bytes, file_format: str, has_math: bool) -> bool:
    """Whether a text document that cannot be rewritten has equations that will be dropped."""
    if file_format == "odt" and not has_math:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            lists = (name for name in archive.namelist() if name == "META-INF/manifest.xml")
            return any(b"opendocument.formula" in archive.read(name) for name in lists)
    if file_format == "rtf" and not has_math and b"\\moMath" in data:
        return True
    return file_format in ("doc", "rtf") and bool(_OLD_FIELD.search(data))


def with_plain_equations(data: bytes, *, only_fields: bool) -> bytes:
    """Replaces the equations of a DOCX or PPTX file by their text. Raises RejectedOffice."""
    with zipfile.ZipFile(io.BytesIO(data)) as old:
        xml = ((name, old.read(name)) for name in old.namelist() if name.endswith(".xml"))
        changed = {
            name: _rewritten(part, only_fields) for name, part in xml if _MAY_HAVE.search(part)
        }
        if not changed:
            return data
        with zipfile.ZipFile(file := io.BytesIO(), "w") as new:
            for name in old.namelist():
                new.writestr(name, changed.get(name) or old.read(name))
    return file.getvalue()


def _rewritten(part: bytes, only_fields: bool) -> bytes:
    try:
        root = etree.fromstring(part, etree.XMLParser(resolve_entities=False))
    except etree.XMLSyntaxError:
        raise RejectedOffice("office_broken") from None
    _replace_fields(root)
    if not only_fields:
        _replace_equations(root)
    return bytes(etree.tostring(root, encoding="UTF-8", xml_declaration=True))


def _replace_fields(root: Element) -> None:
    begun: list[list[Element]] = [[]]  # the marks and code of each open field
    for node in list(root.iter("{*}fldChar", "{*}instrText", "{*}fldSimple")):
        namespace = node.tag[: node.tag.find("}") + 1]
        kind = node.get(f"{namespace}fldCharType")
        if code := _FIELD.match(node.get(f"{namespace}instr", "")):
            _make_run(node, namespace, field_equation_text(code[1]))
        elif kind == "begin":
            begun.append([node])
        elif kind == "end" and len(begun) > 1:
            parts = begun.pop()
            if code := _FIELD.match("".join(part.text or "" for part in parts)):
                for part in parts:
                    part.getparent().remove(part)
                _make_text(node, namespace, field_equation_text(code[1]))
        else:
            begun[-1].append(node)


def _replace_equations(root: Element) -> None:
    # PowerPoint offers other programs a picture instead of a shape that has an equation.
    for choice in root.findall(".//{*}AlternateContent/{*}Choice[@Requires='a14']"):
        if choice.find(".//{*}oMath") is not None:
            for shape in list(choice):
                choice.getparent().addprevious(shape)
            choice.getparent().getparent().remove(choice.getparent())
    for equation in root.findall(".//{*}oMath"):
        if (paragraph := next(equation.iterancestors("{*}p"), None)) is not None:
            _make_run(equation, paragraph.tag.removesuffix("p"), equation_text(equation))
    etree.strip_elements(root, "{*}oMathParaPr")
    etree.strip_tags(root, "{*}oMathPara", "{*}m")


def _make_run(node: Element, namespace: str, text: str) -> None:
    node.clear()
    node.tag = f"{namespace}r"
    _make_text(etree.SubElement(node, "t"), namespace, text)


def _make_text(node: Element, namespace: str, text: str) -> None:
    neighbours = "ancestor::*[parent::*[local-name() = 'p']]/{}-sibling::*[string()][1]"
    before, after = (
        node.xpath(f"string({neighbours.format(side)}[local-name() = 'r'])")
        for side in ("preceding", "following")
    )
    node.clear()
    node.tag = f"{namespace}t"
    node.set(_SPACE, "preserve")
    node.text = " " * touch(before, text) + text + " " * touch(text, after)
