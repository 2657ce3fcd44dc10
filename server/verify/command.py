"""`chibo verify`: verifies a dossier or an export and names the first broken link.

It recomputes the evidence from its own content and needs no installation and no
network: only the standard library, `cryptography`, PyNaCl and `voting`.
"""

import argparse
import json
import sys
import zipfile
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from server.verify.answers import Answer, Answers
from server.verify.catalogue import phrase
from server.verify.files.bag import DECLARATION, find_bags
from server.verify.files.dossier import DossierVerdict, Means, check_dossier, unknown_verdict
from server.verify.files.enclosed import SignatureVerifier
from server.verify.files.export import Judge, answers_of, check_export
from server.verify.findings import MARK, Findings, finding
from server.verify.guard import attempting, checking
from server.verify.malformed import DATA_ERRORS
from server.verify.source import DAMAGE, LOG, MAX_READ_BYTES, Unreadable, ZipSource, open_source
from server.verify.verdict.answering import QUESTIONS, own_failures, vote_sentences
from voting.translatable import join, translate

UNSIGNED = phrase("command.consistent")
UNOPENED = phrase("command.unopened")
_ZIP_START_BYTES = 200  # searched for the name of a bag's declaration in a file that does not open
STATUS = {"complete": 0, "gaps": 0, "altered": 1, "destroyed": 2, "unknown": 2}
_OTHER_SUFFIXES = (".json", ".pdf", ".docx", ".html", ".mp4", ".m4a", ".webm")


class _Report(NamedTuple):
    """An exit status and the lines to print."""

    status: int
    lines: list[str]


def verify(path: Path, judge: Judge | None = None) -> Findings:
    """Runs every check on the evidence at a path: a folder, a ZIP file or a bare log.

    `judge` replays an intact log under the rules of procedure, which this package does not know.
    """
    findings = Findings()
    evidence = None
    with checking("files", findings), open_source(path) as source:
        evidence = check_export(source, findings)
        if judge is not None and not findings.first_break:
            with attempting("law", findings):
                findings.found += judge(source.read(LOG))
    unsigned_findings = [finding("command.unsigned")] if findings.unsigned else []
    findings.answers = answers_of(evidence, [*findings.found, *unsigned_findings])
    findings.found += own_failures(findings.answers)
    return findings


def verify_dossier(path: Path, means: Means) -> DossierVerdict | None:
    """Verifies the dossier in a ZIP file or folder; None if the path holds no dossier."""
    reason = UNOPENED
    try:
        with open_source(path) as source:
            if find_bags(source):
                obstacle = source.obstacle() if isinstance(source, ZipSource) else ""
                return unknown_verdict(obstacle) if obstacle else check_dossier(source, means)
    except Unreadable as error:
        reason = phrase("command.ask_again", why=error.sentence)
    except (OSError, ValueError, *DAMAGE):
        pass
    return unknown_verdict(reason) if _begins_as_dossier(path) else None


def _begins_as_dossier(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            return DECLARATION.encode() in file.read(_ZIP_START_BYTES)
    except OSError:
        return path.is_dir() and DECLARATION in (file.name for file in path.glob("*"))


def main(
    arguments: Sequence[str] | None = None,
    judge: Judge | None = None,
    signatures: SignatureVerifier | None = None,
) -> int:
    """Runs `chibo verify`. Returns 0 if intact, 1 if broken, 2 if not all could be checked."""
    parser = argparse.ArgumentParser(prog="chibo verify", description=phrase("command.help"))
    parser.add_argument("paths", nargs="+", type=Path, help=phrase("command.help_paths"))
    parser.add_argument("--known", action="append", default=[], metavar=phrase("command.help_code"))
    parser.add_argument("--language", choices=("vi", "en"), default="vi")
    options = parser.parse_args(arguments)
    statuses = set[int]()
    for path in options.paths:
        status, lines = _verify_path(path, Means(judge, signatures, options.known))
        statuses.add(status)
        print(f"{path}:")
        _print_sanitised(*(translate(line, options.language) for line in lines))
    return 1 if 1 in statuses else max(statuses)


def _verify_path(path: Path, means: Means) -> _Report:
    """Verifies a path as a dossier if it is one, and otherwise as an export."""
    verdict = verify_dossier(path, means)
    if verdict is None and _is_of_another_kind(path):
        return _Report(2, [phrase("command.other_kind")])
    findings = verdict.findings if verdict else verify(path, means.judge)
    if means.known and not verdict:
        findings.add("command.known_ignored")
    lines: list[str] = [
        join(["[", MARK[row.level], "] ", row.sentence], "") for row in findings.found
    ]
    answers = verdict.answers if verdict else findings.answers
    if answers:
        lines += _answer_lines(answers, {row.sentence for row in findings.found})
    conclusion = _conclude_dossier(verdict) if verdict else _conclude(findings)
    return _Report(conclusion.status, [*lines, *conclusion.lines])


def _is_of_another_kind(path: Path) -> bool:
    """Whether the path is plainly no evidence, and so must not be called altered evidence."""
    if path.is_dir():
        return _is_report_folder_entry(path)
    if path.suffix.lower() not in _OTHER_SUFFIXES:
        return False
    try:
        with path.open("rb") as file:
            return "seq" not in json.loads(file.readline(MAX_READ_BYTES))
    except OSError:
        return False
    except DATA_ERRORS:
        return not zipfile.is_zipfile(path)


def _is_report_folder_entry(folder: Path) -> bool:
    try:
        with (folder / "index.json").open("rb") as file:
            index = json.loads(file.read(MAX_READ_BYTES))
        is_entry = str(index["format"]).startswith("chibo-report-folder/")
    except (OSError, *DATA_ERRORS):
        return False
    return is_entry and not (folder / LOG).exists()


def _answer_lines(answers: Answers, printed: Collection[str]) -> Iterator[str]:
    """Says whether the session was lawful, unaltered and confirmed, with any new reasons."""
    for topic, question in QUESTIONS.items():
        reply: Answer = getattr(answers, topic)
        yield join([question, " ", reply.headline, ". ", reply.sentence], "")
        unprinted_sentences = (
            ground.sentence for ground in reply.grounds if ground.sentence not in printed
        )
        yield from (
            join(["  ·", sentence])
            for sentence in unprinted_sentences
            if sentence != reply.sentence
        )
    yield from (join(["  ·", sentence]) for sentence in vote_sentences(answers))


def _conclude_dossier(verdict: DossierVerdict) -> _Report:
    lines = [
        *([verdict.about] if verdict.about else []),
        phrase("command.conclusion", verdict=verdict.headline),
        *(join(["-", line]) for line in verdict.reasons),
        *(phrase("command.skipped", what=line) for line in verdict.skipped),
        *(phrase("command.caveat", what=line) for line in verdict.caveats),
    ]
    return _Report(STATUS[verdict.word], lines)


def _conclude(findings: Findings) -> _Report:
    if first := findings.first_break:
        return _Report(1, [phrase("command.first_failure", what=first.sentence)])
    if findings.intact:
        verdict = UNSIGNED if findings.unsigned else phrase("command.unchanged")
        return _Report(0, [phrase("command.conclusion", verdict=verdict)])
    return _Report(2, [phrase("command.incomplete", why=findings.incomplete_reason)])


def _print_sanitised(*lines: str) -> None:
    """Prints lines without control characters, so that evidence cannot forge the output."""
    for line in lines:
        print("  " + "".join(sign if sign.isprintable() else " " for sign in line))


if __name__ == "__main__":
    sys.exit(main())
