"""With real sound and either engine: who missed it is named, and who is heard stays present."""

import asyncio
import json
from collections.abc import Iterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest
from playwright.async_api import Browser, expect

from recording import synthetic
from server.demo.headless import HeadlessMember
from server.demo.members import fresh_token
from signaling.client.member import SyntheticMember
from tests.bench import speech
from tests.bench.engines import ENGINES
from tests.e2e.chairing import MEMBERS
from tests.e2e.either_engine import Installation, on_engine
from tests.e2e.meeting import CHAIR, SEN
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.e2e.thin_line import THROUGH_RELAY
from tests.support.drive import (
    PATIENCE,
    everyone,
    give,
    join_headless,
    press_next,
    start_roll_call,
    step,
)
from tests.support.relay import relay
from tests.support.stack import Stack

pytestmark = [pytest.mark.real_time, pytest.mark.timeout(900), pytest.mark.slow(slice=24)]

REPORTED_WITHIN = 12  # seconds for a sample, a heartbeat, a renewal and the recorder's report


@pytest.fixture(params=ENGINES)
def installation(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Installation]:
    with on_engine(request.param, tmp_path) as made:
        yield made


async def open_page(
    stack: Stack, browser: Browser, name: str, member: HeadlessMember, relay_port: int | None
) -> Screen:
    """Opens a listener's room behind a relay, or the chair's console, with the member's sign-in."""
    is_chair = name == CHAIR
    screen = await Screen.open(stack, browser, name, DESKTOP if is_chair else PHONE, "/healthz")
    url = screen.person.url.rstrip("/")
    jar = member.account.http.cookies.jar
    await screen.context.add_cookies([{"name": c.name, "value": c.value, "url": url} for c in jar])
    how = json.dumps({"camera": False, "microphone": is_chair, "pictures": False})
    await screen.context.add_init_script(
        f"sessionStorage.setItem('join:{member.session_id}', '{how}')"
    )
    if relay_port:
        await screen.context.add_init_script(f"({THROUGH_RELAY})({relay_port})")
    await screen.page.goto(f"{url}/phien/{member.session_id}/{'chu-tri' if is_chair else 'phong'}")
    return screen


def named(chair: HeadlessMember) -> set[str]:
    missed = {row["person"] for row in chair.view["missed_sound"]}
    return {row["name"] for row in chair.view["people"] if row["id"] in missed}


@pytest.mark.browser
async def test_chair_is_told_of_exactly_those_whose_media_was_cut(installation: Installation):
    stack, names = installation.stack, MEMBERS[:9]
    cut_names = names[2:5]
    voice = stack.data / "speech.wav"
    speech.make(voice)
    async with AsyncExitStack() as leaving:
        enter = leaving.enter_async_context
        leader = await join_headless(stack, CHAIR, leaving)
        members = await asyncio.gather(*(join_headless(stack, name, leaving) for name in MEMBERS))
        browser = await enter(chromium(f"--use-file-for-fake-audio-capture={voice}"))
        cut_line = await enter(relay(installation.media_port, seed=1))
        other_line = await enter(relay(installation.media_port, seed=2))
        chair = await open_page(stack, browser, CHAIR, leader, None)
        listeners = []
        for name, member in zip(names, members, strict=False):
            line = cut_line if name in cut_names else other_line
            listeners.append(await open_page(stack, browser, name, member, line.port))
        await asyncio.gather(*(listener.hears() for listener in listeners))
        await start_roll_call(leader, members[0].view["me"])
        await everyone(members, "check_in")
        await leader.check_in()
        while step(leader).get("command") not in ("open-vote", "put-draft"):
            asks = leader.view["next"]["act"]["code"] == "conclude"
            await press_next(leader, **({"text": "Chi bộ thống nhất."} if asks else {}))
            await leader.until(lambda _: bool(step(leader)), PATIENCE)

        for line in (cut_line, other_line):
            line.up.loss = line.down.loss = 0.03
        await asyncio.sleep(30 + REPORTED_WITHIN)
        assert named(leader) == set()

        cut_line.up.down = cut_line.down.down = True
        await asyncio.sleep(20)
        cut_line.up.down = cut_line.down.down = False
        await asyncio.sleep(REPORTED_WITHIN)
        assert named(leader) == set(cut_names)
        await leader.until(
            lambda view: not any(row["ongoing"] for row in view["missed_sound"]), PATIENCE
        )

        await chair.step().click()
        dialog = chair.page.get_by_role("dialog")
        warning = dialog.get_by_role("status")
        await expect(warning).to_contain_text("Nên đọc lại nội dung")
        text = await warning.inner_text()
        assert {name for name in names if name in text} == set(cut_names)
        await chair.look("missed-sound")
        await dialog.get_by_role("button").last.click()
        await leader.until(lambda view: (view["motion"] or {}).get("state") == "open", PATIENCE)
        assert chair.troubles + chair.complaints == []


async def test_member_without_a_socket_is_connected_while_their_voice_arrives(
    installation: Installation,
):
    stack = installation.stack
    voice = stack.data / "voice"
    await asyncio.to_thread(synthetic.hum, voice)
    async with AsyncExitStack() as leaving:
        chair = await join_headless(stack, CHAIR, leaving)
        sen = await join_headless(stack, SEN, leaving)
        url = (await sen.account.post(f"{sen.path}/media-token"))["url"]
        microphone = SyntheticMember(url, fresh_token(sen), audio=voice, muted=False)
        leaving.push_async_callback(microphone.stop)
        await microphone.start()
        await chair.until(lambda view: view["recorder"]["tracks"] == 1, PATIENCE)
        await give(chair, "open")
        seen_count = len(chair.headers)

        def is_logged_as_gone(_view: object) -> bool:
            return any(header["type"] == "disconnected" for header in chair.headers[seen_count:])

        await sen.leave()
        with pytest.raises(TimeoutError):
            await chair.until(is_logged_as_gone, 30)
        microphone.mute()
        await chair.until(is_logged_as_gone, 30)
