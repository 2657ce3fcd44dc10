"""`chibo voice fetch`: downloads a Piper voice, tries it, and only then puts it in use."""

import asyncio
import re
from collections.abc import Mapping
from functools import partial
from pathlib import Path

from server.base.scratch import scratch_folder
from server.base.settings.transcription import ModelRecord, fetched_voice_folder, voice_in
from server.base.terminal import show
from server.base.texts import say
from server.config import Config
from server.documents.papers.voice import VoiceFailed, piper_program, synthesise
from server.ops.speech_model.fetch import install
from server.ops.speech_model.hub import FetchFailed, Hub

REPOSITORY = "rhasspy/piper-voices"
DEFAULT_VOICE = "vi_VN-vais1000-medium"
_NAME = re.compile(r"(([a-z]+)_[A-Z]+)-(\w+)-(\w+)", re.ASCII)


def fetch_voice_command(name: str | None, environ: Mapping[str, str]) -> None:
    """Downloads, tests and activates a Piper voice. Raises FetchFailed or ConfigError."""
    config = Config.load(environ, at_work=False)
    name = name or DEFAULT_VOICE
    parts = _NAME.fullmatch(name)
    if parts is None:
        raise FetchFailed(say("voice.bad_name", name=name, example=DEFAULT_VOICE))
    program = piper_program()
    if program is None:
        raise FetchFailed(say("voice.no_program"))
    locale, language, speaker, quality = parts.groups()
    hub = Hub(REPOSITORY, environ, setting="CHIBO_VOICE_DIR")
    path = f"{language}/{locale}/{speaker}/{quality}"
    model, listed = hub.describe(path)
    needed = (f"{name}.onnx", f"{name}.onnx.json")
    if not all(file in listed for file in needed):
        raise FetchFailed(say("voice.bad_name", name=name, example=DEFAULT_VOICE))
    files = [listed[file] for file in (*needed, "MODEL_CARD") if file in listed]
    # Each voice has terms of its own, whatever the repository's licence.
    record = ModelRecord(name, model.sha, say("voice.licence"))
    link = fetched_voice_folder(config.data_dir)
    page = f"{hub.page}/tree/{model.sha}/{path}"
    trial = partial(_try_voice, program, config.data_dir)
    install(hub, record, files, link.with_name(f"{name}-{model.sha}"), link, trial, page)
    overridden = config.voice.folder != link
    show(say("voice.overridden" if overridden else "voice.in_use", folder=config.voice.folder))


def _try_voice(program: str, data_dir: Path, folder: Path) -> None:
    model = voice_in(folder.absolute())
    assert model is not None
    try:
        with scratch_folder(data_dir.absolute()) as scratch:
            asyncio.run(synthesise(program, model, say("voice.trial"), scratch))
    except VoiceFailed as failure:
        raise FetchFailed(say("voice.does_not_run", name=model.stem, reason=failure)) from None
