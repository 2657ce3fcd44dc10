"""What the page that verifies calls: this package runs in it as it is (web/src/verifier)."""

import json
from pathlib import Path

from server.verify.command import verify_dossier
from server.verify.dossier import Means, cannot_tell
from server.verify.findings import MARK

NO_DOSSIER = (
    "Tệp này không phải hồ sơ lưu trữ của một buổi họp. Mời đồng chí chọn tệp ho-so-….zip, tải "
    "bằng nút “Tải hồ sơ lưu trữ”."
)


def answer(path: str, known: str) -> str:
    """The verdict as JSON. `known`: fingerprints and hashes, one a line."""
    means = Means(known=[line for line in known.splitlines() if line.strip()])
    verdict = verify_dossier(Path(path), means) or cannot_tell(NO_DOSSIER)
    told = {name: getattr(verdict, name) for name in ("word", "headline", "reasons", "skipped")}
    checks = [f"{MARK[one.level]}: {one.sentence}" for one in verdict.findings.found]
    return json.dumps(told | {"checks": checks})
