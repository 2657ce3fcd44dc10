"""A browser hears the speaker again when the room's LiveKit node fails behind the example nginx."""

import asyncio
import signal
import socket
import time
from collections.abc import Iterator
from contextlib import AsyncExitStack, ExitStack, suppress
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from recording import synthetic
from server.demo.headless import HeadlessMember
from signaling.client.member import SyntheticMember
from tests.e2e.meeting import CALM, CHAIR, SEN
from tests.e2e.screens import PHONE, Screen, chromium
from tests.recording.recorder_rig import KEY, SECRET, Process, livekit_server, redis_server, running
from tests.support.cluster import nginx_command
from tests.support.headless_session import fresh_token
from tests.support.ports import free_port
from tests.support.stack import Stack, started

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=12),
]

BACK_WITHIN = 15  # seconds
COLLECT_PEERS = """{
  window.peers = [];
  const peer = RTCPeerConnection.prototype, { setRemoteDescription } = peer;
  peer.setRemoteDescription = function (...given) {
    if (!peers.includes(this)) peers.push(this);
    return setRemoteDescription.apply(this, given);
  };
}"""
HEARS = """async (skipped) => {
  const reports = await Promise.all(peers.slice(skipped).map((peer) => peer.getStats()));
  return reports.flatMap((report) => [...report.values()])
    .some((row) => row.type === 'inbound-rtp' && row.kind === 'audio' && row.packetsReceived > 5);
}"""


@pytest.fixture
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[Process]]:
    with ExitStack() as leaving:
        redis = leaving.enter_context(running(redis_server(tmp_path_factory.mktemp("redis")))).url
        both = [livekit_server(tmp_path_factory.mktemp("node"), redis) for _ in range(2)]
        for node in both:
            leaving.enter_context(running(node))
        both[1].kill()  # so that the first gets the room
        time.sleep(5)  # until the cluster takes the second for dead
        yield both


@pytest.fixture
def stack(tmp_path: Path, nodes: list[Process]) -> Iterator[Stack]:
    ports = {f"10.0.0.{n}:7880": urlsplit(node.url).port for n, node in enumerate(nodes, 21)}
    front = ports["10.0.0.10:7880"] = free_port()
    env = {
        "LIVEKIT_URL": f"ws://127.0.0.1:{front}",
        "LIVEKIT_INTERNAL_URL": f"http://127.0.0.1:{front}",
        "LIVEKIT_API_KEY": KEY,
        "LIVEKIT_API_SECRET": SECRET,
    }
    nginx = Process(nginx_command(tmp_path, ports), env["LIVEKIT_URL"], tmp_path / "nginx.log")
    with running(nginx), started(tmp_path / "data", **env) as demo:
        yield demo


def silence(node: Process) -> None:
    """Stops a node and fills its listen queue, so that it answers no more than a dead machine."""
    assert node.child is not None
    node.child.send_signal(signal.SIGSTOP)
    with suppress(TimeoutError):
        while True:
            socket.create_connection(("127.0.0.1", urlsplit(node.url).port), 0.5).close()


async def hears(screen: Screen, skipped_peers: int) -> None:
    async with asyncio.timeout(60):
        while not await screen.page.evaluate(HEARS, skipped_peers):
            await screen.page.wait_for_timeout(200)


async def test_sound_returns_after_a_node_is_killed_or_falls_silent(stack, nodes, tmp_path):
    async with AsyncExitStack() as leaving:
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        chair = HeadlessMember(account, (await account.get("/api/sessions"))["sessions"][0]["id"])
        leaving.push_async_callback(chair.leave)
        await chair.join()
        synthetic.hum(voice := tmp_path / "voice", seconds=2)
        speaker = SyntheticMember(
            stack.env["LIVEKIT_URL"], fresh_token(chair), audio=voice, muted=False
        )
        leaving.push_async_callback(speaker.stop)
        await speaker.start()
        browser = await leaving.enter_async_context(chromium(CALM))
        screen = await Screen.open(stack, browser, SEN, PHONE)
        await screen.sign_in()
        await screen.page.evaluate(f"() => {COLLECT_PEERS}")
        await screen.press("Vào họp")
        await screen.press("Tôi đã sẵn sàng")
        await hears(screen, 0)

        seconds = {}
        for fail, (node, spare) in ((Process.kill, nodes), (silence, nodes[::-1])):
            await asyncio.to_thread(spare.start)
            await asyncio.sleep(6)  # until nginx tries the spare node again
            peers, failed_at = await screen.page.evaluate("peers.length"), time.monotonic()
            await asyncio.to_thread(fail, node)
            await hears(screen, peers)
            seconds[fail.__name__] = round(time.monotonic() - failed_at, 1)
            print(seconds)
        assert max(seconds.values()) <= BACK_WITHIN, seconds
