"""Documents from drafting to the officer's findings, between two real installations."""

import json
import shutil
from dataclasses import replace
from itertools import cycle

from server.accounts.messages.queries import messages
from server.accounts.messages.sender import address, link_to
from server.documents.issuing import offline_check, signing
from server.documents.issuing.files import issued_files
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.documents.issuing.reminders import send_due_reminders
from server.documents.issuing.session_documents import load_session_documents
from server.documents.issuing.signature_status import RequiredDocuments, missing_documents
from server.documents.reports.bundle import unpack_report
from server.documents.signatures import queries as signatures_queries
from server.documents.signatures.personal_keys import unlock_personal_key
from server.federation.cell.reports import package_blob
from server.federation.committee.document_check import check_content
from server.federation.queries import receipts
from server.oversight.desk.indexing import Indexer
from server.store.caller import Actor
from server.store.tables.accounts import sign_in
from server.store.tables.people import role
from server.verify.files.enclosed import unzipped
from tests.server.documents.issuing.authorities import CHAIR, NOW, SCRIBE, in_years
from tests.server.documents.issuing.office import (
    ISSUED,
    RECEIVED,
    by_name,
    later,
    people_after_report,
    people_of,
    reported,
    tended,
)
from tests.server.documents.issuing.signing import code, headline, sentences_at
from tests.server.federation.corrections import DOSSIER, corrected
from tests.server.recordings.retention.destruction import ruled
from tests.support.installations import SESSION, meeting_of, ok, review, send_once, signed_post
from tests.support.waiting import until
from voting.signing import PrivateKey


def levels(document) -> list[str]:
    return [finding["level"] for finding in document["versions"][0]["findings"]]


