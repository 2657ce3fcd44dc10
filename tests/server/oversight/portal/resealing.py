"""Alters a report and seals it again with the cell's key."""

import hashlib
from collections.abc import Callable

from server.documents.reports.bundle import ReportPackage
from voting.signing import PrivateKey

Files = dict[str, bytes]


def resealed(
    package: ReportPackage, files: Files, key: PrivateKey, **told: object
) -> ReportPackage:
    """With other files, and a seal that fits them."""
    files = package.files | files
    listed = [
        one | {"sha256": hashlib.sha256(files[one["name"]]).hexdigest()}
        for one in package.manifest["files"]
    ]
    manifest = {**package.manifest, **told, "files": listed}
    return ReportPackage(manifest, files, key.key_id, key.sign(manifest))


def reworded(ending: str) -> Callable[[Files], Files]:
    def change(files: Files) -> Files:
        said, instead = "Nhất trí.".encode(), "Giao đất cho ông A.".encode()
        return {
            name: data.replace(said, instead)
            for name, data in files.items()
            if name.endswith(ending)
        }

    return change
