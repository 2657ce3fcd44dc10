"""Fetches OCSP responses and revocation lists from the addresses in a trusted certificate.

Size, time and redirects are limited. Only answers that the caller has authenticated are cached.
"""

import asyncio
import hashlib
import ipaddress
import os
import socket
import ssl
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from pathlib import Path

import httpx
from asn1crypto import x509
from pyhanko_certvalidator.authority import Authority
from pyhanko_certvalidator.fetchers.common_utils import format_ocsp_request

from server.base.texts import say
from server.documents.signatures.revocation_data import RevocationData

# Two signatures, each with its own edition of a list, must fit into MAX_SIGNED_BYTES.
MAX_LIST_BYTES, MAX_RESPONSE_BYTES = 6 << 20, 64 << 10
MAX_REDIRECTS = 3
REQUEST_SECONDS, TOTAL_SECONDS = 6.0, 12.0  # for one address and one document; a signer waits
LIST_REUSED, RESPONSE_REUSED = timedelta(hours=1), timedelta(minutes=5)
CACHE_KEPT = timedelta(days=60)
NO_CACHE = Path(os.devnull)  # a cache that holds nothing


class _NotFetched(Exception):
    """The reason is `signatures.fetch.<code>`."""

    def __init__(self, code: str, **params: object) -> None:
        super().__init__(say(f"signatures.fetch.{code}", **params))


@dataclass(frozen=True, slots=True)
class _Source:
    url: str
    request: bytes | None = None  # for OCSP; None for a list

    @property
    def file_name(self) -> str:
        return hashlib.sha256(self.url.encode() + b"\0" + (self.request or b"")).hexdigest()

    @property
    def addresses(self) -> list[str]:
        """Authorities move to HTTPS while their certificates still name HTTP."""
        return list(dict.fromkeys((self.url, "https://" + self.url.partition("://")[2])))


class RevocationFetcher:
    def __init__(self, cache: Path, now: datetime) -> None:
        self._cache, self._now, self._seconds_left = cache, now.timestamp(), TOTAL_SECONDS
        self._failed: dict[_Source, str] = {}
        self._failures: dict[bytes, str] = {}

    def failure(self, certificate: x509.Certificate) -> str:
        """Why nothing was fetched for it, address by address."""
        return self._failures.get(certificate.sha256, "")

    async def fetch(
        self,
        certificate: x509.Certificate,
        issuer: Authority,
        settles: Callable[[RevocationData], Awaitable[bool]],
    ) -> RevocationData:
        """The first answer that `settles` the certificate's status; empty if there is none.

        It tries recent answers from the cache, then the network, then older cached answers.
        """
        sources = list(_sources(certificate, issuer))
        for source in sources:
            reused = RESPONSE_REUSED if source.request else LIST_REUSED
            if (data := self._cached(source, reused)) and await settles(data):
                return data
        for source in sources:
            for url in () if source in self._failed else source.addresses:
                try:
                    body = await self._download_in_time(url, source.request)
                    if not (data := RevocationData.parse(body)):
                        raise _NotFetched("other_content")
                    if not await settles(data):
                        raise _NotFetched("unusable")
                except _NotFetched as reason:
                    self._failed.setdefault(source, f"{url} ({reason})")
                else:
                    self._failed.pop(source, None)
                    self._store(source, body)
                    return data
        for source in sources:
            if (data := self._cached(source, CACHE_KEPT)) and await settles(data):
                return data
        self._failures[certificate.sha256] = "; ".join(self._failed[one] for one in sources)
        return RevocationData()

    def _cached(self, source: _Source, max_age: timedelta) -> RevocationData:
        file = self._cache / source.file_name
        with suppress(OSError):
            if abs(self._now - file.stat().st_mtime) <= max_age.total_seconds():
                return RevocationData.parse(file.read_bytes())
        return RevocationData()

    def _store(self, source: _Source, body: bytes) -> None:
        with suppress(OSError):  # signing works without a cache
            self._cache.mkdir(exist_ok=True)
            for old in self._cache.iterdir():
                if old.stat().st_mtime < self._now - CACHE_KEPT.total_seconds():
                    old.unlink()
            partial = self._cache / f"{source.file_name}.{os.getpid()}"
            partial.write_bytes(body)
            os.utime(partial, (self._now, self._now))
            partial.replace(self._cache / source.file_name)

    async def _download_in_time(self, url: str, request: bytes | None) -> bytes:
        if self._seconds_left <= 0:
            raise _NotFetched("slow")
        began = time.monotonic()
        try:
            async with (
                asyncio.timeout(min(REQUEST_SECONDS, self._seconds_left)),
                httpx.AsyncClient(trust_env=False, verify=self._tls, timeout=None) as http,
            ):
                return await _download(http, httpx.URL(url), request)
        except TimeoutError:
            raise _NotFetched("slow") from None
        except (httpx.HTTPError, httpx.InvalidURL, OSError, ValueError):
            raise _NotFetched("unreachable") from None
        finally:
            self._seconds_left -= time.monotonic() - began

    @cached_property
    def _tls(self) -> ssl.SSLContext:
        return ssl.create_default_context()


def _sources(certificate: x509.Certificate, issuer: Authority) -> Iterator[_Source]:
    """OCSP comes first, because its answers are small and recent."""
    # Responders must understand SHA-1 here (RFC 5019); it only names the issuer.
    asked = format_ocsp_request(certificate, issuer, certid_hash_algo="sha1", request_nonces=False)
    found = [_Source(url, asked.dump()) for url in certificate.ocsp_urls]
    for point in certificate.crl_distribution_points:
        names = point["distribution_point"].chosen
        found += [_Source(one.native) for one in names if one.name == "uniform_resource_identifier"]
    return (one for one in found if one.url.lower().startswith(("http://", "https://")))


async def _download(http: httpx.AsyncClient, url: httpx.URL, request: bytes | None) -> bytes:
    named_host, limit = url.host, MAX_RESPONSE_BYTES if request else MAX_LIST_BYTES
    for _ in range(MAX_REDIRECTS + 1):
        headers = {"host": url.netloc.decode(), "accept-encoding": "identity"}
        if request:
            headers["content-type"] = "application/ocsp-request"
        async with http.stream(
            "POST" if request else "GET",
            url if url.host == named_host else url.copy_with(host=await _public_address(url.host)),
            content=request,
            headers=headers,
            extensions={"sni_hostname": url.host},
        ) as answer:
            if answer.has_redirect_location:
                url = url.join(answer.headers["location"])
                continue
            if answer.status_code != httpx.codes.OK:
                raise _NotFetched("status", status=answer.status_code)
            body = bytearray()
            async for piece in answer.aiter_raw():
                body += piece
                if len(body) > limit:
                    raise _NotFetched("too_large")
            return bytes(body)
    raise _NotFetched("redirects")


async def _public_address(host: str) -> str:
    """Nobody signs a redirect, so it must not lead to another host of a private network."""
    found = await asyncio.get_running_loop().getaddrinfo(host, None, type=socket.SOCK_STREAM)
    addresses = [ipaddress.ip_address(one[4][0]) for one in found]
    if not all(one.is_global for one in addresses):
        raise _NotFetched("private")
    return str(min(addresses, key=lambda one: one.version))
