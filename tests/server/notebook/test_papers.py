"""Files of notices, and who opens, lists and finds which paper."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import product
from pathlib import Path
from typing import Any

import pytest
import typst

from server.accounts.messages.queries import notices as stored_notices
from server.archive.jobs import mark_disposed
from server.base.search_terms import Passage
from server.documents.papers.jobs import PaperTextJob
from server.documents.papers.text import PaperText, TextBlock, TextRun
from server.documents.search import queries as search_index
from server.notebook.notices import queries
from server.notebook.notices.jobs import update_files
from server.ops.recovery.revocations import reapply
from server.store import revocations
from server.store.accounts import people
from server.store.archive import stored_files
from server.store.attachment_blobs import file_blob, text_blob, unchecked_text_blobs
from server.store.columns import whole_schema
from server.store.database import Connection, Database
from server.store.meeting import convening
from server.store.schema import upgrade
from tests.server.documents.papers.office_samples import word_file
from tests.server.notebook.villagers import Village, office, village
from tests.support.convening import cell
from tests.support.correspondence import of_cell
from tests.support.installations import Pair, ok, send_once
from tests.support.peers import cell_side, committee, pair
from tests.support.restoring import backed_up, restored, reviewed, signed_in_again
from tests.support.site import Browser

__all__ = ["cell", "cell_side", "committee", "office", "pair", "village"]
SENT, UPLOAD, ABOVE = "/api/cells/a/notices", "/api/cells/a/notice-files", "/api/officer/notices"
WORDS = "Nạo vét mương thủy lợi"
# Thịnh has left, the newcomer joined afterwards, and the stranger leads another cell.
READERS = {
    "plain": "secretary sen minh",
    "earlier-release": "secretary sen minh",
    "individuals": "secretary sen minh",
    "group": "secretary sen",
    "minh-removed": "secretary sen",
    "leader-removed": "sen minh",
    "draft": "secretary",
    "other-cell": "stranger",
    "withdrawn": "",
    "destroyed": "",
    "notice": "secretary sen minh",
    "notice-to-sen": "secretary sen",
    "notice-withdrawn": "",
    "notice-unsent": "",
}


def two_pages() -> bytes:
    return typst.compile(f"Kế hoạch năm tới #pagebreak() {WORDS} zqmarker".encode())


@pytest.fixture
async def site(tmp_path: Path, database_url: str) -> AsyncIterator[Village]:
    made = Village(tmp_path, database_url)
    async with made.running():
        made.services.rate_limiter.enforced = False
        await made.settle()
        yield made


async def insert(site: Village, table: str, **values: Any) -> None:
    statement = whole_schema().tables[table].insert().values(**values)
    await site.services.database.write(Connection.execute, statement)


async def add_session(site: Village, name: str) -> None:
    now = site.clock()
    where = {"cell_id": "b" if name == "other-cell" else "a", "mode": "online"}
    stage = "draft" if name == "draft" else "closed"
    await insert(site, "session", id=name, **where, stage=stage, starts_at=now, created_at=now)
    summoned = {"group": "sen thinh", "other-cell": "stranger"}.get(
        name, "secretary sen minh thinh"
    )
    for who in summoned.split():
        await insert(site, "summons", session_id=name, member_id=who, person=who, sent_at=now)
    if removed := {"minh-removed": "minh", "leader-removed": "secretary"}.get(name):
        header = dict.fromkeys(("prev", "time", "actor", "payload_hash", "hash"), "")
        await insert(site, "event", session_id=name, seq=1, type="removed", **header)
        body = f'{{"person":"{removed}"}}'
        await insert(site, "event_payload", session_id=name, seq=1, salt="", body=body)


async def add_paper(site: Village, name: str) -> None:
    """Stores a paper with its text and without passages, as an upgrade finds it."""
    row = {
        "id": name,
        "name": name,
        "pages": 1,
        "size": 1,
        "sha256": "",
        "uploaded_at": site.clock(),
    }
    if name.startswith("notice"):
        await insert(site, "notice_file", **row, unsent_by="secretary")
    else:
        await add_session(site, name)
        contents = ["personnel"] * (name == "individuals")
        await insert(site, "document", **row, session_id=name, uploaded_by="", contents=contents)
    text = PaperText(
        source="document", blocks=[TextBlock(kind="paragraph", runs=[TextRun(text=WORDS)])]
    )
    blob = unchecked_text_blobs(name)[0] if name == "earlier-release" else text_blob(name)
    await site.services.blobs.put(blob, text.model_dump_json().encode())


async def index(services: Any) -> None:
    job = PaperTextJob(services)
    while await job.run():
        pass


async def search(reader: Browser, text: str, **more: Any) -> Any:
    return await reader.ok("POST", "/api/search", {"text": text, **more})


async def test_opening_listing_and_search_admit_the_same_readers(site: Village) -> None:
    secretary, database = site.who["secretary"], site.services.database
    for name in READERS:
        await add_paper(site, name)
    await index(site.services)
    for name, members in (("notice", None), ("notice-to-sen", ["sen"]), ("notice-withdrawn", None)):
        site.clock.forward(seconds=1)
        sent = await secretary.ok(
            "POST",
            SENT,
            {"title": f"Tin {name}", "text": "Tiêm phòng", "members": members, "files": [name]},
        )
    await secretary.ok("POST", f"{SENT}/{sent['notices'][0]['id']}/withdraw")
    await database.write(convening.delete_document, "withdrawn")
    await database.write(mark_disposed, "", "destroyed", "papers", {})
    await site.leaves("thinh")
    for n, name in enumerate(("officer", "administrator", "newcomer")):
        phone = f"090000020{n}"
        account = await site.person(phone, name, *[name] * (name != "newcomer"))
        site.who[name] = await site.signed_in(phone)
    new = {"id": name, "cell_id": "a", "account_id": account, "phone": phone, "kind": "official"}
    await insert(site, "member", **new, created_at=site.clock())

    for name, reader in site.who.items():
        expected = sorted(paper for paper, readers in READERS.items() if name in readers.split())
        lists = [(await reader("POST", f"/api/cells/{id_}/library", {})).json() for id_ in "ab"]
        assert sorted(row["id"] for one in lists for row in one.get("papers", ())) == expected, name
        assert sorted(hit["name"] for hit in (await search(reader, "muong"))["hits"]) == expected
        for most in (1, 4):  # papers that the reader may not see take no place
            page = (await reader("POST", "/api/cells/a/library", {"most": most})).json()
            whole = lists[0].get("papers", [])
            assert page.get("papers", []) == whole[:most]
            assert page.get("more", False) == (len(whole) > most)
        for typed in ("tin", "tiem phong"):
            hits = (await search(reader, typed))["hits"]
            assert sorted(hit["title"] for hit in hits) == [
                f"Tin {paper}" for paper in expected if paper.startswith("notice")
            ]
            assert all((hit["link"] == "/thong-bao/gui") == (name == "secretary") for hit in hits)
    for (name, reader), paper in product(site.who.items(), READERS.keys()):
        paths = [f"/api/papers/{paper}", f"/api/sessions/{paper}/documents/{paper}"]
        tried_paths = paths[:1] if paper.startswith("notice") else paths
        for path in tried_paths:
            allowed = (200,) if name in READERS[paper].split() else (403, 404)
            assert (await reader("GET", f"{path}/text")).status_code in allowed, (name, path)

    for paper in ("plain", "notice", "notice"):
        await site.who["sen"].ok("POST", f"/api/papers/{paper}/read", {"page": 1})
    listed = (await site.who["sen"].ok("POST", "/api/cells/a/library", {}))["papers"]
    assert [row["id"] for row in listed if row["my_last_page"]] == ["notice", "plain"]
    await update_files(site.services)
    await database.write(convening.delete_draft, "draft")
    passages = whole_schema().tables["paper_passage"].select()
    left = await database.read(lambda conn: conn.scalars(passages).all())
    assert set(READERS) - set(left) == {"withdrawn", "destroyed", "notice-withdrawn", "draft"}


async def test_pages_of_hits_merge_papers_with_minutes_by_time(village: Village) -> None:
    sen = village.who["sen"]
    for n in range(12):
        await add_paper(village, f"p{n}")
        said = Passage("opinion", WORDS, village.clock() + timedelta(seconds=1), f"m{n}")
        await village.services.database.write(search_index.put, f"p{n}", [said])
        village.clock.forward(seconds=2)
    await index(village.services)
    first, second = [await search(sen, WORDS, skip=skip) for skip in (0, 20)]
    names = [hit["name"] for hit in first["hits"] + second["hits"]]
    assert names == [f"{kind}{n}" for n in range(11, -1, -1) for kind in "mp"]
    assert (first["more"], second["more"]) == (True, False)
    for kind in ("paper", "opinion"):
        assert [hit["kind"] for hit in (await search(sen, WORDS, kind=kind))["hits"]] == [kind] * 12
    newest = await sen.ok("POST", "/api/cells/a/library", {"most": 2})
    assert ([row["id"] for row in newest["papers"]], newest["more"]) == (["p11", "p10"], True)


async def test_file_is_sent_read_found_and_erased_by_withdrawal(village: Village) -> None:
    secretary, sen, services = village.who["secretary"], village.who["sen"], village.services
    pdf = two_pages()
    file = await secretary.ok("POST", UPLOAD, files={"file": ("Đề án.pdf", pdf)})
    for _ in range(2):  # the first response was lost
        (sent,) = (await secretary.ok("POST", SENT, {"title": "Tin", "files": [file["id"]]}))[
            "notices"
        ]
    found, url = await search(sen, "de an"), f"/api/papers/{file['id']}"
    assert (len(found["hits"]), found["papers_without_text"]) == (1, 1)
    await index(services)
    for typed, count in (("thuy loi", 1), ("thúy", 0), ('"loi thuy"', 0), ('"THUỶ LỢI"', 1)):
        found = await search(sen, typed)
        assert (len(found["hits"]), found["papers_without_text"]) == (count, 0), typed
    assert found["hits"][0]["pieces"] == ["Nạo vét mương ", "thủy lợi", " zqmarker"]
    assert found["hits"][0]["link"] == f"/tai-lieu/{file['id']}?trang=2"
    assert (await sen("GET", f"{url}/file")).content == pdf
    assert (await sen("GET", f"{url}/pages/2")).content[8:12] == b"WEBP"
    assert await services.database.read(stored_files.known, [file_blob(file["id"])])

    for name, page in (("sen", 2), ("sen", 1), ("minh", 1), ("secretary", 2)):
        await village.who[name].ok("POST", f"{url}/read", {"page": page})
    assert (await sen("POST", f"{url}/read", {"page": 3})).json()["code"] == "page_unknown"
    (own,) = (await sen.ok("POST", f"/api/me/notices/{sent['id']}/open"))["files"]
    (marks,) = (await secretary.ok("GET", SENT))["notices"][0]["files"]
    assert (own["my_last_page"], marks["finished"], marks["unopened"]) == (2, 1, [2])  # Thịnh

    await secretary.ok("POST", f"{SENT}/{sent['id']}/withdraw")
    await update_files(services)
    assert await services.blobs.list_folder("document") == []
    stored = [path for path in services.config.data_dir.rglob("*") if path.is_file()]
    assert [path.name for path in stored if b"zqmarker" in path.read_bytes()] == []


async def test_withdrawal_that_a_restore_lost_is_applied_again(village: Village) -> None:
    secretary, sen, write = (
        village.who["secretary"],
        village.who["sen"],
        village.services.database.write,
    )
    await add_paper(village, "notice")
    (sent,) = (await secretary.ok("POST", SENT, {"title": "Tin", "files": ["notice"]}))["notices"]
    for _ in range(2):
        await secretary.ok("POST", f"{SENT}/{sent['id']}/withdraw")
    (record,) = await write(revocations.history, "notice", sent["id"])
    # The rows as an earlier backup has them.
    await write(stored_notices.change, sent["id"], {"withdrawn_at": None})
    await write(stored_notices.enclose, sent["id"], {"notice": "Đề án"})
    await sen.ok("GET", "/api/papers/notice")

    await write(reapply, [record], village.clock())
    assert (await sen("GET", "/api/papers/notice")).json()["code"] == "paper_gone"
    opened = await sen("POST", f"/api/me/notices/{sent['id']}/open")
    assert opened.json()["code"] == "notice_withdrawn"


async def test_notices_file_and_read_mark_come_back_from_a_backup(pair: Pair) -> None:
    site, pdf, own = pair[0], two_pages(), "/api/cells/cell1"
    new = {"id": "cell1", "name": "Chi bộ mới", "created_at": site.services.clock()}
    await site.services.database.write(people.create_cell, new)
    async with await of_cell(site, "secretary") as sender, await of_cell(site, "deputy") as reader:
        file = ok(await sender.post(f"{own}/notice-files", files={"file": ("Đề án.pdf", pdf)}))
        ok(await sender.post(f"{own}/notices", json={"title": "Tin", "files": [file["id"]]}))
        url = f"/api/papers/{file['id']}"
        ok(await reader.post(f"{url}/read", json={"page": 2}))
        await index(site.services)

        await restored(site, await backed_up(site))
        reviewed(site)
        await signed_in_again(site)
        assert (await reader.get(f"{url}/file")).content == pdf
        assert (await reader.get(f"{url}/pages/2")).content[8:12] == b"WEBP"
        assert ok(await reader.get(url))["my_last_page"] == 2
        (hit,) = ok(await reader.post("/api/search", json={"text": WORDS}))["hits"]
        assert hit["link"] == f"/tai-lieu/{file['id']}?trang=2"


async def test_unfit_foreign_and_expired_uploads_are_not_sent(village: Village) -> None:
    secretary, services = village.who["secretary"], village.services
    for content, code in (
        ("", "pdf_not"),
        ("state_secret", "secret_paper"),
        ("discipline", "notice_file_personal"),
    ):
        refused = await secretary("POST", UPLOAD, files={"file": b"x"}, data={"content": content})
        assert refused.json()["code"] == code
    word = {"file": ("Báo cáo.docx", word_file(WORDS))}
    preview = await secretary.ok("POST", "/api/cells/a/notice-previews", files=word)
    file = await secretary.ok("POST", UPLOAD, files={"preview": (None, preview["id"])})
    assert file["name"] == "Báo cáo"
    row = {"pages": 1, "size": 1, "sha256": "", "uploaded_at": village.clock()}
    await insert(village, "notice_file", id="foreign", unsent_by="stranger", **row)
    row["uploaded_at"] = village.clock() - timedelta(days=1)
    await insert(village, "notice_file", id="expired", unsent_by="secretary", **row)
    for other in ("foreign", "expired", "unknown"):
        refused = await secretary("POST", SENT, {"title": "Tin", "files": [file["id"], other]})
        assert refused.json()["code"] == "notice_file_gone"
    assert (await secretary.ok("GET", SENT))["notices"] == []
    await update_files(services)
    assert await services.blobs.list_folder("document")
    await update_files(replace(services, clock=lambda: village.clock() + timedelta(days=2)))
    assert await services.blobs.list_folder("document") == []


@pytest.mark.slow(slice=9)
async def test_committees_file_stays_until_its_last_notice_is_withdrawn(pair: Pair) -> None:
    below, pdf = pair[0].services, two_pages()

    async def exchange() -> None:
        await send_once(below, "cell_names", "dispatch")
        await send_once(below, "dispatch")
        await update_files(below)

    new = {"id": "cell1", "name": "Chi bộ mới", "created_at": below.clock()}
    await below.database.write(people.create_cell, new)
    await exchange()
    async with await pair[1].officer() as officer, await of_cell(pair[0], "deputy") as member:
        body = {"title": "Một", "cells": [{"peer_id": "installation1", "cell_id": "cell1"}]}
        refused = await officer.post(ABOVE, json=body | {"file": "0" * 64})
        assert refused.json()["code"] == "dispatch_file"
        body["file"] = ok(await officer.post("/api/officer/enclosures", files={"file": pdf}))[
            "sha256"
        ]
        ok(await officer.post(ABOVE, json=body))
        sent = ok(await officer.post(ABOVE, json=body | {"title": "Hai"}))["notices"]
        await exchange()
        papers = ok(await member.post("/api/cells/cell1/library", json={}))["papers"]
        assert {(row["name"], row["pages"]) for row in papers} == {("Một", 2), ("Hai", 2)}
        (file_id,) = {row["id"] for row in papers}
        for notice in sent:
            assert (await member.get(f"/api/papers/{file_id}/file")).content == pdf
            ok(await officer.post(f"{ABOVE}/{notice['id']}/withdraw"))
            await exchange()
        assert (await member.get(f"/api/papers/{file_id}/file")).json()["code"] == "paper_gone"
        assert await below.blobs.list_folder(f"document/{file_id}") == []


@pytest.mark.slow(slice=9)
async def test_upgrade_lists_the_files_that_came_before_it(bare_database: Database) -> None:
    tables, now = whole_schema().tables, datetime.now(UTC)
    notices = {"one": "f" * 64, "same": "f" * 64, "plain": "", "withdrawn": "e" * 64}

    def receive(conn: Connection) -> None:
        conn.execute(tables["cell"].insert().values(id="a", created_at=now))
        for name, file in notices.items():
            key = {"id": name, "cell_id": "a", "peer_id": "above"}
            times = {"sent_at": now, "withdrawn_at": now if name == "withdrawn" else None}
            conn.execute(tables["cell_notice"].insert().values(**key, **times))
            signed = {"kind": "notice", "about": name, "body": f'{{"file":"{file}"}}'}
            conn.execute(
                tables["dispatch"].insert().values(**key, **signed, session_id="", kept_at=now)
            )

    upgrade(bare_database, "0071")
    await bare_database.write(receive)
    upgrade(bare_database)
    assert [row.sha256 for row in await bare_database.read(queries.unrendered_files)] == ["f" * 64]
    enclosed = await bare_database.read(queries.files_of, notices)
    assert {row.notice_id for row in enclosed} == {"one", "same"}
