"""What simulated people do after a session: sign its documents, confirm it, and check it."""

import asyncio
from collections.abc import Collection, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from server.base.keys import write_secret
from server.config import Config
from server.demo.client import acting_as, poll
from server.demo.headless import Account
from server.demo.people import CHAIR, OFFICER, FictionalPerson
from server.demo.seed import CELL
from server.oversight.enrolment.devices import signed_statement
from signaling.shared.files import exists
from voting.signing import PrivateKey, statement_hash, to_base64url


async def sign_documents(cell: Config, session_id: str, cast: Collection[FictionalPerson]) -> None:
    """Signs a session's documents as minute-taker, then as chair, if they are simulated."""
    path = f"/api/sessions/{session_id}"
    async with acting_as(cell, CHAIR) as secretary:
        await poll(partial(secretary.get, f"{path}/issued"), lambda issued: not issued["sealing"])
        view = await secretary.get(f"{path}/view")
    names = {row["id"]: row["name"] for row in view["people"]}
    simulated = {person.name: person for person in cast}
    for role in ("secretary", "chair"):
        if person := simulated.get(names.get(view[role], "")):
            await _sign_as(cell, person, path)


async def _sign_as(cell: Config, person: FictionalPerson, path: str) -> None:
    async with acting_as(cell, person) as signer:
        listed = (await signer.get(f"{path}/issued"))["documents"]
        hashes = {document["name"]: _hash_to_sign(document) for document in listed}
        if due := [{"name": name, "sha256": sha256} for name, sha256 in hashes.items() if sha256]:
            body = {"documents": due, "way": "server", "secret": person.password}
            if failure := (await signer.post(f"{path}/signatures", **body))["failure"]:
                raise RuntimeError(failure)


def _hash_to_sign(document: dict[str, Any]) -> str:
    own = (version["sha256"] for version in document["versions"][:1] if version["mine"])
    return str(next(own, document["draft_sha256"]))


async def wait_for_dossier(officer: Account, session_id: str) -> Any:
    request = partial(officer.get, f"/api/officer/sessions/{session_id}")
    return await poll(request, retry_on=("not_found",))


async def confirm(committee: Config, session_id: str, cast: Collection[FictionalPerson]) -> None:
    """Enrols each simulated member's device and confirms the session to the committee."""

    def own_cells(register: Any) -> list[Any]:
        return [c for c in register["cells"] if c["name"] == CELL["name"] and c["changed_at"]]

    async with acting_as(committee, OFFICER) as officer:
        await wait_for_dossier(officer, session_id)
        cell = own_cells(await poll(partial(officer.get, "/api/officer/register"), own_cells))[0]
        witnesses = f"/api/officer/sessions/{session_id}/witnesses"
        await poll(partial(officer.get, witnesses), lambda listed: listed["asked_at"])
    async with acting_as(committee, OFFICER) as officer:  # enrolling needs a fresh sign-in
        path = f"/api/officer/cells/{cell['peer_id']}/{cell['cell_id']}"
        names = {person.name for person in cast}
        for member in (await officer.get(f"{path}/enrolments"))["members"]:
            if member["name"] in names:
                device = WitnessDevice(committee, officer, member["member_id"])
                await device.enrol(path)
                await device.confirm(session_id)


class WitnessDevice:
    """A simulated phone with which a member confirms sessions to the committee.

    Its key is saved, so that it is enrolled only once.
    """

    def __init__(self, committee: Config, officer: Account, member_id: str) -> None:
        self.api = officer
        self.member_id = member_id
        self.file = committee.data_dir / "synthetic" / f"{member_id}.pem"
        self.is_enrolled = exists(self.file)
        self.key = (
            PrivateKey.from_pem(self.file.read_bytes())
            if self.is_enrolled
            else PrivateKey.generate()
        )

    def _proof(self, purpose: str, statement: Any) -> dict[str, str]:
        return {"signature": self.key.sign(signed_statement(self.member_id, purpose, statement))}

    async def enrol(self, cell_path: str) -> None:
        if self.is_enrolled:
            return
        invitation = f"{cell_path}/members/{self.member_id}/invitation"
        code = (await self.api.post(invitation, way="officer"))["cards"][0]["code"]
        spki = to_base64url(self.key.public.spki)
        await self.api.post("/api/enrolment", code=code, spki=spki, **self._proof("enrol", code))
        self.file.parent.mkdir(exist_ok=True)
        await asyncio.to_thread(write_secret, self.file, self.key.to_pem())

    async def confirm(self, session_id: str) -> None:
        challenge = (await self.api.get("/api/confirmations/challenge"))["challenge"]
        body = {"challenge": challenge, "proof": self._proof("read", challenge)}
        own = await self.api.post("/api/confirmations/own", member_id=self.member_id, **body)
        for request in own["statements"]:
            if request["statement"]["session_id"] == session_id and not request["answer"]:
                answer = {"id": request["id"], "shown": statement_hash(request["statement"])}
                answer |= {"answer": "confirmed", "about": "", "words": "", "unable": []}
                proof = self._proof("answer", answer)
                await self.api.post("/api/confirmations/by-device", **answer, proof=proof)


async def fetch_recording(officer: Account, session_id: str) -> int:
    """Has the whole recording copied to the committee. Returns the number of its files."""
    request = partial(officer.post, f"/api/officer/sessions/{session_id}/copy")
    copy = await poll(request, lambda copy: 0 < copy["files"] == copy["files_here"])
    return int(copy["files"])


async def final_verdict(officer: Account, session_id: str) -> Any:
    """Returns the committee's automatic verdict on a session, once the signed documents have
    arrived and its spot check of the recording is done.
    """
    path = f"/api/officer/sessions/{session_id}"

    def all_arrived(issued: Any) -> bool:
        return all(document["versions"] for document in issued["documents"] if document["owed"])

    def is_final(verdict: Any) -> bool:
        grounds = verdict["answers"]["witnesses"]["grounds"]
        return not verdict["progress"] and all(
            ground["code"] != "sample_pending" for ground in grounds
        )

    await poll(partial(officer.get, f"{path}/issued"), all_arrived)
    return await poll(partial(officer.get, f"{path}/verdict"), is_final)


async def download(officer: Account, path: str, file: Path) -> None:
    response = await officer.http.get(path)
    unfinished = file.with_suffix(".tmp")
    await asyncio.to_thread(unfinished.write_bytes, response.raise_for_status().content)
    await asyncio.to_thread(unfinished.replace, file)


async def review_dossiers(
    committee: Config, session_ids: Sequence[str], returned_for: str = ""
) -> None:
    """Accepts these sessions' unreviewed dossiers as the officer, or returns them for a reason."""
    async with acting_as(committee, OFFICER) as officer:
        for session_id in session_ids:
            dossier = await wait_for_dossier(officer, session_id)
            if dossier["state"] == "received":
                path = f"/api/officer/sessions/{session_id}/review"
                decision = {"accept": not returned_for, "note": returned_for}
                await officer.post(path, sha256=dossier["sha256"], **decision)
