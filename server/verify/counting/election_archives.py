"""`chibo export-election`: writes each counted secret vote for Belenios's own tool to verify."""

import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.counting.recount import failure_reason, intact_log, print_sanitised
from server.verify.files.box_proofs import BoxEvidence, proof_findings
from server.verify.files.dossier import export_in
from server.verify.guard import not_checked
from server.verify.log.box_reader import BALLOTS, LoggedBox, ballot_file, ballots_in, logged_boxes
from server.verify.malformed import DATA_ERRORS, REFUSALS
from server.verify.source import DAMAGE, LOG, Unreadable, open_source, read_lines
from voting import belenios
from voting.translatable import Language, translate

_MALFORMED = phrase("counting.malformed")


def main(path: Path, folder: Path, language: Language = "vi") -> int:
    """Exports each counted secret vote. Returns 0 if there are some and all were written."""
    try:
        if folder.resolve().is_relative_to(path.resolve()):
            raise Unreadable(phrase("counting.inside_dossier"))
        if file := next((part for part in (folder, *folder.parents) if part.is_file()), None):
            raise Unreadable(phrase("counting.not_a_folder", file=file))
        with open_source(path) as source:
            export = export_in(source)
            log = intact_log(read_lines(export, LOG))
            outcomes = [
                _export(log, box, ballots_in(export), folder, language)
                for box in _counted_boxes(log)
            ]
    except (Unreadable, OSError, *DAMAGE) as error:
        return _fail(failure_reason(error), language)
    except REFUSALS:
        return _fail(_MALFORMED, language)
    except DATA_ERRORS as error:
        return _fail(not_checked("secret_votes", error).sentence, language)
    if any(outcomes):
        print_sanitised(phrase("counting.export_scope"), language)
    return int(not all(outcomes))


def _fail(reason: str, language: Language) -> int:
    print(translate(phrase("counting.export_failed", why=reason), language), file=sys.stderr)
    return 1


def _counted_boxes(log: Sequence[VerifiedEntry]) -> list[LoggedBox]:
    if erased_entry := next(
        (entry for entry in log if entry.data is None and entry.type.startswith("box-")), None
    ):
        raise Unreadable(phrase("counting.erased", seq=erased_entry.seq))
    boxes = [box for box in logged_boxes(log) if box.count]
    if not boxes:
        raise Unreadable(phrase("counting.no_boxes"))
    for box in boxes:  # the ids are checked because they become the names of folders
        attempt = box.request["attempt"]
        if box.id != belenios.box_id(box.installation, box.session, box.motion, attempt):
            raise Unreadable(_MALFORMED)
    return boxes


def _export(
    log: Sequence[VerifiedEntry],
    box: LoggedBox,
    ballots: Mapping[str, str],
    folder: Path,
    language: Language,
) -> bool:
    """Exports an encrypted vote for the Belenios verifier, if it passes our stricter checks."""
    print_sanitised(phrase("counting.heading", seq=box.seq, title=box.title), language)
    findings = proof_findings(log, box, BoxEvidence(ballots))
    if faults := [check.sentence for check in findings if check.level != "ok"]:
        for fault in faults:
            print_sanitised(phrase("counting.not_exported", why=fault), language)
        return False
    election = box.read()
    texts = [ballots[digest] for _, digest in box.counted]
    keyed_at = int(next(entry.time for entry in log if entry.data is box.keyed).timestamp())
    name = f"{box.id}.bel"
    target = folder / box.id
    files = {
        name: belenios.archive(election, texts, box.shares, keyed_at),
        BALLOTS + name: belenios.empty_archive(election, texts, keyed_at),
        **{ballot_file(belenios.digest(text)): text.encode() for text in texts},
    }
    (target / BALLOTS).mkdir(parents=True, exist_ok=True)
    for file, content in files.items():
        (target / file).write_bytes(content)
    void_note = phrase("counting.voided") if box.voided else ""
    print_sanitised(
        phrase("counting.exported", count=len(texts), voided=void_note, path=target / name),
        language,
    )
    return True
