"""Drafting and signing a monthly summary, and sending it to the higher committee."""

import io
import json
from datetime import date
from typing import Any

import docx
import pytest

from server.federation.protocol.client import CHUNK_BYTES
from server.oversight.monthly_summaries import views
from server.oversight.monthly_summaries.record import SummaryRecord, blob_name, seal, sha256_of
from server.oversight.monthly_summaries.tables import monthly_summary
from server.store.archive import stored_files
from server.store.database import Connection
from server.store.tables.access import cell_officer
from server.store.tables.accounts import sign_in
from tests.server.documents.issuing.authorities import SCRIBE, authorities
from tests.server.oversight.monthly_summaries.pdf_text import text_of
from tests.server.oversight.monthly_summaries.reports import (
    ABSENT,
    LONG_AGO,
    MONTH,
    PEER,
    add_body,
    add_cell,
    month_url,
    officer_of,
    report,
    sheet_of,
    sign,
)
from tests.support.installations import Installation, ok, pair_committees, send_once, signed_post
from tests.support.peers import committee, province
from tests.support.waiting import until
from voting.signing import PrivateKey

__all__ = ["authorities", "committee", "province"]
WORDS = "Các chi bộ họp đều; cần chú ý #bản *xa*."


def two_cells(conn: Connection, body_id: str = "") -> None:
    for cell in "ab":
        add_cell(conn, cell, body_id)
    report(conn, "a", "2025-03-03", 17, petitions=(f"Làm đường đến nhà ông {ABSENT}",))


def code(answer: Any) -> str:
    assert answer.is_error, answer.text
    return answer.json()["code"]


async def test_summary_is_signed_only_as_last_previewed_then_visible_to_parent_body(
    committee: Installation,
):
    write, root = committee.services.database.write, committee.services.keys.installation_id
    await write(add_body, "base", root, "base")
    await write(two_cells, "base")
    officer, other = [await officer_of(committee, "base", name) for name in ("Lò Thị Mai", "Vì An")]
    above, url = await officer_of(committee), month_url("base")

    first = ok(await officer.get(f"{url}/draft"))
    edit = {"revision": first["revision"], "text": first["text"] | {"assessment": WORDS}}
    ok(await other.put(f"{url}/draft", json=edit))
    assert code(await officer.put(f"{url}/draft", json=edit)) == "stale_revision"
    assert (await officer.put(f"{url}/draft", json=edit | {"figures": {}})).status_code == 400
    assert code(await sign(officer, url, sha256=first["sha256"])) == "summary_changed"
    seen = ok(await officer.get(f"{url}/draft"))["sha256"]
    await write(report, "b", "2025-03-04")
    assert code(await sign(officer, url, sha256=seen)) == "summary_changed"
    assert code(await sign(officer, url, secret="sai")) == "sign_password"
    assert (await above.get(f"{url}/draft")).status_code == 403
    assert code(await officer.get(month_url("base", "2099-01"))) == "period_unknown"
    seen = ok(await officer.get(f"{url}/draft"))["sha256"]
    shown = (await officer.get(f"{url}/draft/{seen}.pdf")).content

    ok(await sign(officer, url))
    assert code(await sign(officer, url)) == "summary_unchanged"
    (row,) = ok(await above.get(month_url(root)))["bodies"]
    assert (row["summary_number"], row["owed_month"]) == ("01-BC/ĐU", "")
    (signed,) = ok(await above.get(url))["summaries"]
    path = f"/api/officer/bodies/base/summaries/{signed['id']}"
    pdf = (await above.get(f"{path}.pdf")).content
    assert pdf.startswith(shown)
    assert "Lò Thị Mai" in signed["findings"][0]["sentence"]
    assert signed["findings"][0]["sentence"].count("máy chủ của cấp ủy") == 2
    for words in ("Số 01-BC/ĐU", "Kính gửi: Đảng ủy xã Thử", "2/2 chi bộ", "35/40", WORDS):
        assert words in text_of(pdf)
    assert (await officer.get(path.replace("base", root) + ".pdf")).status_code == 404

    april = month_url("base", "2025-04")
    draft = ok(await officer.get(f"{april}/draft"))
    assert draft["text"]["number"] == "02-BC/ĐU"
    ok(await officer.put(f"{april}/draft", json={"text": draft["text"] | {"number": "01-BC/ĐU"}}))
    assert code(await sign(officer, april)) == "summary_number_taken"
    await write(lambda conn: conn.execute(sign_in.update().values(stepped_up_at=LONG_AGO)))
    assert code(await sign(officer, april)) == "step_up_needed"

    name = blob_name(signed["id"], "pdf")
    assert await committee.services.database.read(stored_files.known, [name])
    await committee.services.blobs.put(name, shown)
    assert code(await above.get(f"{path}.pdf")) == "issued_missing"


