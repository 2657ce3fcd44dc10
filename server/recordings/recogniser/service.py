"""The transcription service: one thread each for polling, transcripts and captions.

It is stateless, so it can be stopped at any time. Without a session it loads neither a
model nor the inference libraries. Libraries cannot be unloaded, so after its last job the process
replaces itself with a new one.
"""

import os
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple, NoReturn

import structlog

from server.base.keys import FILES, Keyring
from server.base.settings.transcription import ModelUnavailable
from server.base.texts import say
from server.config import Config, ConfigError
from server.recordings.recogniser.app_client import AppRequestFailed, TranscriberClient
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.transcription.protocol import ScribeJob
from signaling.shared.files import exists

if TYPE_CHECKING:
    from server.recordings.recogniser.captioning import LiveCaptioner
    from server.recordings.recogniser.transcribing import RecordingTranscriber

IDLE = 4.0  # seconds between polls without a session
POLL = 1.0  # with a session
LISTEN = 0.05  # for captions
RETRY = 5.0
STARVED = 5.0  # seconds for one turn of captions
FAILURES_TO_REPORT = 3  # consecutive failures before the problem is reported
log = structlog.get_logger()
MIN_IDLE_CORES = 0.3  # of a core, left over by all others
SAMPLE_SECONDS = 2.0  # seconds


def run(config: Config) -> NoReturn:
    """Runs the transcription service forever. Raises ConfigError if it is off or has no keys."""
    if not config.words.recognises:
        raise ConfigError([say("words.off")])
    if not any(exists(config.keys_dir / name) for name in FILES):
        raise ConfigError([say("words.no_keys", folder=config.keys_dir)])
    application = TranscriberClient(config.app_url, Keyring.open(config.keys_dir).worker_token)
    loader = ModelLoader(config.words)
    service = TranscriptionService(config.recording_dir, application, loader, CpuLoad().busy)
    service.serve_until_done()
    os.execv(sys.executable, [sys.executable, *sys.orig_argv[1:]])


class _Trouble(NamedTuple):
    reason: str = ""
    at: float = 0.0
    times: int = 0


