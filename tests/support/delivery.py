"""Closes a session, builds its report and posts it to the committee."""

import httpx

from server.base.keys import Keyring
from server.documents.reports.bundle import build_signed_report, pack_report
from tests.support.installations import SESSION, Installation, meeting_of, signed_post
from tests.support.meeting import Meeting
from voting.signing import PrivateKey


def closed(cell_side: Installation, conclusion: str = "") -> Meeting:
    meeting = meeting_of(cell_side).gather().open().roll_call().to_items().to_vote()
    meeting.voted(p01="approve", p02="approve", p03="approve", p04="disapprove")
    if conclusion:
        meeting.give("p03", "note", item="i2", text=conclusion, kind="task")
    return meeting.to_close()


def package_of(cell_side: Installation, meeting: Meeting, key: PrivateKey | None = None) -> bytes:
    key = key or Keyring.open(cell_side.config.keys_dir).seal
    return pack_report(build_signed_report(SESSION, meeting.entries, key), key.public.spki)


async def deliver(cell_side: Installation, committee: Installation, data: bytes) -> httpx.Response:
    return await signed_post(cell_side, committee, "/api/peer/reports", data)
