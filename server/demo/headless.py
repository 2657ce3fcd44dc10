"""A headless client that signs in, joins, checks in and votes over the public API.

The demo's synthetic members, the fault and load runs and the tests drive the
application with it, so it uses nothing that a browser could not.
"""

import asyncio
import contextlib
import json
import uuid
from collections.abc import AsyncIterator, Callable
from typing import Any, Self
from urllib.parse import urlsplit

import httpx
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, WebSocketException
from websockets.typing import Origin

from server.demo.log_checks import HistoryChanged, LogVerifier
from server.session.view.patch import apply_patch
from signaling.shared.tasks import spawn
from voting.ballot import Ballot
from voting.signing import PrivateKey, statement_hash, to_base64url

BEAT_SECONDS = 4.0
JOIN_SECONDS = 60.0  # generous: many members join at once when an application starts
RETRY_SECONDS = 0.3
RETRIES = 200  # for a minute: an application that was killed may take that long on a busy machine


class ServerRefused(Exception):
    """An error response of the application: HTTP status, stable code and message."""

    def __init__(self, status: int, code: str, message: str) -> None:
        super().__init__(f"{status} {code}: {message}")
        self.status = status
        self.code = code
        self.message = message


class Account:
    """One person's HTTP client for the API. `host` overrides the host name of `base_url`."""

    def __init__(
        self, base_url: str, host: str | None = None, *, http: httpx.AsyncClient | None = None
    ) -> None:
        self.base_url = base_url
        self.origin = f"http://{host}" if host else base_url
        headers = {"origin": self.origin} | ({"host": host} if host else {})
        self.http = http or httpx.AsyncClient(base_url=base_url, headers=headers, timeout=30)
        self.me: dict[str, Any] = {}

    async def sign_in(self, phone: str, password: str, code: Callable[[], str]) -> None:
        """Signs in with a password and the one-time code that `code()` returns."""
        await self.post("/api/sign-in/password", phone=phone, password=password)
        self.me = await self.post("/api/sign-in/factor", kind="totp", code=code())

    async def get(self, path: str) -> Any:
        return _json_or_raise(await self.http.get(path))

    async def post(self, path: str, **body: Any) -> Any:
        """POSTs the keyword arguments as JSON, or an empty request if there are none."""
        return await self.request("POST", path, json=body or None)

    async def request(self, method: str, path: str, **options: Any) -> Any:
        """Sends a request with the CSRF token. `options` are those of httpx."""
        headers = {"x-csrf": self.me["csrf"]} if self.me else {}
        return _json_or_raise(await self.http.request(method, path, headers=headers, **options))

    def cookies(self) -> str:
        return "; ".join(f"{cookie.name}={cookie.value}" for cookie in self.http.cookies.jar)

    async def close(self) -> None:
        await self.http.aclose()


def _json_or_raise(answer: httpx.Response) -> Any:
    if answer.is_success:
        return answer.json()
    try:
        problem = answer.json()
        raise ServerRefused(answer.status_code, problem["code"], problem["message"])
    except ValueError, KeyError, TypeError:
        raise ServerRefused(answer.status_code, "unreadable", answer.text[:200]) from None


