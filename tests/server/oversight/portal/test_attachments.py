"""Detecting false documents and logs that were signed with the cell's genuine key."""

import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from sqlalchemy import update

from server.base.keys import Keyring
from server.base.texts import in_wording
from server.documents.issuing.kinds import fold_history
from server.documents.reports.bundle import (
    LOG,
    ReportPackage,
    build_signed_report,
    pack_report,
    report_contents,
    unpack_report,
)
from server.oversight.verdict.documents import check_documents_against_log
from server.session.log.chain import Entry
from server.session.log.events import LAW
from server.session.log.received import parse_log_entries
from server.session.minutes.minutes import report_document
from server.store.tables.oversight import followed_header
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.documents.issuing.samples import OTHER_LAYOUT, set_otherwise
from tests.server.oversight.portal.resealing import Files, resealed, reworded
from tests.support.countersigning import say, told
from tests.support.evidence import forged
from tests.support.installations import SESSION, Pair, as_it_ran, ok, signed_post
from tests.support.meeting import Meeting, convened
from tests.support.recorded_report import held, recorded, without_end
from tests.support.reported import rechecked_verdict, sentences
from tests.support.snapshots import from_snapshot
from voting.signing import PrivateKey, canonical_bytes

pytestmark = pytest.mark.slow


def with_conclusion(law: int = LAW) -> Meeting:
    m = Meeting(replace(convened(), law=law)).gather().open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1", conclusion="Nhất trí.")
    return m.item("i2").voted(p01="approve", p02="approve", p03="approve").to_close()


def set_by_another_version(files: Files) -> Files:
    document = report_document(fold_history(parse_log_entries(files[LOG])).ended)
    return {"report.pdf": set_otherwise(document, OTHER_LAYOUT)}


def emptied(files: Files) -> Files:
    """Returns the log with the item conclusions' content erased and the hash chain intact."""
    rows = [json.loads(line) for line in files[LOG].splitlines()]
    gone = {"salt": "", "body": ""}
    rows = [row | gone if row["type"] == "item-finished" else row for row in rows]
    return {LOG: b"".join(canonical_bytes(row) + b"\n" for row in rows)}


@pytest.mark.parametrize(
    ("forge", "level", "sentence"),
    [
        (reworded(".json"), "broken", "“Giao đất cho ông A.”, còn nhật ký cho ra “Nhất trí.”"),
        (reworded(".html"), "unchecked", "Giao đất cho ông A.””, còn nhật ký cho ra “"),
        (lambda files: {"minutes.pdf": files["report.pdf"]}, "unchecked", "minutes.pdf"),
        (set_by_another_version, "ok", "lời văn trên các trang đúng"),
        (emptied, "broken", "bị bỏ trước khi niêm phong"),
        (lambda _: {}, "ok", "đúng như lập lại từ nhật ký"),
    ],
)
def test_report_documents_that_contradict_log_are_flagged(
    forge: Callable[[Files], Files], level: str, sentence: str
) -> None:
    key = PrivateKey.generate()
    package = build_signed_report(SESSION, with_conclusion().entries, key)
    package = resealed(package, forge(package.files), key)
    findings = list(
        check_documents_against_log(package, read_log(package.files[LOG].splitlines(), Findings()))
    )
    assert {finding.level for finding in findings} == {level}, findings
    assert sentence in findings[0].sentence


@pytest.mark.parametrize(("law", "levels"), [(0, ["ok"]), (1, ["unchecked"] * 4)])
def test_old_report_wording_verifies_only_for_sessions_under_first_law_version(
    law: int, levels: list[str]
) -> None:
    entries = with_conclusion(law).entries
    with in_wording(0):
        manifest, files = report_contents(SESSION, entries)
    assert files["report.html"] != report_contents(SESSION, entries)[1]["report.html"]
    log = read_log(files[LOG].splitlines(), Findings())
    findings = check_documents_against_log(ReportPackage(manifest, files, "", ""), log)
    assert [finding.level for finding in findings] == levels


async def test_truncated_log_and_withheld_recording_end_are_flagged(pair: Pair):
    """The report's log matches what the committee got live, except for the last entry."""
    cell_side, committee = pair
    m = recorded(cell_side)
    await cell_side.hold(m)
    body = told(m, 0)
    kept = [key for key in body.keys if "segments" not in key.body]  # not the recording's end
    ok(await say(cell_side, committee, body.model_copy(update={"keys": kept})))
    await as_it_ran(committee, m)
    without_end(cell_side.config.recording_dir / SESSION)
    key = Keyring.open(cell_side.config.keys_dir).seal
    package = build_signed_report(SESSION, m.entries, key)
    lines = package.files[LOG].splitlines(keepends=True)[:-1]
    head = {"seq": len(lines), "hash": json.loads(lines[-1])["hash"]}
    package = resealed(package, {LOG: b"".join(lines)}, key, head=head)
    data = pack_report(package, key.public.spki)
    assert unpack_report(data).sha256 == package.sha256
    ok(await signed_post(cell_side, committee, "/api/peer/reports", data))
    verdict = await rechecked_verdict(committee)
    assert "không có dòng kết thúc" in sentences(verdict, "broken")
    assert "chỉ đối chiếu được với bản kê nhận lúc" in sentences(verdict, "unchecked")

    # Nobody withheld what a committee of the first version never asked for.
    earlier = update(followed_header).values(told_at=None)
    await committee.services.database.write(lambda conn: conn.execute(earlier).rowcount)
    verdict = await rechecked_verdict(committee)
    assert "chỉ đối chiếu được với bản kê nhận lúc" in sentences(verdict, "note")


async def test_verdict_recovers_when_missing_recording_file_returns(pair: Pair):
    await from_snapshot(pair, held)
    path = pair[0].config.recording_dir / SESSION / "segments/TR_mic4-00000.webm"
    data = path.read_bytes()
    path.unlink()
    assert "Thiếu 1 tệp" in sentences(await rechecked_verdict(pair[1]), "broken")
    path.write_bytes(data)
    verdict = await rechecked_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)


@pytest.mark.parametrize("text", ["Nhất trí.", "Tập trung thực hiện nghị quyết."])
def test_conclusion_missing_from_minutes_read_aloud_is_flagged(text: str) -> None:
    """The whole log is rewritten, except for the minutes as they were read aloud."""

    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type in ("item-finished", "concluded"):
            data.update({key: "Giao đất." for key, value in data.items() if value == text})
        return True

    package = build_signed_report(
        SESSION, forged(with_conclusion().entries, change), PrivateKey.generate()
    )
    log = read_log(package.files[LOG].split(b"\n")[:-1], Findings())
    [finding] = [row for row in check_documents_against_log(package, log) if row.level != "ok"]
    assert "đã đọc tại buổi họp không có kết luận “Giao đất.”" in finding.sentence