async def test_signed_documents_reach_committee_and_are_resent_after_restore(
    pair, authorities, tmp_path
):
    cell, committee = pair
    authorities.trusted(cell.config.signing.trust_dir, None)  # the cell fetches revocation data
    object.__setattr__(cell.config.signing, "revocation_cache", tmp_path / "revocation-cache")
    officer, data = await committee.officer(), committee.config.data_dir
    await committee.stop()
    shutil.copytree(data, tmp_path / "backup")
    await committee.start()
    chair, _, scribe, member = await reported(cell)
    assert list(by_name(await officer.get(RECEIVED))) == ["minutes", "resolution", "report"]
    ok(await scribe.issue("resolution", plan="Làm 30 m mương."))

    async def asked_after(reports: int, accept: bool) -> None:
        async def heard() -> bool:
            await send_once(cell.services, "review")
            return len(await cell.events("report-reviewed")) == reports

        ok(await review(officer, accept, "[Nghị quyết] Xem lại số mét"))
        await until(heard)

    async def second_is_there() -> bool:
        return len(await cell.events("report-received")) == 2

    async with cell.worker():
        await asked_after(1, accept=False)
        await corrected(cell)
        await until(second_is_there)
    assert (
        "không trả lời riêng ý kiến về “Nghị quyết”"
        in (await officer.get(f"{DOSSIER}/verdict")).text
    )
    export = unzipped((await chair("GET", f"/api/sessions/{SESSION}/export")).content)
    assert unpack_report(export.read("report.zip")).manifest["version"] == 2
    ok(await scribe.issue("resolution", "Nhầm số mét", plan="Làm 300 m mương."))
    assert [v["version"] for v in (await chair.documents())["addendum"]["versions"]] == [2]
    unsigned = (await scribe("GET", f"{ISSUED}/minutes/1.pdf")).content
    signed = await authorities.signs(unsigned, "scribe", certify=True)
    ok(await scribe("POST", f"{ISSUED}/minutes/1/signed", files={"file": signed}))
    assert "biên bản, nghị quyết, báo cáo" in await chair.notices()

    async def finds(ask, text: str = "300 m muong") -> list[str]:
        hits = ok(await ask("POST", "/api/search", json={"text": text}))["hits"]
        return [hit["name"] for hit in hits]

    await Indexer(cell.services).index()
    assert (await finds(chair), await finds(member)) == (["Nghị quyết"], [])
    ok(await chair.sign("minutes"))
    ok(await chair.sign("resolution"))
    assert (await finds(member), await finds(chair, "30 m muong")) == (["Nghị quyết"], [])
    assert code(await chair.sign("minutes")) == "sign_done"
    assert list(await member.documents()) == ["resolution"]
    assert "300 m" in (await member("GET", f"{ISSUED}/resolution/2.html")).text
    assert "30 m" in (await chair("GET", f"{ISSUED}/resolution/1.html")).text

    await committee.stop()
    await tended(cell.services)
    assert "sẽ tự gửi lại" in (await chair.documents())["minutes"]["versions"][0]["error"]
    await committee.start()
    await tended(later(cell, seconds=5))
    await tended(committee.services)
    received = by_name(await officer.get(RECEIVED))
    assert levels(received["resolution"]) == ["note", "ok"]
    assert levels(received["minutes"]) == ["unchecked", "ok"]  # it lacks the cell's roots
    authorities.trusted(committee.config.signing.trust_dir)
    (minutes,) = by_name(await officer.post(f"{RECEIVED}/minutes/1/check"))["minutes"]["versions"]
    first, second, _ = (finding["sentence"] for finding in minutes["findings"])
    assert (SCRIBE in first, "do CA Thử cấp" in first) == (True, True)
    assert (CHAIR in second, "chi bộ cấp, không độc lập" in second) == (True, True)
    assert (await officer.get(f"{minutes['url']}.pdf")).content.startswith(signed)

    async with cell.worker():
        await asked_after(2, accept=True)
        verdict, tasks = await headline(committee, 1)
        assert (verdict.unsigned, tasks) == (False, [])
        verdict, tasks = await headline(committee, 3)
        assert (verdict.unsigned, tasks) == (True, ["missing"])
        assert "ký số của: báo cáo, phần bổ sung" in sentences_at(verdict, "note")
        assert await finds(officer.request) == ["Nghị quyết"]
        await ruled(committee, "false", "signature.server_key")
        ok(await officer.post(f"{RECEIVED}/minutes/1/check"))
        verdict, tasks = await headline(committee, 0)
        refused = [
            f"{name} ký bằng khóa giữ" in sentences_at(verdict, "unchecked")
            for name in (SCRIBE, CHAIR)
        ]
        assert (refused, tasks) == ([False, True], ["unchecked"])
        before, files = (
            ok(await officer.get(DOSSIER)),
            await issued_files(committee.services, SESSION),
        )
    await committee.stop()
    shutil.rmtree(data)
    shutil.copytree(tmp_path / "backup", data)
    await committee.start()
    assert (await officer.get(DOSSIER)).status_code == 404
    await send_once(cell.services, "lost_report", "lost_review", "destruction")
    await tended(cell.services)
    after = ok(await officer.get(DOSSIER))
    for same in ("sha256", "state", "received_at", "receipt_number", "review_note", "corrections"):
        assert after[same] == before[same]
    assert (after["state"], len(after["former"])) == ("accepted", 1)
    assert await issued_files(committee.services, SESSION) == files
    assert (await committee.services.database.read(receipts.format_receipt_number, 3)).startswith(
        "BN 0003/"
    )
    stored = files["resolution-v2.json"], files["resolution-v2.pdf"]
    assert [
        finding.level for finding in offline_check.verify_signed_document(*stored, in_years(40))
    ] == ["note"]
    assert [
        finding.level
        for finding in offline_check.verify_signed_document(stored[0], stored[1] + b" ", NOW)
    ] == ["broken"]
    await officer.aclose()


