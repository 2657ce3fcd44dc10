"""`chibo verify`: verifies a dossier or an export and names the first broken link.

It recomputes the evidence from its own content and needs no installation and no
network: only the standard library, `cryptography`, PyNaCl and `voting`.
"""

import argparse
import sys
from collections.abc import Collection, Sequence
from pathlib import Path

from server.verify.answers import Answer, Answers
from server.verify.files.bag import DECLARATION, find_bags
from server.verify.files.dossier import DossierVerdict, Means, check_dossier, unknown_verdict
from server.verify.files.enclosed import SignatureVerifier
from server.verify.files.export import Judge, answers_of, check_export
from server.verify.findings import Finding, Findings
from server.verify.source import DAMAGE, LOG, Unreadable, ZipSource, open_source
from server.verify.verdict.answering import QUESTIONS, vote_sentences

UNSIGNED = "nhật ký tự khớp, nhưng không kèm chữ ký nào trên dòng cuối."
UNOPENED = "Không mở được tệp: có thể tải chưa xong. Mời đồng chí tải lại hồ sơ."
STATUS = {"complete": 0, "gaps": 0, "altered": 1, "destroyed": 2, "unknown": 2}


def verify(path: Path, judge: Judge | None = None) -> Findings:
    """Runs every check on the evidence at a path: a folder, a ZIP file or a bare log.

    `judge` replays an intact log under the rules of procedure, which this package does not know.
    """
    findings, evidence = Findings(), None
    try:
        with open_source(path) as source:
            evidence = check_export(source, findings)
            if judge is not None and not findings.first_break:
                findings.found += judge(source.read(LOG))
    except Unreadable as error:
        findings.broken(str(error))
    except (ValueError, KeyError, TypeError, OSError, *DAMAGE) as error:
        findings.broken(f"Bản xuất không đúng mẫu: {type(error).__name__}.")
    unsigned = [Finding("unchecked", UNSIGNED.capitalize())] if findings.unsigned else []
    findings.answers = answers_of(evidence, [*findings.found, *unsigned])
    return findings


def verify_dossier(path: Path, means: Means) -> DossierVerdict | None:
    """Verifies the dossier in a ZIP file or folder; None if the path holds no dossier."""
    why = UNOPENED
    try:
        with open_source(path) as source:
            if find_bags(source):
                obstacle = source.obstacle() if isinstance(source, ZipSource) else ""
                return unknown_verdict(obstacle) if obstacle else check_dossier(source, means)
    except Unreadable as error:
        why = f"{error} Mời đồng chí xin lại hồ sơ ở nơi lập."
    except (OSError, ValueError, *DAMAGE):
        pass
    return unknown_verdict(why) if _begins_as_dossier(path) else None


def _begins_as_dossier(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            return DECLARATION.encode() in file.read(200)
    except OSError:
        return path.is_dir() and DECLARATION in (file.name for file in path.glob("*"))


def main(
    arguments: Sequence[str] | None = None,
    judge: Judge | None = None,
    signatures: SignatureVerifier | None = None,
) -> int:
    """Runs `chibo verify`. Returns 0 if intact, 1 if broken, 2 if not all could be checked."""
    parser = argparse.ArgumentParser(
        prog="chibo verify", description="Kiểm tra độc lập hồ sơ hoặc bản xuất của buổi họp."
    )
    parser.add_argument("paths", nargs="+", type=Path, help="thư mục, tệp .zip hoặc log.jsonl")
    parser.add_argument("--known", action="append", default=[], metavar="MÃ")
    options, statuses = parser.parse_args(arguments), set[int]()
    for path in options.paths:
        verdict = verify_dossier(path, Means(judge, signatures, options.known))
        findings = verdict.findings if verdict else verify(path, judge)
        if options.known and not verdict:
            findings.unchecked("Đây không phải hồ sơ lưu trữ nên các mã của --known không được so.")
        print(f"{path}:")
        _print_sanitised(*map(str, findings.found))
        if answers := verdict.answers if verdict else findings.answers:
            _print_answers(answers, {finding.sentence for finding in findings.found})
        statuses.add(_conclude_dossier(verdict) if verdict else _conclude(findings))
    return 1 if 1 in statuses else max(statuses)


def _print_answers(answers: Answers, printed: Collection[str]) -> None:
    """Prints whether the session was lawful, unaltered and confirmed, with any new reasons."""
    for topic, question in QUESTIONS.items():
        reply: Answer = getattr(answers, topic)
        _print_sanitised(f"{question} {reply.headline}. {reply.sentence}")
        rest = (ground.sentence for ground in reply.grounds if ground.sentence not in printed)
        _print_sanitised(*(f"  · {sentence}" for sentence in rest if sentence != reply.sentence))
    _print_sanitised(*(f"  · {sentence}" for sentence in vote_sentences(answers)))


def _conclude_dossier(verdict: DossierVerdict) -> int:
    if verdict.about:
        _print_sanitised(verdict.about)
    _print_sanitised(f"Kết luận: {verdict.headline}.", *(f"- {line}" for line in verdict.reasons))
    _print_sanitised(*(f"Không kiểm: {line}" for line in verdict.skipped))
    _print_sanitised(*(f"Lưu ý: {line}" for line in verdict.caveats))
    return STATUS[verdict.word]


def _conclude(findings: Findings) -> int:
    if first := findings.first_break:
        _print_sanitised(f"Chỗ sai đầu tiên: {first.sentence}")
        return 1
    if findings.intact:
        _print_sanitised(f"Kết luận: {UNSIGNED if findings.unsigned else 'nguyên vẹn.'}")
        return 0
    _print_sanitised(f"Kết luận: {findings.incomplete_reason}; không thấy chỗ sai.")
    return 2


def _print_sanitised(*lines: str) -> None:
    """Prints lines without control characters, so that evidence cannot forge the output."""
    for line in lines:
        print("  " + "".join(sign if sign.isprintable() else " " for sign in line))


if __name__ == "__main__":
    sys.exit(main())