class TranscriptionService:
    """Runs the loops `poll_jobs`, `transcribe` and `caption`.

    Each call does a little work and returns the seconds until it should run again.
    """

    def __init__(
        self,
        recordings: Path,
        application: TranscriberClient,
        loader: ModelLoader,
        busy: Callable[[], bool],
    ) -> None:
        self._recordings = recordings
        self._application = application
        self._loader = loader
        self._busy = busy
        self.jobs: list[ScribeJob] = []
        self._has_had_jobs = False
        self._following: dict[str, RecordingTranscriber] = {}
        self._captioning: dict[str, LiveCaptioner] = {}
        self._listened = time.monotonic()
        self._troubles: dict[tuple[str, str], _Trouble] = {}  # by work and session

    def serve_until_done(self) -> None:
        """Waits for jobs and works on them. Returns when the application has no more."""
        for work in (self.transcribe, self.caption):
            threading.Thread(target=_forever, args=(work,), daemon=True).start()
        while not self.is_done:
            time.sleep(self.poll_jobs(wait=True))

    @property
    def is_done(self) -> bool:
        """Whether there were jobs, and the application has answered that none is left."""
        has_answer = ("jobs", "") not in self._troubles
        return self._has_had_jobs and has_answer and not self.jobs

    def poll_jobs(self, wait: bool = False) -> float:
        jobs = []  # without an answer from the application nothing is transcribed
        with self._trying("jobs", ""):
            starved = time.monotonic() - self._listened > STARVED
            jobs = self._application.jobs(starved, wait and not self.jobs, **self._lasting())
        self.jobs = jobs
        if jobs:
            self._has_had_jobs = True
        return POLL if jobs else IDLE

    def _lasting(self) -> dict[str, str]:
        sessions = {job.session_id for job in self.jobs}
        return {
            work: trouble.reason[:200]
            for (work, session), trouble in self._troubles.copy().items()
            if session in sessions and trouble.times >= FAILURES_TO_REPORT
        }

    def transcribe(self) -> float:
        jobs = {job.session_id: job for job in self.jobs}
        self._following = {key: worker for key, worker in self._following.items() if key in jobs}
        if not jobs:
            self._loader.unload()
        if any(not job.finished for job in jobs.values()) and self._busy():
            return POLL
        more = False
        for job in jobs.values():
            if self._due("text", job.session_id):
                with self._trying("text", job.session_id):
                    more |= self._write(job)
        return 0.0 if more else POLL

    def _write(self, job: ScribeJob) -> bool:
        from server.recordings.recogniser.transcribing import RecordingTranscriber

        key = job.session_id
        if key not in self._following:
            self._following[key] = RecordingTranscriber(
                self._recordings / key, self._application, self._loader
            )
        if job.spans and self._following[key].transcribe_next(job):
            return True
        if job.finished and not job.expects_late:
            self._application.finish(key)
            del self._following[key]  # a remaking may follow, from the beginning
            self.poll_jobs()
        return False

    def caption(self) -> float:
        self._listened = time.monotonic()
        wanted = {job.session_id: job for job in self.jobs if job.captions}
        for key in self._captioning.keys() - wanted.keys():
            self._captioning.pop(key).close()
        for key, job in wanted.items():
            if self._due("captions", key):
                with self._trying("captions", key):
                    self._caption(job)
        return LISTEN if self.jobs else POLL

    def _caption(self, job: ScribeJob) -> None:
        from server.recordings.recogniser.captioning import LiveCaptioner

        key = job.session_id
        model = self._loader.local_recogniser
        if key not in self._captioning:
            model()  # preload, so that the first caption is not delayed
            self._captioning[key] = LiveCaptioner(self._recordings / key, model, job.phrases)
        captioning = self._captioning[key]
        if captioning.process_new_audio(time.time_ns()):
            self._application.publish_captions(key, list(captioning.lines.values()))

    def _due(self, work: str, session: str) -> bool:
        trouble = self._troubles.get((work, session))
        return trouble is None or time.monotonic() - trouble.at > RETRY

    @contextmanager
    def _trying(self, work: str, session: str) -> Iterator[None]:
        """Catches and counts a session's failure so that it blocks no other; logs it once."""
        try:
            yield
        except Exception as error:
            foreseen = isinstance(error, AppRequestFailed | ModelUnavailable | OSError)
            reason = str(error) if foreseen else type(error).__name__
            before = self._troubles.get((work, session), _Trouble())
            if before.reason != reason:
                emit = log.info if reason == "ConnectError" else log.warning  # started together
                emit(
                    "scribe_waits", job=work, session=session, reason=reason, exc_info=not foreseen
                )
            self._troubles[work, session] = _Trouble(reason, time.monotonic(), before.times + 1)
        else:
            self._troubles.pop((work, session), None)


def _forever(work: Callable[[], float]) -> NoReturn:
    while True:
        time.sleep(work())


class CpuLoad:
    """Detects when other processes need the CPU, so that transcription can pause."""

    def __init__(self) -> None:
        self._since = time.monotonic()
        self._spare = _spare_seconds()
        self._busy = False

    def busy(self) -> bool:
        now = time.monotonic()
        if now - self._since >= SAMPLE_SECONDS:
            spare = _spare_seconds()
            self._busy = spare - self._spare < MIN_IDLE_CORES * (now - self._since)
            self._since = now
            self._spare = spare
        return self._busy


def _spare_seconds() -> float:
    """Returns cumulative CPU seconds not used by other programs. Assumes one core if unknown."""
    try:
        idle, waiting = Path("/proc/stat").read_text().split(maxsplit=6)[4:6]
    except OSError:
        return time.monotonic()
    return (int(idle) + int(waiting)) / os.sysconf("SC_CLK_TCK") + sum(os.times()[:4])
