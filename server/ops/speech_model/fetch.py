"""`chibo model fetch`: downloads, tests and then activates a speech model.

Each revision has a folder of its own. The link `current` leads to the one in use.
"""

import fcntl
import json
import re
import shutil
import sys
from collections.abc import Callable, Mapping
from dataclasses import asdict
from functools import partial
from pathlib import Path

from server.base import machine
from server.base.settings.transcription import (
    MODEL_RECORD,
    ModelRecord,
    ModelUnavailable,
    choose_transducer_files,
    fetched_model_folder,
    has_sherpa,
)
from server.base.terminal import show
from server.base.texts import say
from server.config import Config
from server.ops.speech_model.hub import FetchFailed, Hub, HubFile
from server.recordings.recogniser.transducer import trial_error
from signaling.shared import durable
from signaling.shared.files import is_dir

DEFAULT_MODEL = "csukuangfj/sherpa-onnx-zipformer-vi-int8-2025-04-20"
EXTRA_FILES = ("bpe.model", "bpe.vocab", "README.md", "LICENSE")
_NAME = re.compile(r"\w[\w.-]*/\w[\w.-]*", re.ASCII)


def fetch_command(name: str | None, environ: Mapping[str, str]) -> None:
    """Downloads the speech model and reports the next steps. Raises FetchFailed or ConfigError."""
    old_config = Config.load(environ, at_work=False)
    if name and (not _NAME.fullmatch(name) or is_dir(name)):
        raise FetchFailed(say("model.bad_name", name=name, example=DEFAULT_MODEL))
    if not has_sherpa():
        raise FetchFailed(say("words.setting.sherpa"))
    link = fetched_model_folder(old_config.data_dir)
    fetch_model(Hub(name or DEFAULT_MODEL, environ), link)
    new_settings = Config.load(environ, at_work=False).words
    if not new_settings.recognises:
        show(say("model.switched_off"))
    elif new_settings.folder != link:
        show(say("model.overridden", folder=new_settings.folder))
    elif old_config.words.folder == link:
        show(say("model.replaced"))
    else:
        show(say("model.restart_service" if machine.has_service() else "model.restart"))


def fetch_model(hub: Hub, link: Path, trial: Callable[[Path], str] = trial_error) -> None:
    """Downloads and tests the model's newest revision, then points the symlink `link` at it."""
    model, files_by_name = hub.describe()
    try:
        required_names = choose_transducer_files(files_by_name).values()
    except ModelUnavailable as missing_file:
        raise FetchFailed(say("model.other_kind", name=hub.name, file=missing_file)) from None
    files = [
        files_by_name[name] for name in (*required_names, *EXTRA_FILES) if name in files_by_name
    ]
    record = ModelRecord(hub.name, model.sha, model.licence or say("model.no_licence"))

    def require_running(folder: Path) -> None:
        if reason := trial(folder):
            raise FetchFailed(say("model.does_not_run", name=hub.name, reason=reason))

    install(hub, record, files, link.with_name(model.sha), link, require_running, hub.page)


def install(
    hub: Hub,
    record: ModelRecord,
    files: list[HubFile],
    folder: Path,
    link: Path,
    trial: Callable[[Path], None],
    page: str,
) -> None:
    """Downloads the files into `folder`, and points `link` at it unless `trial` raises."""
    total = sum(file.size for file in files)
    show(say("model.about", **asdict(record), page=page, size=_megabytes(total)), flush=True)
    folder.mkdir(parents=True, exist_ok=True)
    with link.with_name("lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise FetchFailed(say("model.busy")) from None
        _download(hub, record.revision, files, folder)
        try:
            trial(folder)
        except FetchFailed:
            if link.resolve() != folder.resolve():
                shutil.rmtree(folder)
            raise
        _activate(link, folder, record)
    show(say("model.fetched", folder=link))


def _download(hub: Hub, revision: str, files: list[HubFile], folder: Path) -> None:
    progress = _Progress(sum(file.size for file in files))
    downloaded_bytes = 0
    try:
        for file in files:
            hub.download(revision, file, folder, partial(progress.show, downloaded_bytes))
            downloaded_bytes += file.size
    finally:
        progress.close()


def _activate(link: Path, folder: Path, record: ModelRecord) -> None:
    """Switches the link in one step, and deletes the other revisions."""
    (folder / MODEL_RECORD).write_text(json.dumps(asdict(record)), "utf-8")
    for file in folder.iterdir():
        durable.sync(file)
    new_link = link.with_suffix(".new")
    new_link.unlink(missing_ok=True)
    new_link.symlink_to(folder.name)
    durable.replace(new_link, link)
    for path in link.parent.iterdir():
        if is_dir(path) and path not in (link, folder):
            shutil.rmtree(path, ignore_errors=True)


class _Progress:
    """Prints download progress: in place on a terminal, otherwise one line per 10 %."""

    def __init__(self, total: int) -> None:
        self._total = max(1, total)
        self._is_terminal = sys.stdout.isatty()
        self._last_step: int | None = None

    def show(self, earlier_files: int, this_file: int) -> None:
        downloaded_bytes = earlier_files + this_file
        step = downloaded_bytes * (100 if self._is_terminal else 10) // self._total
        if step != self._last_step:
            self._last_step = step
            percent = 100 * downloaded_bytes // self._total
            line = f"  {percent} %  {_megabytes(downloaded_bytes)}/{_megabytes(self._total)} MB"
            show(line, end="\r" if self._is_terminal else "\n", flush=True)

    def close(self) -> None:
        if self._is_terminal and self._last_step is not None:
            print()


def _megabytes(size: int) -> int:
    return round(size / 10**6)
