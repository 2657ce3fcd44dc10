"""A simulated phone in a secret ballot: generates key shares, votes and helps decrypt."""

import asyncio
import json
import os
from typing import Any

import httpx

from server.demo.headless import RETRIES, RETRY_SECONDS, HeadlessMember
from server.session.log import events
from server.session.log.box_state import BoxAddress
from voting import belenios
from voting.errors import BoxInvalid
from voting.paper import Slip

POLL_SECONDS = 0.1
Motion = dict[str, Any]  # as the view has it


class BoxPhone:
    """A simulated phone in a secret ballot. Methods default to the session's current motion."""

    def __init__(self, member: HeadlessMember, random: belenios.Random = os.urandom) -> None:
        self.member = member
        self.random = random
        self.seeds: dict[str, str] = {}  # by box, like the next two
        self.parts: dict[str, str] = {}
        self.credentials: dict[str, str] = {}

    async def serve(self, opens: bool = True) -> None:
        """Does a vote counter's pending work: key generation and, if `opens`, decryption."""
        view = self.member.view
        for motion in view["motions"]:
            box = motion.get("box")
            if not box or view["me"] not in box["board"] or motion["state"] == "void":
                continue
            if box["stage"] == "keying":
                await self.key_round(motion)
            elif opens and box["stage"] == "closed" and view["me"] not in box["opened_by"]:
                await self.open_box(motion)

    async def status(self, motion: Motion | None = None) -> dict[str, Any]:
        box = (motion or self.member.view["motion"])["box"]["id"]
        status: dict[str, Any] = await self._get(f"boxes/{box}")
        return status

    async def make_key(self, motion: Motion | None = None) -> None:
        """Takes part in generating the ballot encryption key until it is logged.

        All vote counters must run this concurrently.
        """
        motion = motion or self.member.view["motion"]
        while await self.key_round(motion) != "done":  # noqa: ASYNC110
            await asyncio.sleep(POLL_SECONDS)

    async def key_round(self, motion: Motion | None = None) -> str:
        """Sends this phone's key generation message if it is due; returns the current round."""
        motion = motion or self.member.view["motion"]
        status = await self.status(motion)
        if status["round"] != "done" and self.member.view["me"] in status["waiting"]:
            body = await asyncio.to_thread(self.key_message, motion, status)
            await self.member.send(f"boxes/{motion['box']['id']}/key", None, body)
        return str(status["round"])

    def key_message(self, motion: Motion, status: dict[str, Any]) -> dict[str, Any]:
        box = motion["box"]["id"]
        board = motion["box"]["board"]
        me = self.member.view["me"]
        seed = self.seeds.setdefault(box, belenios.make_seed(self.random))
        certs = status["certs"]
        key = self.member.key
        match status["round"]:
            case "cert":
                payload = belenios.make_cert(seed, board.index(me), len(board), self.random)
            case "polynomial":
                payload = belenios.make_polynomial(seed, certs, self.random)
            case "verification_key":
                self.parts[box], payload = belenios.make_verification_key(
                    seed, certs, status["polynomials"], self.random
                )
            case _:
                owner = self.read(motion, status).owner_of(self.parts[box])
                if owner != belenios.BOARD + board.index(me):
                    raise BoxInvalid("key")
                texts = status["election"], status["trustees"]
                payload = key.sign(self._address(motion).key_statement(*texts, me, key.key_id))
        return {"round": status["round"], "payload": payload, "device": key.key_id}

    def read(self, motion: Motion, status: dict[str, Any]) -> belenios.Box:
        """Parses the election's parameters and checks them against the logged ballot paper."""
        address = self._address(motion)
        slip = _event(status["entries"], events.BoxRequested, address.box).slip
        about = belenios.description(
            address.installation, address.session, address.motion, motion["hash"]
        )
        return belenios.read_box(address.box, about, slip, status["election"], status["trustees"])

    async def election(self, motion: Motion | None = None) -> belenios.Box:
        motion = motion or self.member.view["motion"]
        return await asyncio.to_thread(self.read, motion, await self.status(motion))

    async def encrypt(self, marks: belenios.Marks, motion: Motion | None = None) -> str:
        box = await self.election(motion)
        credential = self.credentials.setdefault(box.id, belenios.make_credential(self.random))
        return await asyncio.to_thread(belenios.make_ballot, box, marks, credential, self.random)

    async def send(self, encrypted: str, motion: Motion | None = None) -> dict[str, Any]:
        motion = motion or self.member.view["motion"]
        ballot = self.member.ballot(belenios.digest(encrypted), motion)
        return await self.member.cast_encrypted(ballot, motion["box"]["id"], encrypted)

    async def vote(self, marks: belenios.Marks, motion: Motion | None = None) -> dict[str, Any]:
        """Encrypts and casts a ballot with one mark for each row: its column, or None.

        With more names than seats, 0 keeps a name and None strikes it out.
        """
        return await self.send(await self.encrypt(marks, motion), motion)

    async def share(self, motion: Motion | None = None) -> dict[str, Any]:
        """Sums the encrypted ballots and returns this phone's signed partial decryption."""
        motion = motion or self.member.view["motion"]
        box = await self.election(motion)
        key = self.member.key
        listed = await self._get(f"boxes/{box.id}/ballots")
        counted = _event(listed["entries"], events.BoxClosed, box.id).counted
        by_hash = {belenios.digest(text): text for text in listed["ballots"].values()}
        tally = await asyncio.to_thread(
            belenios.add_up, box, [by_hash[hash_] for _, hash_ in counted]
        )
        part = self.parts[box.id]
        digest = belenios.digest(tally)
        share = await asyncio.to_thread(belenios.make_share, box, tally, part, self.random)
        me = self.member.view["me"]
        signature = key.sign(self._address(motion).share_statement(digest, share, me, key.key_id))
        return {"share": share, "tally": digest, "device": key.key_id, "signature": signature}

    async def open_box(self, motion: Motion | None = None) -> dict[str, Any]:
        """Sends this phone's decryption share, after the cell's server has sent its own."""
        motion = motion or self.member.view["motion"]
        body = await self.share(motion)
        while events.CELL_TRUSTEE in (status := await self.status(motion))["waiting"]:
            if status["problem"]:
                raise TimeoutError(status["problem"])
            await asyncio.sleep(POLL_SECONDS)
        path = f"boxes/{motion['box']['id']}/shares"
        return await self.member.send(path, belenios.digest(body["share"]), body)

    def _address(self, motion: Motion) -> BoxAddress:
        installation = self.member.account.me["installation"]["id"]
        return BoxAddress(installation, self.member.session_id, motion["id"], motion["box"]["id"])

    async def _get(self, path: str) -> Any:
        for _ in range(RETRIES):
            try:
                return await self.member.account.get(f"{self.member.path}/{path}")
            except httpx.TransportError:
                await asyncio.sleep(RETRY_SECONDS)
        raise TimeoutError(f"{path} got no answer")


def box_motion(view: dict[str, Any], stage: str) -> Motion | None:
    """Returns the first motion whose ballot box is at that stage, if any."""
    boxed = (
        motion for motion in view["motions"] if motion.get("box") and motion["state"] != "void"
    )
    return next((motion for motion in boxed if motion["box"]["stage"] == stage), None)


def agreed_marks(slip: Slip) -> list[int | None]:
    """Returns ballot marks for the first candidates or option, so that one round decides."""
    chosen = slip.seats if slip.columns == ("votes",) else slip.rows
    return [0 if row < chosen else None for row in range(slip.rows)]


def _event(entries: list[dict[str, Any]], kind: Any, box: str) -> Any:
    payloads = (
        json.loads(entry["body"])["data"] for entry in entries if entry["type"] == kind.TYPE
    )
    return events.from_data(kind.TYPE, next(data for data in payloads if data["box"] == box))
