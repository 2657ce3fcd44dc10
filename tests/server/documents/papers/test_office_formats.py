import io
import zipfile
from collections.abc import Callable

import pytest

from server.documents.papers.office_formats import MAX_XML, RejectedOffice, recognise
from tests.server.documents.papers.office_samples import ole_file, with_parts, word_file, workbook

WORD, BOOK = word_file(), workbook()
EMPTY = b"PK\x05\x06" + bytes(18)
ODT = with_parts(EMPTY, {"mimetype": b"application/vnd.oasis.opendocument.text"})
BOF = b"\x09\x08\x10\0" + bytes(16)


@pytest.mark.parametrize(
    ("name", "data"),
    {
        "docx": WORD,
        "xlsx": BOOK,
        "odt": ODT,
        "rtf": b"{\\rtf1 x}\r\n\0",
        "doc": ole_file({"WordDocument": b"\xec\xa5"}),
        "xls": ole_file({"Workbook": BOF}),
        "ppt": ole_file({"Current User": b"", "PowerPoint Document": b""}),
    }.items(),
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_office_format_is_recognised_by_content(name: str, data: bytes) -> None:
    assert recognise(data) == name


def flipped(archive: bytes) -> bytes:
    part = zipfile.ZipFile(io.BytesIO(archive)).getinfo("word/document.xml")
    at = part.header_offset + 100
    return archive[:at] + bytes([archive[at] ^ 0xFF]) + archive[at + 1 :]


REFUSED: dict[str, dict[str, Callable[[], bytes]]] = {
    "office_locked": {
        "docx": lambda: ole_file({"EncryptionInfo": b"", "EncryptedPackage": b""}),
        "doc": lambda: ole_file({"WordDocument": bytes(11) + b"\x01"}),
        "xls": lambda: ole_file({"Workbook": BOF + b"\x2f\0"}),
        "ppt": lambda: ole_file(
            {"Current User": bytes(12) + b"\xdf\xc4\xd1\xf3", "PowerPoint Document": b""}
        ),
        "odt": lambda: with_parts(ODT, {"META-INF/manifest.xml": b"<manifest:encryption-data/>"}),
    },
    "office_broken": {
        "half a docx": lambda: WORD[: len(WORD) // 2],
        "a changed byte": lambda: flipped(WORD),
        "half a doc": lambda: ole_file({"WordDocument": b""})[:3000],
        "half an rtf": lambda: b"{\\rtf1 Chi b",
    },
    "office_too_large": {
        "unpacks to too much": lambda: with_parts(WORD, {"word/document.xml": bytes(MAX_XML + 1)}),
        "a million rows": lambda: with_parts(
            BOOK, {"xl/worksheets/sheet1.xml": b"<row><c><v>1</v></c></row>" * 10**6}
        ),
    },
    "office_not": {
        "an archive": lambda: with_parts(EMPTY, {"bao-cao.docx": WORD}),
        "a message": lambda: ole_file({"__properties_version1.0": b""}),
    },
}


@pytest.mark.parametrize(("code", "case"), [(c, case) for c in REFUSED for case in REFUSED[c]])
def test_refused_office_file_gets_specific_error_code(code: str, case: str) -> None:
    with pytest.raises(RejectedOffice, match=f"^{code}$"):
        recognise(REFUSED[code][case]())