async def test_other_officers_cell_is_counted_but_its_sessions_hidden(committee: Installation):
    write, root = committee.services.database.write, committee.services.keys.installation_id
    await write(two_cells)
    officer, other = await officer_of(committee), await officer_of(committee)
    follows = {"account_id": ok(await other.get("/api/me"))["account_id"], "assigned_at": LONG_AGO}
    await write(
        lambda conn: conn.execute(
            cell_officer.insert().values(**follows, peer_id=PEER, cell_id="a")
        )
    )

    shown = ok(await officer.get(month_url(root)))
    assert shown["counts"]["attended"] == 17
    assert [(row["sessions"], row["withheld"]) for row in shown["cells"]] == [([], 0), ([], 1)]
    assert ok(await officer.get(f"{month_url(root)}/figures/roads"))["cells"] == []
    topics = "/api/officer/sessions/a-2025-03-03/topics"
    assert (await officer.get(topics)).status_code == 403
    assert ok(await other.get(topics))["petitions"][0]["keywords"] == ["đường"]
    assert (await other.post(topics, json={"petition": "x", "topic": "land"})).status_code == 404
    ok(await other.post(topics, json={"petition": "k0", "topic": "land"}))
    assert len(ok(await other.get(f"{month_url(root)}/figures/land"))["cells"]) == 1


async def test_monthly_summary_and_its_correction_reach_province(
    committee: Installation, province: Installation
):
    database, own = committee.services.database, committee.services.keys.installation_id
    await database.write(two_cells)
    officer, above = await officer_of(committee), await officer_of(province, name="Cà Văn Tỉnh")
    url, top = month_url(own), month_url(province.services.keys.installation_id)
    commune = await pair_committees(committee, province)
    (row,) = ok(await above.get(top))["bodies"]
    assert (row["counts"]["bodies_missing"], row["owed_month"]) == (1, MONTH)
    assert code(await above.get(f"{month_url(commune)}/draft")) == "body_of_others"

    ok(await sign(officer, url))
    assert ok(await officer.get(url))["summaries"][0]["delivery"] == "waiting"
    await send_once(committee.services, "summary")
    (sent,) = ok(await officer.get(url))["summaries"]
    arrived = ok(await above.get(month_url(commune)))
    assert (sent["delivery"], sent["received_at"]) == (
        "arrived",
        arrived["summaries"][0]["received_at"],
    )
    assert [row["level"] for row in arrived["summaries"][0]["findings"]] == ["note"]
    assert "chi bộ" not in arrived["summaries"][0]["findings"][0]["sentence"]
    assert [(row["progress"], row["remote"]) for row in arrived["cells"]] == [
        ("silent", True),
        ("met", True),
    ]
    path = f"/api/officer/bodies/{commune}/summaries/{sent['id']}"
    sealed, pdf, word = [
        (await above.get(f"{path}.{form}")).content for form in ("json", "pdf", "docx")
    ]
    assert ABSENT not in json.loads(sealed)["body"] + text_of(pdf)
    assert any("17/20" in para.text for para in docx.Document(io.BytesIO(word)).paragraphs)
    await refuses_forgeries(committee, province, sealed, pdf)

    me = ok(await officer.get("/api/me"))["account_id"]
    assert await database.read(views.due_summaries, me, date(2025, 4, 10)) == []
    await database.write(report, "b", "2025-03-30", 20)
    assert (await database.read(views.due_summaries, me, date(2025, 4, 10)))[0].correction
    assert ok(await above.get(top))["counts"]["met"] == 1
    ok(await sign(officer, url))
    await province.services.database.write(lambda conn: conn.execute(monthly_summary.delete()))
    await send_once(committee.services, "summary")

    both = ok(await above.get(month_url(commune)))["summaries"]
    assert [(row["number"], row["version"]) for row in both] == [("01-BC/ĐU", 2), ("01-BC/ĐU", 1)]
    assert (await above.get(f"{path}.pdf")).content == pdf
    draft = ok(await above.get(f"{top}/draft"))
    sheet = (await above.get(f"{top}/draft/{draft['sha256']}.xlsx")).content
    sums = sheet_of(sheet, "Tổng hợp")[0]
    assert (sums["Báo cáo số"], sums["Đã họp và báo cáo"], sums["Có mặt"]) == ("01-BC/TU", 2, 37)
    assert [row["Chi bộ"] for row in sheet_of(sheet, "Buổi họp")] == ["Chi bộ a", "Chi bộ b"]


