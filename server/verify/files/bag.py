"""Finds BagIt bags (RFC 8493) and runs the fixity check of their files."""

import re

from server.verify.files.documents import title_of
from server.verify.findings import Finding, finding
from server.verify.source import DAMAGE, LOG, Source

DECLARATION = "bagit.txt"
INFO = "bag-info.txt"
PAYLOAD_LIST = "manifest-sha256.txt"
TAG_LIST = "tagmanifest-sha256.txt"
SEAL = "seal.json"
PAYLOAD = "data/"
MAX_NAMED = 10
_LINE = re.compile(r"(?P<digest>[0-9a-f]{64})  (?P<name>.+)")
# A folder's icon on a Mac is `Icon\r`, which other systems spell as they can.
_SYSTEM_FILE = re.compile(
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
        self._source = source
        self._digests = dict[str, str]()
        self._names: dict[str, str] = {}
        self.beside: list[str] = []
        for name in source.names():
            path = name.replace("\\", "/")  # as some programs of Windows write it
            if ".." in path.split("/"):  # unpacked, it may take the place of one that was checked
                self.beside.append(name)
            elif _SYSTEM_FILE.fullmatch(path) or path.endswith("/"):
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


def _altered_file_finding(name: str) -> Finding:
    if name.endswith(f"/{LOG}"):
        return finding("bag.log_altered", file=name)
    if "/recording/" in name:
        return finding("bag.recording_altered", file=name)
    if title := title_of(name):
        return finding("bag.document_altered", file=name, document=title)
    return finding("bag.altered", file=name)


def _listed_file_faults(bag: SubfolderSource, digests: dict[str, str]) -> list[Finding]:
    present_names = set(bag.names())
    faults = []
    for name, digest in digests.items():
        try:
            if name not in present_names:
                faults.append(finding("bag.missing", file=name))
            elif bag.sha256(name) != digest:
                faults.append(_altered_file_finding(name))
        except DAMAGE:
            faults.append(finding("bag.damaged", file=name))
    return faults


def bag_faults(bag: SubfolderSource) -> list[Finding]:
    """Returns a fault for each file that is missing, altered, damaged or added."""
    present_names = set(bag.names())
    digests = dict[str, str]()
    for name in (TAG_LIST, PAYLOAD_LIST):
        if name not in present_names or (name == PAYLOAD_LIST and name not in digests):
            return [finding("bag.no_manifest", file=name)]
        for number, line in enumerate(bag.read(name).decode(errors="replace").splitlines(), 1):
            match = _LINE.fullmatch(line)
            if not match or match["name"] in digests:
                return [finding("bag.manifest_altered", file=name, line=number)]
            digests[match["name"]] = match["digest"]
    faults = _listed_file_faults(bag, digests)
    # Nothing would check a file beside the payload, listed or not.
    allowed_names = {
        n for n in digests if n.startswith(PAYLOAD) or n in (DECLARATION, INFO, PAYLOAD_LIST)
    }
    added_names = [*sorted(present_names - allowed_names - {TAG_LIST, SEAL}), *bag.beside]
    faults += [finding("bag.added", file=name) for name in added_names]
    if len(faults) <= MAX_NAMED:
        return faults
    return [*faults[:MAX_NAMED], finding("bag.more", count=len(faults) - MAX_NAMED)]
