"""Synthetic members (`chibo demo --members N`): they join, ask for the floor, vote and count."""

import asyncio
import random
import shutil
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import structlog

from recording import synthetic
from server.config import Config
from server.demo.box_phone import BoxPhone, box_motion, random_marks
from server.demo.headless import Account, HeadlessMember, ServerRefused
from server.demo.people import PEOPLE, FictionalPerson
from server.demo.seed import signed_in
from signaling.client.errors import ConnectionLost
from signaling.client.member import SyntheticMember

PLAYED_BY_PEOPLE = ("chung", "men", "duyen", "sen")  # whoever tries the demo plays these
OFFICIALS = [p for p in PEOPLE if p.kind == "official" and p.slug not in PLAYED_BY_PEOPLE]
AGAIN_SECONDS = 2.0
# The first ten always approve: with the chair they are a majority of the cell, so that somebody
# who tries the demo alone gets a resolution to sign.
SUPPORTERS = OFFICIALS[:10]
CHOICES = ("approve",) * 8 + ("disapprove", "abstain")
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class MediaAssets:
    """What a synthetic member shows and says: asset files, made once."""

    video: Path
    audio: Path


async def run_members(config: Config, count: int) -> None:
    """Keeps `count` members in whichever session is to be held, until cancelled."""
    faces = config.data_dir / "synthetic"
    async with asyncio.TaskGroup() as group:
        for n, person in enumerate(OFFICIALS[:count]):
            assets = await asyncio.to_thread(make_media_assets, faces, person, n)
            group.create_task(run_member(config, person, assets, random.Random(n)))


def make_media_assets(folder: Path, person: FictionalPerson, n: int) -> MediaAssets:
    """The person's moving card and a voice; kept in `folder` for the next start."""
    folder.mkdir(parents=True, exist_ok=True)
    assets = MediaAssets(folder / f"{person.slug}.video", folder / "voice.audio")
    if not assets.video.exists():
        synthetic.portrait(assets.video, person.name, hue=n * 47 % 360)
    if not assets.audio.exists():
        make = synthetic.speech if shutil.which("espeak-ng") else synthetic.hum
        make(assets.audio)
    return assets


async def run_member(
    config: Config, person: FictionalPerson, looks: MediaAssets, chance: random.Random
) -> None:
    """Signs in once, and again only when the application asks for it: each sign-in costs a code."""
    account: Account | None = None
    try:
        while True:
            try:
                account = account or await signed_in(config, person)
                await attend(
                    account, looks, chance, ("approve",) if person in SUPPORTERS else CHOICES
                )
            except (ServerRefused, httpx.HTTPError, TimeoutError) as error:
                log.info("synthetic_member_again", person=person.slug, why=str(error))
                if account and isinstance(error, ServerRefused) and _is_over(error):
                    await account.close()
                    account = None
            await asyncio.sleep(AGAIN_SECONDS)
    finally:
        if account:
            await account.close()


def _is_over(refused: ServerRefused) -> bool:
    """Whether the sign-in has ended, or its second factor is too old for the next session."""
    return refused.status == 401 or refused.code == "factor_stale"


async def attend(
    account: Account, looks: MediaAssets, chance: random.Random, choices: Sequence[str]
) -> None:
    """Takes part in the session to be held, and returns when it is over."""
    listed = (await account.get("/api/sessions"))["sessions"]
    held = [one for one in listed if one["stage"] not in ("draft", "closed", "abandoned")]
    if not held:
        return
    member = HeadlessMember(account, held[0]["id"])
    member.camera = True
    picture: SyntheticMember | None = None
    try:
        await member.join()
        media = await account.post(f"{member.path}/media-token")
        picture = SyntheticMember(
            media["url"], fresh_token(member), video=looks.video, audio=looks.audio
        )
        await picture.start()
        await _take_part(member, picture, chance, choices)
    finally:
        if picture is not None:
            await picture.stop()
        await member.leave()


def fresh_token(member: HeadlessMember) -> Callable[[], Awaitable[str]]:
    async def token() -> str:
        try:
            media = await member.account.post(f"{member.path}/media-token")
        except ServerRefused as refused:  # the session has ended, and the member is about to leave
            raise ConnectionLost(refused.code) from None
        return str(media["token"])

    return token


async def _take_part(
    member: HeadlessMember, picture: SyntheticMember, chance: random.Random, choices: Sequence[str]
) -> None:
    spoken: set[str] = set()
    phone = BoxPhone(member)
    while member.view["stage"] not in ("closed", "abandoned", "adjourned"):
        keying = box_motion(member.view, "keying")  # a phone does that unasked
        await asyncio.sleep(0.5 if keying else chance.uniform(1.0, 3.0))  # nobody presses at once
        floor = member.view.get("floor")
        picture.mute(not floor or floor["person"] != member.view["me"])
        member.microphone = not picture.muted
        for name, give in _acts(phone, spoken, chance, choices):
            try:
                await give()
            except ServerRefused as refused:
                log.info("synthetic_member_refused", command=name, code=refused.code)


def _acts(
    phone: BoxPhone, spoken: set[str], chance: random.Random, choices: Sequence[str]
) -> Iterator[tuple[str, Callable[[], Awaitable[Any]]]]:
    """What the view asks of this member now; sometimes also a wish to speak on the item."""
    member = phone.member
    yield "box", phone.serve
    act = (member.view["next"].get("act") or {}).get("code")
    if act == "check_in":
        yield "check-in", member.check_in
    if act == "cast_ballot":
        yield "cast-ballot", lambda: member.vote(chance.choice(choices))
    if act == "mark_slip":
        yield "box-ballot", lambda: _vote_secretly(phone, chance)
    item = member.view.get("current_item")
    if item and item not in spoken and "ask-floor" in member.view["may"]:
        spoken.add(item)
        if chance.random() < 0.3:
            yield "ask-floor", lambda: member.command("ask-floor")


async def _vote_secretly(phone: BoxPhone, chance: random.Random) -> None:
    motion = phone.member.view["motion"]
    slip = (await phone.election(motion)).slip
    await phone.vote(random_marks(slip, chance), motion)
