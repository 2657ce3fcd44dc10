"""The headless client: stays in a room until it is stopped, and reconnects with backoff."""

import asyncio
import contextlib
import logging
import time
from collections.abc import Awaitable, Callable
from urllib.parse import urlsplit

from signaling.client.assets import Asset
from signaling.client.connection import Connection
from signaling.client.errors import ConnectionLost, Expelled
from signaling.client.interface import BatchSink, ClientHandler, Kind
from signaling.client.localhost import is_local
from signaling.client.negotiation import SENT
from signaling.client.publication import Publication
from signaling.client.transport import now_ns
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import spawn

log = logging.getLogger(__name__)

BACKOFF = Backoff(0.1, 0.5)  # a killed engine is back within a second


Token = str | Callable[[], str | Awaitable[str]]


class HeadlessClient:
    """A room client that rejoins by itself. Use it only on the loop that called `start`.

    `token` is a JWT or a guest's ticket, or a (coroutine) function that returns a fresh one at each
    join; if it raises, the client retries. With `on_batch`, the client asks an engine on this
    machine for the direct feed, and packets go there if it has one; otherwise they go to the
    handler's `on_rtp`.
    """

    def __init__(
        self,
        url: str,
        token: Token,
        handler: ClientHandler,
        *,
        auto_subscribe: bool = True,
        on_batch: BatchSink | None = None,
    ) -> None:
        self._url = url
        self._token = token
        self._handler = handler
        self._auto_subscribe = auto_subscribe
        self._on_batch = on_batch
        self._epoch_ns = now_ns()
        self._epoch = time.monotonic()
        self._publications: list[Publication] = []
        self._connection: Connection | None = None
        self.failure = ""  # why the last connection ended, or could not be made
        self._task: asyncio.Task[None] | None = None

    async def start(self) -> None:
        """Starts joining in the background; success calls the handler's `on_connected`."""
        if self._task is None:
            self._task = spawn(self._reconnect_loop())

    def restart(self) -> None:
        """Joins again after the server removed this client for good."""
        if self._task is not None and self._task.done():
            self._task = spawn(self._reconnect_loop())

    async def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._task
            self._task = None

    @property
    def connected(self) -> bool:
        return self._connection is not None and self._connection.joined

    @property
    def unread(self) -> float:
        """Seconds for which received packets have been waiting unread."""
        subscriber = self._connection.subscriber if self._connection else None
        return subscriber.unread if subscriber else 0.0

    @property
    def publishing(self) -> bool:
        """Whether the media connection for our own tracks is established."""
        publisher = self._connection.publisher if self._connection else None
        return publisher is not None and publisher.connected

    def poll(self) -> None:
        """Delivers the waiting packets. A client that is polled no longer reads by itself."""
        if self._connection and self._connection.subscriber and self._connection.publisher:
            self._connection.subscriber.poll()
            self._connection.publisher.poll()

    def subscribe(self, tracks: frozenset[str]) -> None:
        """Receives exactly these tracks on this connection, if `auto_subscribe` is off."""
        if self._connection and self._connection.subscriber:
            self._connection.subscriber.subscribe(tracks)

    def take_layer(self, layer: int, small: frozenset[str] = frozenset()) -> None:
        """Selects the simulcast layer of all video, 0 (small) to 2; connections begin with 2.
        The tracks in `small` get layer 0."""
        if self._connection and self._connection.subscriber:
            self._connection.subscriber.take_layer(layer, small)

    def request_keyframe(self, track_sid: str) -> None:
        if self._connection and self._connection.subscriber:
            self._connection.subscriber.request_keyframe(track_sid)

    def publish_video(
        self, asset: Asset, *, source: str = "camera", muted: bool = False
    ) -> Publication:
        """Sends the asset's VP8 frames in a loop, now and after each reconnection."""
        return self._publish(asset, source, muted)

    def publish_audio(
        self, asset: Asset, *, source: str = "microphone", muted: bool = False
    ) -> Publication:
        """Sends the asset's Opus packets in a loop, now and after each reconnection."""
        return self._publish(asset, source, muted)

    def publish_live(
        self, source: str, size: tuple[int, int] | None = None, *, muted: bool = False
    ) -> Publication:
        """Publishes a track whose frames are given to `send`: VP8 of this size, or else Opus."""
        kind: Kind = "video" if size else "audio"
        return self._publish(Asset(kind, SENT[kind].clock, 0, *(size or (0, 0)), ()), source, muted)

    def send(self, publication: Publication, frame: bytes, at: float, level: int = 0) -> None:
        """Sends a live frame of the monotonic time `at`, unless muted or disconnected."""
        publisher = self._connection.publisher if self._connection else None
        if publisher and publisher.connected and publication.sid and not publication.muted:
            rate = publication.asset.clock_rate
            units = round(at * rate) - round(self._epoch * rate)
            publisher.send(publication, publication.packetise(frame, units, level))

    def set_muted(self, publication: Publication, muted: bool) -> None:
        if self._connection and self._connection.publisher:
            self._connection.publisher.set_muted(publication, muted)
        else:
            publication.set_muted(muted)

    def _publish(self, asset: Asset, source: str, muted: bool) -> Publication:
        publication = Publication(asset, source, muted=muted)
        self._publications.append(publication)
        if self._connection and self._connection.publisher:
            self._connection.publisher.publish(publication)
        return publication

    async def _reconnect_loop(self) -> None:
        failures = 0
        while True:
            connection = self._connection = Connection(
                self._handler,
                self._publications,
                self._epoch_ns,
                auto_subscribe=self._auto_subscribe,
                on_batch=self._on_batch if is_local(urlsplit(self._url).hostname or "") else None,
            )
            try:
                await connection.run(self._url, await self._fresh_token())
            except Expelled as error:
                self._connection = None
                self._handler.on_closed(str(error), True)
                return
            except ConnectionLost as error:
                reason = str(error)
            except Exception:
                log.exception("the client failed and will join again")
                reason = "internal error"
            self._connection = None
            if connection.joined:
                failures = 0
                self._handler.on_closed(reason, False)
            self.failure = reason
            failures += 1
            await asyncio.sleep(BACKOFF.after(failures))

    async def _fresh_token(self) -> str:
        if isinstance(self._token, str):
            return self._token
        token = self._token()
        return token if isinstance(token, str) else await token
