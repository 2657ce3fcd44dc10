"""HTTP client for signed requests and resumable uploads to other installations (peers).

An upload's first attempt sends the whole file, which is fastest. After a failure it is sent in
chunks, skipping those that have already arrived.
"""

import asyncio
import hashlib
import json
import ssl
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import lru_cache
from pathlib import Path
from typing import Any

import httpx
from pydantic import ValidationError

from server.base.connection_failures import connection_failure
from server.base.keys import Keyring
from server.base.model import Done, Model
from server.base.threads import in_thread_pool
from server.federation.protocol.bandwidth import Pacer, current_rate
from server.federation.protocol.models import KeyRotations, PiecesHeld
from server.http.peer_signatures import signed_headers
from server.verify.malformed import DATA_ERRORS
from signaling.shared.tls import client_context

REQUEST_TIMEOUT = 30.0
CONNECT_TIMEOUT = 5.0
TIMEOUT = httpx.Timeout(REQUEST_TIMEOUT, connect=CONNECT_TIMEOUT)
KEEP_ALIVE_SECONDS = 30.0  # longer than the countersigning interval, even when slowed down
# Enough that requests which hang at some peers leave connections for the others.
LIMITS = httpx.Limits(
    max_connections=500, max_keepalive_connections=20, keepalive_expiry=KEEP_ALIVE_SECONDS
)
MAX_RESPONSE_BYTES = 64 * 1024 * 1024  # of an answer; a day's recording is listed in a fifth of it
MAX_RESPONSE_SECONDS = 120.0  # from its first byte to its last
MIN_UPLOAD_RATE = 4096  # slowest upload that the timeout allows for, in bytes a second
MAX_RETRY_AFTER = 60  # seconds, whatever a busy peer asks for
CHUNK_BYTES = 64 << 10  # bytes; eight seconds on the slowest connection that a member may have
KIND = "application/octet-stream"


@dataclass(frozen=True, slots=True)
class PeerAddress:
    """A peer's URL and id. Requests are signed for that id, so no other peer accepts them."""

    installation: str
    url: str


class PeerUnavailable(Exception):
    """The peer is unreachable or failing; retry later. `code` is its error code, if any.

    `cause` is the `connection_failure`, if the network or TLS failed.
    """

    def __init__(self, reason: str, code: str = "", cause: str = "") -> None:
        super().__init__(f"{reason}: {cause}" if cause else reason)
        self.code = code
        self.cause = cause


class PeerBusy(PeerUnavailable):
    """Raised when a peer responds with HTTP 429, asking us to retry later."""

    def __init__(self, code: str, retry_after: object) -> None:
        super().__init__("status 429", code)
        seconds = retry_after if isinstance(retry_after, int) else 1
        self.retry_after = timedelta(seconds=min(max(seconds, 1), MAX_RETRY_AFTER))

    def delay(self, random: float) -> timedelta:
        """Returns the requested delay plus jitter, so that refused clients do not retry at once."""
        return self.retry_after * (1 + random / 2)


class PeerRefused(Exception):
    """The peer rejected the request; retrying it unchanged would not help."""

    def __init__(self, status: int, code: str, params: Mapping[str, Any]) -> None:
        super().__init__(f"{status} {code}")
        self.status = status
        self.code = code
        self.params = params

    @property
    def is_unknown_route(self) -> bool:
        """Whether the peer runs a release that does not have the route."""
        return self.code in ("not_found", "method_not_allowed")


@lru_cache(maxsize=1)
def _tls_context(_authorities_file: str | None, _changed: int) -> ssl.SSLContext:
    """Loads the trusted authorities. Cached, because that costs more than a request."""
    return client_context()


def peer_http_client() -> httpx.AsyncClient:
    """Creates the HTTP client for peers, which ignores the machine's proxies and .netrc."""
    file = ssl.get_default_verify_paths().cafile
    trust = _tls_context(file, Path(file).stat().st_mtime_ns if file else 0)
    return httpx.AsyncClient(timeout=TIMEOUT, limits=LIMITS, trust_env=False, verify=trust)


