"""A whole session with a browser, baresip as the room system and Linphone as a telephone."""

import asyncio
import io
import subprocess
from functools import partial

import av
import numpy as np
import pytest

from recording.audio import RATE, decoded, wav
from server.demo.follow_up import sign_documents, wait_for_dossier
from server.demo.people import PEOPLE
from tests.e2e.screens import ARTEFACTS, DESKTOP, Screen, chromium
from tests.support.call_signals import share_of, tone
from tests.support.drive import give, run_session
from tests.support.sip_session import (
    CALLER,
    IN_BROWSER,
    PROMPT_HERTZ,
    cell_config,
    sip_session,
    soon,
)
from tests.support.softphones import HALL_HERTZ, TELEPHONE_HERTZ
from tests.support.stack import OFFICER
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.needs("an idle machine"),
]

BROWSER_HERTZ = 1000
GREEN, BLUE = 1, 2  # Chromium's camera and the room system's
PITCHES = """async () => {
  const context = new AudioContext();
  const meters = [...document.querySelectorAll('audio, video')]
    .map(e => !e.paused && e.srcObject).filter(s => s && s.getAudioTracks().length)
    .map(s => context.createMediaStreamSource(s).connect(context.createAnalyser()));
  await new Promise(done => setTimeout(done, 500));
  const pitches = meters.map(meter => {
    const bins = new Float32Array(meter.frequencyBinCount);
    meter.getFloatFrequencyData(bins);
    return bins.indexOf(Math.max(...bins)) * context.sampleRate / meter.fftSize;
  });
  await context.close();
  return pitches;
}"""
SEES_BLUE = """() => [...document.querySelectorAll('video')].some(video => {
  const canvas = new OffscreenCanvas(3, 3).getContext('2d');
  canvas.drawImage(video, 0, 0, 3, 3);
  const [red, green, blue] = canvas.getImageData(1, 1, 1, 1).data;
  return blue > 200 && red + green < 100;
})"""


def is_mostly(channel, picture):
    colour = np.median(np.asarray(picture), axis=(0, 1))
    return colour[channel] > max(100, 0.7 * colour.sum())


