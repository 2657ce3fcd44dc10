"""The sandboxed subprocess that detects an Office file's format or strips hidden content.

`recognise FILE` and `clean FILE` write a `Findings` to `findings.json`. `no-math FILE` is
`recognise` for a LibreOffice without Math, and `clean-excel FILE` is `clean` for Excel's files.
"""

import io
import re
import sys
import zipfile
from pathlib import Path

from lxml import etree
from pydantic import Field

from server.base.confined.machine_errors import machine_error
from server.base.model import Model
from server.documents.papers.office_check import LISTING, checked
from server.documents.papers.office_formats import RejectedOffice, recognise
from server.documents.papers.omissions import Omission
from server.documents.papers.opendocument.odf import convert_fonts, find
from server.documents.papers.opendocument.odf_cleaning import clean
from server.documents.papers.opendocument.odf_colours import keep_black_on_black
from server.documents.papers.opendocument.odf_listing import odf_listing
from server.documents.papers.opendocument.odf_sheets import (
    prepare_sheets,
    shrink_numbers,
    style_cells,
)
from server.documents.papers.opendocument.odf_text import sheet_blocks, slide_blocks
from server.documents.papers.plain_equations import loses_equations, with_plain_equations
from server.documents.papers.text import PaperText, within_limits

FINDINGS = "findings.json"
_MEDIA = re.compile(
    rb"<(a:(?:video|audio|wavAudio|quickTime)File|p14:media|p:sndAc|draw:plugin)\b"
    rb"(?:[^>]*/>|.*?</\1>)",
    re.DOTALL,
)


class Findings(Model):
    refusal: str = ""
    format: str = ""
    loses_equations: bool = False
    omitted: list[Omission] = Field(default_factory=list)
    text: PaperText | None = None  # of sheets and slides
    listing: str = ""  # of a text document, as JSON


def recognise_file(path: Path, has_math: bool = True) -> Findings:
    """Detects the format and replaces what LibreOffice cannot take. Raises RejectedOffice."""
    name = recognise(data := path.read_bytes())
    if name in ("docx", "pptx"):
        data = with_plain_equations(data, only_fields=has_math and name == "docx")
        path.write_bytes(data)
    if name in ("pptx", "odp") and (stripped := without_media(data)):
        path.write_bytes(stripped)
        return Findings(format=name, omitted=["links"])
    return Findings(format=name, loses_equations=loses_equations(data, name, has_math))


def clean_file(path: Path, is_excel: bool = False) -> Findings:
    """Rewrites a flat OpenDocument file for publication. Raises RejectedOffice."""
    tree = etree.parse(path, etree.XMLParser(huge_tree=True, resolve_entities=False))
    root = tree.getroot()
    text = None
    sheets = None
    omitted = clean(root)
    style_cells(root)
    keep_black_on_black(root, in_cells=is_excel)
    convert_fonts(root)
    if find(root, "office:body/office:spreadsheet"):
        sheets, hidden = prepare_sheets(root)
        shrink_numbers(root)
        omitted |= hidden
        text = within_limits("document", sheet_blocks(sheets))
    elif find(root, "office:body/office:presentation"):
        if not (slides := len(find(root, "office:body/*/draw:page"))):
            raise RejectedOffice("office_empty")
        text = within_limits("document", slide_blocks(root))
        unread = set(range(1, slides + 1)) - {block.page for block in text.blocks}
        text = text.model_copy(update={"unread": sorted(unread)})
    if text and not (text.blocks or text.cut) and not find(root, "office:body//draw:*"):
        raise RejectedOffice("office_empty")
    tree.write(path, encoding="UTF-8", xml_declaration=True)
    if text and text.cut:  # it is not compared
        return Findings(omitted=sorted(omitted), text=text)
    listing = odf_listing(root, sheets if omitted & {"hidden_cells", "unprinted_cells"} else None)
    if text is None:
        return Findings(omitted=sorted(omitted), listing=LISTING.dump_json(listing).decode())
    return Findings(omitted=sorted(omitted), text=checked(text, listing))


def main() -> None:
    step = sys.argv[1]
    path = Path(sys.argv[2])
    try:
        if step in ("clean", "clean-excel"):
            findings = clean_file(path, step == "clean-excel")
        else:
            findings = recognise_file(path, step != "no-math")
    except RejectedOffice as refusal:
        if machine_error(refusal):
            raise
        findings = Findings(refusal=str(refusal))
    except MemoryError:
        findings = Findings(refusal="office_too_large")
    Path(FINDINGS).write_text(findings.model_dump_json(), "utf-8")


def without_media(data: bytes) -> bytes | None:
    """Strips video and audio, which break LibreOffice, from slides; None if there are none."""
    with zipfile.ZipFile(io.BytesIO(data)) as old:
        xml = {name: old.read(name) for name in old.namelist() if name.endswith(".xml")}
        if not any(map(_MEDIA.search, xml.values())):
            return None
        with zipfile.ZipFile(file := io.BytesIO(), "w") as new:
            for name in old.namelist():
                new.writestr(name, _MEDIA.sub(b"", xml[name]) if name in xml else old.read(name))
    return file.getvalue()
