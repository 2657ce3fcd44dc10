"""The speech model in `chibo setup` and `chibo check`."""

import os
import pwd
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import asdict
from pathlib import Path

from server.base.settings.transcription import read_model_record
from server.base.settings.voice import voice_in
from server.base.texts import say
from server.config import Config
from server.documents.papers.voice import piper_program
from server.ops.setup.finding import CheckResult, good, note

YES = ("c", "có", "co", "y", "yes")


def check_speech_model(config: Config) -> Iterator[CheckResult]:
    """Reports the speech synthesis voice and recognisers in use. A missing one is no fault."""
    if voice := voice_in(config.voice.folder):
        name = voice.stem
        yield good("voice", name=name) if piper_program() else note("voice_no_program", name=name)
    words = config.words
    if not words.enabled:
        return
    if words.recogniser:
        yield good("speech_server", name=words.recogniser.model, url=words.recogniser.url)
    if words.folder and (record := read_model_record(words.folder)):
        yield good("speech_fetched", **asdict(record))
    elif words.folder:
        yield good("speech_folder", folder=words.folder)
    elif words.captions:
        yield note("speech_embedded")
    else:
        yield note("speech_no_captions" if words.recogniser else "speech_none")


def offer_speech_model(
    config: Config, file: Path, user: str, ask: Callable[[str, str], str]
) -> bool:
    """Offers to download a speech model if there is none. Returns True if it was downloaded."""
    if not config.words.enabled or config.words.captions:
        return False
    if (ask(say("model.offer"), "có").strip().lower() or "có") not in YES:
        return False
    # As the server's user, who must read the files: `chibo setup` runs as root.
    account = pwd.getpwnam(user)
    other = account.pw_uid != os.geteuid()
    done = subprocess.run(
        [sys.executable, "-P", "-m", "server.cli", "model", "fetch", "--settings", str(file)],
        user=account.pw_uid if other else None,
        group=account.pw_gid if other else None,
        extra_groups=os.getgrouplist(user, account.pw_gid) if other else None,
        check=False,
    )
    return done.returncode == 0
