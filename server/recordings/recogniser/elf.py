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
    """The array `name`, as long as `name_size` says. Raises OSError, LookupError, struct.error."""
    with library.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        start = _place(data, name)
        (size,) = struct.unpack_from("<Q", data, _place(data, f"{name}_size"))
        file.seek(start)
        return file.read(size)


def _place(data: mmap.mmap, name: str) -> int:
    first, each, count = struct.unpack_from("<Q10xHH", data, 40)
    sections = [_Section(*_SECTION.unpack_from(data, first + n * each)) for n in range(count)]
    wanted = name.encode() + b"\0"
    for table in (one for one in sections if one.type == _DYNAMIC_SYMBOLS):
        symbols = data[table.offset : table.offset + table.size]
        for called, within, address in _SYMBOL.iter_unpack(symbols):
            at = sections[table.link].offset + called
            if data[at : at + len(wanted)] == wanted:
                return int(sections[within].offset + address - sections[within].address)
    raise LookupError(name)
