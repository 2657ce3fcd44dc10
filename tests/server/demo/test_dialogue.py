"""Simulated people say the script's lines one at a time, and the pages get each as a subtitle."""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from server.demo import dialogue as dialogue_module
from server.demo import people, script, speech
from server.demo.dialogue import Dialogue
from server.demo.people import MINUTE_TAKER, TOUR_CAST, FictionalPerson
from signaling.client.assets import Frame
from signaling.shared.tasks import spawn
from tests.server.demo.short_meeting import CHAIR, in_discussion, opened
from tests.support.meeting import Meeting
from tests.support.site import Site

SCRIPT = "/api/demo/script"


class Speaker:
    """Stands for a connected simulated member, and keeps the sounds that it is given."""

    def __init__(self, current_view: Callable[[], dict[str, Any]]) -> None:
        self.devices = object()
        self.sounds: list[Sequence[Frame]] = []
        self._current_view = current_view

    @property
    def view(self) -> dict[str, Any]:
        return self._current_view()

    def say(self, sound: Sequence[Frame]) -> None:
        self.sounds.append(sound)


@pytest.fixture(autouse=True)
def fast_speech(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(speech, "PACKET_SECONDS", 0.0002)
    for name in ("ARRIVAL_SECONDS", "PAUSE_SECONDS", "POLL_SECONDS"):
        monkeypatch.setattr(dialogue_module, name, 0.001)


@asynccontextmanager
async def speaking(
    site: Site, session: Meeting, visitor: FictionalPerson | None
) -> AsyncIterator[Dialogue]:
    views = {}

    def current_view() -> dict[str, Any]:
        if session.state.seq not in views:
            views[session.state.seq] = session.view(CHAIR).model_dump(mode="json")
        return views[session.state.seq]

    dialogue = Dialogue([site.services.database], visitor)
    dialogue.members = {person: Speaker(current_view) for person in TOUR_CAST if person != visitor}
    task = spawn(dialogue.run())
    try:
        yield dialogue
    finally:
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)


async def wait_until(condition: Callable[[], object]) -> None:
    async with asyncio.timeout(30):
        while True:
            if condition():
                return
            await asyncio.sleep(0.001)


async def test_deputy_reads_out_for_a_visitor_and_lines_do_not_overlap(tmp_path: Path) -> None:
    session = opened().give(CHAIR, "start-roll-call")
    async with Site(tmp_path, CHIBO_DEMO="1").running() as site:
        async with speaking(site, session, people.CHAIR) as dialogue:
            await wait_until(lambda: not dialogue.is_busy)
        shown = await site.browser().ok("GET", SCRIPT)
    lines = shown["lines"]
    assert [line["en"] for line in lines] == [line.en for line in (script.OPENING, *script.ANSWERS)]
    assert lines[0]["speaker"] == MINUTE_TAKER.name
    read_out = speech.sound_of(MINUTE_TAKER, script.OPENING.vi)
    assert dialogue.members[MINUTE_TAKER].sounds == [read_out]
    assert all(earlier["ends_at"] < later["starts_at"] for earlier, later in pairwise(lines))
    assert not shown["speaking_soon"]


async def test_early_vote_lets_the_report_end_and_skips_the_turns(tmp_path: Path) -> None:
    session = in_discussion()
    async with (
        Site(tmp_path, CHIBO_DEMO="1").running() as site,
        speaking(site, session, None) as dialogue,
    ):
        await wait_until(lambda: dialogue.members[MINUTE_TAKER].sounds)
        session.give(CHAIR, "put-draft", item="i1", version=1)
        await wait_until(lambda: not dialogue.is_busy)
    assert dialogue.finished_lines == [script.REPORT, script.CALL_TO_VOTE]
