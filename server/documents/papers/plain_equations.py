"""Handles the equations that LibreOffice would drop without notice.

LibreOffice always drops Word's EQ fields and the equations in a slide's text. If its Math module
is not installed, it drops all other equations too.
"""

import io
import re
import zipfile

from lxml import etree

from server.documents.papers.equations import equation_text, field_equation_text
from server.documents.papers.formatting import touch
from server.documents.papers.office_formats import RejectedOffice
from server.documents.papers.opendocument.odf import Element

_XML_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
_FIELD = re.compile(r"\s*EQ\b(.*)", re.IGNORECASE | re.DOTALL)
_POSSIBLE_EQUATION = re.compile(rb'oMath>|[>"] *(?:EQ|eq|Eq)\b')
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
            manifests = (name for name in archive.namelist() if name == "META-INF/manifest.xml")
            return any(b"opendocument.formula" in archive.read(name) for name in manifests)
    if file_format == "rtf" and not has_math and b"\\moMath" in data:
        return True
    return file_format in ("doc", "rtf") and bool(_OLD_FIELD.search(data))


def with_plain_equations(data: bytes, *, only_fields: bool) -> bytes:
    """Replaces the equations of a DOCX or PPTX file by their text. Raises RejectedOffice."""
    with zipfile.ZipFile(io.BytesIO(data)) as source_zip:
        rewritten_parts: dict[str, bytes] = {}
        for name in source_zip.namelist():
            if not name.endswith(".xml"):
                continue
            part = source_zip.read(name)
            if _POSSIBLE_EQUATION.search(part):
                rewritten_parts[name] = _rewrite_part(part, only_fields)
        if not rewritten_parts:
            return data
        output = io.BytesIO()
        with zipfile.ZipFile(output, "w") as output_zip:
            for name in source_zip.namelist():
                output_zip.writestr(name, rewritten_parts.get(name) or source_zip.read(name))
    return output.getvalue()


def _rewrite_part(part: bytes, only_fields: bool) -> bytes:
    try:
        root = etree.fromstring(part, etree.XMLParser(resolve_entities=False))
    except etree.XMLSyntaxError:
        raise RejectedOffice("office_broken") from None
    _replace_fields(root)
    if not only_fields:
        _replace_equations(root)
    return bytes(etree.tostring(root, encoding="UTF-8", xml_declaration=True))


def _replace_fields(root: Element) -> None:
    """Replaces Word's EQ fields by their text.

    A field is either one `fldSimple` element, or code between a "begin" and an "end" mark.
    """
    # Fields can be nested, so this is a stack with the marks and code of each open field. Its
    # first list takes the nodes that are outside any field.
    open_fields: list[list[Element]] = [[]]
    for node in list(root.iter("{*}fldChar", "{*}instrText", "{*}fldSimple")):
        namespace = node.tag[: node.tag.find("}") + 1]
        kind = node.get(f"{namespace}fldCharType")
        if code := _FIELD.match(node.get(f"{namespace}instr", "")):
            _make_run(node, namespace, field_equation_text(code[1]))
        elif kind == "begin":
            open_fields.append([node])
        elif kind == "end" and len(open_fields) > 1:
            parts = open_fields.pop()
            if code := _FIELD.match("".join(part.text or "" for part in parts)):
                for part in parts:
                    part.getparent().remove(part)
                _make_text(node, namespace, field_equation_text(code[1]))
        else:
            open_fields[-1].append(node)


def _replace_equations(root: Element) -> None:
    # PowerPoint offers other programs a picture instead of a shape that has an equation.
    for choice in root.findall(".//{*}AlternateContent/{*}Choice[@Requires='a14']"):
        if choice.find(".//{*}oMath") is not None:
            alternatives = choice.getparent()
            for shape in list(choice):
                alternatives.addprevious(shape)
            alternatives.getparent().remove(alternatives)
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
    """Turns the node into text, with spaces where it would run into the neighbouring text."""
    neighbours = "ancestor::*[parent::*[local-name() = 'p']]/{}-sibling::*[string()][1]"
    text_before, text_after = (
        node.xpath(f"string({neighbours.format(side)}[local-name() = 'r'])")
        for side in ("preceding", "following")
    )
    node.clear()
    node.tag = f"{namespace}t"
    node.set(_XML_SPACE, "preserve")
    leading_space = " " if touch(text_before, text) else ""
    trailing_space = " " if touch(text, text_after) else ""
    node.text = leading_space + text + trailing_space
