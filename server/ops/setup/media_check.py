"""Echo test: a client joins a room of the media server and receives its own audio.

It joins as an ordinary participant, like the recorder or a member's phone. It uses two
connections, because no participant is sent its own audio.
"""

import asyncio
import secrets
from dataclasses import dataclass

import httpx
from livekit.protocol.rtc import JoinResponse

from server.base.error_causes import error_text
from server.base.terminal import show
from server.base.texts import say
from server.config import Config
from server.meeting.live.media import member_token
from server.meeting.live.media_admission import REFUSED_ROOM
from server.ops.alarm_texts import describe_code
from server.ops.process_probes import fetch_readiness
from server.ops.tls.connection_errors import Unreachable, explain, explain_status
from signaling.client.assets import Asset, Frame
from signaling.client.connection import Connection
from signaling.client.errors import ClientError
from signaling.client.interface import QuietHandler, RemoteTrack
from signaling.client.localhost import tls_context
from signaling.client.publication import Publication
from signaling.client.transport import now_ns
from signaling.shared.tasks import spawn
from signaling.wire.rtp import parse
from voting.translatable import join

TIMEOUT_SECONDS = 20.0  # a first start on a busy machine is slow
RETRY_SECONDS = 3.0
REQUEST_TIMEOUT_SECONDS = 5
CLOCK = 48_000  # Hz, the RTP clock of Opus
FRAME = 960  # samples of Opus in 20 ms
FRAMES = 50
OPUS_FRAME = 0xF8  # RFC 6716 §3.1: one frame of 20 ms; what follows decodes to noise
AUDIBLE = 30  # -dBov: an engine may not forward silence


@dataclass(frozen=True, slots=True)
class EchoTestResult:
    """A successful connection test: the `url` used, and why the public URL failed, if it did."""

    url: str = ""
    instead_of: str = ""
    unguarded: bool = False  # a removed member could connect to `url` again
    joined: JoinResponse | None = None  # what the media server told the test client


async def retry_until_success(config: Config) -> None:
    """Repeats the start-up test of pages and audio until it passes, printing new results."""
    last_reason = ""
    while True:
        try:
            probe_result = await probe_installation(config)
            answer = await asyncio.to_thread(fetch_readiness, config.app_url, TIMEOUT_SECONDS) or {}
            if not (alarm_codes := answer.get("why")):
                show(ready_message(config, probe_result), flush=True)
                return
            reason = join(map(describe_code, alarm_codes))
        except Unreachable as problem:
            reason = error_text(problem)
        if reason != last_reason:
            show(say("serve.not_ready", reason=reason), flush=True)
            last_reason = reason
        await asyncio.sleep(RETRY_SECONDS)


def ready_message(config: Config, result: EchoTestResult) -> str:
    """Returns the start-up message with the public URL and how it was tested."""
    return join([say("serve.ready", url=config.public_url), describe_test(config, result)], "\n")


def describe_test(config: Config, result: EchoTestResult) -> str:
    if result.unguarded:
        return say("serve.tried_unguarded", url=result.url)
    if result.instead_of:
        return say("serve.tried_inside", url=result.url, reason=result.instead_of)
    code = "tried" if config.installation_kind == "cell" else "tried_pages"
    return say(f"serve.{code}", url=result.url)


async def probe_installation(config: Config) -> EchoTestResult:
    """Tests that the web pages load and a media room carries audio. Raises Unreachable.

    From behind a router a machine often cannot reach its own public address. Then the inner one is
    tried, and `instead_of` says so.
    """
    inner_url = config.app_url
    public_failure = ""
    try:
        await _check_pages(config.public_url)
    except Unreachable as problem:
        if not problem.only_here:
            raise
        public_failure = error_text(problem)
        await _check_pages(inner_url)
    if config.installation_kind != "cell":
        return EchoTestResult(inner_url if public_failure else config.public_url, public_failure)
    try:
        join_response = await run_echo_test(config, config.livekit_url)
        is_unguarded = not config.own_engine and await accepts_refused_token(config)
        return EchoTestResult(config.livekit_url, public_failure, is_unguarded, join_response)
    except Unreachable as problem:
        if not problem.only_here:
            raise
        public_failure = error_text(problem)
    join_response = await run_echo_test(config, config.livekit_internal_url)
    return EchoTestResult(config.livekit_internal_url, public_failure, joined=join_response)


