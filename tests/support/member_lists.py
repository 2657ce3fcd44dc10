"""Reads and imports the list of one cell, as its leader's upload does."""

import asyncio
from datetime import date

from server.accounts.people.lists.organisation import Organisation, Severity, read_organisation
from server.accounts.people.models import MemberKind
from server.ops.onboarding.importing import ListFile, check_list, import_list
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.stored_lists import handle_list
from server.store.accounts import accounts
from server.store.caller import Actor
from tests.support.desk import NOW, Desk
from tests.support.site import Browser, Site

TODAY = NOW.date()


def as_file(source: str | bytes) -> bytes:
    return source.encode() if isinstance(source, str) else source


def read(source: str | bytes, kind: MemberKind | None = None, today: date = TODAY) -> Organisation:
    return read_organisation(as_file(source), today, kind, cell_name="Chi bộ bản Phiêng Lót")


def findings(result: Organisation | Outcome, severity: Severity = "error") -> list[str]:
    return [finding.text for finding in result.findings if finding.severity == severity]


async def load(desk: Desk, cell_id: str, source: str | bytes, *, preview: bool = False) -> Outcome:
    """Imports a list, or only checks it. The desk's account must lead the cell."""
    database = desk.services.database
    actor = Actor(desk.principal.account_id, desk.now, desk.services.new_id)
    cell_name = await database.read(accounts.cell_name, cell_id)
    file = ListFile("a.csv", as_file(source), cell_name=cell_name or "", cell_id=cell_id)
    if preview:
        return await asyncio.to_thread(check_list, database, actor, file)
    outcome, _ = await asyncio.to_thread(import_list, database, actor, file)
    return outcome


async def upload(site: Site, leader: Browser, cell_id: str, text: str) -> dict[str, int]:
    """Imports a list through the routes, doing the worker's part. Returns the non-zero counts."""
    path = f"/api/cells/{cell_id}/list"
    services = site.services
    uploaded = await leader.ok("POST", path, files={"file": ("a.csv", text.encode())})
    list_id = uploaded["latest"]["id"]
    handle_list(services.database, services.keys, list_id, site.clock())
    await leader.ok("POST", f"{path}/import", {"id": list_id})
    handle_list(services.database, services.keys, list_id, site.clock())
    counts = (await leader.ok("GET", path))["latest"]["summary"]["counts"]
    return {name: n for name, n in counts.items() if n}
