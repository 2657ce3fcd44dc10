"""Performs users' actions in two communes through the API and reports what they can read."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import datetime
from hashlib import sha256
from pathlib import Path
from typing import Any

from server.base.times import vietnam_day
from server.ops.onboarding.stored_lists import handle_list
from tests.server.communes.backups import Backups
from tests.server.communes.browser import Browser, Login, Official, accepted
from tests.server.communes.model import CELLS, COMMUNES, PEOPLE, Credential, Session
from tests.server.communes.servers import Clock, Server, work_until_idle
from tests.server.communes.sessions import HeldSession, hold_session
from tests.support.installations import Installation, ok

PHONES = {person: f"091200000{n}" for n, person in enumerate(PEOPLE)}
REASON = "Theo Quyết định 12-QĐ/TU"
RETENTION = {  # the keeper's route, the administrator's, and further fields
    "recording": ("keeping", "recordings", {}),
    "attachment": ("disposal", "archive", {"kind": "papers"}),
}


@dataclass
class Records:
    """Maps the model's names to the real installations' ids, logins, secrets and sessions."""

    ids: dict[str, str] = field(default_factory=dict)  # of cells, and of the committee's communes
    officials: dict[str, tuple[str, Login]] = field(default_factory=dict)  # side and login
    secrets: dict[Credential, Any] = field(default_factory=dict)
    sessions: dict[Session, HeldSession] = field(default_factory=dict)


def member_body(name: str, phone: str) -> dict[str, str]:
    usual = {"kind": "official", "circumstance": "work_far_from_home"}
    return {"name": f"Lò Văn {name}", "phone": phone, **usual}


class Driver:
    def __init__(self, sites: dict[str, Installation], records: Records, now: datetime) -> None:
        self.records, self.clock, self.loop = records, Clock(now), asyncio.new_event_loop()
        self.servers = {side: Server(site, self.clock, self.loop) for side, site in sites.items()}
        self.backups = {side: Backups(server) for side, server in self.servers.items()}
        self._officials: dict[str, Official] = {}
        for server in self.servers.values():
            server.start()

    def close(self) -> None:
        for server in reversed(self.servers.values()):
            server.stop()
        self.loop.run_until_complete(self.loop.shutdown_default_executor())
        self.loop.close()

    def official(self, role: str, of: str) -> Official:
        side, login = self.records.officials[f"{role} {of}"]
        return self._officials.setdefault(f"{role} {of}", Official(self.servers[side], login))

    @property
    def today(self) -> str:
        return vietnam_day(self.clock()).isoformat()

    # Memberships

    def _roster(self, cell: str) -> list[dict[str, Any]]:
        path = f"/cells/{self.records.ids[cell]}/members"
        return self.official("secretary", cell).get(path)["members"]

    def _member_path(self, person: str, cell: str) -> str:
        ids = [member["id"] for member in self._roster(cell) if member["phone"] == PHONES[person]]
        return f"/members/{ids[0] if ids else 'unknown'}"

    def members(self) -> set[tuple[str, str]]:
        rows = [(row, cell) for cell in CELLS for row in self._roster(cell) if not row["left_at"]]
        return _memberships(rows)

    def register(self) -> tuple[set[tuple[str, str]], set[str]]:
        """Returns the committee's view of the memberships, and of the cells with a suspension."""
        rows = []
        for cell in CELLS:
            path = f"/officer/cells/installation1/{self.records.ids[cell]}/register"
            rows += [(row, cell) for row in self.official("officer", cell[0]).get(path)["members"]]
        return _memberships(rows), {cell for row, cell in rows if row["standing"]["suspended"]}

    def cells_with_suspension(self) -> set[str]:
        return {cell for cell in CELLS for row in self._roster(cell) if row["suspended"]}

    def suspend(self, cell: str, suspended: bool) -> None:
        """Changes the standing of one of the members who never leave."""
        [row] = [row for row in self._roster(cell) if row["name"] == "Lò Văn D"]
        body = member_body("D", row["phone"]) | {"suspended": suspended}
        ok(self.official("secretary", cell).send("PUT", f"/members/{row['id']}", body))

    def assign(self, cell: str, assigned: bool) -> None:
        officers = [self.official("officer", cell[0]).get("/me")["account_id"]] if assigned else []
        body = {"peer_id": "installation1", "cell_id": self.records.ids[cell], "officers": officers}
        ok(self.official("administrator", "committee").send("PUT", "/admin/followers", body))

    def enter(self, person: str, cell: str, way: str) -> None:
        """Adds a person to a cell's roster in the given way. A guest is a temporary member."""
        path, body = f"/cells/{self.records.ids[cell]}/members", member_body(person, PHONES[person])
        secretary = self.official("secretary", cell)
        body["temporary"] = "here" if way == "guest" else "none"
        match way:
            case "secretary" | "guest":
                accepted(secretary.send("POST", path, body))
            case "administrator":
                accepted(self.official("administrator", "cells").send("POST", path, body))
            case "cell's list":
                text = f"Họ và tên,Số điện thoại\n{body['name']},{body['phone']}"
                self._upload(secretary, f"/cells/{self.records.ids[cell]}/list", text)

    def import_list(self, person: str, cell: str) -> None:
        """Imports a province-wide member list that places the person in that cell."""
        rows = [(row, home) for home in CELLS for row in self._roster(home) if not row["left_at"]]
        rows = [(row, home) for row, home in rows if row["phone"] != PHONES[person]]
        rows.append((member_body(person, PHONES[person]), cell))
        administrator = self.official("administrator", "cells")
        communes = {row["id"]: row["committee"] for row in administrator.get("/cells")["cells"]}
        lines = ["Đảng bộ xã,Chi bộ,Mã tổ chức đảng,Họ và tên,Số điện thoại"] + [
            f"{communes[self.records.ids[home]]},Chi bộ {home},{cell_code(home)},"
            f"{row['name']},{row['phone']}"
            for row, home in rows
        ]
        is_imported = self._upload(administrator, "/admin/list", "\n".join(lines))
        assert is_imported, administrator.get("/admin/list")

    def _upload(self, browser: Browser, path: str, text: str) -> bool:
        """Uploads a list and confirms it. Returns whether it passed the check."""
        upload = {"files": {"file": ("list.csv", text)}, "data": {"kind": "official"}}
        list_id = browser.post(path, **upload)["latest"]["id"]
        # The job would start a process for each of these two calls.
        services = browser.server.services
        handle_list(services.database, services.keys, list_id, self.clock())
        is_confirmed = accepted(browser.send("POST", f"{path}/import", {"id": list_id}))
        handle_list(services.database, services.keys, list_id, self.clock())
        return is_confirmed

    def leave(self, person: str, cell: str, reason: str) -> None:
        body = member_body(person, PHONES[person]) | {"left_at": self.today, "left_reason": reason}
        ok(self.official("secretary", cell).send("PUT", self._member_path(person, cell), body))

    def ask_again(self, person: str, cell: str) -> None:
        self.official("secretary", cell).post(f"{self._member_path(person, cell)}/account-request")

    def decide(self, asking_cell: str | None, consent: bool) -> set[str]:
        """Decides all pending approval requests and returns the cells that approved.

        `asking_cell` always approves; the others do if `consent` is true.
        """
        for cell in CELLS:
            secretary = self.official("secretary", cell)
            for request in secretary.get("/me/approvals")["approvals"]:
                if request["may_decide"]:
                    answer = {"approve": consent or cell == asking_cell}
                    secretary.post(f"/me/approvals/{request['id']}", answer)
                    later = self.decide(asking_cell, consent)
                    return later | {cell} if answer["approve"] else later
        return set()

    def merge(self) -> None:
        ended, successor = (self.records.ids[commune] for commune in COMMUNES)
        body = {"day": self.today, "document": REASON, "successor_id": successor}
        answer = self.official("administrator", "committee").post(
            f"/admin/bodies/{ended}/merge", body
        )
        assert not answer["awaits_approval"]

    # Credentials

    def ask_for_card(self, person: str, cell: str) -> list[str] | None:
        path = self._member_path(person, cell)
        answer = self.official("secretary", cell).send("POST", f"{path}/card")
        return answer.json()["codes"] if accepted(answer) else None

    def ask_for_link(self, person: str, cell: str) -> str | None:
        """Returns an invitation link, else an approved reset link, or None if refused."""
        secretary, path = self.official("secretary", cell), self._member_path(person, cell)
        answer = secretary.send("POST", f"{path}/invitation")
        if accepted(answer):
            return answer.json()["link"]
        answer = secretary.send("POST", f"{path}/reset", {"reason": "Mất điện thoại"})
        if accepted(answer):
            path = f"/admin/resets/{answer.json()['id']}/approve"
            for of in (cell[0], "cells"):  # a merger ends the role of the commune's
                if accepted(answer := self.official("administrator", of).send("POST", path)):
                    return answer.json()["link"]
        return None

    def recover(self, person: str, cell: str) -> str | None:
        """Returns the link that a waiting browser gets, or None if the cell may not help it in.

        The secretaries all try to approve before the administrator does.
        """
        browser, secretary = Browser(self.servers["cells"]), self.official("secretary", cell)
        notices = secretary.get("/me/notices")
        asked = browser.post("/recovery")
        assert secretary.get("/me/notices") == notices, "a stranger has alerted a leader"
        secret = {"secret": asked["secret"]}
        untouched = browser.post("/recovery/progress", secret)
        body = {"code": asked["code"], "verified_by": "in_person"}
        started = secretary.send("POST", f"{self._member_path(person, cell)}/recovery", body)
        if not accepted(started):
            assert browser.post("/recovery/progress", secret) == untouched
            return None
        decision = "POST", f"/me/recoveries/{started.json()['id']}", {"approve": True}
        outsiders = [self.official("secretary", other) for other in CELLS]
        outsiders += [self.official("administrator", of) for of in COMMUNES if of != cell[0]]
        assert not any(accepted(outsider.send(*decision)) for outsider in outsiders)
        assert browser.post("/recovery/progress", secret)["link"] is None
        ok(self.official("administrator", "cells").send(*decision))
        return browser.post("/recovery/progress", secret)["link"]

    def use_link(self, link: Credential) -> tuple[Login, str] | None:
        """Redeems a one-time link. Returns the new login and cookie, or None if refused."""
        browser, password = Browser(self.servers["cells"]), f"mat khau de thu {link.number}"
        login = browser.use_link(self.records.secrets[link], PHONES[link.person], password)
        return (login, browser.cookie) if login else None

    def browser_with(self, credential: Credential, password: Credential | None = None) -> Browser:
        """Returns a browser that has tried the credential. A card also needs a password."""
        secret, browser = self.records.secrets[credential], Browser(self.servers["cells"])
        match credential.kind:
            case "cookie":
                browser.cookie = secret
            case "password":
                browser.sign_in(secret)
            case "card":
                browser.sign_in(self.records.secrets[password], secret)
        return browser

    def cells_read(self, browser: Browser) -> set[str]:
        """Returns the cells whose members' page or sessions the browser can read."""
        paths = [(cell, f"/cells/{self.records.ids[cell]}/opinions/own") for cell in CELLS]
        paths += [(key.cell, f"/sessions/{held.id}") for key, held in self.records.sessions.items()]
        return {cell for cell, path in paths if browser.can_read(path)}

    # Sessions

    def report(self, session: Session) -> None:
        secretary, title = self.official("secretary", session.cell), "Sinh hoạt {} số {}"
        held = hold_session(secretary, self.records.ids[session.cell], title.format(*session))
        self.records.sessions[session] = held

    def _keeper(self, side: str, session: Session) -> tuple[Official, str]:
        """Returns the official in charge of the session on that side, and its API path."""
        path = f"/sessions/{self.records.sessions[session].id}"
        if side == "cells":
            return self.official("secretary", session.cell), path
        return self.official("officer", session.cell[0]), f"/officer{path}"

    def officer_reads(self, officer: str, session: Session) -> bool:
        _, path = self._keeper("committee", session)
        return self.official("officer", officer).can_read(f"{path}/papers")

    def accept(self, session: Session) -> bool:
        officer, path = self._keeper("committee", session)
        review = {"sha256": officer.get(path)["sha256"], "accept": True, "note": REASON}
        return accepted(officer.send("POST", f"{path}/review", review))  # only the first time

    def decide_retention(self, side: str, session: Session, part: str, act: str) -> bool:
        (keeper, path), (page, _, kind) = self._keeper(side, session), RETENTION[part]
        return accepted(
            keeper.send("POST", f"{path}/{page}", {"act": act, "reason": REASON, **kind})
        )

    def approve_destruction(self, side: str, session: Session, part: str) -> None:
        _, page, kind = RETENTION[part]
        path = f"/admin/{page}/{self.records.sessions[session].id}"
        self.official("administrator", side).post(path, {"act": "approve", **kind})

    def is_on_hold(self, side: str, session: Session, part: str) -> bool:
        keeper, path = self._keeper(side, session)
        if part == "recording":
            return keeper.get(f"{path}/keeping")["state"] == "held"
        return any(row["state"] == "held" for row in keeper.get(f"{path}/archive")["disposals"])

    def served(self, side: str) -> set[tuple[Session, str]]:
        """Returns the session parts that an installation serves intact while disconnected."""
        with self._disconnected():
            sessions = self.records.sessions
            return {(session, part) for session in sessions for part in self._parts(side, session)}

    def _parts(self, side: str, session: Session) -> Iterator[str]:
        (keeper, path), held = self._keeper(side, session), self.records.sessions[session]
        if keeper.can_read(path):
            yield "report"
        file = f"documents/{held.attachment_id}/file"
        if side == "committee":
            file = f"papers/{sha256(held.attachment).hexdigest()}"
        if keeper.send("GET", f"{path}/{file}").content == held.attachment:
            yield "attachment"
        for track in keeper.send("GET", f"{path}/recording").json().get("tracks", ()):
            for segment in track["segments"]:
                if keeper.send("GET", segment["url"].removeprefix("/api")).content == held.sound:
                    yield "recording"

    def stored(self, data_dir: Path) -> set[tuple[Session, str]]:
        """Returns the recordings and attachments on an installation's disk, served or not."""
        paths = (path for path in data_dir.rglob("*") if not path.name.startswith("chibo.db"))
        files = {path.read_bytes() for path in paths if path.is_file()}
        return {
            (session, part)
            for session, held in self.records.sessions.items()
            for part, data in held.files.items()
            if data in files
        }

    def broken_checks(self, session: Session) -> list[str]:
        officer, path = self._keeper("committee", session)
        checks = officer.get(f"{path}/verdict")["checks"]
        return [check["sentence"] for check in checks if check["level"] == "broken"]

    # The connection and the workers

    def connect(self, connected: bool) -> None:
        for server in self.servers.values():
            server.reachable = connected

    @contextmanager
    def _disconnected(self) -> Iterator[None]:
        before = self.servers["cells"].reachable
        self.connect(False)
        yield
        self.connect(before)

    def wait_until_idle(self) -> None:
        work_until_idle(self.clock, *self.servers.values())


def cell_code(cell: str) -> str:
    return f"14.00{COMMUNES.index(cell[0]) + 1}.000.000.00{cell[1]}"


def _memberships(rows: list[tuple[dict[str, Any], str]]) -> set[tuple[str, str]]:
    people = {phone: person for person, phone in PHONES.items()}
    return {(people[row["phone"]], cell) for row, cell in rows if row["phone"] in people}
