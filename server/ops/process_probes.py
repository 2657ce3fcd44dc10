"""HTTP probes that tell the supervisor whether a process is ready or hangs.

Their `key` is the metrics token, which exempts them from the limit per address.
"""

import asyncio
import json
import ssl
import urllib.error
import urllib.request
from functools import cache
from http.client import HTTPException
from typing import Any

from server.ops.supervisor import Probe

PROBE_SECONDS = 10.0  # for the answer to a probe, also on a busy machine


@cache
def _opener() -> urllib.request.OpenerDirector:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # only for local probes
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    no_proxy = urllib.request.ProxyHandler({})
    return urllib.request.build_opener(no_proxy, urllib.request.HTTPSHandler(context=context))


def _fetch(url: str, timeout: float, key: str = "") -> bytes | None:
    """Fetches a URL and returns the response body for any status, or None without a response."""
    headers = {"Authorization": f"Bearer {key}"} if key.isascii() else {}
    try:
        try:
            answer = _opener().open(urllib.request.Request(url, headers=headers), timeout=timeout)
        except urllib.error.HTTPError as error:
            answer = error
        with answer:
            return bytes(answer.read())
    except OSError, ValueError, HTTPException:
        return None


def fetch_readiness(
    url: str, timeout: float, query: str = "", key: str = ""
) -> dict[str, Any] | None:
    """The application's /readyz response, or None if chibo does not answer there."""
    body = _fetch(f"{url}/readyz{query}", timeout, key) or b""
    try:
        readiness = json.loads(body)
    except ValueError:
        return None
    if isinstance(readiness, dict) and isinstance(readiness.get("checks"), dict):
        return readiness
    return None


def readiness_probe(url: str, checks: tuple[str, ...], key: str) -> Probe:
    """Returns a probe that passes when /readyz reports "ok" for all the given checks."""

    def ask() -> bool:
        readiness = fetch_readiness(url, PROBE_SECONDS, key=key)
        return readiness is not None and all(
            readiness["checks"].get(check) == "ok" for check in checks
        )

    async def ready() -> bool:
        return await asyncio.to_thread(ask)

    return ready


def unresponsive_probe(url: str) -> Probe:
    """A probe that is true when the process does not answer /healthz at all."""

    async def hangs() -> bool:
        return await asyncio.to_thread(_fetch, f"{url}/healthz", PROBE_SECONDS) is None

    return hangs


def missing_heartbeat_probe(url: str, check: str, key: str) -> Probe:
    """Returns a probe that is true when /readyz shows the database up but this process down."""

    async def hangs() -> bool:
        readiness = await asyncio.to_thread(
            fetch_readiness, url, PROBE_SECONDS, "?processes=1", key
        )
        checks = readiness["checks"] if readiness else {}
        return checks.get("database") == "ok" and checks.get(check) == "away"

    return hangs


def lost_heartbeat_probe(url: str, check: str, key: str) -> Probe:
    """Like `missing_heartbeat_probe`, but false until the process has been ready once."""
    ready = readiness_probe(url, (check,), key)
    missing = missing_heartbeat_probe(url, check, key)
    was_ready = False

    async def hangs() -> bool:
        nonlocal was_ready
        was_ready = was_ready or await ready()
        return was_ready and await missing()

    return hangs
