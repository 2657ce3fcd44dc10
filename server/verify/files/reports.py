"""Verifies the sealed report: its signature, its files, its figures against a recount."""

import io
import zipfile
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.files.documents import agreed_minutes, wording_faults
from server.verify.findings import Findings
from server.verify.log.session import ENDS, RecomputedSession
from server.verify.source import LOG, Source, Unreadable, ZipSource, read_json
from voting.errors import VotingError
from voting.signing import PublicKey, statement_hash

MANIFEST, SIGNATURE = "manifest.json", "signature.json"
PACKAGE = "report.zip"


def check_report(
    source: Source,
    log: Sequence[VerifiedEntry],
    account: RecomputedSession | None,
    findings: Findings,
    later: Collection[str] = (),
    words: bool = False,
) -> None:
    """Verifies the sealed report, if there is one: `report.zip`, or the source itself.

    `later` are the ids of valid successors of the convening's key. With `words`, also checks that
    the documents quote the log; a caller that renders them again need not.
    """
    if PACKAGE in source.names():
        try:
            with zipfile.ZipFile(io.BytesIO(source.read(PACKAGE))) as file:
                _check(ZipSource(file), log, account, findings, later, words)
        except (zipfile.BadZipFile, ValueError, KeyError):
            findings.broken("Báo cáo đã niêm phong bị hỏng, không mở được.")
    elif SIGNATURE in source.names():
        _check(source, log, account, findings, later, words)
    elif any(entry.type == "report-sealed" for entry in log):
        missing = "Bản xuất không kèm báo cáo đã niêm phong mà nhật ký có nêu."
        findings.note(missing) if source.names() == [LOG] else findings.unchecked(missing)


def sealed_seq(source: Source) -> int:
    """Returns the last log entry number that `report.zip` covers; 0 if it is unreadable."""
    try:
        with zipfile.ZipFile(io.BytesIO(source.read(PACKAGE))) as file:
            manifest = read_json(ZipSource(file), MANIFEST)
    except (zipfile.BadZipFile, ValueError, KeyError, Unreadable):
        return 0
    return int(manifest["head"]["seq"]) if manifest else 0


def _check(
    source: Source,
    log: Sequence[VerifiedEntry],
    account: RecomputedSession | None,
    findings: Findings,
    later: Collection[str],
    words: bool,
) -> None:
    try:
        manifest, seal = read_json(source, MANIFEST), read_json(source, SIGNATURE)
    except Unreadable as error:
        findings.broken(f"Báo cáo đã niêm phong: {error}")
        return
    if manifest is None or seal is None:
        findings.broken("Báo cáo thiếu bản kê hoặc mã niêm phong.")
        return
    faults = _seal_faults(manifest, seal, account, later)
    if not faults:
        faults = _file_faults(source, manifest)
    if not faults:
        faults = _log_faults(manifest, log)
    if not faults and account is not None:
        faults = _figure_faults(manifest, account)
        if faults and account.erased:
            for fault in faults:
                findings.erased(f"Nội dung dòng {account.erased} đã hủy: {fault}")
            return
    findings.add_result(faults, "Báo cáo còn nguyên niêm phong, số liệu khớp với nhật ký.")
    if words and account is not None and not faults:
        agreed = ", nguyên văn bản đã đọc và thông qua" if agreed_minutes(log) else ""
        findings.add_result(
            wording_faults(source, log, account.minutes_hash),
            "Biên bản và báo cáo có đủ kết luận, ý kiến, kết quả và họ tên như nhật ký ghi"
            f"{agreed}; mục này không so lời văn của bản PDF.",
        )


def _seal_faults(
    manifest: Mapping[str, Any],
    seal: Mapping[str, Any],
    account: RecomputedSession | None,
    later: Collection[str],
) -> list[str]:
    try:
        key = PublicKey.from_text(seal["spki"])
    except VotingError:
        return ["Báo cáo không có khóa niêm phong dùng được."]
    if account is not None and key.key_id not in (account.seal_key, *later):
        return ["Báo cáo được niêm phong bằng khóa khác với khóa ghi khi triệu tập."]
    if not key.verify(manifest, seal["signature"]):
        return ["Chữ ký niêm phong của báo cáo không đúng: bản kê của báo cáo bị sửa."]
    return []


def _file_faults(source: Source, manifest: Mapping[str, Any]) -> list[str]:
    listed = {file["name"]: file["sha256"] for file in manifest["files"]}
    names = set(source.names()) - {MANIFEST, SIGNATURE}
    faults = [f"Báo cáo thiếu tệp {name}." for name in sorted(set(listed) - names)]
    faults += [f"Báo cáo có thêm tệp {name} ngoài bản kê." for name in sorted(names - set(listed))]
    return faults + [
        f"Tệp {name} của báo cáo bị sửa."
        for name, digest in sorted(listed.items())
        if name in names and source.sha256(name) != digest
    ]


def _log_faults(manifest: Mapping[str, Any], log: Sequence[VerifiedEntry]) -> list[str]:
    seq, head = manifest["head"]["seq"], manifest["head"]["hash"]
    if not 1 <= seq <= len(log) or log[seq - 1].hash != head:
        return ["Báo cáo lập từ một nhật ký khác với nhật ký này."]
    if all(entry.type not in ENDS for entry in log[:seq]):
        return ["Báo cáo lập từ nhật ký bị cắt: không có dòng kết thúc buổi họp."]
    addenda = [entry for entry in log[:seq] if entry.type == "report-corrected"]
    last = (addenda[-1].data or {}) if addenda else {}
    claimed = (manifest.get("version", 1), manifest.get("corrects", ""))
    if addenda and addenda[-1].data is None:  # destroyed: only their number is left
        last = {"version": 1 + len(addenda), "corrects": claimed[1]}
    if claimed != (last.get("version", 1), last.get("corrects", "")):
        return ["Số bản của báo cáo không khớp với các lần bổ sung trong nhật ký."]
    # A corrected report holds the entries that sealed the ones before; its own come after its head.
    report_entries = [entry for entry in log[seq:] if entry.type == "report-sealed" and entry.data]
    digest = statement_hash(manifest)
    received = [entry for entry in log[seq:] if entry.type == "report-received" and entry.data]
    if received and all((entry.data or {})["sha256"] != digest for entry in received):
        return [f"Biên nhận ở dòng {received[-1].seq} là của một báo cáo khác."]
    if report_entries and all((entry.data or {})["sha256"] != digest for entry in report_entries):
        return [
            f"Báo cáo này không phải bản đã niêm phong ở dòng {report_entries[-1].seq} của nhật ký."
        ]
    return []


def _figure_faults(manifest: Mapping[str, Any], account: RecomputedSession) -> list[str]:
    faults = [
        f"Báo cáo ghi {name} là {number}, tính lại từ nhật ký là {account.counts[name]}."
        for name, number in manifest["counts"].items()
        if account.counts.get(name) != number
    ]
    claimed = {vote["motion"]: vote["sentence"] for vote in manifest["votes"] if vote["sentence"]}
    if claimed != dict(account.sentences):
        faults.append("Kết quả biểu quyết trong báo cáo khác với kiểm lại từng phiếu.")
    if manifest["minutes_read"] != account.minutes_hash:
        faults.append("Biên bản trong báo cáo không phải bản đã đọc.")
    return faults
