"""Finds BagIt bags (RFC 8493) and runs the fixity check of their files."""

import re

from server.verify.source import DAMAGE, Source

DECLARATION, INFO = "bagit.txt", "bag-info.txt"
PAYLOAD_LIST, TAG_LIST, SEAL = "manifest-sha256.txt", "tagmanifest-sha256.txt", "seal.json"
PAYLOAD = "data/"
MAX_NAMED = 10
_LINE = re.compile(r"([0-9a-f]{64})  (.+)")
# A folder's icon on a Mac is `Icon\r`, which other systems spell as they can.
_OF_THE_SYSTEM = re.compile(
    r"(.*/)?(\._[^/]*|\.DS_Store|\.localized|Icon[\r\uf00d_]?|\.directory"
    r"|(eh)?Thumbs\.db|desktop\.ini|[^/]*[:\uf03a]Zone\.Identifier)"
    r"|(\.Spotlight-V100|\.fseventsd|\.Trashes|System Volume Information)/.*",  # of a USB stick
    re.IGNORECASE,
)


class SubfolderSource:
    """The files under one folder, without those that systems add when they unpack or pack it.

    Each is hashed once, for a recording may be gigabytes.
    """

    def __init__(self, source: Source, folder: str) -> None:
        self._source, self._digests = source, dict[str, str]()
        self._names: dict[str, str] = {}
        self.beside: list[str] = []
        for name in source.names():
            path = name.replace("\\", "/")  # as some programs of Windows write it
            if ".." in path.split("/"):  # unpacked, it may take the place of one that was checked
                self.beside.append(name)
            elif _OF_THE_SYSTEM.fullmatch(path) or path.endswith("/"):
                continue
            elif path.startswith(folder) and path.removeprefix(folder) not in self._names:
                self._names[path.removeprefix(folder)] = name
            else:
                self.beside.append(name)

    def names(self) -> list[str]:
        return sorted(self._names)

    def read(self, name: str) -> bytes:
        return self._source.read(self._names[name])

    def sha256(self, name: str) -> str:
        if name not in self._digests:
            self._digests[name] = self._source.sha256(self._names[name])
        return self._digests[name]


def find_bags(source: Source) -> list[str]:
    """Returns the folders that are BagIt bags, recognised by any one of their tag files."""
    paths = (name.rpartition("/") for name in SubfolderSource(source, "").names())
    marks = (DECLARATION, PAYLOAD_LIST, TAG_LIST, SEAL)
    folders = sorted({folder + slash for folder, slash, name in paths if name in marks})
    return [path for path in folders if path == folders[0] or not path.startswith(folders[0])]


def bag_faults(bag: SubfolderSource) -> list[str]:
    present, listed, faults = set(bag.names()), dict[str, str](), list[str]()
    for name in (TAG_LIST, PAYLOAD_LIST):
        if name not in present or (name == PAYLOAD_LIST and name not in listed):
            return [f"Hồ sơ thiếu bản kê {name}."]
        for number, line in enumerate(bag.read(name).decode(errors="replace").splitlines(), 1):
            match = _LINE.fullmatch(line)
            if not match or match[2] in listed:
                return [f"Bản kê {name} bị sửa tại dòng {number}."]
            listed[match[2]] = match[1]
    for name, digest in listed.items():
        try:
            if name not in present:
                faults.append(f"Hồ sơ thiếu tệp {name}.")
            elif bag.sha256(name) != digest:
                faults.append(f"Tệp {name} khác với lúc niêm phong.")
        except DAMAGE:
            faults.append(f"Tệp {name} bị hỏng hoặc bị sửa ngay trong tệp nén.")
    # Nothing would check a file beside the payload, listed or not.
    proper = {n for n in listed if n.startswith(PAYLOAD) or n in (DECLARATION, INFO, PAYLOAD_LIST)}
    added = [*sorted(present - proper - {TAG_LIST, SEAL}), *bag.beside]
    faults += [f"Có thêm tệp {name} ngoài bản kê của hồ sơ." for name in added]
    more = len(faults) - MAX_NAMED
    return faults[:MAX_NAMED] + ([f"Còn {more} tệp khác cũng sai."] if more > 0 else [])
