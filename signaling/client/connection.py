"""One signalling connection of the client: joins, handles messages and detects its end."""

import asyncio
import json
import time
from collections.abc import Sequence
from typing import Any
from urllib.parse import urlencode, urlsplit, urlunsplit

from livekit.protocol.models import DisconnectReason
from livekit.protocol.rtc import (
    JoinResponse,
    LeaveRequest,
    MuteTrackRequest,
    Ping,
    SignalRequest,
    SignalResponse,
    SignalTarget,
    TrickleRequest,
)
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import InvalidHandshake, WebSocketException
from websockets.typing import Origin

from signaling.client.errors import ClientError, ConnectionLost, Expelled
from signaling.client.interface import BatchSink, ClientHandler
from signaling.client.localhost import tls_context
from signaling.client.negotiation import udp_address
from signaling.client.publication import Publication
from signaling.client.publisher import Publisher
from signaling.client.roster import Roster
from signaling.client.subscriber import Subscriber
from signaling.shared.tasks import spawn
from signaling.wire import feed

JOIN_WITHIN = 5.0
PING_EVERY = 3
SILENT_AFTER = 9.0  # three pings without any message
SENDER_REPORT_EVERY = 2
FINAL_REASONS = {DisconnectReason.DUPLICATE_IDENTITY, DisconnectReason.PARTICIPANT_REMOVED}


def _own_origin(address: str) -> Origin:
    """Returns the origin of a page on the same server as this WebSocket address."""
    parts = urlsplit(address)
    scheme = "https" if parts.scheme == "wss" else "http"
    return Origin(f"{scheme}://{parts.netloc.rpartition('@')[2]}")