class HeadlessMember:
    """A browserless client for one member in a session: follows it live and sends commands."""

    def __init__(self, account: Account, session_id: str) -> None:
        self.account = account
        self.session_id = session_id
        self.path = f"/api/sessions/{session_id}"
        self.key = PrivateKey.generate()
        self.view: dict[str, Any] = {}
        self.watch = LogVerifier.for_session(session_id, account.me["installation"])
        self.broken: HistoryChanged | None = None  # once set, further commands and waits fail
        self.microphone = self.camera = False
        self._beat_wanted = asyncio.Event()
        self._counter = 0
        self._previous: str | None = None
        self._changed = asyncio.Condition()
        self._task: asyncio.Task[None] | None = None

    @property
    def headers(self) -> list[dict[str, Any]]:
        """Every event header seen, in order, without repeats."""
        return self.watch.headers

    async def join(self) -> Self:
        """Opens the live socket and waits for the first view; then certifies the device key."""
        self._task = spawn(self._live())
        await self.until(lambda view: bool(view), JOIN_SECONDS)
        await self.certify()
        return self

    async def certify(self) -> None:
        spki = to_base64url(self.key.public.spki)
        await self.account.post(f"{self.path}/device-keys", spki=spki, label="headless")

    def show_microphone(self, is_on: bool) -> None:
        """Sets `microphone`, and tells the server of a change without waiting for the next beat."""
        if is_on != self.microphone:
            self.microphone = is_on
            self._beat_wanted.set()

    async def leave(self) -> None:
        """Closes the socket abruptly, as a phone that loses its connection does."""
        if self._task:
            self._task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._task
            self._task = None

    async def until(self, holds: Callable[[dict[str, Any]], bool], seconds: float) -> None:
        """Waits until the session's live state satisfies the predicate `holds`.

        Raises TimeoutError with the stage seen; HistoryChanged if the log fails verification.
        """
        async with self._changed:
            try:
                met = self._changed.wait_for(lambda: self.broken or holds(self.view))
                await asyncio.wait_for(met, seconds)
            except TimeoutError:
                stage = self.view.get("stage", "no view")
                raise TimeoutError(f"not reached within {seconds} s; stage {stage}") from None
        self._raise_if_broken()

    def _raise_if_broken(self) -> None:
        if self.broken:
            raise self.broken

    async def command(self, name: str, **body: Any) -> dict[str, Any]:
        """Sends a session command, retrying with the same `command_id`.

        Raises HistoryChanged when the answer is not signed by the installation.
        """
        body.setdefault("command_id", uuid.uuid4().hex)
        ballot = body.get("ballot")
        subject = statement_hash(ballot) if ballot else body["command_id"]
        return await self.send(f"commands/{name}", subject, body)

    async def send(self, path: str, subject: str | None, body: dict[str, Any]) -> dict[str, Any]:
        """Posts a request with retries; with `subject`, verifies the signed acknowledgement."""
        self._raise_if_broken()
        for _ in range(RETRIES):
            try:
                answer = await self.account.post(f"{self.path}/{path}", **body)
                assert isinstance(answer, dict)
                if subject:
                    self.watch.verify_ack(answer, subject)
                return answer
            except (httpx.TransportError, ServerRefused) as error:
                if isinstance(error, ServerRefused) and error.status < 500:
                    raise
                await asyncio.sleep(RETRY_SECONDS)
        raise TimeoutError(f"{path} got no answer")

    async def check_in(self) -> dict[str, Any]:
        self._counter += 1
        head = self.view["head"]
        statement = {
            "purpose": "check-in",
            "installation": self.account.me["installation"]["id"],
            "session": self.session_id,
            "member": self.view["me"],
            "device": self.key.public.key_id,
            "counter": self._counter,
            "seen_seq": head["seq"],
            "seen_head": head["hash"],
        }
        return await self.command(
            "check-in", statement=statement, signature=self.key.sign(statement)
        )

    def ballot(self, choice: str, motion: dict[str, Any] | None = None) -> Ballot:
        """Builds this device's next ballot, by default for the current motion."""
        motion = motion or self.view["motion"]
        head = self.view["head"]
        return Ballot(
            installation=self.account.me["installation"]["id"],
            session=self.session_id,
            motion=motion["id"],
            motion_hash=motion["hash"],
            rule_version=motion["rule_version"],
            choice=choice,
            member=self.view["me"],
            device=self.key.public.key_id,
            counter=self._counter + 1,
            previous=self._previous,
            seen_seq=head["seq"],
            seen_head=head["hash"],
        )

    async def cast(self, ballot: Ballot, command_id: str | None = None) -> dict[str, Any]:
        """Sends a ballot; once acknowledged it is the one the next ballot refers to."""
        statement = ballot.to_statement()
        body = {"ballot": statement, "signature": self.key.sign(statement)}
        if command_id:
            body["command_id"] = command_id
        ack = await self.command("cast-ballot", **body)
        self._counter = ballot.counter
        self._previous = ballot.ballot_hash
        return ack

    async def cast_encrypted(self, ballot: Ballot, box: str, encrypted: str) -> dict[str, Any]:
        """Signs and sends an encrypted ballot; `ballot.choice` is the hash of `encrypted`."""
        statement = ballot.to_statement()
        body = {"ballot": encrypted, "statement": statement, "signature": self.key.sign(statement)}
        ack = await self.send(f"boxes/{box}/ballots", ballot.ballot_hash, body)
        self._counter = ballot.counter
        self._previous = ballot.ballot_hash
        return ack

    async def vote(self, choice: str) -> dict[str, Any]:
        return await self.cast(self.ballot(choice))

    async def _live(self) -> None:
        while True:
            try:
                async with self._connected() as socket, asyncio.TaskGroup() as group:
                    beats = group.create_task(self._beat(socket))
                    async for text in socket:
                        await self._take(json.loads(text))
                    beats.cancel()
            except* OSError, WebSocketException:
                pass
            await asyncio.sleep(RETRY_SECONDS)

    @contextlib.asynccontextmanager
    async def _connected(self) -> AsyncIterator[ClientConnection]:
        origin = self.account.origin
        url = origin.replace("http", "ws", 1) + f"{self.path}/live"
        if self.headers:
            url += f"?after={self.headers[-1]['seq']}&hash={self.headers[-1]['hash']}"
        server = urlsplit(self.account.base_url)
        cookie = {"cookie": self.account.cookies()}
        async with connect(
            url,
            origin=Origin(origin),
            additional_headers=cookie,
            max_size=None,
            host=server.hostname,
            port=server.port,
            proxy=None,  # websockets cannot combine one with `host`
        ) as socket:
            yield socket

    async def _beat(self, socket: ClientConnection) -> None:
        with contextlib.suppress(ConnectionClosed):
            while True:
                self._beat_wanted.clear()
                shown = {"microphone": self.microphone, "camera": self.camera}
                await socket.send(json.dumps({"kind": "beat", "line": "good", **shown}))
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(BEAT_SECONDS):
                        await self._beat_wanted.wait()

    async def _take(self, message: dict[str, Any]) -> None:
        async with self._changed:
            match message["kind"]:
                case "snapshot":
                    self.view = message["view"]
                case "update":
                    self.view = apply_patch(self.view, message["patch"])
                case "beat":
                    return
                case other:
                    raise ValueError(f"unknown live message {other}")
            await self._refresh_keys(self.view["witnessed"])
            try:
                self.watch.verify_update(
                    message["headers"], self.view["head"], self.view["witnessed"]
                )
            except HistoryChanged as fault:
                self.broken = self.broken or fault
            self._changed.notify_all()

    async def _refresh_keys(self, witnessed: dict[str, Any] | None) -> None:
        """Refetches the committee's keys when a countersignature uses an unknown one."""
        if witnessed and not self.watch.knows_key(witnessed["key_id"]):
            with contextlib.suppress(httpx.TransportError, ServerRefused):
                self.watch.update_keys(await self.account.get("/api/installation"))
