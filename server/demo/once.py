"""`chibo demo --once`: saves the sample session's results as files, and verifies its dossier."""

import asyncio
import shlex
import shutil
import zipfile
from dataclasses import dataclass
from pathlib import Path

from server.config import Config
from server.demo import follow_up, terminal
from server.demo.alterations import alterations_of
from server.demo.client import acting_as, poll
from server.demo.headless import Account
from server.demo.people import OFFICER
from server.demo.verification import verdict_on
from server.ops.supervisor import CHIBO


@dataclass(frozen=True, slots=True)
class Results:
    report: Path
    recording: Path
    dossier: Path
    lawful_and_intact: bool  # by the committee's verdict


async def download(committee: Config, session_id: str, folder: Path) -> Results:
    """Downloads a session's report, recording and dossier as the officer."""
    path = f"/api/officer/sessions/{session_id}"
    report = folder / "report.pdf"
    dossier = folder / "dossier.zip"
    await asyncio.to_thread(folder.mkdir)
    async with acting_as(committee, OFFICER) as officer:
        answers = (await officer.get(f"{path}/verdict"))["answers"]
        await officer.post(f"{path}/purpose", purpose="Xem thử")
        await follow_up.download(officer, f"{path}/issued/report/1.pdf", report)
        await follow_up.download(officer, f"{path}/dossier?recording=1", dossier)
        recording = folder / "recording.mp4"
        if not (shutil.which("ffmpeg") and await _download_film(officer, path, recording)):
            recording = await asyncio.to_thread(_extract_recording, dossier, folder / "recording")
    good = answers["lawful"]["tone"] == answers["intact"]["tone"] == "good"
    return Results(report, recording, dossier, good)


async def verify(results: Results) -> bool:
    """Runs `chibo verify` on the demo's dossier, with the servers stopped.

    Returns True if it passes, the committee found the session lawful and its records intact, and
    an altered copy fails.
    """
    terminal.say(f"\nReport:    {results.report}")
    terminal.say(f"Recording: {results.recording}")
    terminal.say(f"Dossier:   {results.dossier}")
    arguments = "verify", "--language=en", str(results.dossier)
    verifier = await asyncio.create_subprocess_exec(
        *CHIBO, *arguments, stdout=asyncio.subprocess.PIPE
    )
    findings, _ = await verifier.communicate()
    if verifier.returncode != 0:
        terminal.say(f"{findings.decode()}chibo verify: the dossier FAILED.")
        return False
    terminal.say("chibo verify: the dossier passed.")
    terminal.say(f"Repeat it: {shlex.join(['chibo', *arguments])}")
    if not results.lawful_and_intact:
        terminal.say("FAILED: the first two answers of the verdict above are not both yes.")
        return False
    return await asyncio.to_thread(_show_alteration, results.dossier)


def _show_alteration(dossier: Path) -> bool:
    """Changes a ballot in a copy of the dossier. Returns whether the verifier finds it."""
    original = dossier.read_bytes()
    copy = dossier.with_name("altered.zip")
    alteration = alterations_of(original)["ballot"]
    copy.write_bytes(alteration.applied_to(original))
    line = '\nNow the ballot of {name} is changed from "{before}" to "{after}" in a copy.'
    terminal.say(line.format(**alteration.change.model_dump()))
    terminal.say(f"Copy:      {copy}")
    verdict = verdict_on(copy.read_bytes())
    terminal.say(f"Verifier:  {verdict.headline.en}. {verdict.sentence.en}")
    if verdict.tone != "bad":
        terminal.say("FAILED: the change was not found.")
    return verdict.tone == "bad"


async def _download_film(officer: Account, path: str, file: Path) -> bool:
    """Has the recording exported as one MP4 and downloads it. False if the export fails."""

    async def state() -> str:
        films = (await officer.get(f"{path}/films"))["films"]
        return str(next(film["state"] for film in films if film["kind"] == "video"))

    await officer.post(f"{path}/films/video")
    if await poll(state, lambda state: state != "making") != "done":
        return False
    await follow_up.download(officer, f"{path}/films/video", file)
    return True


def _extract_recording(dossier: Path, folder: Path) -> Path:
    """Extracts the recording's WebM segments from a dossier, for when no MP4 can be made."""
    folder.mkdir()
    with zipfile.ZipFile(dossier) as archive:
        for name in archive.namelist():
            if name.endswith(".webm"):
                (folder / Path(name).name).write_bytes(archive.read(name))
    return folder
