"""For each kind of peer message: how to create its data, and how to read it on each side."""

import hashlib
import json
from collections.abc import Awaitable, Callable
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime, timedelta

import typst
from sqlalchemy import select

from server.base.times import to_text
from server.federation.protocol.models import ScheduleBody
from server.ops.key_rotation import rotate_key
from server.recordings.queries import transcripts
from server.recordings.transcription import storage
from server.recordings.transcription.models import Transcript, Utterance
from server.secret_ballots.queries import ballots
from server.session.log.events import DocumentLine, VoteVoided
from server.store.accounts import accounts
from server.store.attachment_blobs import file_blob
from server.store.columns import whole_schema
from server.store.federation import outbox
from server.store.meeting import convening
from server.store.tables.meeting import DocumentRow
from tests.server.documents.issuing.office import Person, people_of
from tests.server.federation.secret_vote import MOTION
from tests.server.federation.trustees import secret_vote_between
from tests.server.oversight.monthly_summaries import reports as monthly
from tests.support import retention
from tests.support.delivery import closed
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok, review
from tests.support.meeting import Meeting
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored

CELLS = [{"peer_id": "installation1", "cell_id": "cell1"}]
OURS, THEIRS = f"/api/sessions/{SESSION}", f"/api/officer/sessions/{SESSION}"
Create = Callable[[Pair], Awaitable[object]]
Observe = Callable[[Installation], Awaitable[object]]


@dataclass(frozen=True)
class Case:
    """A restore test case for one kind of peer message.

    `above` (committee) and `below` (cell) read the data that the side must get back.
    Cases with the same `create` share one restore of each side.
    """

    create: Create
    above: Observe | None = None
    below: Observe | None = None
    between_committees: bool = False


def rows(table: str, *columns: str) -> Observe:
    query = select(*whole_schema().tables[table].c[columns])
    return lambda side: side.services.database.read(lambda c: sorted(map(repr, c.execute(query))))


async def report(pair: Pair) -> None:
    await pair[0].hold(closed(pair[0]))
    await settle(pair[0])


async def decision(pair: Pair) -> None:
    await report(pair)
    await return_report(pair)


async def return_report(pair: Pair) -> None:
    async with await pair[1].officer() as officer:
        ok(await review(officer, False, "Thiếu phần giao việc"))


async def logged_decisions(cell: Installation) -> object:
    return [(entry.event.state, entry.event.note) for entry in await cell.events("report-reviewed")]


async def access_heads(cell: Installation) -> object:
    query = select(whole_schema().tables["held_access_head"].c.body)
    statements = await cell.services.database.read(lambda conn: conn.scalars(query).all())
    return [json.loads(body)["head"] for body in statements]


async def queue_schedules(pair: Pair) -> None:
    cell, now = pair[0], datetime.now(UTC)
    fields = {"session_id": SESSION, "cell_id": "cell1", "cell_name": "Bản Thử", "title": "Họp"}
    for seq in (1, 2):
        body = ScheduleBody(**fields, starts_at=now + timedelta(seq), stage="convened", seq=seq)
        about = f"m{seq}", pair[1].services.keys.installation_id, "schedule", SESSION, now
        await cell.services.database.write(outbox.queue, *about, body=body.model_dump_json())


async def document(pair: Pair) -> None:
    await sign_notice(pair, await people_of(pair[0], closed(pair[0])))


async def sign_notice(pair: Pair, people: list[Person]) -> None:
    chair, _, scribe, _ = people
    await settle(pair[0])
    ok(await scribe.issue("notice"))
    ok(await chair.sign("notice"))


async def signed_notices(side: Installation) -> object:
    return [row for row in await rows("issued_document", "name", "sha256")(side) if "notice" in row]


async def attachment(pair: Pair) -> None:
    await with_attachment(pair, Installation.hold)


