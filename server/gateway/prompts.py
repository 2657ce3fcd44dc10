"""The telephone's spoken prompts: the body's own recordings, or else synthesised ones."""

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

TABLE = "telephone_prompt."
FOLDER = "telephone-prompts"  # in the data folder
MAX_SECONDS = 30  # of one recording
log = structlog.get_logger()


def prompt_texts() -> dict[str, str]:
    texts = catalogue().items()
    return {code.removeprefix(TABLE): text for code, text in texts if code.startswith(TABLE)}


def voice_fault(config: Config) -> str | None:
    """Says why not every prompt can be spoken, or returns None."""
    recordings = _recordings(config)
    for file in recordings.values():
        if not _is_playable(file):
            return say("gateway_voice.bad_recording", file=file, seconds=MAX_SECONDS)
    if len(recordings) == len(prompt_texts()) or _piper(config) or shutil.which("espeak-ng"):
        return None
    return say("gateway_voice.none")


async def prepare_prompts(config: Config) -> Path:
    """Returns a folder with a sound file for each code. It is made again when a source changes.

    If that fails, the folder does not exist, and only room systems can call.
    """
    piper, texts, recordings = _piper(config), prompt_texts(), _recordings(config)
    stamps = [(file, file.stat().st_size, file.stat().st_mtime) for file in recordings.values()]
    name = hashlib.sha256(repr((piper, texts, stamps)).encode()).hexdigest()[:16]
    folder = config.data_dir.absolute() / FOLDER / name
    if folder.is_dir():
        return folder
    try:
        if fault := voice_fault(config):
            raise VoiceFailed(fault)
        with scratch_folder(config.data_dir) as made, scratch_folder(config.data_dir) as work:
            for code, text in texts.items():
                if code in recordings:
                    shutil.copyfile(recordings[code], made / code)
                else:
                    sound = synthesise(*piper, text, work) if piper else synthesise_plainly(text)
                    (made / code).write_bytes(await sound)
            shutil.rmtree(folder.parent, ignore_errors=True)
            folder.parent.mkdir()
            made.rename(folder)
    except (VoiceFailed, OSError) as error:
        log.error("telephone_prompts_failed", reason=str(error))
    return folder


def _recordings(config: Config) -> dict[str, Path]:
    folder = config.gateway.prompts
    files = {code: folder / f"{code}.wav" for code in prompt_texts()} if folder else {}
    return {code: file for code, file in files.items() if file.is_file()}


def _is_playable(file: Path) -> bool:
    try:
        with wave.open(str(file)) as sound:
            frames, size = sound.getnframes(), sound.getnchannels() * sound.getsampwidth()
            in_limits = 0 < frames <= MAX_SECONDS * sound.getframerate()
            return bool(in_limits and len(sound.readframes(frames)) == frames * size)
    except (OSError, EOFError, RuntimeError, wave.Error):
        return False


def _piper(config: Config) -> tuple[str, Path] | None:
    program, model = piper_program(), voice_in(config.voice.folder)
    return (program, model) if program and model else None