class PeerClient:
    """HTTP client that signs each request with the installation's key. Close it after use."""

    def __init__(self, keys: Keyring, clock: Callable[[], datetime]) -> None:
        self.keys = keys
        self.clock = clock
        self.http = peer_http_client()
        self._pacer = Pacer()

    async def post[M: Model](
        self, to: PeerAddress, path: str, body: bytes, kind: str, answer: type[M]
    ) -> M:
        """Sends `body` of media type `kind`. Raises PeerUnavailable or PeerRefused."""
        headers = {"content-type": kind, **self._signed(to, "POST", path, body)}
        return await self._call("POST", to, path, headers, body, answer)

    async def post_model[M: Model](
        self, to: PeerAddress, path: str, body: Model, answer: type[M]
    ) -> M:
        data = body.model_dump_json(by_alias=True).encode()
        return await self.post(to, path, data, "application/json", answer)

    async def push(self, to: PeerAddress, path: str, data: bytes) -> None:
        """Uploads a file, with a timeout that grows with its size.

        Raises PeerUnavailable or PeerRefused.
        """
        signed = self._signed(to, "POST", path, data)
        headers = {"content-type": "application/octet-stream", **signed}
        timeout = httpx.Timeout(
            REQUEST_TIMEOUT + len(data) / MIN_UPLOAD_RATE, connect=CONNECT_TIMEOUT
        )
        response = await self._send("POST", to.url + path, headers, data, timeout)
        parse_response(response, Done)

    async def announce_key_rotation(self, to: PeerAddress, body: KeyRotations) -> None:
        """Sends our key rotations.

        The request body is signed, but the request is not: the peer does not know our new key yet.
        """
        headers = {"content-type": "application/json"}
        data = body.model_dump_json().encode()
        await self._call("POST", to, "/api/peer/key", headers, data, Done)

    async def is_reachable(self, to: PeerAddress) -> bool:
        try:
            await probe(self.http, to.url)
        except PeerUnavailable:
            return False
        return True

    async def get[M: Model](self, to: PeerAddress, path: str, answer: type[M]) -> M:
        headers = self._signed(to, "GET", path, b"")
        return await self._call("GET", to, path, headers, None, answer)

    async def fetch(self, to: PeerAddress, path: str) -> bytes:
        """Downloads a file from the peer. Raises PeerUnavailable or PeerRefused."""
        headers = self._signed(to, "GET", path, b"")
        response = await self._send("GET", to.url + path, headers, None)
        if not response.is_success:
            parse_response(response, Done)
        return response.content

    @asynccontextmanager
    async def stream(
        self, to: PeerAddress, path: str, headers: Mapping[str, str]
    ) -> AsyncIterator[httpx.Response]:
        """Opens a streaming GET request to the peer. Raises PeerUnavailable if unreachable."""
        signed = {**headers, **self._signed(to, "GET", path, b"")}
        try:
            async with self.http.stream("GET", to.url + path, headers=signed) as response:
                yield response
        except httpx.HTTPError as error:
            raise _unreachable(error) from error

    async def close(self) -> None:
        await self.http.aclose()

    async def __aenter__(self) -> PeerClient:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def _signed(self, to: PeerAddress, method: str, path: str, body: bytes) -> dict[str, str]:
        return signed_headers(self.keys, to.installation, method, path, body, self.clock())

    async def _send(
        self,
        method: str,
        url: str,
        headers: Mapping[str, str],
        body: bytes | None,
        timeout: httpx.Timeout = TIMEOUT,
    ) -> httpx.Response:
        """Sends a request within the task's bandwidth limit, if it has one."""
        if not (rate := await current_rate()):
            return await send_bounded_request(self.http, method, url, headers, body, timeout)
        headers = {**headers, "content-length": str(len(body))} if body else headers
        slices = self._pacer.slices(body, rate) if body else body
        response = await send_bounded_request(self.http, method, url, headers, slices, timeout)
        await self._pacer.wait(len(response.content), rate)
        return response

    async def _call[M: Model](
        self,
        method: str,
        to: PeerAddress,
        path: str,
        headers: dict[str, str],
        body: bytes | None,
        answer: type[M],
    ) -> M:
        response = await self._send(method, to.url + path, headers, body)
        return await in_thread_pool(parse_response, response, answer)


