"""Sending a session's attachments to the committee."""

from server.federation.tables import received_paper
from server.store.tables.meeting import agenda_item, document
from server.verify.files.enclosed import unzipped
from tests.server.archive.kept import PAPER, forwarded, held_between
from tests.server.archive.paths import THEIRS, faults
from tests.support.installations import SESSION, ok, outbox_of, send_once, signed_post
from tests.support.snapshots import from_snapshot


async def test_attachments_reach_committee_unless_about_personnel(pair):
    cell, committee = pair
    await from_snapshot(pair, held_between)
    for session, code in ((SESSION, "paper_unknown"), ("s2", "issued_before_report")):
        refused = await signed_post(*pair, f"/api/peer/papers/{session}", PAPER + b" ")
        assert refused.json()["code"] == code

    async with await committee.officer() as officer:
        dossier = unzipped((await officer.get(f"{THEIRS}/dossier")).content)
        assert dossier.read(f"ho-so-{SESSION}/data/papers/01.pdf") == PAPER
        (paper,) = ok(await officer.get(f"{THEIRS}/papers"))["papers"]
        url = f"{THEIRS}/papers/{paper['sha256']}"
        (file,) = (committee.config.data_dir / "blobs/paper").rglob("*.pdf")
        file.write_bytes(b"rot")
        assert (await officer.get(url)).json()["code"] == "paper_damaged"
        assert file.name in await faults(committee)
        await forwarded(cell)
        taken = await officer.get(url)
        assert (taken.content, taken.headers["content-disposition"][:10]) == (PAPER, "attachment")
        (block,) = ok(await officer.get(f"{url}/text"))["blocks"]
        assert block["runs"][0]["text"] == "Kế hoạch kéo ống nước"
        assert (await officer.get(f"{url}/pages/1")).content[8:12] == b"WEBP"
        assert (await officer.get(f"{url}/pages/2")).status_code == 404
        assert ok(await officer.get(THEIRS))["access"]["lines"][-1]["about"] == "“Kế hoạch”"

        def declare(conn, of_paper: list[str], of_item: list[str], decision: str) -> None:
            item = {"id": "i1", "session_id": SESSION, "number": 1, "kind": "vote", "minutes": 5}
            conn.execute(agenda_item.delete())
            conn.execute(agenda_item.insert(), item | {"contents": of_item, "decision": decision})
            conn.execute(document.update().values(contents=of_paper))

        await committee.services.database.write(lambda conn: conn.execute(received_paper.delete()))
        for *declared, state in (
            (["discipline"], [], "ordinary", "at_the_cell"),
            ([], ["personnel"], "ordinary", "at_the_cell"),
            ([], [], "admit_member", "at_the_cell"),
            ([], [], "resolution", "here"),
        ):
            await cell.services.database.write(declare, *declared)
            await forwarded(cell)
            assert ok(await officer.get(f"{THEIRS}/papers"))["papers"][0]["state"] == state


async def test_queued_attachment_marked_as_personnel_matter_is_not_sent(pair):
    cell, committee = pair
    await from_snapshot(pair, held_between)
    await committee.services.database.write(lambda conn: conn.execute(received_paper.delete()))
    declared = document.update().values(contents=["discipline"])
    await send_once(cell.services, "comparison")
    await cell.services.database.write(lambda conn: conn.execute(declared))
    async with outbox_of(cell.services, "attachment") as outbox:
        assert await outbox.send_due()
    async with await committee.officer() as officer:
        assert ok(await officer.get(f"{THEIRS}/papers"))["papers"][0]["state"] == "at_the_cell"
