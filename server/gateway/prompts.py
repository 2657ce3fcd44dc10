"""The telephone's spoken prompts: the body's own recordings, or else synthesised ones."""

import asyncio
import hashlib
import shutil
import wave
from pathlib import Path

import structlog

from server.base.scratch import scratch_folder
from server.base.settings.transcription import voice_in
from server.base.texts import catalogue, say
from server.config import Config
from server.documents.papers.voice import VoiceFailed, piper_program, synthesise, synthesise_plainly
from signaling.shared.backoff import Backoff
from signaling.shared.files import is_file

TABLE = "telephone_prompt."
FOLDER = "telephone-prompts"  # in the data folder
STAMP = ".sources"  # in that folder: a hash of what the prompts were made from
MAX_SECONDS = 30  # of one recording
BACKOFF = Backoff(5.0, 300.0)
log = structlog.get_logger()


def prompt_texts() -> dict[str, str]:
    texts = catalogue().items()
    return {code.removeprefix(TABLE): text for code, text in texts if code.startswith(TABLE)}


def prompts_folder(config: Config) -> Path:
    """The folder with a sound file for each code. Telephones are refused until it exists."""
    return config.data_dir.absolute() / FOLDER


def unrecorded_prompts(config: Config) -> list[str]:
    return sorted(prompt_texts().keys() - _recordings(config).keys())


def voice_fault(config: Config) -> str | None:
    """Says why not every prompt can be spoken, or returns None."""
    recordings = _recordings(config)
    if config.gateway.prompts and not recordings:
        return say("gateway_voice.no_recordings", folder=config.gateway.prompts)
    for file in recordings.values():
        if not _is_playable(file):
            return say("gateway_voice.bad_recording", file=file, seconds=MAX_SECONDS)
    if len(recordings) == len(prompt_texts()) or _piper(config) or shutil.which("espeak-ng"):
        return None
    return say("gateway_voice.none")


async def prepare_prompts(config: Config) -> Path:
    """Makes the prompts' folder unless it is up to date, trying until it succeeds."""
    folder = prompts_folder(config)
    failures = 0
    while True:
        try:
            await _prepare(config, folder)
        except (VoiceFailed, OSError) as error:
            failures += 1
            pause = BACKOFF.after(failures)
            log.error("telephone_prompts_failed", reason=str(error), again_in=pause)
        else:
            return folder
        await asyncio.sleep(pause)


async def _prepare(config: Config, folder: Path) -> None:
    piper = _piper(config)
    texts = prompt_texts()
    recordings = _recordings(config)
    files = [(file, file.stat().st_size, file.stat().st_mtime) for file in recordings.values()]
    stamp = hashlib.sha256(repr((piper, texts, config.gateway.prompts, files)).encode()).digest()
    if is_file(folder / STAMP) and (folder / STAMP).read_bytes() == stamp:
        return
    shutil.rmtree(folder, ignore_errors=True)  # older prompts may name other keys
    if fault := voice_fault(config):
        raise VoiceFailed(fault)
    with scratch_folder(config.data_dir) as made, scratch_folder(config.data_dir) as work:
        for code, text in texts.items():
            if code in recordings:
                shutil.copyfile(recordings[code], made / code)
            else:
                sound = synthesise(*piper, text, work) if piper else synthesise_plainly(text)
                (made / code).write_bytes(await sound)
        (made / STAMP).write_bytes(stamp)
        made.rename(folder)
    log.info("telephone_prompts_ready")


def _recordings(config: Config) -> dict[str, Path]:
    try:
        files = sorted(config.gateway.prompts.iterdir()) if config.gateway.prompts else []
    except OSError:
        return {}
    named = {file.stem.lower(): file for file in files if file.suffix.lower() == ".wav"}
    return {code: named[code] for code in prompt_texts() if code in named}


def _is_playable(file: Path) -> bool:
    try:
        with wave.open(str(file)) as sound:
            frames = sound.getnframes()
            size = sound.getnchannels() * sound.getsampwidth()
            in_limits = 0 < frames <= MAX_SECONDS * sound.getframerate()
            return bool(in_limits and len(sound.readframes(frames)) == frames * size)
    except OSError, EOFError, RuntimeError, wave.Error:
        return False


def _piper(config: Config) -> tuple[str, Path] | None:
    program = piper_program()
    model = voice_in(config.voice.folder)
    return (program, model) if program and model else None