async def probe(http: httpx.AsyncClient, url: str) -> None:
    """Checks that a peer is reachable. Raises PeerUnavailable if not.

    A 4xx response counts as reachable: a proxy may admit only the routes for peers.
    """
    timeout = httpx.Timeout(CONNECT_TIMEOUT)
    response = await send_bounded_request(http, "GET", f"{url}/api/installation", {}, None, timeout)
    if response.is_server_error:
        raise PeerUnavailable(f"status {response.status_code}")


def _unreachable(error: Exception) -> PeerUnavailable:
    return PeerUnavailable(type(error).__name__, cause=connection_failure(error))


async def send_bounded_request(
    http: httpx.AsyncClient,
    method: str,
    url: str,
    headers: Mapping[str, str],
    body: bytes | AsyncIterator[bytes] | None,
    timeout: httpx.Timeout = TIMEOUT,
) -> httpx.Response:
    """Sends a request and reads the response within limits of size and time.

    Raises PeerUnavailable.
    """
    # Of the codings that our own side uses, a received chunk grows a thousandfold at most.
    with_gzip = {**headers, "accept-encoding": "gzip"}
    data = bytearray()
    try:
        sent = http.stream(method, url, headers=with_gzip, content=body, timeout=timeout)
        async with sent as response:
            if response.headers.get("content-encoding", "gzip") != "gzip":
                raise PeerUnavailable("unasked coding")
            async with asyncio.timeout(MAX_RESPONSE_SECONDS):
                async for chunk in response.aiter_bytes():
                    if len(data) + len(chunk) > MAX_RESPONSE_BYTES:
                        raise PeerUnavailable("answer without end")
                    data += chunk
    except (httpx.HTTPError, TimeoutError) as error:
        raise _unreachable(error) from error
    return httpx.Response(response.status_code, content=bytes(data))


def parse_response[M: Model](response: httpx.Response, answer: type[M]) -> M:
    """Parses a response into its model.

    Raises PeerRefused for a rejection, and PeerUnavailable for any other failure.
    """
    if response.is_success:
        try:
            # A newer release may send fields that we do not know.
            return answer.model_validate_json(response.content, extra="ignore")
        except ValidationError as error:
            raise PeerUnavailable("unreadable answer") from error
    try:
        problem = json.loads(response.content)
        code = str(problem["code"])
        params = dict(problem.get("params") or {})
    except DATA_ERRORS:
        raise PeerUnavailable(f"status {response.status_code}") from None
    if response.status_code == 429:
        raise PeerBusy(code, params.get("retry_after"))
    if response.status_code == 408 or response.status_code >= 500:
        raise PeerUnavailable(f"status {response.status_code}", code)
    raise PeerRefused(response.status_code, code, params)


async def upload_resumable[M: Model](
    client: PeerClient, to: PeerAddress, path: str, data: bytes, answer: type[M], again: bool
) -> M:
    """Uploads a file whole, or on a retry (`again`) only the chunks that have not arrived.

    Raises PeerUnavailable or PeerRefused.
    """
    digest = hashlib.sha256(data).hexdigest()
    upload_path = f"/api/peer/parcels/{digest}"
    if not again or len(data) <= CHUNK_BYTES:
        return await client.post(to, path, data, KIND, answer)
    received = set((await client.get(to, upload_path, PiecesHeld)).places)
    for index, begin in enumerate(range(0, len(data), CHUNK_BYTES)):
        if index not in received:
            await client.push(to, f"{upload_path}/{index}", data[begin : begin + CHUNK_BYTES])
    try:
        return await client.post(to, f"{path}?parcel={digest}", b"", KIND, answer)
    except PeerRefused as refusal:
        if refusal.code == "parcel_broken":
            raise PeerUnavailable(refusal.code) from None
        raise
