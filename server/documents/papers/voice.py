"""Speech synthesis with Piper, which runs as a separate program on this machine."""

import os
import shutil
import sys
from pathlib import Path

from server.base.confined.runner import Job, LimitExceeded, Limits, MachineFault, run
from server.base.sizes import MB

# Limits for one passage. Piper starts a thread for each core, and each reserves address space.
LIMITS = Limits(seconds=600, waiting=90, memory=8192 * MB)


class VoiceFailed(Exception):
    """Speech synthesis failed. The message never contains the text to be spoken."""


def piper_program() -> str | None:
    """Returns the path of the Piper executable in our environment or on PATH, or None."""
    path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ.get('PATH', os.defpath)}"
    return shutil.which("piper", path=path)


async def synthesise(program: str, model: Path, words: str, folder: Path) -> bytes:
    """Speaks the words and returns MP3. The caller provides and deletes the empty `folder`."""
    program = os.path.abspath(program)  # noqa: ASYNC240
    model = model.absolute()  # noqa: ASYNC240
    readable = [model, model.with_suffix(".onnx.json")]
    command = [program, "--model", str(model), "--output_file", "speech.wav"]
    await _output(Job(command, LIMITS, f"{words}\n".encode(), folder, readable))
    return await _output(Job(["recording.mp3", "speech.wav"], LIMITS, folder=folder))


async def synthesise_plainly(words: str) -> bytes:
    """Speaks the words with eSpeak NG, which sounds mechanical but needs no model. Returns WAV."""
    command = [shutil.which("espeak-ng") or "/usr/bin/espeak-ng", "-v", "vi", "-s", "150"]
    return await _output(Job([*command, "--stdout"], LIMITS, f"{words}\n".encode()))


async def _output(job: Job) -> bytes:
    try:
        finished = await run(job)
    except (MachineFault, LimitExceeded) as error:
        raise VoiceFailed(f"{job.command[0]}: {error!r}") from None
    if finished.status != 0:
        raise VoiceFailed(f"{job.command[0]}: exit status {finished.status}")
    return finished.output