class Connection:
    """One connection to the server, which `run` serves until ConnectionLost or Expelled."""

    def __init__(
        self,
        handler: ClientHandler,
        publications: Sequence[Publication],
        epoch_ns: int,
        *,
        auto_subscribe: bool,
        on_batch: BatchSink | None = None,
    ) -> None:
        self._handler = handler
        self._on_batch = on_batch
        self._publications = publications
        self._epoch_ns = epoch_ns
        self._auto_subscribe = auto_subscribe
        self._roster = Roster("")
        self._send_queue: asyncio.Queue[SignalRequest] = asyncio.Queue()
        self._lost: asyncio.Future[str] = asyncio.get_running_loop().create_future()
        self._heard = 0.0
        self.joined = False
        self.join_response = JoinResponse()  # empty until `joined`
        self.subscriber: Subscriber | None = None
        self.publisher: Publisher | None = None

    async def run(self, url: str, token: str) -> None:
        try:
            address = self._address(url)
            async with connect(
                address,
                ssl=tls_context(address) if address.startswith("wss") else None,
                origin=_own_origin(address),  # the guests' relay requires one
                additional_headers={"Authorization": f"Bearer {token}"},
                ping_interval=None,
                max_size=8 << 20,
                compression=None if self._on_batch else "deflate",
                open_timeout=JOIN_WITHIN,
                close_timeout=1,
                proxy=None,
            ) as socket:
                await self._serve(socket)
        except (OSError, InvalidHandshake, WebSocketException, TimeoutError) as error:
            raise ConnectionLost(f"{type(error).__name__}: {error}") from error

    def fail(self, reason: str) -> None:
        if not self._lost.done():
            self._lost.set_result(reason)

    def _address(self, url: str) -> str:
        parts = urlsplit(url)
        scheme = {"http": "ws", "https": "wss"}.get(parts.scheme, parts.scheme)
        query = urlencode(
            {"auto_subscribe": int(self._auto_subscribe), "protocol": 16, "adaptive_stream": 0}
            | ({feed.PARAMETER: feed.VERSION} if self._on_batch else {})
        )
        return urlunsplit((scheme, parts.netloc, parts.path.rstrip("/") + "/rtc", query, ""))

    async def _serve(self, socket: ClientConnection) -> None:
        async with asyncio.timeout(JOIN_WITHIN):
            first = SignalResponse.FromString(await self._next(socket))
        if first.WhichOneof("message") == "leave":
            self._leave(first.leave)
        if first.WhichOneof("message") != "join":
            raise ConnectionLost("the server did not begin with join")
        self._join(first.join, socket)
        parts = (self._read_messages(socket), self._write(socket), self._tick())
        network_errors = (ClientError, OSError, WebSocketException)
        tasks = [spawn(part, handled=network_errors) for part in parts]
        lost: asyncio.Future[Any] = self._lost
        try:
            await asyncio.wait([*tasks, lost], return_when=asyncio.FIRST_COMPLETED)
            if self._lost.done():
                raise ConnectionLost(self._lost.result())
            for task in tasks:
                if task.done():
                    task.result()
        finally:
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
            await self._close(socket)

    async def _close(self, socket: ClientConnection) -> None:
        if not self._lost.done():
            self._lost.cancel()
        if self.subscriber:
            await self.subscriber.close()
        if self.publisher:
            await self.publisher.close()
        try:
            leave = LeaveRequest(reason=DisconnectReason.CLIENT_INITIATED)
            async with asyncio.timeout(0.5):
                await socket.send(SignalRequest(leave=leave).SerializeToString())
                await socket.close()
        except OSError, WebSocketException, TimeoutError:
            return

    def _join(self, join: JoinResponse, socket: ClientConnection) -> None:
        host = str(socket.local_address[0])
        send = self._send_queue.put_nowait
        self._roster = Roster(join.participant.sid)
        self._roster.update(join.other_participants)
        self.subscriber = Subscriber(host, self._handler, self._roster, send, self.fail)
        self.publisher = Publisher(host, self._epoch_ns, send, self.fail)
        self.join_response = join
        self.joined = True
        self._handler.on_connected(join.room.sid)
        self._handler.on_participants(self._roster.participants())
        for publication in self._publications:
            self.publisher.publish(publication)

    async def _next(self, socket: ClientConnection) -> bytes:
        data = await socket.recv(decode=False)
        self._heard = asyncio.get_running_loop().time()
        return data

    async def _read_messages(self, socket: ClientConnection) -> None:
        assert self.subscriber is not None
        while True:
            data = await self._next(socket)
            if self._on_batch and feed.is_batch(data):
                self.subscriber.take_batch(data, self._on_batch)
            else:
                self._dispatch(SignalResponse.FromString(data))

    async def _write(self, socket: ClientConnection) -> None:
        while True:
            request = await self._send_queue.get()
            await socket.send(request.SerializeToString())

    async def _tick(self) -> None:
        assert self.subscriber is not None
        assert self.publisher is not None
        seconds = 0
        while True:
            await asyncio.sleep(1)
            seconds += 1
            self.subscriber.report()
            if seconds % SENDER_REPORT_EVERY == 0:
                self.publisher.report()
            if seconds % PING_EVERY == 0:
                ping = Ping(timestamp=time.time_ns() // 1_000_000)
                self._send_queue.put_nowait(SignalRequest(ping_req=ping))
            if asyncio.get_running_loop().time() - self._heard > SILENT_AFTER:
                raise ConnectionLost("the server does not answer pings")

    def _dispatch(self, message: SignalResponse) -> None:
        assert self.subscriber is not None
        assert self.publisher is not None
        match message.WhichOneof("message"):
            case "offer":
                self.subscriber.offer(message.offer)
            case "answer":
                self.publisher.answer(message.answer)
            case "trickle":
                self._trickle(message.trickle)
            case "update":
                for sid, muted in self._roster.update(message.update.participants):
                    self._handler.on_track_muted(sid, muted)
                self._handler.on_participants(self._roster.participants())
                self.subscriber.refresh()
            case "track_published":
                publication = message.track_published
                self.publisher.published(publication.cid, publication.track)
            case "mute":
                self._on_mute_request(message.mute)
            case "speakers_changed":
                self._handler.on_speakers(
                    [
                        (s.sid, s.level if s.active else 0.0)
                        for s in message.speakers_changed.speakers
                    ]
                )
            case "leave":
                self._leave(message.leave)
            case _:
                return  # ignore messages of newer protocol versions

    def _on_mute_request(self, mute: MuteTrackRequest) -> None:
        if self.publisher:
            self.publisher.muted_by_server(mute.sid, mute.muted)

    def _trickle(self, message: TrickleRequest) -> None:
        address = udp_address(json.loads(message.candidateInit).get("candidate", ""))
        if address is None or self.subscriber is None or self.publisher is None:
            return
        if message.target == SignalTarget.SUBSCRIBER:
            self.subscriber.trickle(address)
        else:
            self.publisher.trickle(address)

    def _leave(self, leave: LeaveRequest) -> None:
        reason = DisconnectReason.Name(leave.reason)
        if leave.reason in FINAL_REASONS:
            raise Expelled(reason)
        raise ConnectionLost(f"the server said goodbye: {reason}")