async def accepts_refused_token(config: Config) -> bool:
    """Whether LiveKit's public address accepts a token that the application would refuse."""
    token = member_token(config, REFUSED_ROOM, "probe")
    url = config.livekit_url.replace("ws", "http", 1).rstrip("/")
    return (await _get(url, "/rtc/validate", Authorization=f"Bearer {token}")).is_success


async def _get(url: str, path: str, **headers: str) -> httpx.Response:
    try:
        verify = tls_context(url) if url.startswith("https") else True
        async with httpx.AsyncClient(verify=verify, trust_env=False) as http:
            return await http.get(url + path, headers=headers, timeout=REQUEST_TIMEOUT_SECONDS)
    except (httpx.TransportError, OSError) as error:
        raise explain(error, url) from error


async def _check_pages(url: str) -> None:
    answer = await _get(url, "/healthz")
    try:
        is_chibo = answer.json() == {"status": "ok"}
    except ValueError:
        raise _unexpected_page_error(answer.status_code, url) from None
    if not is_chibo:
        raise _unexpected_page_error(answer.status_code, url)


def _unexpected_page_error(status: int, url: str) -> Unreachable:
    problem = explain_status(status, url)
    return problem if problem.code == "proxy_alone" else Unreachable("other_pages", url)


async def run_echo_test(config: Config, url: str) -> JoinResponse:
    """Publishes sound in a room of its own and waits until it comes back. Raises Unreachable.

    Returns the server's answer to the join.
    """
    room = f"chibo-check-{secrets.token_hex(8)}"
    sound = Asset(
        kind="audio",
        clock_rate=CLOCK,
        duration=FRAMES * FRAME,
        width=0,
        height=0,
        frames=tuple(_noise()),
    )
    receiver = _EchoReceiver({frame.data for frame in sound.frames})
    speaker = Connection(
        QuietHandler(),
        [Publication(sound, "microphone", muted=False)],
        now_ns(),
        auto_subscribe=False,
    )
    listener = Connection(receiver, [], now_ns(), auto_subscribe=True)
    audio_received = spawn(receiver.heard.wait())
    client_tasks = [
        spawn(client.run(url, member_token(config, room, name)), handled=(ClientError,))
        for name, client in (("speaker", speaker), ("listener", listener))
    ]
    try:
        finished_tasks, _ = await asyncio.wait(
            [audio_received, *client_tasks],
            timeout=TIMEOUT_SECONDS,
            return_when=asyncio.FIRST_COMPLETED,
        )
        if audio_received in finished_tasks:
            return listener.join_response
        for task in finished_tasks:
            await task
        raise Unreachable("no_sound", url)
    except ClientError as error:
        if speaker.joined and listener.joined:
            raise Unreachable("no_sound", url) from error
        raise explain(error, url) from error
    finally:
        for task in (audio_received, *client_tasks):
            task.cancel()
        await asyncio.gather(audio_received, *client_tasks, return_exceptions=True)


class _EchoReceiver(QuietHandler):
    def __init__(self, sent_frames: set[bytes]) -> None:
        self.heard = asyncio.Event()
        # A busy engine joins frames, which keeps all but their first byte.
        self._endings = tuple(frame[1:] for frame in sent_frames)

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        rtp_packet = parse(packet)
        if rtp_packet is not None and rtp_packet.payload.endswith(self._endings):
            self.heard.set()


def _noise() -> list[Frame]:
    return [
        Frame(n * FRAME, True, AUDIBLE, bytes([OPUS_FRAME]) + secrets.token_bytes(16))
        for n in range(FRAMES)
    ]
