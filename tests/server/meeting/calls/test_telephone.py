"""Telephone calls against the real application, with a WebSocket client as the gateway."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import jwt
import pytest
from websockets.asyncio.client import ClientConnection, connect

from server.accounts.identity import access_grants
from server.app import build_services
from server.base.gateway_protocol import TELEPHONE_PATH
from server.base.texts import say
from server.config import Config
from server.meeting.live.media import AuthorisedDevices, may_join_media_room
from server.meeting.live.telephones import LostCalls
from server.session.log.state import State
from server.store.meeting import presence
from server.store.tables.messages import notice
from server.store.tables.people import member
from tests.support.live_session import SESSION, application, inhabited, persons, recorder, settle
from tests.support.settings import GATEWAY_KEY, GATEWAY_ON, settings

PATIENCE = 20  # seconds
CALLER = "p04"
TELEPHONES_ON = GATEWAY_ON | {"CHIBO_SIP_EXCHANGE": "127.0.0.1"}


class Telephone:
    def __init__(self, socket: ClientConnection) -> None:
        self.socket = socket
        self.admission: dict[str, Any] = {}

    async def send(self, kind: str, **fields: Any) -> None:
        await self.socket.send(json.dumps({"type": kind, **fields}))

    async def press(self, keys: str) -> None:
        for key in keys.replace(" ", ""):
            await self.send("key", key=key)

    async def hears(self, prompt: str, to_the_end: bool = True) -> dict[str, Any]:
        async with asyncio.timeout(PATIENCE):
            while True:
                order = json.loads(await self.socket.recv())
                if order["type"] == "admission":
                    self.admission = order
                assert all(say(f"telephone_prompt.{code}") for code in order.get("prompts", ()))
                if prompt in order.get("prompts", ()):
                    if to_the_end:
                        await self.send("said", id=order["id"])
                    return order

    async def is_hung_up_with(self, prompt: str) -> None:
        await self.hears(prompt, to_the_end=False)
        assert json.loads(await self.socket.recv()) == {"type": "hang-up"}
        assert not self.admission["token"]


class Cell:
    """An installation whose session allows telephones."""

    def __init__(self, config: Config, tokens: dict[str, str]) -> None:
        self.config, self.tokens, self.services = config, tokens, build_services(config)
        self.running = AsyncExitStack()

    async def start(self) -> None:
        enter = self.running.enter_async_context
        self.address = await enter(application(self.config))
        self.people = await enter(persons(self.services, self.tokens, self.address))
        self.chair = self.people["p01"]

    async def state(self) -> State:
        return await self.services.session.state(SESSION)

    async def code(self) -> str:
        return (await self.people[CALLER].post("telephone/my-code", {})).json()["code"]

    async def dial(self, call_id: str, code: str = "") -> Telephone:
        url = f"ws://{self.address}{TELEPHONE_PATH.format(call_id=call_id)}"
        opening = connect(
            url, additional_headers={"Authorization": f"Bearer {GATEWAY_KEY}"}, proxy=None
        )
        phone = Telephone(await self.running.enter_async_context(opening))
        if code:
            await phone.hears("enter_code")
            await phone.press(f"{code}#")
        return phone

    async def attending(self, code: str) -> Telephone:
        """Opens the session, and has a caller admitted and vouched for."""
        self.running.enter_context(recorder(self.services))
        phone = await self.dial("first", code)
        await phone.hears("waiting")
        assert not phone.admission["token"]
        online = [self.people[person] for person in ("p01", "p02", "p03")]
        for person in online:
            socket = await self.running.enter_async_context(person.live())
            socket.close_timeout = 0  # nobody reads it, so it would not see the close frame
        await self.until(lambda state: state.members["p03"].connected)
        await self.chair.give("open")
        await self.chair.give("name-secretary", person="p03")
        await self.chair.give("start-roll-call")
        for person in online:
            await person.attend()
        call = {"person": CALLER, "call": (await self.state()).calls[CALLER].id}
        await self.chair.give("admit-call", **call)
        await phone.hears("recording")
        await phone.send("hearing", hearing=True)
        await self.chair.give("vouch", **call)
        await self.people["p03"].give("vouch", **call)
        await phone.hears("vouched")
        await self.chair.give("finish-roll-call")
        await self.chair.give("approve-agenda")
        await self.chair.give("start-item", item="i1")
        return phone

    async def until(self, holds: Any) -> None:
        async with asyncio.timeout(PATIENCE):
            while not holds(await self.state()):  # noqa: ASYNC110
                await asyncio.sleep(0.02)


@pytest.fixture
async def cell(tmp_path: Path, site_url: str) -> AsyncIterator[Cell]:
    config = Config.load(settings(tmp_path, site_url, **TELEPHONES_ON))
    cell = Cell(config, await settle(config, rules={"telephone.allowed": True}))
    async with cell.running:
        await cell.start()
        yield cell
    cell.services.database.close()


async def test_caller_speaks_is_held_and_votes(cell: Cell, capfd: pytest.CaptureFixture[str]):
    code, chair = await cell.code(), cell.chair
    phone = await cell.attending(code)
    token = jwt.decode(phone.admission["token"], options={"verify_signature": False})
    assert token["video"]["canPublishSources"] == ["microphone"]
    assert not (await cell.state()).members[CALLER].connected

    async def may_join() -> bool:
        nobody = AuthorisedDevices(frozenset(), {})
        return may_join_media_room(await cell.state(), token["sub"], nobody)

    await phone.press("5")
    await phone.hears("hand_raised")
    await chair.give("give-floor", person=CALLER)
    await phone.hears("floor")
    assert phone.admission["muted"]
    await phone.press("6")
    await phone.hears("unmuted")
    assert not phone.admission["muted"]
    await chair.give("mute", person=CALLER, source="microphone")
    await phone.hears("muted")
    assert phone.admission["muted"]
    await phone.press("65")  # the end of the turn mutes the caller
    await phone.hears("hand_lowered")
    assert phone.admission["muted"]
    await phone.press("6")
    await phone.hears("unmuted")

    await chair.give("hold-telephones", held=True)
    await phone.hears("held")
    assert (phone.admission["token"], await may_join()) == ("", False)
    await chair.give("hold-telephones", held=False)
    await phone.hears("admitted")
    assert (phone.admission["muted"], await may_join()) == (True, True)

    await chair.give("finish-item", item="i1")
    await chair.give("start-item", item="i2")
    await chair.give("open-vote", motion="m1")
    await phone.hears("vote_open")
    await phone.press("2")
    replaced = await phone.hears("chose_disapprove", to_the_end=False)
    await phone.press("3")
    await phone.send("said", id=replaced["id"])
    await phone.press("#1")
    await phone.hears("chose_approve")
    assert not (await cell.state()).motions["m1"].ballots
    await phone.press("#")
    await phone.hears("ballot_recorded")
    assert (await cell.state()).motions["m1"].ballots[CALLER].choice == "approve"

    await chair.give("void-vote", motion="m1", reason="Mất điện")
    await chair.give("abandon", reason="Mất điện")
    await phone.is_hung_up_with("session_ended")
    await (await cell.dial("late", code)).hears("code_wrong")
    assert code.replace(" ", "") not in "".join(capfd.readouterr())


@pytest.mark.usefixtures("database_url")
async def test_call_survives_a_second_call_and_a_restart_and_counts_only_while_heard(cell: Cell):
    code = await cell.code()
    phone = await cell.attending(code)
    await (await cell.dial("second", code)).is_hung_up_with("code_in_use")
    await phone.press("6")
    await phone.hears("unmuted")

    await cell.running.aclose()
    await cell.services.database.write(presence.drop_person, SESSION, CALLER)
    await cell.start()
    await cell.until(lambda state: not state.members[CALLER].present)
    stale = await cell.dial("first")
    await stale.hears("admitted")
    assert not stale.admission["muted"]
    phone = await cell.dial("first")
    await phone.send("hearing", hearing=True)
    await asyncio.wait_for(stale.socket.wait_closed(), PATIENCE)
    for hearing in (True, False, True):
        await phone.send("hearing", hearing=hearing)
        await cell.until(lambda state, wanted=hearing: state.members[CALLER].present == wanted)

    state, lost, now = await cell.state(), LostCalls(), datetime.now(UTC)
    due = [lost.events(state, (), now + timedelta(seconds=after)) for after in (0, 60)]
    assert [event.TYPE for (event,) in due] == ["call-interrupted", "call-ended"]
    await phone.send("hang-up")
    await cell.until(lambda state: state.members[CALLER].attendance == "dropped")
    again = await cell.dial("third", code)
    await again.hears("waiting")

    await cell.running.aclose()  # this time the call does not come back
    await cell.services.database.write(presence.drop_person, SESSION, CALLER)
    await cell.start()
    await (await cell.dial("fourth", code)).hears("waiting")


async def test_caller_is_told_of_a_recess_a_wait_and_missing_vouches(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
):
    code = await cell.code()
    phone = await cell.attending(code)
    monkeypatch.setattr("server.session.law.telephone.IDENTIFY_WITHIN", timedelta())
    monkeypatch.setattr("server.meeting.calls.telephone.prompter.REMIND_SECONDS", 0)
    await phone.press("6")
    await phone.hears("unmuted")
    await cell.chair.give("recess")
    await phone.hears("recess")
    await phone.press("6")
    await phone.hears("refused")
    assert phone.admission["muted"]
    await cell.chair.give("resume")
    assert (await phone.hears("recess_over"))["prompts"] == ["recess_over", "muted"]
    assert phone.admission["muted"]
    await phone.press("6")
    await phone.hears("unmuted")
    assert not phone.admission["muted"]
    await phone.send("hang-up")
    await cell.until(lambda state: not state.calls)
    phone = await cell.dial("second", code)
    for _ in range(2):
        await phone.hears("waiting")
    await cell.chair.give("admit-call", person=CALLER, call=(await cell.state()).calls[CALLER].id)
    await phone.is_hung_up_with("not_identified")
    assert not (await cell.state()).calls


@pytest.mark.usefixtures("database_url")
async def test_guesses_are_limited_and_block_only_similar_codes(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
):
    code = await cell.code()
    wrong = f"{code[:-1]}{(int(code[-1]) + 1) % 10}"
    for call_id in ("a", "b"):
        phone = await cell.dial(call_id, f"{wrong}#{wrong}#{wrong}")
        await phone.is_hung_up_with("code_blocked")
    await (await cell.dial("c", code)).is_hung_up_with("code_blocked")
    while code[:3] == wrong[:3]:
        code = await cell.code()
    await (await cell.dial("d", f"12*{code}")).hears("waiting")

    monkeypatch.setattr("server.meeting.calls.telephone.socket.CODE_SECONDS", 0.05)
    await (await cell.dial("e")).is_hung_up_with("code_timeout")


async def test_member_is_told_only_of_a_code_that_somebody_else_issued(cell: Cell):
    await cell.code()
    assert (await cell.chair.post("telephone/codes", {"member_id": "member1"})).is_success
    code = (await cell.chair.post("telephone/codes", {"member_id": "member4"})).json()["code"]
    query = notice.select().filter_by(code="given_telephone_code")
    [row] = await cell.services.database.read(lambda conn: conn.execute(query).all())
    assert row.account_id == "account4"
    assert "Đồng chí p01 vừa cấp" in say(f"notice.{row.code}", **row.params)
    assert code[-4:] not in str(row.params)


@pytest.mark.logs(
    "telephone.issue_code_for_member", "telephone.issue_own_code", "telephone.serve_telephone"
)
async def test_replacing_the_code_or_leaving_the_cell_ends_code_and_call(cell: Cell):
    request = "telephone/codes", {"member_id": "member4"}
    assert (await cell.people["p05"].post(*request)).status_code == 403
    old = (await cell.chair.post(*request)).json()["code"]
    phone = await cell.dial("a", old)
    await phone.hears("waiting")
    assert (await cell.chair.post(*request)).json()["code"] == "telephone_code_in_use"
    new = await cell.code()
    await phone.is_hung_up_with("call_ended")

    phone = await cell.dial("b", f"{old}#{new}")
    await phone.hears("code_wrong")
    await phone.hears("waiting")
    leaving = member.update().filter_by(id="member4").values(left_at=datetime.now(UTC))
    await cell.services.database.write(lambda conn: conn.execute(leaving))
    await phone.is_hung_up_with("call_ended")
    await (await cell.dial("c", new)).hears("code_wrong")


@pytest.mark.usefixtures("database_url")
async def test_account_reset_ends_only_that_members_code_and_call(cell: Cell):
    other = (await cell.people["p05"].post("telephone/my-code", {})).json()["code"]
    code = await cell.code()
    phone = await cell.dial("a", code)
    await phone.hears("waiting")
    for end in access_grants.RESET.ends:
        await cell.services.database.write(end, "account4", datetime.now(UTC))
    await phone.is_hung_up_with("call_ended")
    phone = await cell.dial("b", f"{code}#{other}")
    await phone.hears("code_wrong")
    await phone.hears("waiting")


async def test_no_code_without_a_ruling(tmp_path: Path):
    async with inhabited(Config.load(settings(tmp_path, **TELEPHONES_ON))) as (people, _):
        refused = await people[CALLER].post("telephone/my-code", {})
        assert refused.json()["code"] == "telephone_not_allowed"