async def test_province_accepts_sessions_that_met_in_the_adjacent_months(
    committee: Installation, province: Installation
):
    def early_and_late(conn: Connection) -> None:
        for cell, day in (("a", "2025-02-27"), ("b", "2025-04-02")):
            add_cell(conn, cell)
            report(conn, cell, day, month=MONTH)

    await committee.services.database.write(early_and_late)
    commune = await pair_committees(committee, province)
    ok(await sign(await officer_of(committee), month_url(committee.services.keys.installation_id)))
    await send_once(committee.services, "summary")
    above = await officer_of(province)
    arrived = ok(await above.get(month_url(commune)))
    assert (len(arrived["summaries"]), arrived["counts"]["met"]) == (1, 2)


async def refuses_forgeries(lower: Installation, upper: Installation, sealed: bytes, pdf: bytes):
    async def post(change, file: bytes = pdf, key: PrivateKey = lower.services.keys.seal):
        record = json.loads(json.loads(sealed)["body"]) | {"pdf_sha256": sha256_of(file)}
        change(record["content"])
        envelope = seal(SummaryRecord(**record), key).model_dump_json().encode()
        return await signed_post(lower, upper, "/api/peer/summaries", envelope + b"\n" + file)

    def nothing(_: dict) -> None:
        pass

    first, again = ok(await post(nothing)), ok(await post(nothing))
    assert first["received_at"] == again["received_at"]
    assert code(await post(lambda data: data.update(body_id="another"))) == "summary_of_another"
    for refused in (
        await post(nothing, key=PrivateKey.generate()),
        await post(lambda data: data["figures"]["counts"].update(met=2)),
        await post(lambda data: data.update(month="2024-11")),
        await post(lambda data: data.update(signer="Người Khác")),
        await signed_post(lower, upper, "/api/peer/summaries", sealed + b"\n" + pdf + b" "),
        await signed_post(lower, upper, "/api/peer/summaries", b"{}"),
    ):
        assert code(refused) == "summary_unusable"


@pytest.mark.slow(slice=11)
async def test_summary_delivery_is_retried_and_mismatched_pdf_is_flagged(
    committee: Installation, province: Installation
):
    own = committee.services.keys.installation_id
    await committee.services.database.write(two_cells)
    officer, url = await officer_of(committee), month_url(own)
    ok(await sign(officer, url))
    assert ok(await officer.get(url))["summaries"][0]["delivery"] == "kept"
    commune = await pair_committees(committee, province)
    await province.stop()
    await send_once(committee.services, "summary")
    (waiting,) = ok(await officer.get(url))["summaries"]
    assert "chưa trả lời" in waiting["waits_because"]
    await province.start()
    async with committee.worker():

        async def arrived() -> bool:
            return ok(await officer.get(url))["summaries"][0]["delivery"] == "arrived"

        await until(arrived)

    blobs = committee.services.blobs
    sealed, pdf = [await blobs.get(blob_name(waiting["id"], form)) for form in ("json", "pdf")]
    assert len(pdf) > CHUNK_BYTES, "the second attempt went in chunks"
    record = json.loads(json.loads(sealed)["body"])
    record["content"] |= {"version": 2}
    envelope = seal(SummaryRecord(**record), committee.services.keys.seal).model_dump_json()
    ok(
        await signed_post(
            committee, province, "/api/peer/summaries", envelope.encode() + b"\n" + pdf
        )
    )
    above = await officer_of(province)
    newest = ok(await above.get(month_url(commune)))["summaries"][0]
    assert "chưa đối chiếu được" in newest["findings"][-1]["sentence"]


@pytest.mark.slow(slice=11)
async def test_externally_signed_summary_is_flagged_where_ca_is_unknown(
    committee: Installation, province: Installation, authorities
):
    authorities.trusted(committee.config.signing.trust_dir)
    await committee.services.database.write(two_cells)
    commune = await pair_committees(committee, province)
    officer = await officer_of(committee, name=SCRIBE)
    url = month_url(committee.services.keys.installation_id)
    seen = ok(await officer.get(f"{url}/draft"))["sha256"]
    unsigned = (await officer.get(f"{url}/draft/{seen}.pdf")).content

    async def upload(pdf: bytes, certificate: str):
        signed = await authorities.signs(pdf, certificate, box=(100, 30, 250, 40))
        return await officer.post(f"{url}/signed/{seen}", files={"file": signed})

    assert code(await upload(unsigned, "other")) == "sign_person"
    assert code(await upload(await authorities.signs(unsigned, "chair"), "scribe")).startswith(
        "sign_"
    )
    ok(await upload(unsigned, "scribe"))
    await send_once(committee.services, "summary")
    above = await officer_of(province)
    (row,) = ok(await above.get(month_url(province.services.keys.installation_id)))["bodies"]
    assert (row["id"], row["summary_unchecked"]) == (commune, True)
