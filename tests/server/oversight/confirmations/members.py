"""Helpers for members confirming a session to the committee, by link or by device."""

import re
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx

from server.accounts.messages.sender import send_due
from server.base.times import VIETNAM
from server.federation.queries import register
from server.oversight.confirmations.asking import ask_members
from server.oversight.enrolment.devices import signed_statement
from server.session.law.drafts import circulate
from server.store.database import Connection
from tests.support.drafting import TEXT, adopt
from tests.support.installations import SESSION, Installation, Pair, meeting_of, ok
from tests.support.meeting import Meeting
from tests.support.post_office import PostOffice
from tests.support.reported import delivered
from voting.signing import PrivateKey, statement_hash, to_base64url

DOSSIER = f"/api/officer/sessions/{SESSION}"
WITNESSES = f"{DOSSIER}/witnesses"
MEMBERS = "/api/officer/cells/installation1/cell1/members"


def held(cell_side: Installation) -> Meeting:
    """Returns a closed session of six: member 5 is removed, 6 is absent, 4 votes against."""
    m = meeting_of(cell_side).gather("p02", "p03", "p04", "p05").open().roll_call().to_items()
    m.wait(31 * 60)
    m.to_vote().give("p01", "remove", person="p05", reason="Gây mất trật tự").wait(2)
    return m.voted(p01="approve", p02="approve", p03="approve", p04="disapprove").to_close()


async def held_and_delivered(pair: Pair) -> Meeting:
    return await delivered(pair, held(pair[0]))


def held_with_resolution(cell_side: Installation) -> Meeting:
    """Returns a closed session that adopted `TEXT`, without its dated task."""
    m = meeting_of(cell_side)
    m.append(circulate(m.state, "p01", "i2", replace(TEXT, tasks=TEXT.tasks[1:])), "p01")
    return adopt(m.gather().open().roll_call().to_items().to_vote()).to_close()


async def registered(committee: Installation, count: int = 7, **contacts: str) -> None:
    """Adds members to the committee's register; member n's default e-mail is n@example.vn."""
    since = datetime.now(UTC) - timedelta(days=100)
    ids = {"body_id": "body", "peer_id": "installation1", "cell_id": "cell1"}

    def write(conn: Connection) -> None:
        times = {"registered_at": since, "changed_at": since}
        cell = register.RegisteredCell(**ids, **times, name="Chi bộ bản Thử", digest="", entries=0)
        register.put_cell(conn, cell)
        for n in range(1, count + 1):
            who = {"id": f"r{n}", "person_id": f"member{n}", "name": f"Đảng viên {n:02}"}
            reach = {"email": f"{n}@example.vn", "phone": ""} | contacts
            more = {"standing": {"official": n != 6}, "identity_since": since, "left_at": None}
            register.put_member(conn, register.RegisteredMember(**ids, **who, **reach, **more))

    await committee.services.database.write(write)


def tomorrow_at(hour: int) -> datetime:
    return (datetime.now(VIETNAM) + timedelta(days=1)).replace(hour=hour)


async def mailed(committee: Installation, office: PostOffice, hour: int = 12) -> dict[str, str]:
    """Sends confirmation requests; returns the link token of each new e-mail, by recipient."""
    await ask_members(committee.services)
    before = len(office.taken)
    await send_due(replace(committee.services, clock=lambda: tomorrow_at(hour)), "email")
    return {
        mail["To"].partition("@")[0]: re.findall(r"/xac-nhan#(\w+)", mail.get_content())[0]
        for mail in office.taken[before:]
        if "Đã cấp mã" not in mail["Subject"]
    }


def visitor(committee: Installation) -> httpx.AsyncClient:
    url = f"{committee.url}/api/"
    return httpx.AsyncClient(base_url=url, headers={"origin": committee.url}, timeout=60)


async def opened(http: httpx.AsyncClient, token: str) -> dict[str, Any]:
    return ok(await http.post("confirmations/open", json={"token": token}))


async def by_link(http: httpx.AsyncClient, token: str, answer: str, **more: str) -> httpx.Response:
    shown = statement_hash((await opened(http, token))["statement"])
    body = {"token": token, "shown": shown, "answer": answer, **more}
    return await http.post("confirmations/by-link", json=body)


async def invitation(officer: httpx.AsyncClient, n: int, way: str = "officer") -> dict[str, Any]:
    answer = await officer.post(f"{MEMBERS}/r{n}/invitation", json={"way": way})
    return ok(answer)["cards"][0]


@dataclass
class Phone:
    http: httpx.AsyncClient
    n: int
    key: PrivateKey = field(default_factory=PrivateKey.generate)

    def sign(self, purpose: str, statement: Any) -> str:
        return self.key.sign(signed_statement(f"r{self.n}", purpose, statement))

    async def enrolled(self, officer: httpx.AsyncClient, way: str = "officer") -> Phone:
        code = (await invitation(officer, self.n, way))["code"]
        spki = to_base64url(self.key.public.spki)
        body = {"code": code, "spki": spki, "signature": self.sign("enrol", code)}
        ok(await self.http.post("enrolment", json=body))
        return self

    async def reads(self) -> httpx.Response:
        challenge = ok(await self.http.get("confirmations/challenge"))["challenge"]
        proof = {"signature": self.sign("read", challenge)}
        body = {"member_id": f"r{self.n}", "challenge": challenge, "proof": proof}
        return await self.http.post("confirmations/own", json=body)

    async def waiting(self) -> dict[str, Any]:
        return ok(await self.reads())["statements"][0]

    async def answers(self, answer: str, **change: Any) -> httpx.Response:
        own = await self.waiting()
        reply = {"id": own["id"], "shown": statement_hash(own["statement"]), "answer": answer}
        reply |= {"about": "", "words": ""} | change
        proof = {"signature": self.sign("answer", reply)}
        return await self.http.post("confirmations/by-device", json=reply | {"proof": proof})


async def listed(officer: httpx.AsyncClient) -> dict[int, Any]:
    """Returns the officer's list of a session's witnesses, keyed by member number."""
    members = ok(await officer.get(WITNESSES))["members"]
    return {int(row["statement"]["name"][-2:]): row for row in members}


async def third_answer(officer: httpx.AsyncClient) -> dict[str, Any]:
    return ok(await officer.get(f"{DOSSIER}/verdict"))["answers"]["witnesses"]


def answer_text(answer: dict[str, Any]) -> str:
    return " ".join([answer["sentence"], *(ground["sentence"] for ground in answer["grounds"])])
