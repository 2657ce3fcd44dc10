"""A call's confined media process between a scripted caller and a real media engine."""

import asyncio
import os
import signal
import socket
import statistics
import time
from pathlib import Path

import pytest

from server.base.gateway_protocol import Admission, HangUp, Key, Said, Say, Screen
from signaling.wire import rtp
from tests.recording.recorder_rig import ENGINES, running
from tests.support.call_rig import CALLER_HERTZ, MEMBER_HERTZ, PROMPT_HERTZ, calling
from tests.support.waiting import until

pytestmark = [pytest.mark.interop, pytest.mark.real_time, pytest.mark.needs("an idle machine")]
SMALL = (640, 360)


@pytest.fixture
def engine(request, tmp_path):
    with running(ENGINES[getattr(request, "param", "own")](tmp_path)) as process:
        yield process


async def eventually(condition):
    """Waits for a condition that is costly to examine."""
    async with asyncio.timeout(40):
        while not await asyncio.to_thread(condition):  # noqa: ASYNC110
            await asyncio.sleep(0.5)


async def hear_each_other(rig):
    began = time.monotonic()
    for end, hertz in ((rig.member, CALLER_HERTZ), (rig.caller, MEMBER_HERTZ)):
        await eventually(
            lambda end=end, hertz=hertz: (
                end.received.share_of(hertz, max(began, time.monotonic() - 1)) > 0.8
            )
        )


async def assert_nothing_passes(rig):
    began = time.monotonic()
    await until(lambda: rig.caller.received.sound[-30:][0][0] > began)
    assert max(block.max() for _, block in rig.caller.received.blocks(began)) < 50
    assert not rig.member.received.blocks(began)


def keys_of(rig):
    return "".join(report.key for report in rig.reports if isinstance(report, Key))


async def test_telephone_is_heard_and_hears_only_while_admitted(engine, tmp_path):
    async with calling(tmp_path, engine.url, "pcma") as rig:
        await assert_nothing_passes(rig)
        with socket.socket(type=socket.SOCK_DGRAM) as stranger:
            nine = rtp.build(rtp.Packet(101, 0, 1, 1, 7, {}, b"\x09\x80\1\0"))
            stranger.sendto(nine, rig.caller.lines[0].gateway)
        await rig.caller.press("1100#")
        await rig.order(Say(id=1, prompts=["beep"]))
        await until(lambda: Said(id=1) in rig.reports)
        assert keys_of(rig) == "1100#"
        assert rig.caller.received.share_of(PROMPT_HERTZ, 0) > 0.9
        assert not rig.member.others

        await rig.admit(muted=True)
        await eventually(lambda: rig.caller.received.share_of(MEMBER_HERTZ, 0) > 0.5)
        assert rig.member.received.share_of(CALLER_HERTZ, 0) == 0
        await rig.admit()
        await hear_each_other(rig)

        await rig.order(Admission())
        await until(lambda: not rig.hearing and not rig.member.others)
        await assert_nothing_passes(rig)
        await rig.admit()
        await hear_each_other(rig)

        await rig.order(Say(id=2, prompts=["beep"]))
        await rig.order(HangUp())
        began = time.monotonic()
        await until(lambda: rig.hung_up, 20)
        assert rig.caller.received.share_of(PROMPT_HERTZ, began + 0.2) > 0.8


@pytest.mark.parametrize(
    ("engine", "codec"), [("own", "g722"), ("livekit", "opus")], indirect=["engine"]
)
async def test_room_system_exchanges_pictures_and_sound(engine, codec, tmp_path):
    async with calling(tmp_path, engine.url, codec, SMALL) as rig:
        await rig.admit()
        await rig.order(Screen(shows="speaker", names={"member": "Lường Thị Sen"}))
        await hear_each_other(rig)
        for end, size in ((rig.member, (640, 360)), (rig.caller, (640, 360))):
            await eventually(lambda end=end: len(end.received.picture_delays(0)) >= 2)
            assert end.received.pictures(0)[-1][1] == size

        await rig.admit(camera_off=True)
        await until(lambda: time.monotonic() - rig.member.received.frames[-1][0] > 2, 10)

        await rig.order(Admission())
        await until(lambda: not rig.member.others)
        await asyncio.sleep(3)
        still = [middle for _, _, middle in rig.caller.received.pictures(time.monotonic() - 2)]
        assert max(still) - min(still) < 10, "the member is no longer displayed"


