"""Past sessions for the demo: a neighbouring cell's year (`--history`), and their signatures."""

import asyncio
import random
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from server.base.keys import Keyring, new_id
from server.base.times import VIETNAM, to_text
from server.config import Config
from server.demo.seed import CELL
from server.demo.simulation import CHAIR, SECRETARY, SimulatedSession, opened
from server.documents.issuing.kinds import REQUIRED_DOCUMENTS
from server.documents.issuing.models import IssueBody
from server.documents.issuing.session_documents import load_session_documents
from server.documents.issuing.signing import sign_version
from server.documents.issuing.writing import freeze_version
from server.documents.signatures.authority import CertificateAuthority
from server.http.web_bundle import Bundle
from server.session.log import events
from server.store.accounts import people
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.meeting import convening
from voting.rules import RuleSet, rules_at
from voting.signing import to_base64url

NEIGHBOUR = "Chi bộ bản Pá Có (hư cấu)"
NAMES = [
    f"{family} {given}"
    for family in ("Lò", "Cà", "Vì")
    for given in ("Văn An", "Thị Ban", "Văn Đôi", "Thị Hoa")
]
MATTERS = (
    "sửa đường vào bản",
    "kéo ống nước sạch",
    "phòng cháy rừng",
    "vận động trẻ đến lớp",
    "tiêm phòng cho đàn trâu",
    "giúp hộ nghèo sửa nhà",
)
OPINIONS = (
    "Cần {} trước mùa mưa.",
    "Đề nghị họp dân để bàn việc {}.",
    "Kinh phí {} phải công khai với cả bản.",
    "Nên giao đoàn thanh niên cùng {}.",
)
MONTHS = 12
POLL_SECONDS = 1.0


@dataclass(frozen=True, slots=True)
class Cell:
    id: str
    name: str
    members: dict[str, str]  # names by id
    rules: RuleSet | None = None  # if a ruling applies


async def seed_history(config: Config) -> None:
    """Stores the neighbouring cell's past sessions once, and adds any missing signatures."""
    async with opened(config) as services:
        for session_id in await asyncio.to_thread(_stored_sessions, services):
            await sign_documents(services, session_id)


def _stored_sessions(services: CoreServices) -> list[str]:
    write = services.database.write_blocking
    if write(people.cell_named, NEIGHBOUR) is None:
        pages = Bundle.load(services.config.web_dist).hash
        now = datetime.now(VIETNAM)
        write(store_sessions, simulate_sessions(services.keys, now, MONTHS, pages))
    return write(session_ids, NEIGHBOUR)


def session_ids(conn: Connection, cell_name: str) -> list[str]:
    cell_id = people.cell_named(conn, cell_name) or ""
    return [session.id for session in convening.sessions_for(conn, "", [cell_id])]


def simulate_sessions(
    keys: Keyring, now: datetime, months: int, pages: str
) -> list[SimulatedSession]:
    """Simulates one session for each past month. `pages` is the web bundle's hash."""
    cell = Cell(new_id(), NEIGHBOUR, {f"p{n:02}": name for n, name in enumerate(NAMES, 1)})
    sessions = list[SimulatedSession]()
    for months_ago in range(months, 0, -1):
        year, month = divmod(now.year * 12 + now.month - 1 - months_ago, 12)
        at = datetime(year, month + 1, 3, 19, tzinfo=VIETNAM)
        matter = MATTERS[months_ago % len(MATTERS)]
        tasks = _assigned_tasks(sessions[-1]) if sessions else ()
        session = SimulatedSession(convened(keys, cell, at, matter, tasks, pages), at)
        hold(session, matter, random.Random(months_ago))
        sessions.append(session)
    return sessions


def store_sessions(conn: Connection, sessions: list[SimulatedSession], number: int = 8) -> None:
    """Stores a cell with its members and sessions. `number` gives its code and phone numbers."""
    first = sessions[0].state.convened
    cell_id = first.cell_id
    cell = CELL | {"name": first.cell_name, "code": f"MT-{number:02}"}
    people.create_cell(conn, {**cell, "id": cell_id, "created_at": sessions[0].now})
    for n, line in enumerate(first.roster, 1):
        member = {
            "id": line.member_id,
            "name": line.name,
            "phone": str(100_000 * number + n),
            "kind": "official",
        }
        people.create_member(conn, {**member, "cell_id": cell_id, "created_at": sessions[0].now})
    for session in sessions:
        state = session.state
        row = {
            "id": session.id,
            "cell_id": cell_id,
            "title": state.convened.title,
            "mode": "in_room",
        }
        times = dict.fromkeys(("starts_at", "created_at"), state.starts_at)
        convening.create_session(conn, {**row, **times, "stage": "convened"})
        session.store_log(conn)


