"""The transcription service's HTTP client for the application."""

from collections.abc import Sequence

import httpx

from recording.errors import BadSegment
from recording.manifest import Record
from server.base.model import Done, Model
from server.recordings.transcription.protocol import (
    HeardLine,
    HeardLines,
    ScribeJob,
    ScribeJobs,
    ScribeTroubles,
    SegmentAsked,
    TrackText,
)
from signaling.client.localhost import tls_context

LOST = ("recording_damaged", "recording_altered")  # no retry brings such a segment back


class AppRequestFailed(Exception):
    """The application did not answer, or refused; with its code if it gave one."""


class TranscriberClient:
    """Calls the application's transcription routes. All methods raise AppRequestFailed."""

    def __init__(self, url: str, key: str) -> None:
        self._http = httpx.Client(
            base_url=f"{url}/api/scribe",
            headers={"authorization": f"Bearer {key}"},
            timeout=20,
            trust_env=False,
            verify=tls_context(url) if url.startswith("https:") else False,
        )

    def jobs(self, starved: bool = False, wait: bool = False, **troubles: str) -> list[ScribeJob]:
        """Reports problems and fetches the transcription jobs. `wait` long-polls while idle."""
        path = "jobs?wait=1" if wait else "jobs"
        answer = self._post(path, ScribeTroubles(starved=starved, **troubles))
        return ScribeJobs.model_validate_json(answer, extra="ignore").jobs

    def fetch_segment(self, session_id: str, segment: Record) -> bytes:
        """Fetches a segment's decrypted audio. Raises BadSegment if it is missing or altered."""
        request = SegmentAsked(file=segment["file"], sha256=segment["sha256"])
        try:
            return self._post(f"{session_id}/sound", request)
        except AppRequestFailed as error:
            if str(error) in LOST:
                raise BadSegment(request.file) from error
            raise

    def submit_text(self, session_id: str, text: TrackText) -> None:
        self._post(f"{session_id}/text", text)

    def publish_captions(self, session_id: str, lines: Sequence[HeardLine]) -> None:
        self._post(f"{session_id}/captions", HeardLines(lines=list(lines)))

    def finish(self, session_id: str) -> None:
        self._post(f"{session_id}/finished", Done())

    def _post(self, path: str, body: Model) -> bytes:
        try:
            answer = self._http.post(path, json=body.model_dump(mode="json"))
            if answer.is_success:
                return answer.content
            raise AppRequestFailed(answer.json()["code"])
        except (httpx.HTTPError, ValueError, KeyError, TypeError) as error:
            raise AppRequestFailed(type(error).__name__) from error
