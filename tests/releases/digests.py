"""The SHA-256 of every document of a log, to show that a released wording keeps its bytes."""

import hashlib
import tarfile
from pathlib import Path

from server.base.texts import in_wording
from server.documents.issuing.drafting import draft_document
from server.documents.issuing.kinds import IN_SEALED_REPORT, fold_history, issuable_names
from server.documents.render.html import render_html
from server.documents.reports.bundle import report_contents
from server.session.log.received import parse_log_entries
from tests.server.documents.issuing.voted import version_of

FOLDER = Path(__file__).parent / "wording"


def released_log(wording: int, name: str) -> bytes:
    with tarfile.open(FOLDER / f"{wording}-logs.tar.xz") as archive:
        return archive.extractfile(f"{name}.jsonl").read()


def digests_of(log: bytes) -> dict[str, str]:
    entries = parse_log_entries(log)
    history, (_, files) = fold_history(entries), report_contents("s1", entries)
    with in_wording(history.state.convened.wording):
        for name in sorted(set(issuable_names(history)) - set(IN_SEALED_REPORT)):
            files[name] = render_html(draft_document(history, version_of(history, {}, name)))
    return {name: hashlib.sha256(data).hexdigest() for name, data in files.items()}