async def with_attachment[T](
    pair: Pair, store: Callable[[Installation, Meeting], Awaitable[T]]
) -> T:
    """Closes a session that has one attachment. Returns the result of `store`, given its log."""
    cell, pdf = pair[0], typst.compile("Kế hoạch kéo ống nước".encode())
    meeting = meeting_of(cell)
    file = {"pages": 1, "size": len(pdf), "sha256": hashlib.sha256(pdf).hexdigest()}
    file |= {"late_reason": "Cấp trên mới gửi", "uploaded_at": to_text(meeting.now)}
    line = DocumentLine(id="d1", item_id="i1", name="Kế hoạch", **file)
    meeting = Meeting(replace(meeting.state.convened, documents=(line,)))
    meeting.gather().open().roll_call().to_items().to_vote()
    meeting.voted(p01="approve", p02="approve", p03="approve")
    stored = await store(cell, meeting.to_close())
    await cell.services.blobs.put(file_blob("d1"), pdf)
    listed = asdict(line) | {"uploaded_at": meeting.now, "uploaded_by": "p01", "stays": False}
    await cell.services.database.write(
        convening.create_document, DocumentRow(session_id=SESSION, **listed)
    )
    return stored


async def reader_of(side: Installation):
    """Returns an HTTP client that may read the session on that side, and the session's path."""
    if side.config.installation_kind == "committee":
        return await side.officer(), THEIRS
    has_cell = await rows("cell", "id")(side)
    return await (retention.leader(side, "deputy") if has_cell else side.officer()), OURS


async def attached_files(side: Installation) -> object:
    client, base = await reader_of(side)
    async with client:
        listed = (await client.get(f"{THEIRS}/papers")).json().get("papers", [])
        paths = [f"papers/{paper['sha256']}" for paper in listed] or ["documents/d1/file"]
        answers = [await client.get(f"{base}/{path}") for path in paths]
    return [answer.content for answer in answers if answer.is_success]


async def sound(side: Installation) -> object:
    """Returns the audio segments that a player receives. For a committee, stop the cell first."""
    client, base = await reader_of(side)
    async with client:
        tracks = (await client.get(f"{base}/recording")).json().get("tracks", [])
        urls = [segment["url"] for track in tracks for segment in track["segments"]]
        played = {url: (await client.get(url)).raise_for_status().content for url in urls}
    assert all(data.startswith(retention.SAID) for data in played.values())
    return [data for url, data in played.items() if "TR_mic" in url]


async def transcript(pair: Pair) -> None:
    await report(pair)
    await transcribe(pair)


async def transcribe(pair: Pair) -> None:
    await pair[0].services.database.write(
        transcripts.begin, SESSION, "", "cell1", datetime.now(UTC)
    )
    await correct_transcript(pair[0], "Sửa mương")


async def correct_transcript(cell: Installation, words: str) -> None:
    who = {"id": 1, "track": "TR_mic1", "person": "p01", "name": "Đảng viên 01", "item": None}
    spoken = Utterance(from_ms=0, to_ms=900, text="sửa mươn", sure=[], mended=words, **who)
    changed = Transcript(utterances=[spoken]), {"stage": "logged", "revised_at": datetime.now(UTC)}
    await storage.update_transcript(cell.services, SESSION, lambda *_: changed)


async def transcribed(side: Installation) -> object:
    text = await storage.try_load_transcript(side.services, SESSION)
    return [utterance.said for utterance in text.utterances] if text else []


async def secret_vote(pair: Pair) -> None:
    cell, committee = pair
    await cell.stop()
    async with secret_vote_between(cell, committee) as both:
        await both.counted()
        vote = both.vote.log(VoteVoided(MOTION, "Lỗi đường truyền"))
        vote.m.give("p01", "abandon", reason="Mất điện")
        await both.trustee()
        await cell.services.database.write(
            ballots.keep_counted, vote.id, list(vote.texts), "election"
        )
    await cell.start()


async def permit(pair: Pair) -> None:
    until = f"{datetime.now(UTC) + timedelta(days=30):%Y-%m-%d}"
    body = {"kind": "permit", "title": "Đồng ý", "number": "01-CV/ĐU", "until": until}
    async with await pair[1].officer() as officer:
        ok(await officer.post("/api/officer/dispatches", json=body | {"cells": CELLS}))


async def paper_from_province(pair: Pair) -> None:
    cells = [{"peer_id": pair[0].services.keys.installation_id, "cell_id": ""}]
    async with await pair[1].officer() as officer:
        body = {"kind": "reminder", "title": "Nộp báo cáo", "cells": cells}
        ok(await officer.post("/api/officer/dispatches", json=body))


async def read_notice(pair: Pair) -> None:
    member, *_ = await people_of(pair[0], meeting_of(pair[0]))
    await settle(pair[0])
    async with await pair[1].officer() as officer:
        ok(await officer.post("/api/officer/notices", json={"title": "Sửa mương", "cells": CELLS}))
    await settle(pair[0])
    (notice,) = ok(await member("GET", "/api/me/notices"))["notices"]
    ok(await member("POST", f"/api/me/notices/{notice['id']}/open"))


