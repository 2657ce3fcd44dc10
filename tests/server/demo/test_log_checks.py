"""A simulated device's log verification, tested on messages from a real server."""

import copy
from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from server.config import Config
from server.demo.log_checks import HistoryChanged, LogVerifier
from server.session.view.patch import apply_patch
from tests.support.live_session import SESSION, Person, heard, inhabited, recorder
from tests.support.settings import settings
from voting.signing import PrivateKey, statement_hash

Message = dict[str, Any]
COMMAND = "command0001"


@dataclass
class Heard:
    """The messages that one device received while the chair opened the session."""

    told: Message
    before: list[Message] = field(default_factory=list)
    update: Message = field(default_factory=dict)
    ack: Message = field(default_factory=dict)

    def watch(self) -> LogVerifier:
        """Returns a log verifier that has processed every update but the last."""
        watch = LogVerifier.for_session(SESSION, self.told)
        for message in self.before:
            watch.verify_update(message["headers"], message["head"], None)
        return watch


@pytest.fixture
async def chair(tmp_path: Path) -> AsyncIterator[Person]:
    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        with recorder(services):
            yield people["p01"]


async def listen(chair: Person) -> Heard:
    address = f"http://{chair.address}/api/installation"
    received = Heard((await chair.http.get(address)).json())
    async with chair.live() as socket:
        message = await heard(socket, "snapshot")
        view = message["view"]

        async def update() -> Message:
            """Returns the next update message, with the log head that results from it."""
            nonlocal view
            incoming = await heard(socket, "update")
            view = apply_patch(view, incoming["patch"])
            return incoming | {"head": view["head"]}

        received.before.append(message | {"head": view["head"]})
        while "open" not in view["may"]:
            received.before.append(await update())
        received.ack = await chair.give("open", command_id=COMMAND)
        received.update = await update()
        while received.update["head"]["seq"] < received.ack["seq"]:  # other lines may come first
            received.before.append(received.update)
            received.update = await update()
    return received


async def test_log_verifier_accepts_real_updates_and_rejects_forged_ones(chair: Person):
    received = await listen(chair)
    watch = received.watch()
    watch.verify_ack(received.ack, COMMAND)
    watch.verify_update(received.update["headers"], received.update["head"], None)
    assert watch.headers[-1]["hash"] == received.update["head"]["hash"]
    stranger = PrivateKey.generate()
    for forge in forgeries(stranger):
        update = copy.deepcopy(received.update)
        forge(update)
        watch = received.watch()
        with pytest.raises(HistoryChanged):  # the traceback names the forgery
            watch.verify_update(update["headers"], update["head"], None)


def forgeries(stranger: PrivateKey) -> tuple[Callable[[Message], None], ...]:
    def resign(update: Message) -> None:
        head = update["head"]
        statement = {"session": SESSION} | {name: head[name] for name in ("seq", "hash", "time")}
        head["signature"] = stranger.sign(statement)

    def rewrite(update: Message) -> None:
        """Changes the last entry's actor and recomputes its hash, but not the signature."""
        line = update["headers"][-1]
        line["actor"] = "p09"
        covered = {k: v for k, v in line.items() if k != "hash"}
        line["hash"] = update["head"]["hash"] = statement_hash({"session": SESSION} | covered)

    def alter(update: Message) -> None:
        update["headers"][-1]["actor"] = "p09"

    def withhold(update: Message) -> None:
        update["headers"] = []

    def relink(update: Message) -> None:
        update["headers"][0]["prev"] = "0" * 64

    def rename(update: Message) -> None:
        update["head"]["key_id"] = stranger.key_id

    return resign, rewrite, alter, withhold, relink, rename


async def test_client_raises_if_ack_is_forged_or_mismatches_command_or_log(chair: Person):
    received = await listen(chair)
    before = received.ack["seq"] - 1
    for change in (
        {"subject": "other"},
        {"hash": "0" * 64},
        {"signature": "A" * 86},
        {"seq": before},
    ):
        with pytest.raises(HistoryChanged):
            received.watch().verify_ack(received.ack | change, COMMAND)
    with pytest.raises(HistoryChanged):
        received.watch().verify_ack(received.ack, "command0002")
    promised = received.watch()
    promised.verify_ack(received.ack, COMMAND)
    promised.answers[received.ack["seq"]] = "0" * 64
    with pytest.raises(HistoryChanged, match="acknowledged"):
        promised.verify_update(received.update["headers"], received.update["head"], None)


async def test_client_raises_history_changed_for_altered_countersignature(chair: Person):
    received = await listen(chair)
    committee = PrivateKey.generate()
    watch = received.watch()
    watch.witness = committee.public
    last = watch.headers[-1]
    fields = {"seq": last["seq"], "head": last["hash"], "received_at": "2026-12-03T12:30:00.000Z"}
    statement = {"purpose": "countersignature", "session": SESSION} | fields
    good = fields | {"key_id": committee.key_id, "signature": committee.sign(statement)}
    watch.verify_update(received.before[-1]["headers"], received.before[-1]["head"], good)
    for change in ({"head": "0" * 64}, {"received_at": "2026-12-03T12:31:00.000Z"}):
        with pytest.raises(HistoryChanged):
            watch.verify_update(
                received.before[-1]["headers"], received.before[-1]["head"], good | change
            )
