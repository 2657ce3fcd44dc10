"""Sets up a session with a speaking chair and a member behind a relay that can throttle."""

import asyncio
import base64
import subprocess
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

from server.demo.headless import HeadlessMember
from tests.bench import speech
from tests.e2e.meeting import CALM, CHAIR, DEPUTY, LOI, SECRETARY, SEN, THINH, WITHOUT_SCREEN, XUAN
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.drive import everyone, join_headless, press_next, start_roll_call
from tests.support.relay import Relay, relay
from tests.support.slow_tcp import shared_tcp
from tests.support.stack import Stack

LISTEN, SPEAKER = "Chỉ nghe", "Xem người nói"
WIDTHS = "[...document.querySelectorAll('video')].map(one => one.videoWidth).filter(Boolean)"
# The relay is the only candidate of the engine that the browser learns. The engine learns none of
# the browser's, because LiveKit would call them directly.
THROUGH_RELAY = r"""(port, host = '127.0.0.1') => {
  const peer = RTCPeerConnection.prototype, { createOffer, setRemoteDescription } = peer;
  const relay = `a=candidate:1 1 udp 2130706431 ${host} ${port} typ host\r\n`;
  peer.addIceCandidate = async () => {};
  Object.defineProperty(peer, 'onicecandidate', { set() {} });
  peer.createOffer = async function (options) {
    const { type, sdp } = await createOffer.call(this, options);
    return { type, sdp: sdp.replace(/a=candidate:.*\r\n/g, '') };
  };
  peer.setRemoteDescription = function ({ type, sdp }) {
    if (location.pathname.endsWith('/vao')) return new Promise(() => {}); // the device test
    (window.peers ??= new Set()).add(this);
    sdp = sdp.replace(/a=candidate:.*\r\n/g, '').replace(/a=mid:.*\r\n/, mid => mid + relay);
    return setRemoteDescription.call(this, { type, sdp });
  };
}"""
# The samples return as one string. Playwright takes half a second to parse them as a list, and the
# relay, which shares its event loop, would forward nothing meanwhile.
RECORD = """async ([rate, seconds]) => {
  const context = new AudioContext({ sampleRate: rate }), heard = [];
  const ear = context.createScriptProcessor(8192, 1, 1);
  for (const { srcObject } of document.querySelectorAll('audio'))
    context.createMediaStreamSource(srcObject).connect(ear);
  ear.connect(context.destination);
  await new Promise(done => ear.onaudioprocess = ({ inputBuffer }) =>
    heard.push(...inputBuffer.getChannelData(0)) >= rate * seconds && done());
  await context.close();
  const pcm = Int16Array.from(heard, sample => Math.max(-1, Math.min(1, sample)) * 32767);
  return btoa(Array.from(new Uint8Array(pcm.buffer), byte => String.fromCharCode(byte)).join(''));
}"""


@dataclass(frozen=True, slots=True)
class Session:
    """The relayed session's participants. `members` are headless, the chair's client first."""

    members: list[HeadlessMember]
    chair: Screen
    member: Screen
    line: Relay
    spoken: speech.Signal

    async def call_roll(self) -> None:
        """Opens the session, calls the roll and advances to the first agenda item."""
        leader, *others = self.members
        await start_roll_call(leader, others[0].view["me"])
        await everyone(others, "check_in")
        await leader.check_in()
        await self.member.press("Có mặt")
        await self.member.sees("Đã ghi nhận: đồng chí có mặt")
        while not leader.view["current_item"]:
            await press_next(leader)

    async def understood(self, seconds: float) -> float:
        """Records what the member hears and returns its intelligibility score (STOI)."""
        pcm = await self.member.page.evaluate(RECORD, [speech.RATE, seconds])
        heard = speech.from_pcm(base64.b64decode(pcm))
        return await asyncio.to_thread(speech.understood, self.spoken, heard) or 0.0


def write_film(path: Path) -> None:
    """Writes a test video with enough motion to fill the camera layers' bitrate."""
    source = "testsrc2=size=960x540:rate=12:duration=2,scroll=h=0.01,hue=H=3*t"
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", source, str(path)], check=True)


async def phone_behind(
    line: Relay, stack: Stack, signalling: int, leaving: AsyncExitStack, path: str = ""
) -> Screen:
    """Opens a member's phone browser, signed out, whose traffic all goes through the relay."""
    enter = leaving.enter_async_context
    rules = [
        f"MAP *:{port} 127.0.0.1:{await enter(shared_tcp(port, line.up, line.down))}"
        for port in (stack.port, signalling)
    ]
    browser = await enter(chromium(CALM, f"--host-resolver-rules={','.join(rules)}"))
    member = await Screen.open(stack, browser, SEN, PHONE, path)
    await member.context.add_init_script(f"({THROUGH_RELAY})({line.port})")
    await member.page.reload()
    return member


@asynccontextmanager
async def behind_relay(stack: Stack, signalling: int, media: int) -> AsyncIterator[Session]:
    """Yields a session whose member waits at the device check behind an unthrottled relay.

    `signalling` and `media` are the engine's ports.
    """
    voice, film = stack.data / "speech.wav", stack.data / "camera.y4m"
    spoken = speech.make(voice)
    write_film(film)
    async with AsyncExitStack() as leaving:
        enter = leaving.enter_async_context
        names = (CHAIR, SECRETARY, DEPUTY, LOI, THINH, XUAN, *WITHOUT_SCREEN)
        members = await asyncio.gather(*(join_headless(stack, name, leaving) for name in names))
        path = f"/phien/{members[0].session_id}"
        devices = [
            f"--use-file-for-fake-{kind}-capture={file}"
            for kind, file in (("audio", voice), ("video", film))
        ]
        chair = await Screen.open(
            stack, await enter(chromium(*devices)), CHAIR, DESKTOP, f"{path}/chu-tri"
        )
        await chair.page.evaluate("localStorage.removeItem('capture')")  # as in real use
        await chair.sign_in()
        line = await enter(relay(media))
        member = await phone_behind(line, stack, signalling, leaving, f"{path}/vao")
        await member.sign_in()
        await member.sees("Chưa nối được máy chủ")  # THROUGH_RELAY blocks the device test
        yield Session(members, chair, member, line, spoken)
