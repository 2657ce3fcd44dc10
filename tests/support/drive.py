"""Plays a session as people would: the chair presses the next lawful step, members answer."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from typing import Any

from server.demo.headless import Account, HeadlessMember, ServerRefused
from server.demo.people import CHAIR
from server.demo.year import PLACE
from tests.support.stack import Stack

Hook = Callable[[HeadlessMember], Awaitable[None]]
PATIENCE = 60.0  # seconds; a guard, not a claim
# Refusals that end by themselves once the recorder has caught up. A driver retries no others.
RECORDER_BEHIND = {
    "camera_not_recorded",
    "voice_not_recorded",
    "recorder_absent",
    "recorder_not_recording",
    "recorder_silent",
}


async def join_headless(stack: Stack, name: str, leaving: AsyncExitStack) -> HeadlessMember:
    """Joins the demo's session as a headless member, who stays until `leaving` closes."""
    account = await stack.account(name)
    leaving.push_async_callback(account.close)
    member = HeadlessMember(account, (await account.get("/api/sessions"))["sessions"][0]["id"])
    leaving.push_async_callback(member.leave)
    await member.join()
    return member


def step(member: HeadlessMember) -> dict[str, Any]:
    """Returns the member's next-step action, or {} if there is none or it is blocked."""
    following = member.view["next"]
    if following.get("blocked"):
        return {}
    return following.get("act") or {}


async def press_next(chair: HeadlessMember, **more: Any) -> str:
    """Waits until the chair's next step is unlocked, presses it, waits for its effect.

    On a busy machine a camera or the speaker's microphone can stall between the unlocking and the
    press. The step is pressed again once it is unlocked.
    """
    async with asyncio.timeout(3 * PATIENCE):
        while True:
            try:
                return await _press(chair, more)
            except ServerRefused as refusal:
                if refusal.code not in ("camera_not_recorded", "voice_not_recorded"):
                    raise
                await asyncio.sleep(1)


async def _press(chair: HeadlessMember, more: dict[str, Any]) -> str:
    try:
        await chair.until(lambda _: bool(step(chair)), PATIENCE)
    except TimeoutError:
        raise TimeoutError(f"locked: {chair.view['next']}") from None
    act = step(chair)
    await give(chair, act["command"], **{**act["body"], **more})
    return str(act["code"])


async def give(member: HeadlessMember, command: str, /, **body: Any) -> None:
    """Sends a command and waits until the member's view shows its effect."""
    seq = (await member.command(command, **body))["seq"]
    await member.until(lambda view: view["head"]["seq"] >= seq, PATIENCE)


async def convene_online(secretary: Account, **session: Any) -> str:
    """Cancels the demo's session, convenes an online one and returns its id."""
    (own,) = (await secretary.get("/api/sessions"))["sessions"]
    await secretary.post(f"/api/sessions/{own['id']}/cancel", reason="Họp trực tuyến")
    draft = await secretary.post(
        f"/api/cells/{own['cell_id']}/sessions", place="Trực tuyến", mode="online", **session
    )
    await secretary.post(f"/api/sessions/{draft['id']}/convene")
    return str(draft["id"])


async def bring_forward(stack: Stack) -> None:
    """Moves the demo's session from two minutes to ten seconds ahead."""
    secretary = await stack.account(CHAIR.name)
    try:
        (own,) = (await secretary.get("/api/sessions"))["sessions"]
        await secretary.post(
            f"/api/sessions/{own['id']}/reschedule",
            starts_at=(datetime.now(UTC) + timedelta(seconds=10)).isoformat(),
            place=PLACE,
            reason="Mọi người đã đến đủ",
        )
    finally:
        await secretary.close()


async def start_roll_call(chair: HeadlessMember, secretary: str) -> None:
    """Opens the session and names the person who takes the minutes."""
    await press_next(chair)
    await press_next(chair, person=secretary)
    if chair.view["stage"] != "roll_call":
        await press_next(chair)


async def answer(member: HeadlessMember, choice: str = "approve") -> None:
    """Does what the member's own screen asks: check in, or vote."""
    match step(member).get("code"):
        case "check_in":
            await member.check_in()
        case "cast_ballot":
            await member.vote(choice)


async def everyone(members: list[HeadlessMember], code: str, choice: str = "approve") -> None:
    """Waits until each member is asked for `code`, and lets each answer."""

    async def respond(member: HeadlessMember) -> None:
        await member.until(lambda _: step(member).get("code") == code, PATIENCE)
        await answer(member, choice)

    await asyncio.gather(*(respond(member) for member in members))


async def run_session(
    chair: HeadlessMember,
    secretary: HeadlessMember,
    members: list[HeadlessMember],
    at: dict[str, Hook] | None = None,
) -> list[str]:
    """Runs a session from opening to close and returns the codes of the chair's steps.

    The hook `at[code]` runs just before that step. `members` includes the secretary but not the
    chair.
    """
    hooks, pressed = at or {}, []
    while chair.view["stage"] != "closed":
        await chair.until(lambda _: bool(chair.view["next"].get("act")), PATIENCE)
        code = chair.view["next"]["act"]["code"]
        if code in hooks:
            await hooks[code](chair)
        more = {"person": secretary.view["me"]} if code == "name_secretary" else {}
        if code == "conclude":
            more = {"text": "Chi bộ thống nhất các nội dung đã bàn."}
        pressed.append(await press_next(chair, **more))
        if code == "start_roll_call":
            await everyone(members, "check_in")
            if not any(
                p["id"] == chair.view["me"] and p["checked_in"] for p in chair.view["people"]
            ):
                await chair.check_in()
        if code in ("open_vote", "repeat_vote", "put_draft"):
            await everyone(members, "cast_ballot")
            await chair.vote("approve")
        if len(pressed) > 100:
            raise AssertionError(f"no end in sight: {pressed}")
    return pressed


def checked_in(member: HeadlessMember) -> bool:
    me = member.view["me"]
    return any(person["id"] == me and person["checked_in"] for person in member.view["people"])


async def refused(act: Awaitable[Any]) -> ServerRefused:
    """Awaits an action that must be refused and returns the refusal."""
    try:
        await act
    except ServerRefused as error:
        return error
    raise AssertionError("it was not refused")