def _assigned_tasks(before: SimulatedSession) -> tuple[events.TaskLine, ...]:
    return tuple(
        events.TaskLine(
            id=f"{before.id}:{task.id}",
            member_id=task.person,
            name=before.state.name(task.person),
            text=task.text,
            due=task.due,
            given_on=f"{before.now:%F}",
        )
        for task in before.state.work.tasks.values()
    )


def convened(
    keys: Keyring,
    cell: Cell,
    at: datetime,
    matter: str,
    tasks: tuple[events.TaskLine, ...],
    pages: str,
) -> events.Convened:
    rules = cell.rules or rules_at(at.date())
    count = len(cell.members)
    roster = tuple(
        events.RosterLine(
            id=f"p{n:02}",
            member_id=member_id,
            name=name,
            title="Bí thư" if n == 1 else "",
            honour="",
            official=True,
        )
        for n, (member_id, name) in enumerate(cell.members.items(), 1)
    )
    item = events.AgendaLine(
        id="i1",
        number=1,
        kind="vote",
        title=f"Bàn việc {matter}",
        minutes=90,
        motion=f"Chi bộ lãnh đạo {matter} trong tháng {at.month}.",
        decision="resolution",
    )
    return events.Convened(
        installation=keys.installation_id,
        seal_key=keys.seal.key_id,
        seal_spki=to_base64url(keys.seal.public.spki),
        cell_id=cell.id,
        cell_name=cell.name,
        committee=CELL["committee"],
        title=f"Sinh hoạt thường kỳ tháng {at.month}",
        starts_at=to_text(at),
        place="Nhà văn hóa bản",
        mode="in_room",
        chair=CHAIR,
        deputy=None,
        roster=roster,
        items=(item,),
        documents=(),
        authorisation=events.Authorisation(issuer="", number="", date="", valid_until=""),
        eligibility=events.EligibilitySum(
            members=count,
            denominator=count,
            cannot_meet=0,
            needed=count // 2 + 1,
            eligible=False,
            sentence="",
        ),
        rule_version=rules.version,
        rules=rules.to_data(),
        web_bundle=pages,
        law=events.LAW,
        wording=events.WORDING,
        tasks=tasks,
    )


def hold(session: SimulatedSession, matter: str, rng: random.Random) -> None:
    present = list(session.state.members)[: rng.choice((9, 11, 11, 12, 12, 12))]
    session.open(present)
    session.run_command(CHAIR, "start-item", item="i1")
    session.now += timedelta(minutes=15)
    for task in session.state.convened.tasks:
        outcome, result = ("done", "") if rng.random() < 0.85 else ("dropped", "Thiếu kinh phí")
        session.run_command(SECRETARY, "review-task", task=task.id, outcome=outcome, result=result)
    for person in rng.sample(present, rng.randint(5, 8)):
        session.now += timedelta(minutes=rng.randint(15, 22))
        text = rng.choice(OPINIONS).format(matter)
        session.run_command(SECRETARY, "note", item="i1", person=person, text=text)
    session.run_command(CHAIR, "open-vote", motion="m1")
    session.count_hands("m1", dict.fromkeys(present, "approve"))
    session.run_command(CHAIR, "finish-item", item="i1")
    due = f"{session.now + timedelta(days=20):%F}"
    for part in ("Lập kế hoạch", "Kiểm tra việc"):
        session.run_command(
            CHAIR, "give-task", person=rng.choice(present), text=f"{part} {matter}", due=due
        )
    session.close()


async def sign_documents(services: CoreServices, session_id: str) -> None:
    """Waits for the worker to seal the report, then adds each signature that is missing."""
    folder = await load_session_documents(services, session_id)
    while folder.awaits_sealed_report:
        await asyncio.sleep(POLL_SECONDS)
        folder = await load_session_documents(services, session_id)
    ended_at = folder.history.state.ended_at
    assert ended_at is not None
    signed_at = min(ended_at + timedelta(hours=11), services.clock())
    later = replace(services, clock=lambda: signed_at)
    for name in REQUIRED_DOCUMENTS:
        while name in folder.versions and await _next_step(later, session_id, name):
            pass


async def _next_step(services: CoreServices, session_id: str, name: str) -> bool:
    """Issues the document or adds one signature. False once it is complete."""
    folder = await load_session_documents(services, session_id)
    actor = Actor(None, services.clock(), services.new_id)
    if not folder.versions[name]:
        led = replace(folder, leaders=frozenset({folder.history.state.chair}))
        revision = folder.drafts[name].revision if name in folder.drafts else 0
        first = IssueBody(revision=revision, version=1, reason="")
        await freeze_version(services, actor, led, name, first)
        return True
    version = folder.versions[name][-1]
    if (signer := version.record.next_signer) is None:
        return False
    key = CertificateAuthority(services.keys).issue_personal_key(signer.name, actor.now)
    await sign_version(services, actor, folder, version, key)
    return True