async def test_invalid_edit_or_sign_request_is_refused_and_documents_are_unchanged(pair):
    cell, _ = pair
    chair, deputy, scribe, member = await people_after_report(pair)
    ok(await scribe.issue("notice", more="Bản đầu"))
    before, notice, write = (
        await chair.documents(),
        f"{ISSUED}/notice",
        cell.services.database.write,
    )
    upload = f"{ISSUED}/minutes/1/signed"
    for wanted, answer in (
        ("sign_order", chair.sign("minutes")),
        ("sign_no_authority", deputy.sign("minutes")),
        ("sign_no_authority", scribe.sign("notice")),
        ("sign_password", scribe.sign("minutes", secret="không phải")),
        ("sign_way", scribe.sign("minutes", way="token")),
        ("issue_changed", scribe.sign("minutes", sha256="0" * 64)),
        ("sign_file", scribe("POST", upload, files={"file": b"PK"})),
        ("sign_other_file", scribe("POST", upload, files={"file": b"%PDF-1.7"})),
        ("issue_not_yours", member("GET", notice)),
        ("not_found", member("GET", f"{notice}/1.pdf")),
        ("not_found", member("GET", f"{ISSUED}/minutes/1.pdf")),
        ("not_found", scribe("PUT", f"{ISSUED}/minutes", json={"revision": 0, "texts": {}})),
        ("issue_changed", chair("PUT", notice, json={"revision": 0, "texts": {"more": "Khác"}})),
        ("issue_place", chair("PUT", notice, json={"revision": 1, "texts": {"votes": "9/9"}})),
        ("issue_long", chair("PUT", notice, json={"revision": 1, "texts": {"subject": "a" * 401}})),
        ("issue_changed", scribe("POST", notice, json={"revision": 1, "version": 1})),
        ("issue_reason", scribe.issue("notice")),
    ):
        assert code(await answer) == wanted
    assert await chair.documents() == before
    await write(lambda conn: conn.execute(role.update().filter_by(id="p01").values(ended_at=NOW)))
    assert code(await chair.sign("notice")) == "sign_no_authority"
    assert by_name(await deputy.issue("notice", "Đổi người ký"))["notice"]["versions"][0]["mine"]
    await write(lambda conn: conn.execute(sign_in.update().values(stepped_up_at=in_years(-1))))
    assert code(await scribe.sign("minutes")) == "step_up_needed"


async def test_signers_get_reminders_and_committee_detects_forged_document_records(pair):
    cell, committee = pair
    chair, _, scribe, member = await people_after_report(pair)
    services = replace(later(cell, hours=13), config=replace(cell.config, demo=True))
    for _ in range(2):
        await send_due_reminders(services)
    assert (await scribe.notices()).count("ký biên bản, nghị quyết. Hạn") == 1
    due = await services.database.read(messages.due, "sms", services.clock(), 9)
    rows = [await services.database.read(messages.lock_session_message, id_) for id_ in due]
    assert sorted(map(address, rows)) == ["0900000101", "0900000103"]
    assert link_to("", rows[0]) == f"/phien/{SESSION}/ky"
    await send_due_reminders(later(cell, days=3))
    assert ("đã quá hạn" in await chair.notices(), await member.notices()) == (True, "")

    ok(await scribe.issue("resolution"))
    files = await issued_files(cell.services, SESSION)
    record, pdf = (
        Record.from_signed_json(files["resolution-v1.json"]),
        files["resolution-v1.pdf"],
    )
    report = unpack_report(await cell.services.blobs.get(package_blob(SESSION)))
    for change, level in (
        ({}, "ok"),
        ({"signers": (replace(record.signers[0], person="p04"),)}, "broken"),
        ({"name": "decision-m1"}, "broken"),
        ({"name": "report"}, "broken"),
        ({"number": 7}, "broken"),
        ({"head": "0" * 64}, "broken"),
        ({"texts": {"plan": "Khác"}}, "unchecked"),
    ):
        assert check_content(record.model_copy(update=change), pdf, report).level == level, change

    def sent(key=cell.services.keys.seal, file=pdf, **change):
        sealed = record.model_copy(update={"signed": 1} | change).signed_json(key)
        return signed_post(cell, committee, "/api/peer/issued", sealed.encode() + b"\n" + file)

    for odd in (sent(PrivateKey.generate()), sent(file=b"x"), sent(name="other"), sent(signed=0)):
        assert code(await odd) == "issued_unusable"
    assert code(await sent(session="s2")) == "issued_before_report"
    ok(await sent())  # said to be signed, and is not
    unchecked = await committee.services.database.read(
        issuing.next_due_for_check, committee.services.clock()
    )
    owed = RequiredDocuments({"resolution": 1}, NOW)
    assert missing_documents(owed, [unchecked]) == ["resolution"]
    await tended(committee.services)
    async with await committee.officer() as officer:
        assert levels(by_name(await officer.get(RECEIVED))["resolution"]) == ["broken"]
    verdict, tasks = await headline(committee, 0)
    assert ("Nghị quyết, bản số 1" in sentences_at(verdict, "broken"), tasks) == (True, ["broken"])


