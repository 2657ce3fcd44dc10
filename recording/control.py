"""What the recorder and the application say to each other over HTTP."""

import json
import logging
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import httpx

from recording.config import RecorderConfig
from recording.job import JobSpec
from recording.signing import Signer
from recording.status import RecorderStatus
from signaling.client.inside import tls

log = logging.getLogger(__name__)

TIMEOUT = 4.0  # shorter than the interval of checkpoints


@dataclass(frozen=True, slots=True)
class Jobs:
    """The sessions for this recorder, and those that others record."""

    mine: tuple[JobSpec, ...] = ()
    elsewhere: frozenset[str] = frozenset()


class Application:
    """Answers None or False when the application does not; the recording goes on meanwhile."""

    def __init__(self, config: RecorderConfig, signer: Signer) -> None:
        self._signer, self._name = signer, config.name
        self._answered, self._trouble = False, ""
        self._http = httpx.AsyncClient(
            base_url=config.app_url,
            headers={"Authorization": f"Bearer {config.service_key}"},
            timeout=TIMEOUT,
            trust_env=False,
            verify=tls(config.app_url),
        )

    async def close(self) -> None:
        await self._http.aclose()

    async def jobs(self, problem: str = "") -> Jobs | None:
        """The sessions to be recorded now; None if the application cannot say.

        `problem` is why nothing could be written now, empty if all is well."""
        asked = {"recorder": self._name} | ({"problem": problem} if problem else {})
        try:
            response = await self._http.get("/api/recorder/jobs", params=asked)
            response.raise_for_status()
            told = response.json()
            mine = tuple(_spec(job) for job in told["jobs"])
            jobs = Jobs(mine, frozenset(told.get("elsewhere", ())))
        except (httpx.HTTPError, ValueError, KeyError, TypeError) as error:
            self._tell(_brief(error))
            return None
        self._tell("")
        self._answered = True
        return jobs

    def _tell(self, trouble: str) -> None:
        """Once for each trouble. Started together, the recorder is ready before the application."""
        if trouble == self._trouble:
            return
        if not trouble:
            log.info("the application gives jobs")
        elif self._answered:
            log.warning("the application gives no jobs: %s", trouble)
        else:
            log.info("waiting for the application: %s", trouble)
        self._trouble = trouble

    async def checkpoint(self, status: RecorderStatus, nonce: str) -> bool:
        return await self._post("/api/recorder/checkpoints", status.payload(nonce))

    async def finished(self, facts: Mapping[str, Any]) -> bool:
        return await self._post("/api/recorder/finished", facts)

    async def _post(self, path: str, facts: Mapping[str, Any]) -> bool:
        body = json.dumps(facts, ensure_ascii=False, separators=(",", ":")).encode()
        headers = {"Content-Type": "application/json", **self._signer.headers(body)}
        try:
            response = await self._http.post(path, content=body, headers=headers)
            response.raise_for_status()
        except httpx.HTTPError as error:
            log.warning("the application does not take %s: %s", path, _brief(error))
            return False
        return True


def _spec(job: Mapping[str, Any]) -> JobSpec:
    return JobSpec(
        job["session_id"],
        job["room"],
        job["livekit_url"],
        job["token"],
        int(job["confirm_seconds"]),
        job.get("started_at"),
        str(job.get("checkpoint_nonce") or ""),
        str(job.get("recipient") or ""),
        bool(job.get("captions")),
    )


def _brief(error: Exception) -> str:
    if isinstance(error, httpx.HTTPStatusError):
        return f"HTTP {error.response.status_code}"
    return type(error).__name__
