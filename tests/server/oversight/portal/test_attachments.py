"""Whoever has the cell's seal puts it under papers and logs that are not what happened."""

import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from sqlalchemy import update

from server.base.keys import Keyring
from server.base.texts import in_wording
from server.documents.issuing.kinds import fold_history
from server.documents.issuing.log_check import parse_log_entries
from server.documents.reports.bundle import (
    LOG,
    ReportPackage,
    build_signed_report,
    pack_report,
    report_contents,
    unpack_report,
)
from server.documents.reports.report import report_document
from server.oversight.verdict.documents import check_documents_against_log
from server.session.log.chain import Entry
from server.session.log.events import LAW
from server.store.tables.federation import followed_header
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.documents.issuing.samples import OTHER_LAYOUT, set_otherwise
from tests.server.oversight.portal.resealing import Files, resealed, reworded
from tests.support.evidence import forged
from tests.support.installations import SESSION, Pair, as_it_ran, ok, signed_post
from tests.support.meeting import Meeting, convened
from tests.support.recorded_report import held, recorded, without_end
from tests.support.reported import get_verdict, sentences
from tests.support.witness import say, told
from voting.signing import PrivateKey, canonical_bytes


def with_conclusion(law: int = LAW) -> Meeting:
    m = Meeting(replace(convened(), law=law)).gather().open().roll_call().to_items().item("i1")
    m.give("p01", "finish-item", item="i1", conclusion="Nhất trí.")
    return m.item("i2").voted(p01="approve", p02="approve", p03="approve").to_close()


def set_by_another_version(files: Files) -> Files:
    document = report_document(fold_history(parse_log_entries(files[LOG])).ended)
    return {"report.pdf": set_otherwise(document, OTHER_LAYOUT)}


def emptied(files: Files) -> Files:
    """The conclusion's line stays in the chain, without what it said."""
    rows = [json.loads(line) for line in files[LOG].splitlines()]
    gone = {"salt": "", "body": ""}
    rows = [row | gone if row["type"] == "item-finished" else row for row in rows]
    return {LOG: b"".join(canonical_bytes(row) + b"\n" for row in rows)}


@pytest.mark.parametrize(
    ("forge", "level", "sentence"),
    [
        (reworded(".json"), "broken", "“Giao đất cho ông A.”, còn nhật ký cho ra “Nhất trí.”"),
        (reworded(".html"), "unchecked", "Giao đất cho ông A.”, còn nhật ký cho ra “"),
        (lambda files: {"minutes.pdf": files["report.pdf"]}, "unchecked", "minutes.pdf"),
        (set_by_another_version, "ok", "lời văn trên các trang đúng"),
        (emptied, "broken", "bị bỏ trước khi niêm phong"),
        (lambda _: {}, "ok", "đúng như lập lại từ nhật ký"),
    ],
)
def test_papers_that_say_something_else_than_the_log_are_named(
    forge: Callable[[Files], Files], level: str, sentence: str
) -> None:
    key = PrivateKey.generate()
    package = build_signed_report(SESSION, with_conclusion().entries, key)
    package = resealed(package, forge(package.files), key)
    found = list(
        check_documents_against_log(package, read_log(package.files[LOG].splitlines(), Findings()))
    )
    assert {one.level for one in found} == {level}, found
    assert sentence in found[0].sentence


@pytest.mark.parametrize(("law", "levels"), [(0, ["ok"]), (1, ["unchecked"] * 4)])
def test_only_a_session_of_the_first_release_may_have_its_wording(
    law: int, levels: list[str]
) -> None:
    entries = with_conclusion(law).entries
    with in_wording(0):
        manifest, files = report_contents(SESSION, entries)
    assert files["report.html"] != report_contents(SESSION, entries)[1]["report.html"]
    log = read_log(files[LOG].splitlines(), Findings())
    found = check_documents_against_log(ReportPackage(manifest, files, "", ""), log)
    assert [one.level for one in found] == levels


async def test_a_log_without_its_end_and_a_recording_whose_end_is_withheld(pair: Pair):
    """All but the last line agrees with what came here in the session."""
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
    verdict = await get_verdict(committee)
    assert "không có dòng kết thúc" in sentences(verdict, "broken")
    assert "chỉ đối chiếu được với bản kê nhận lúc" in sentences(verdict, "unchecked")

    # Nobody withheld what a committee of the first version never asked for.
    earlier = update(followed_header).values(told_at=None)
    await committee.services.database.write(lambda conn: conn.execute(earlier).rowcount)
    verdict = await get_verdict(committee)
    assert "chỉ đối chiếu được với bản kê nhận lúc" in sentences(verdict, "note")


async def test_a_file_that_was_away_is_asked_for_again(pair: Pair):
    """A disk that was not there accuses nobody once it is back."""
    await held(pair)
    path = pair[0].config.recording_dir / SESSION / "segments/TR_mic4-00000.webm"
    data = path.read_bytes()
    path.unlink()
    assert "Thiếu 1 tệp" in sentences(await get_verdict(pair[1]), "broken")
    path.write_bytes(data)
    verdict = await get_verdict(pair[1])
    assert verdict["intact"], sentences(verdict)


@pytest.mark.parametrize("said", ["Nhất trí.", "Tập trung thực hiện nghị quyết."])
def test_a_conclusion_that_was_not_read_to_the_cell_is_named(said: str) -> None:
    """The whole log is written anew, but for the minutes as they were read out."""

    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type in ("item-finished", "concluded"):
            data.update({key: "Giao đất." for key, value in data.items() if value == said})
        return True

    package = build_signed_report(
        SESSION, forged(with_conclusion().entries, change), PrivateKey.generate()
    )
    log = read_log(package.files[LOG].split(b"\n")[:-1], Findings())
    [found] = [one for one in check_documents_against_log(package, log) if one.level != "ok"]
    assert "đã đọc trước chi bộ không có kết luận “Giao đất.”" in found.sentence
