"""The recorder's HTTP client for the application: fetches jobs, posts signed checkpoints.

Signatures are ECDSA P-256 over SHA-256, raw r‖s in unpadded base64url, as in WebCrypto.
"""

import base64
import hashlib
import json
import logging
import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import aiohttp
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import (
    decode_dss_signature,
    encode_dss_signature,
)

from recording.config import RecorderConfig
from recording.errors import BadConfig
from recording.job import JobSpec
from recording.status import RecorderStatus
from signaling.client.localhost import tls_context
from signaling.shared.files import exists

log = logging.getLogger(__name__)

TIMEOUT = 4.0  # shorter than the interval of checkpoints
LONG_POLL_TIMEOUT = 16.0  # an idle application answers after 12 seconds
_ALGORITHM = ec.ECDSA(hashes.SHA256())


@dataclass(frozen=True, slots=True)
class Jobs:
    """The sessions that this recorder must record, and the ids of other recorders' sessions."""

    mine: tuple[JobSpec, ...] = ()
    elsewhere: frozenset[str] = frozenset()


class Signer:
    def __init__(self, key: ec.EllipticCurvePrivateKey) -> None:
        self._key = key
        self.key_id = key_id(key.public_key())

    @classmethod
    def load(cls, path: Path) -> Signer:
        """Loads the recorder's PEM signing key, creating it on first start, and writes the public
        key beside it (suffix .spki, SPKI in base64url).

        Raises BadConfig unless it is a P-256 key.
        """
        if not exists(path):
            _create(path)
        try:
            key = serialization.load_pem_private_key(path.read_bytes(), None)
        except (OSError, ValueError, TypeError) as error:
            raise BadConfig(f"{path} holds no usable key: {error}") from error
        if not isinstance(key, ec.EllipticCurvePrivateKey) or key.curve.name != "secp256r1":
            raise BadConfig(f"{path} is not a P-256 key")
        path.with_suffix(".spki").write_text(_base64url(spki(key.public_key())))
        return cls(key)

    def headers(self, body: bytes) -> dict[str, str]:
        r, s = decode_dss_signature(self._key.sign(body, _ALGORITHM))
        raw = r.to_bytes(32) + s.to_bytes(32)
        return {"X-Signature": _base64url(raw), "X-Key-Id": self.key_id}


class AppClient:
    """Calls the application's recorder API. Failed calls return None or False."""

    def __init__(self, config: RecorderConfig, signer: Signer) -> None:
        self._signer = signer
        self._name = config.name
        self._answered = False
        self._trouble = ""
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
        query = {"recorder": self._name}
        if problem:
            query["problem"] = problem
        if overloaded is not None:
            query["overloaded"] = str(overloaded)
        if wait:
            query["wait"] = "1"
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


def spki(public: ec.EllipticCurvePublicKey) -> bytes:
    return public.public_bytes(
        serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
    )


def key_id(public: ec.EllipticCurvePublicKey) -> str:
    """Returns the first 16 hex digits of the SHA-256 of the key's DER SubjectPublicKeyInfo."""
    return hashlib.sha256(spki(public)).hexdigest()[:16]


def _base64url(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def verify(public: ec.EllipticCurvePublicKey, body: bytes, signature: str) -> bool:
    """Returns whether `signature`, an X-Signature header, is valid for these bytes and key."""
    try:
        raw = base64.b64decode(signature + "=" * (-len(signature) % 4), b"-_", validate=True)
    except ValueError:
        return False
    if len(raw) != 64:
        return False
    der = encode_dss_signature(int.from_bytes(raw[:32]), int.from_bytes(raw[32:]))
    try:
        public.verify(der, body, _ALGORITHM)
    except InvalidSignature:
        return False
    return True


def _create(path: Path) -> None:
    pem = ec.generate_private_key(ec.SECP256R1()).private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
    path.parent.mkdir(parents=True, exist_ok=True)
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    with os.fdopen(descriptor, "wb") as file:
        file.write(pem)
