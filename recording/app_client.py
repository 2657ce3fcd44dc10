"""The recorder's HTTP client for the application: fetches jobs, posts signed checkpoints.

Signatures are ECDSA P-256 over SHA-256, raw r‖s in unpadded base64url, as in WebCrypto.
"""

import json
import logging
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import aiohttp

from recording.config import RecorderConfig
from recording.job import JobSpec
from recording.signing import Signer
from recording.status import RecorderStatus
from signaling.client.localhost import tls_context

log = logging.getLogger(__name__)

TIMEOUT = 4.0  # shorter than the interval of checkpoints
LONG_POLL_TIMEOUT = 16.0  # an idle application answers after 12 seconds


@dataclass(frozen=True, slots=True)
class Jobs:
    """The sessions assigned to this recorder, and the ids of those assigned to others."""

    mine: tuple[JobSpec, ...] = ()
    elsewhere: frozenset[str] = frozenset()


class AppClient:
    """Calls the application's recorder API. Failed calls return None or False."""

    def __init__(self, config: RecorderConfig, signer: Signer) -> None:
        self._signer, self._name = signer, config.name
        self._answered, self._trouble = False, ""
        self._url = config.app_url.rstrip("/")
        # Not httpx: a request of it takes dozens of event loop iterations, which are seconds when
        # many sessions are recorded.
        self._http = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(ssl=tls_context(config.app_url)),
            headers={"Authorization": f"Bearer {config.service_key}"},
            timeout=aiohttp.ClientTimeout(total=TIMEOUT),
        )

    async def close(self) -> None:
        await self._http.close()

    async def _request(self, method: str, path: str, **options: Any) -> bytes:
        async with self._http.request(
            method, self._url + path, allow_redirects=False, **options
        ) as response:
            if response.status >= 300:
                raise aiohttp.ClientResponseError(response.request_info, (), status=response.status)
            return await response.read()

    async def jobs(
        self, problem: str = "", overloaded: int | None = None, wait: bool = False
    ) -> Jobs | None:
        """Fetches the sessions to record now; returns None if the request fails.

        `problem` reports why the disk is unwritable, and `overloaded` the seconds since video
        quality was last reduced. With `wait`, an idle application answers only when a session
        begins, or after some seconds (long polling).
        """
        query = {"recorder": self._name} | ({"problem": problem} if problem else {})
        query |= {} if overloaded is None else {"overloaded": str(overloaded)}
        query |= {"wait": "1"} if wait else {}
        timeout = aiohttp.ClientTimeout(total=LONG_POLL_TIMEOUT if wait else TIMEOUT)
        try:
            body = await self._request("GET", "/api/recorder/jobs", params=query, timeout=timeout)
            answer = json.loads(body)
            mine = tuple(_spec(job) for job in answer["jobs"])
            jobs = Jobs(mine, frozenset(answer.get("elsewhere", ())))
        except (aiohttp.ClientError, TimeoutError, ValueError, KeyError, TypeError) as error:
            self._log_trouble(_error_summary(error))
            return None
        self._log_trouble("")
        self._answered = True
        return jobs

    def _log_trouble(self, trouble: str) -> None:
        """Logs each change in the application's reachability once.

        Failures before its first answer are no warnings: the recorder usually starts first.
        """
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
            await self._request("POST", path, data=body, headers=headers)
        except (aiohttp.ClientError, TimeoutError) as error:
            log.warning("the application does not take %s: %s", path, _error_summary(error))
            return False
        return True


def _spec(job: Mapping[str, Any]) -> JobSpec:
    large = job.get("large_cameras")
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
        None if large is None else frozenset(large),
    )


def _error_summary(error: Exception) -> str:
    if isinstance(error, aiohttp.ClientResponseError):
        return f"HTTP {error.status}"
    return type(error).__name__