async def test_call_is_usable_with_three_percent_loss_and_jitter(engine, tmp_path):
    async with calling(tmp_path, engine.url, "pcmu", SMALL) as rig:
        for line in rig.caller.lines:
            line.loss, line.jitter = 0.03, 0.04
        await rig.admit()
        await rig.caller.press("1122334455667788990#")
        await asyncio.sleep(1)
        began = time.monotonic()
        await asyncio.sleep(6)
    heard = rig.member.received
    assert keys_of(rig) == "1122334455667788990#"
    assert heard.share_of(CALLER_HERTZ, began) > 0.85
    assert statistics.mean(int(block.max() < 300) for _, block in heard.blocks(began)) < 0.01
    assert len(heard.picture_delays(began)) >= 2
    assert len(heard.pictures(began)) > 50


async def test_call_survives_hold_and_restarts_but_not_its_process(engine, tmp_path):
    async with calling(tmp_path, engine.url, "g722") as rig:
        await rig.admit()
        assert b"KEY" not in await asyncio.to_thread(Path(f"/proc/{rig.pid}/environ").read_bytes)
        assert os.getpriority(os.PRIO_PROCESS, rig.pid) > os.getpriority(os.PRIO_PROCESS, 0)
        assert "a=recvonly" in rig.call.answer(rig.caller.offer("sendonly"))
        await until(lambda: not rig.hearing)
        rig.call.answer(rig.caller.offer())
        await until(lambda: rig.hearing)

        rig.reports.clear()
        await rig.socket.close()
        await until(lambda: rig.hearing)
        engine.kill()
        await until(lambda: not rig.hearing)
        await asyncio.to_thread(engine.start)
        await hear_each_other(rig)

        os.kill(rig.pid, signal.SIGKILL)
        await until(lambda: rig.hung_up and HangUp() in rig.reports)
        assert rig.member.client.connected


async def test_key_that_comes_by_both_rtp_and_sip_counts_once(engine, tmp_path):
    async with calling(tmp_path, engine.url, "pcma") as rig:
        for key in "11#":
            rig.call.press(key)
            await rig.caller.press(key)
        await rig.order(Say(id=1, prompts=["beep"]))
        await until(lambda: Said(id=1) in rig.reports)
        assert keys_of(rig) == "11#"


async def test_keyframe_is_repeated_unasked_after_each_negotiation(engine, tmp_path):
    async with calling(tmp_path, engine.url, "pcma", SMALL) as rig:
        frames = rig.caller.received.frames
        for change in ("", "\r\na=rtcp-fb:* ccm fir"):
            rig.call.answer(rig.caller.offer() + change)
            await until(lambda: sum(b"\0\0\1\x65" in data for _, data in frames) >= 3, 20)
            frames.clear()


@pytest.mark.slow(slice=12)
async def test_silent_call_counts_as_lost_and_then_ends(engine, tmp_path):
    async with calling(tmp_path, engine.url, "pcma") as rig:
        await rig.admit()
        rig.caller.silent = True
        await until(lambda: not rig.hearing, 20)
        assert not rig.hung_up
        await until(lambda: rig.hung_up and HangUp() in rig.reports, 30)
        await until(lambda: not rig.member.others)


async def test_call_is_uncounted_while_its_process_stalls_and_ends_if_it_hangs(
    engine, tmp_path, monkeypatch
):
    monkeypatch.setattr("server.gateway.call.STALLS_AFTER", 3)
    async with calling(tmp_path, engine.url, "pcma") as rig:
        await rig.admit()
        os.kill(rig.pid, signal.SIGSTOP)
        await until(lambda: not rig.hearing, 10)
        os.kill(rig.pid, signal.SIGCONT)
        await until(lambda: rig.hearing, 10)
        monkeypatch.setattr("server.gateway.call.HANGS_AFTER", 3)
        os.kill(rig.pid, signal.SIGSTOP)
        await until(lambda: rig.hung_up and HangUp() in rig.reports, 10)
