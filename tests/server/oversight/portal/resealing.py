"""Alters a report and seals it again with the cell's key."""

import hashlib
from collections.abc import Callable

from server.documents.reports.bundle import ReportPackage
from voting.signing import PrivateKey

Files = dict[str, bytes]


def resealed(
    package: ReportPackage, files: Files, key: PrivateKey, **fields: object
) -> ReportPackage:
    """Returns the report package with files replaced and a matching new signature."""
    files = package.files | files
    listed = [
        file | {"sha256": hashlib.sha256(files[file["name"]]).hexdigest()}
        for file in package.manifest["files"]
    ]
    manifest = {**package.manifest, **fields, "files": listed}
    return ReportPackage(manifest, files, key.key_id, key.sign(manifest))


def reworded(ending: str) -> Callable[[Files], Files]:
    def change(files: Files) -> Files:
        original, instead = "Nhất trí.".encode(), "Giao đất cho ông A.".encode()
        return {
            name: data.replace(original, instead)
            for name, data in files.items()
            if name.endswith(ending)
        }

    return change