@pytest.mark.parametrize(
    "site",
    [
        pytest.param("embedded", marks=pytest.mark.slow(slice=15)),
        pytest.param("scaled", marks=pytest.mark.slow(slice=12)),
    ],
    indirect=True,
)
async def test_calls_take_part_and_reach_the_committee(site, tmp_path):
    pulses = tone(BROWSER_HERTZ, RATE) * (np.arange(2 * RATE) // 3200 % 2 == 0)  # or it is "noise"
    (microphone := tmp_path / "microphone.wav").write_bytes(wav(pulses.tobytes()))
    devices = (
        f"--use-file-for-fake-audio-capture={microphone}",
        "--use-fake-device-for-media-stream=fps=5",
    )
    async with sip_session(tmp_path, **site) as session:
        await asyncio.gather(session.connect_hall(), session.dial())
        assert not session.telephone.hears(HALL_HERTZ), "nothing reaches the waiting room"

        async def after_roll_call(_chair):
            async with chromium(*devices) as browser:
                await everybody_hears_and_sees(session, browser)
            await hold_silences_the_telephone(session)
            await recess_silences_both_until_they_press_a_key(session)
            await hall_unmutes_itself(session)

        hooks = {
            "finish_roll_call": lambda _: session.vouch_for_caller(),
            "approve_agenda": after_roll_call,
            "close_vote": lambda _: session.vote_by_telephone("2"),
        }
        await run_session(session.chair, session.members[0], session.members, hooks)
        assert [motion["disapprove"] for motion in session.chair.view["motions"]] == [1, 1]
        await until(lambda: session.hall.call_ended and session.telephone.call_ended)

        await sign_documents(cell_config(session.stack), session.chair.session_id, PEOPLE)
        officer = await session.stack.account(OFFICER)
        try:
            await wait_for_dossier(officer, session.chair.session_id)
            await committee_has_it_all(officer, f"/api/officer/sessions/{session.chair.session_id}")
        finally:
            await officer.close()
    log = session.stack.full_log.read_text()
    assert not [word for word in (session.code, "inline:", "Traceback") if word in log]


async def everybody_hears_and_sees(session, browser):
    hall, telephone = session.hall, session.telephone
    member = await Screen.open(session.stack, browser, IN_BROWSER, DESKTOP)
    await member.sign_in()
    await member.enter_as_member()
    await member.press("Có mặt")
    await member.press_control("Tiếng")
    await soon(
        partial(member.page.evaluate, PITCHES),
        lambda heard: all(
            any(abs(pitch - hertz) < 40 for pitch in heard)
            for hertz in (HALL_HERTZ, TELEPHONE_HERTZ)
        ),
    )
    await member.page.wait_for_function(SEES_BLUE, polling=500)
    await member.picture("sip-member")
    await until(lambda: hall.hears(BROWSER_HERTZ) and hall.hears(TELEPHONE_HERTZ))
    await until(lambda: telephone.hears(BROWSER_HERTZ) and telephone.hears(HALL_HERTZ))
    assert not hall.hears(HALL_HERTZ)
    assert not telephone.hears(TELEPHONE_HERTZ)
    (await soon(hall.display, partial(is_mostly, GREEN))).save(ARTEFACTS / "sip-hall.png")
    assert not member.troubles


async def hold_silences_the_telephone(session):
    await give(session.chair, "hold-telephones", held=True)
    await until(lambda: not session.telephone.hears(HALL_HERTZ))
    await until(lambda: not session.hall.hears(TELEPHONE_HERTZ))
    await give(session.chair, "hold-telephones", held=False)
    await until(lambda: session.telephone.hears(HALL_HERTZ))
    await session.until_call("attending")


async def recess_silences_both_until_they_press_a_key(session):
    hall, telephone = session.hall, session.telephone

    def heard():
        return {"hall": telephone.hears(HALL_HERTZ), "telephone": hall.hears(TELEPHONE_HERTZ)}

    async def both_stay_silent():
        for _ in range(15):
            await asyncio.sleep(0.2)
            assert heard() == {"hall": False, "telephone": False}

    def press_unmute_keys():
        hall.command("sndcode", "*")
        telephone.type("6")

    telephone.type("6")  # a hold leaves the caller muted
    await until(lambda: all(heard().values()))
    await give(session.chair, "recess")
    await until(lambda: not any(heard().values()))
    press_unmute_keys()
    await until(lambda: telephone.hears(PROMPT_HERTZ["refused"]))
    await both_stay_silent()

    assert not telephone.hears(PROMPT_HERTZ["muted"])
    await give(session.chair, "resume")
    await until(lambda: telephone.hears(PROMPT_HERTZ["muted"]))
    await both_stay_silent()
    (await hall.display()).save(ARTEFACTS / "sip-hall-after-recess.png")

    press_unmute_keys()
    await until(lambda: all(heard().values()))


async def hall_unmutes_itself(session):
    await give(session.chair, "mute-all")
    await until(lambda: not session.telephone.hears(HALL_HERTZ))
    session.hall.command("sndcode", "*")
    await until(lambda: session.telephone.hears(HALL_HERTZ))


async def committee_has_it_all(officer, path):
    signed = await soon(
        partial(officer.http.get, f"{path}/issued/minutes/1.pdf"), lambda answer: answer.is_success
    )
    assert signed.content.count(b"/ByteRange") >= 2
    text = await asyncio.to_thread(
        subprocess.check_output, ["pdftotext", "-", "-"], input=signed.content
    )
    assert f"qua cuộc gọi điện thoại, không ký trên máy riêng: đồng chí {CALLER}" in " ".join(
        text.decode().split()
    )

    async def longest_segment(kind, wanted):
        tracks = [track for track in recording["tracks"] if track["kind"] == kind and wanted(track)]
        segment = max(
            (s for track in tracks for s in track["segments"]), key=lambda s: s["duration_ms"]
        )
        return (
            await soon(partial(officer.http.get, segment["url"]), lambda a: a.is_success)
        ).content

    def of_hall(track):
        return track["name"] not in (CALLER, IN_BROWSER)

    recording = (
        await soon(partial(officer.http.get, f"{path}/recording"), lambda a: a.is_success)
    ).json()
    for wanted, hertz in ((of_hall, HALL_HERTZ), (lambda t: t["name"] == CALLER, TELEPHONE_HERTZ)):
        sound = np.frombuffer(decoded(await longest_segment("audio", wanted)), "h")
        assert share_of(hertz, sound, RATE) > 0.7
    with av.open(io.BytesIO(await longest_segment("video", of_hall))) as film:
        frames = list(film.decode(video=0))
    assert is_mostly(BLUE, frames[-1].to_image())
    assert len(frames) > 50
    verdict = await officer.post(f"{path}/verdict")
    assert "cuộc gọi điện thoại" in str(verdict)
