"""Recognises an Office file by its content, and refuses what is locked, damaged or too large."""

import io
import re
import zipfile
import zlib
from dataclasses import dataclass
from typing import Literal

import olefile

MAX_PARTS = 10_000  # of an archive
MAX_UNPACKED = 250 * 1024 * 1024  # bytes, of all parts
MAX_XML = 60 * 1024 * 1024  # bytes, of all XML parts; 200 pages of tables have about 20 MB
MAX_CELLS = 300_000  # with a value, in all sheets
_ZIP = b"PK\x03\x04"
_OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_RTF = b"{\\rtf"
_ZIP_DIRECTORY_ENTRY = b"PK\x01\x02"
_ZIP_ENCRYPTED_FLAG = 1
_XLS_RECORD_HEADER_BYTES = 4  # two for the record's type, then two for its length

Kind = Literal["text", "sheets", "slides"]


class RejectedOffice(Exception):
    """Raised when an Office file is refused. Its argument is the error code."""


@dataclass(frozen=True, slots=True)
class Format:
    kind: Kind
    filter: str  # LibreOffice's import filter; naming it keeps all other parsers from running


FORMATS = {
    "doc": Format("text", "MS Word 97"),
    "docx": Format("text", "MS Word 2007 XML"),
    "odt": Format("text", "writer8"),
    "rtf": Format("text", "Rich Text Format"),
    "xls": Format("sheets", "MS Excel 97"),
    "xlsx": Format("sheets", "Calc MS Excel 2007 XML"),
    "ods": Format("sheets", "calc8"),
    "ppt": Format("slides", "MS PowerPoint 97"),
    "pptx": Format("slides", "Impress MS PowerPoint 2007 XML"),
    "odp": Format("slides", "impress8"),
}
_OOXML = {
    "docx": rb"(wordprocessingml|ms-word)\.[\w.]+\.main\+xml",
    "xlsx": rb"(spreadsheetml|ms-excel)\.[\w.]+\.main\+xml",
    "pptx": rb"(presentationml|ms-powerpoint)\.[\w.]+\.main\+xml",
}
_ODF = {"odt": b".text", "ods": b".spreadsheet", "odp": b".presentation"}
_CELL_END = re.compile(rb"</(?:\w+:)?(?:v|is)>|</table:table-cell>")


def is_office(data: bytes) -> bool:
    """Whether the magic bytes are an Office file's. Safe outside the sandbox."""
    return data.startswith((_ZIP, _OLE, _RTF))


def may_be_docx(data: bytes) -> bool:
    return data.startswith(_ZIP) and b"word/document" in data


def recognise(data: bytes) -> str:
    """Detects an Office file's format, as a key of FORMATS. Raises RejectedOffice."""
    if data.startswith(_RTF):
        if not data.rstrip(b"\0\r\n\t ").endswith(b"}"):
            raise RejectedOffice("office_broken")
        return "rtf"
    if not is_office(data):
        raise RejectedOffice("office_not")
    try:
        return _recognise_zip(data) if data.startswith(_ZIP) else _recognise_ole(data)
    except zipfile.BadZipFile, zlib.error, OSError, EOFError, ValueError, NotImplementedError:
        raise RejectedOffice("office_broken") from None


def _recognise_zip(data: bytes) -> str:
    if data.count(_ZIP_DIRECTORY_ENTRY) > MAX_PARTS:
        raise RejectedOffice("office_too_large")
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        parts = archive.infolist()
        if any(part.flag_bits & _ZIP_ENCRYPTED_FLAG for part in parts):
            raise RejectedOffice("office_locked")
        # No part is read beyond the size that it declares; one that has more fails its checksum.
        xml_bytes = sum(part.file_size for part in parts if part.filename.endswith(".xml"))
        if xml_bytes > MAX_XML or sum(part.file_size for part in parts) > MAX_UNPACKED:
            raise RejectedOffice("office_too_large")
        name = _zip_format(archive)
        if archive.testzip() is not None:
            raise RejectedOffice("office_broken")
        if FORMATS[name].kind == "sheets":
            sheets = (archive.read(part) for part in parts if part.filename.endswith(".xml"))
            if sum(1 for sheet in sheets for _ in _CELL_END.finditer(sheet)) > MAX_CELLS:
                raise RejectedOffice("office_too_large")
        return name


def _zip_format(archive: zipfile.ZipFile) -> str:
    def part(name: str) -> bytes:
        return archive.read(name) if name in archive.namelist() else b""

    if b"encryption-data" in part("META-INF/manifest.xml"):
        raise RejectedOffice("office_locked")
    for name, kind in _ODF.items():
        if part("mimetype").startswith(b"application/vnd.oasis.opendocument" + kind):
            return name
    types = part("[Content_Types].xml")
    for name, main_part in _OOXML.items():
        if re.search(main_part, types):
            return name
    raise RejectedOffice("office_not")


def _recognise_ole(data: bytes) -> str:
    with olefile.OleFileIO(io.BytesIO(data)) as file:

        def stream(name: str) -> bytes:
            content: bytes = file.openstream(name).read()
            if len(content) < max(file.get_size(name), 32):
                raise RejectedOffice("office_broken")
            return content

        if file.exists("EncryptedPackage"):  # DOCX, XLSX or PPTX with a password
            raise RejectedOffice("office_locked")
        if file.exists("WordDocument"):
            name = "doc"
            is_locked = bool(stream("WordDocument")[11] & 1)  # [MS-DOC] fEncrypted
        elif file.exists("Workbook"):
            name = "xls"
            is_locked = _is_locked_workbook(stream("Workbook"))
        elif file.exists("PowerPoint Document"):
            stream("PowerPoint Document")  # raises if the stream is truncated
            name = "ppt"
            # [MS-PPT] CurrentUserAtom.headerToken has this value in an encrypted file.
            is_locked = stream("Current User")[12:16] == b"\xdf\xc4\xd1\xf3"
        else:
            raise RejectedOffice("office_not")
    if is_locked:
        raise RejectedOffice("office_locked")
    return name


def _is_locked_workbook(workbook: bytes) -> bool:
    """Whether an XLS stream has a FilePass record, which marks it as encrypted ([MS-XLS]).

    That record follows the first record, either directly or after a WriteProtect record.
    """
    write_protect_record = b"\x86\0\0\0"
    file_pass_type = b"\x2f\0"
    first_record_length = int.from_bytes(workbook[2:_XLS_RECORD_HEADER_BYTES], "little")
    second_record_offset = _XLS_RECORD_HEADER_BYTES + first_record_length
    return workbook.startswith(
        (file_pass_type, write_protect_record + file_pass_type), second_record_offset
    )
