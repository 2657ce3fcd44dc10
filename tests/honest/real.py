"""An honest session through real processes, with mishaps drawn from a seed."""

import asyncio
import os
import subprocess
import sys
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import AsyncExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from random import Random

from server.demo.headless import HeadlessMember
from server.demo.members import fresh_token
from server.store.downtime import SHORTEST
from signaling.client.member import SyntheticMember
from tests.e2e.screens import PHONE, Screen, chromium
from tests.faults.kills import BOUND, UPPER_APP, kill_and_watch
from tests.honest.judgement import false_alarms
from tests.honest.mishaps import CLOCK, OFF
from tests.support.drive import Hook, run_session
from tests.support.headless_session import ON_CAMERA, OTHERS, Keeper, Meeting, gathered
from tests.support.proof import audited_at_committee
from tests.support.stack import Stack

MOMENTS = ("approve_agenda", "start_item", "finish_item", "announce", "conclude")
BROWSERS_EVERY = 4  # seeds


@dataclass(frozen=True, slots=True)
class Scene:
    meeting: Meeting
    folder: Path
    starve: bool


Mishap = Callable[[Scene], Awaitable[str]]  # returns words of its note; none if it leaves no trace


async def reconnect(scene: Scene) -> str:
    """Disconnects and reconnects a member's media and WebSocket, twice."""
    member, chance = scene.meeting.others[ON_CAMERA], scene.meeting.chance
    for _ in range(2):
        url = (await member.account.post(f"{member.path}/media-token"))["url"]
        files = {"video": scene.folder / "card", "audio": scene.folder / "voice"}
        picture = SyntheticMember(url, fresh_token(member), muted=False, **files)
        await picture.start()
        await asyncio.sleep(chance.uniform(2, 6))
        await picture.stop()
        await member.leave()
        await asyncio.sleep(chance.uniform(0.5, 4))
        await member.join()
    return ""


async def second_device(scene: Scene) -> str:
    first = scene.meeting.others[ON_CAMERA + 1]
    await (await Keeper(first.account, first.session_id).join()).leave()
    return "dùng hai máy"


async def browsers_reload(scene: Scene) -> str:
    """Has two members join from a browser with a camera and reload the page three times."""
    async with AsyncExitStack() as leaving:
        browser = await leaving.enter_async_context(chromium())
        screens = []
        for name in OTHERS[ON_CAMERA + 2 : ON_CAMERA + 4]:
            screens.append(screen := await Screen.open(scene.meeting.stack, browser, name, PHONE))
            await screen.sign_in()
            await screen.enter_as_member()
        leaving.enter_context(_busy_machine(2 * (os.cpu_count() or 1) if scene.starve else 0))
        await asyncio.gather(
            *(_reload(screen, Random(scene.meeting.chance.random())) for screen in screens)
        )
    return "dùng hai máy"


async def _reload(screen: Screen, chance: Random) -> None:
    room = screen.page.get_by_role("region", name="Hình và nội dung buổi họp")
    ready = screen.button("Tôi đã sẵn sàng")
    for _ in range(3):
        await asyncio.sleep(chance.uniform(3, 8))
        await screen.page.reload()
        await room.or_(ready).first.wait_for()
        if await ready.is_visible():
            await ready.click()
        await screen.sees_moving_pictures()


@contextmanager
def _busy_machine(loops: int) -> Iterator[None]:
    busy = [subprocess.Popen([sys.executable, "-c", "while True: pass"]) for _ in range(loops)]
    try:
        yield
    finally:
        for process in busy:
            process.kill()
            process.wait()


def killed(role: str, words: str = "") -> Mishap:
    async def mishap(scene: Scene) -> str:
        await kill_and_watch(scene.meeting, role, "")
        return words

    mishap.__name__ = f"{role} killed"
    return mishap


async def committee_off(scene: Scene) -> str:
    """Keeps the committee down for a while by pausing each app that the supervisor starts."""
    stack, until = scene.meeting.stack, time.monotonic() + SHORTEST.total_seconds() + 1
    while time.monotonic() < until:
        with suppress(LookupError, ProcessLookupError):
            stack.hold("app", "committee")
        await asyncio.sleep(0.2)
    witnessed = scene.meeting.view["witnessed_seq"]
    with suppress(LookupError, ProcessLookupError):
        stack.kill("app", "committee")
    await scene.meeting.chair.until(lambda view: view["witnessed_seq"] > witnessed, 2 * BOUND)
    return OFF


