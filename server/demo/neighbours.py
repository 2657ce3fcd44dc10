"""Neighbouring cells, which fill the officer's month: each is in another state."""

import asyncio
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import product
from random import Random

from server.base.keys import new_id
from server.base.times import VIETNAM
from server.config import Config
from server.demo import history
from server.demo.follow_up import review_dossiers
from server.demo.simulation import SimulatedSession
from server.http.web_bundle import Bundle
from server.meeting.convening.notifications import notify_committee
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.caller import Actor
from server.store.core import CoreServices


@dataclass(frozen=True, slots=True)
class Neighbour:
    name: str
    starts_in: timedelta
    has_met: bool = False
    returned_for: str = ""


NEIGHBOURS = (
    Neighbour("Chi bộ bản Huổi Luông", timedelta(hours=-4), has_met=True),
    Neighbour(
        "Chi bộ Trường Tiểu học Mường Tha",
        timedelta(hours=-5),
        has_met=True,
        returned_for="Đề nghị nêu rõ nguồn kinh phí của các việc đã giao.",
    ),
    Neighbour("Chi bộ Trạm Y tế xã", timedelta(days=2)),
    Neighbour("Chi bộ bản Co Mạ", timedelta(days=-10)),
)
FAMILIES = ("Lường", "Tòng", "Quàng", "Hà", "Bạc", "Đinh")
GIVEN = ("Văn Hặc", "Thị Inh", "Văn Khụt", "Thị Lả", "Văn Pâng", "Thị Xôm", "Văn Yên", "Thị Nga")
FIRST_NUMBER = 9  # follows the demo's own cell and that of `--history`


async def seed_neighbours(cell: CoreServices, committee: Config) -> None:
    """Stores the missing cells, then signs and reviews the dossiers of those that have met."""
    await asyncio.to_thread(_store, cell)
    for neighbour in NEIGHBOURS:
        if neighbour.has_met:
            for session_id in await cell.database.read(history.session_ids, neighbour.name):
                await history.sign_documents(cell, session_id)
                await review_dossiers(committee, [session_id], neighbour.returned_for)


def _store(services: CoreServices) -> None:
    write = services.database.write_blocking
    pages = Bundle.load(services.config.web_dist).hash
    hour = datetime.now(VIETNAM).replace(minute=0, second=0, microsecond=0)
    names = [" ".join(name) for name in product(FAMILIES, GIVEN)]
    Random(0).shuffle(names)
    for n, neighbour in enumerate(NEIGHBOURS):
        if write(people.cell_named, neighbour.name) is None:
            members = {new_id(): name for name in names[n :: len(NEIGHBOURS)]}
            at = hour + neighbour.starts_in
            matter = history.MATTERS[n]
            rules = write(rules_of_cell, cell_id := new_id(), at.date())
            cell = history.Cell(cell_id, neighbour.name, members, rules)
            first = history.convened(services.keys, cell, at, matter, (), pages)
            session = SimulatedSession(first, at)
            if neighbour.has_met:
                history.hold(session, matter, Random(n))
            write(history.store_sessions, [session], FIRST_NUMBER + n)
            if not neighbour.has_met:
                write(notify_committee, Actor(None, services.clock(), new_id), session.state)