async def test_summons_is_issued_before_session_and_keeps_its_number_when_reissued(cell_side):
    chair, *_ = await people_of(cell_side, meeting_of(cell_side))
    assert list(await chair.documents()) == ["summons"]
    ok(await chair.issue("summons", prepare="Mang theo <b>thẻ</b>"))
    again = by_name(await chair.issue("summons", "Thêm nơi nhận"))["summons"]
    assert (again["number"], len(again["versions"])) == ("Số 01-TB/CB", 2)
    assert "&lt;b&gt;thẻ" in (await chair("GET", f"{ISSUED}/summons/2.html")).text
    sealed = json.loads((await issued_files(cell_side.services, SESSION))["summons-v2.json"])
    assert cell_side.services.keys.seal.public.verify(sealed["record"], sealed["signature"])


async def test_same_password_unlocks_same_signing_key_and_new_password_gets_new_key(cell_side):
    services, actor = cell_side.services, Actor("p01", NOW, str)
    key = await unlock_personal_key(services, actor, CHAIR, "hòa bình 1954")
    assert (
        key.private not in (await services.database.read(signatures_queries.key_of, "p01")).locked
    )
    assert (
        await unlock_personal_key(services, actor, CHAIR, "hoà bình 1954") == key
    )  # another keyboard
    assert (
        await unlock_personal_key(services, actor, CHAIR, "mật khẩu mới")
    ).private != key.private


async def test_worker_renews_expiring_timestamp_or_notifies_administrator(
    pair, authorities, monkeypatch
):
    cell, committee = pair
    await people_after_report(pair)
    config = replace(
        cell.config, signing=replace(cell.config.signing, stamp_url=f"{authorities.url}/tsa")
    )
    authorities.trusted(config.signing.trust_dir)
    folder, services = (
        await load_session_documents(cell.services, SESSION),
        replace(cell.services, config=config),
    )
    report = folder.version("report", "1")
    await signing.sign_version(
        services, Actor("p01", NOW, services.new_id), folder, report, authorities.key("chair")
    )
    async with await cell.officer("administrator") as administrator:
        await tended(later(cell, days=365 * 9.7))  # without a time-stamping authority
        assert "chưa gia hạn được" in (await administrator.get("/api/me/notices")).text
    first, then = (await issued_files(committee.services, SESSION))["report-v1.pdf"], in_years(9.8)
    monkeypatch.setattr(authorities, "now", then)
    monkeypatch.setattr(authorities, "stampers", cycle(["next"]))
    authorities.trusted(config.signing.trust_dir, then)
    for _ in ("stamped", "sent"):
        await tended(replace(services, clock=lambda: then))
    renewed = (await issued_files(committee.services, SESSION))["report-v1.pdf"]
    assert renewed.startswith(first)
    assert [pdf.count(b"/DocTimeStamp") for pdf in (first, renewed)] == [1, 2]