def clock_set(kind: str, sign: int) -> Mishap:
    async def mishap(scene: Scene) -> str:
        _set_clock(scene.meeting.stack, kind, sign * scene.meeting.chance.randint(90, 240))
        await asyncio.sleep(35)  # until the clocks were compared again
        return CLOCK

    mishap.__name__ = f"{kind}'s clock {'forward' if sign > 0 else 'back'}"
    return mishap


def _set_clock(stack: Stack, kind: str, seconds: int) -> None:
    new = stack.data / "clock.new"
    new.write_text(f"{seconds:+}")
    new.replace(stack.data / f"clock-{kind}")


KINDS = ("cell", "committee")
OF_CLOCKS = [clock_set(kind, sign) for kind in KINDS for sign in (1, -1)]
OTHER_MISHAPS: list[Mishap] = [
    *(reconnect, second_device, committee_off),
    *(killed("app"), killed("worker"), killed(UPPER_APP)),
    *(killed("recorder", "gián đoạn"), killed("media", "gián đoạn")),
]


@dataclass(frozen=True, slots=True)
class Plan:
    seed: int
    mishaps: tuple[tuple[str, Mishap], ...]  # each before a step of the chair
    starve: bool

    def __str__(self) -> str:
        return ", ".join(f"{mishap.__name__} before {moment}" for moment, mishap in self.mishaps)


def draw(seed: int, starve: bool) -> Plan:
    chance = Random(seed)
    drawn = chance.sample(OTHER_MISHAPS, 2)
    if seed % BROWSERS_EVERY == 0:
        drawn[0] = browsers_reload
    plan = [(chance.choice(MOMENTS), mishap) for mishap in drawn]
    if seed % 2:
        plan.append((MOMENTS[-1], OF_CLOCKS[seed // 2 % len(OF_CLOCKS)]))
    return Plan(seed, tuple(plan), starve)


def judge(plan: Plan, folder: Path) -> list[str]:
    """Holds the session; returns the false alarms of its verdict."""
    stack = Stack(folder / "data")
    stack.data.mkdir()
    for kind in KINDS:
        _set_clock(stack, kind, 0)
    if any(mishap in OF_CLOCKS for _, mishap in plan.mishaps):
        stack.program = ("-m", "tests.honest.demo_with_clocks", "demo")
    try:
        stack.start()
        return asyncio.run(_hold(stack, folder, plan))
    except BaseException:
        sys.stderr.write(stack.troubles()[-8000:])
        raise
    finally:
        stack.stop()


async def _hold(stack: Stack, folder: Path, plan: Plan) -> list[str]:
    causes, waiting = {}, list(plan.mishaps)
    async with gathered(stack, folder, Random(plan.seed)) as meeting:
        await meeting.wait_for_summoned_time()
        scene, chair, steady = (
            Scene(meeting, folder, plan.starve),
            meeting.chair,
            {*meeting.watcher.last},
        )

        def before(moment: str) -> Hook:
            async def hook(_chair: HeadlessMember) -> None:
                for due in [planned for planned in waiting if planned[0] == moment]:
                    waiting.remove(due)
                    causes[due[1].__name__] = await due[1](scene)
                    for stream in meeting.watcher.last.keys() - steady:  # it will not be back
                        del meeting.watcher.last[stream]

            return hook

        hooks = {moment: before(moment) for moment in MOMENTS}
        await run_session(chair, meeting.secretary, list(meeting.members), hooks)
        assert not waiting, waiting
        await chair.until(lambda view: view["delivery"]["state"] == "acknowledged", 2 * BOUND)
        names = meeting.attendee_names
        # The officer's code comes from the cell's start page, so the clocks must agree again.
        await asyncio.sleep(5)
        _set_clock(stack, "committee", int((stack.data / "clock-cell").read_text()))
    verdict, _ = await audited_at_committee(stack, folder, chair.session_id)
    return false_alarms(verdict, names, {name: words for name, words in causes.items() if words})
