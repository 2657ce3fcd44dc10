"""Reads exported data from a 64-bit ELF library without running any of its code."""

import mmap
import struct
from collections import namedtuple
from pathlib import Path

_Section = namedtuple("_Section", "name type flags address offset size link")
_SECTION = struct.Struct("<IIQQQQI")
_SYMBOL = struct.Struct("<IxxHQ8x")  # name, section, address
_DYNAMIC_SYMBOLS = 11


def read_exported_array(library: Path, name: str) -> bytes:
    """Reads an exported byte array from a 64-bit ELF library without running its code.

    Its length is in the symbol `NAME_size`. Raises OSError, LookupError or struct.error.
    """
    with library.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        start = _symbol_offset(data, name)
        (size,) = struct.unpack_from("<Q", data, _symbol_offset(data, f"{name}_size"))
        file.seek(start)
        return file.read(size)


def _symbol_offset(data: mmap.mmap, name: str) -> int:
    first, stride, count = struct.unpack_from("<Q10xHH", data, 40)
    sections = [_Section(*_SECTION.unpack_from(data, first + n * stride)) for n in range(count)]
    wanted = name.encode() + b"\0"
    for table in (section for section in sections if section.type == _DYNAMIC_SYMBOLS):
        symbols = data[table.offset : table.offset + table.size]
        for name_offset, index, address in _SYMBOL.iter_unpack(symbols):
            at = sections[table.link].offset + name_offset
            if data[at : at + len(wanted)] == wanted:
                return int(sections[index].offset + address - sections[index].address)
    raise LookupError(name)