async def summary(pair: Pair) -> None:
    await pair[0].services.database.write(monthly.add_cell, "a")
    url = monthly.month_url(pair[0].services.keys.installation_id)
    ok(await monthly.sign(await monthly.officer_of(pair[0]), url))


async def rotation(pair: Pair) -> None:
    await pair[0].stop()
    rotate_key(pair[0].config, datetime.now(UTC))
    await pair[0].start()


async def restore_below(pair: Pair) -> None:
    await restored(pair[0], await backed_up(pair[0]))


async def changed_passwords(pair: Pair) -> None:
    for side in pair:
        await side.services.database.write(accounts.change_password, "a", "new", datetime.now(UTC))


async def revocations(side: Installation) -> object:
    own, held = rows("revocation", "id", "kind", "subject", "at"), rows("held_revocation", "id")
    return await own(side), await held(side)


async def ended_session(pair: Pair) -> None:
    """A returned report with an attachment, a signed notice and a transcript; new passwords."""
    await sign_notice(pair, await with_attachment(pair, people_of))
    await transcribe(pair)
    await return_report(pair)
    await changed_passwords(pair)


async def coming_session(pair: Pair) -> None:
    """A cell with its leaders, a notice that one has read, a permit and a schedule."""
    await read_notice(pair)
    await permit(pair)
    await queue_schedules(pair)


async def paper_and_summary(pair: Pair) -> None:
    await paper_from_province(pair)
    await summary(pair)


REVOCATIONS = Case(ended_session, revocations, revocations)
REPORTS = Case(
    ended_session, rows("inbox", "sha256", "receipt"), rows("outbox", "kind", "sha256", "receipt")
)
RECORDINGS = Case(retention.reported, sound)
SCHEDULES = Case(coming_session, rows("followed", "title", "starts_at"))
DISPATCHES = rows("dispatch", "id", "body", "body_id")

CASES = {
    "report": REPORTS,
    "lost_report": REPORTS,
    "restore": REPORTS,
    "restore_statement": Case(restore_below, rows("restore_statement", "restored")),
    "schedule": SCHEDULES,
    "lost_schedule": SCHEDULES,
    "review": Case(ended_session, below=logged_decisions),
    "lost_review": Case(ended_session, rows("inbox", "state", "review_note")),
    "access_heads": Case(ended_session, below=access_heads),
    "document": Case(ended_session, signed_notices, signed_notices),
    "attachment": Case(ended_session, attached_files),
    "lost_attachment": Case(ended_session, below=attached_files),
    "session_key": RECORDINGS,
    "recording_offer": RECORDINGS,
    "recording": RECORDINGS,
    "transcript": Case(ended_session, transcribed),
    "lost_ballots": Case(secret_vote, rows("box_ballot", "hash", "text")),
    "dispatch": Case(coming_session, DISPATCHES),
    "higher_dispatch": Case(
        paper_and_summary, DISPATCHES, rows("dispatch", "id"), between_committees=True
    ),
    "notice_readers": Case(coming_session, rows("notice_report", "recipients")),
    "summary": Case(paper_and_summary, rows("monthly_summary", "id"), between_committees=True),
    "cell_names": Case(coming_session, rows("told_cell", "name")),
    "roster": Case(coming_session, rows("registered_member", "name")),
    "offices": Case(coming_session, rows("registered_offices", "cell_id")),
    "access_revocation": REVOCATIONS,
    "access_check": REVOCATIONS,
    "key_rotation": Case(rotation, rows("peer", "key_id")),
}
# Kinds with restore tests of their own, by file.
TESTED_ELSEWHERE = {
    "damaged_files": "test_damaged_backup.py",
    "destruction": "test_destructions.py",
    "ballot_destruction": "test_destructions.py",
    "lost_recording": "test_comparison.py",
    "tree": "test_tree.py",
    "recoveries": "test_restored_access.py",
}
# Kinds that only ask, or whose next message replaces the last.
COPY_NOTHING_DURABLE = {
    "comparison", "changes", "formats", "health", "audit_key", "secret_ballots", "roster_list",
    "office_list", "recording_requests", "security_log", "address",
}  # fmt: skip
