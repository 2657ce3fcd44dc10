"""A test installation that receives fuzzed API requests."""

import asyncio
import json
from datetime import timedelta
from pathlib import Path
from typing import Any
from urllib.parse import unquote

from server.base.keys import Keyring
from server.http.authenticate import worker_key
from server.http.peer_signatures import signed_headers
from server.http.routing import PEERS, Route, Who
from server.session.log import events
from server.store.database import Connection
from server.store.tables.federation import peer
from tests.support.installations import pair_for
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, SECRETARY, Village
from voting.signing import to_base64url

OFFICER = "0900000141"
AS_ADMINISTRATOR = {
    *("administrator", "any_administrator", "cell_keeper", "administrator_of_cell"),
    *("administrator_of_body", "administrator_of_body_stepped_up"),
}


class Target:
    """An installation to fuzz, with sessions and a signed-in user for every kind of route."""

    def __init__(self, folder: Path, runner: asyncio.Runner) -> None:
        self.runner = runner
        self.village = Village(folder)
        self.running = self.village.running()
        self.runner.run(self.running.__aenter__())
        self.peer = Keyring.open(folder / "peer")
        self.browsers: dict[str, Browser] = {}
        self.ids: dict[str, str] = {}
        self.runner.run(self._settle())

    async def _settle(self) -> None:
        village = self.village
        village.services.rate_limiter.enforced = False  # what is asked here is another matter
        await village.settle()
        await village.services.database.write(self._enrol)
        await village.person(OFFICER, "Điêu Chính Quyết", "officer")
        for phone in (ADMINISTRATOR, SECRETARY, OFFICER):
            self.browsers[phone] = await village.signed_in(phone)
        starts = (village.clock() + timedelta(days=365)).isoformat()
        item = {"kind": "discussion", "title": "Nước sạch", "minutes": 10}
        body = {"title": "Thường kỳ", "starts_at": starts, "place": "Trực tuyến", "mode": "online"}
        path = f"/api/cells/{village.cell_id}/sessions"
        session = await self.browsers[SECRETARY].ok("POST", path, body | {"items": [item]})
        self.ids = {
            "cell_id": village.cell_id,
            "session_id": session["id"],
            "member_id": village.members[SECRETARY],
            "body_id": village.services.keys.installation_id,
        }
        self.held = await self._held(path, body | {"items": [item]}, starts)

    def _enrol(self, conn: Connection) -> None:
        seal = self.peer.seal
        values = {
            "id": self.peer.installation_id,
            "kind": "cell",
            "spki": to_base64url(seal.public.spki),
            "key_id": seal.key_id,
            "enrolled_at": self.village.clock(),
            "confirmed_at": self.village.clock(),
        }
        conn.execute(peer.insert().values(**values))

    async def _held(self, path: str, body: Any, starts: str) -> str:
        """Creates a session in progress, so that commands reach its rules, and returns its id."""
        village, secretary = self.village, self.browsers[SECRETARY]
        cell = f"/api/cells/{village.cell_id}"
        for member in (await secretary.ok("GET", f"{cell}/members"))["members"]:
            kept = {name: member[name] for name in ("name", "phone", "kind")}
            away = {**kept, "circumstance": "work_far_from_home"}
            await secretary.ok("PUT", f"/api/members/{member['id']}", away)
        today = village.clock().date().isoformat()
        permit = {"issuer": "Đảng ủy xã", "number": "12-CV/ĐU", "date": today}
        await secretary.ok("POST", f"{cell}/authorisations", permit | {"valid_until": "2099-12-31"})
        session_id = str((await secretary.ok("POST", path, body))["id"])
        await secretary.ok("POST", f"/api/sessions/{session_id}/convene")
        begun: list[events.Event] = [
            events.WaitingOpened(),
            *(events.Connected(person) for person in ("p01", "p02", "p03")),
            events.Opened("recording", 0, "", ""),
            events.SecretaryNamed("p02"),
            events.RollCallStarted(),
            *(events.CheckedIn(person, "remote", "secretary") for person in ("p01", "p02", "p03")),
            events.RollCallFinished(3, 3),
            events.AgendaApproved(),
        ]
        log = village.services.session.log
        await log.append(session_id, events.SYSTEM, None, village.clock(), lambda *_: begun)
        return session_id

    def send(self, route: Route, case: Any, raw: bytes = b"") -> int:
        """Sends a generated request with existing ids and a suitable user; returns the status."""
        path = route.path
        ids = self.ids | ({"session_id": self.held} if meets_the_law(route) else {})
        for name, value in {**case.path_parameters, **ids}.items():
            path = path.replace("{" + name + "}", str(value).replace("/", "%2F"))
        if route.who is Who.OFFICER or route.who.name.startswith("READER"):
            browser = self.browsers[OFFICER]
        elif route.permission in AS_ADMINISTRATOR:
            browser = self.browsers[ADMINISTRATOR]
        else:
            browser = self.browsers[SECRETARY]
        more: dict[str, Any] = {}
        keys = {
            Who.RECORDER: self.village.config.recorder_service_key.value,
            Who.GATEWAY: self.village.config.gateway.service_key,
            Who.WORKER: worker_key(self.village.services.keys),
        }
        if key := keys.get(route.who):
            more["headers"] = {"Authorization": f"Bearer {key}"}
        body = case.body if route.body else None
        if not isinstance(body, dict | list | str | int | float | type(None)):
            body = None
        if route.who in PEERS:
            self.village.services.database.write_blocking(pair_for, route)
            return self._signed(route.method, path, body if route.body else raw)
        return self.runner.run(browser(route.method, path, body, **more)).status_code

    def _signed(self, method: str, path: str, body: Any) -> int:
        """Sends a request validly signed by a paired installation and returns the status."""
        data = body if isinstance(body, bytes) else json.dumps(body).encode()
        receiver = self.village.services.keys.installation_id
        sent = unquote(path)  # as the server sees it
        now = self.village.clock()
        headers = signed_headers(self.peer, receiver, method, sent, data, now)
        browser = self.village.browser("10.0.0.9")
        return self.runner.run(browser(method, path, content=data, headers=headers)).status_code


def meets_the_law(route: Route) -> bool:
    """Returns whether the route concerns a session in progress rather than in preparation."""
    parts = ("/commands/", "/view", "/chain", "/device-keys", "/media-token", "/room-pairing")
    return any(part in route.path for part in parts)
