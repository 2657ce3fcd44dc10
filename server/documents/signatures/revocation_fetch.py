"""Fetches OCSP responses and revocation lists from the addresses in a trusted certificate.

Size, time and redirects are limited. Only answers that the caller has authenticated are cached.
"""

import asyncio
import hashlib
import ipaddress
import os
import socket
import ssl
import threading
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property
from itertools import pairwise
from pathlib import Path

import httpx
from asn1crypto import x509
from pyhanko_certvalidator.authority import AuthorityWithCert
from pyhanko_certvalidator.fetchers.common_utils import format_ocsp_request

from server.base.confined.frames import ask
from server.base.texts import say
from server.documents.signatures.messages import HELD_CACHE
from server.documents.signatures.revocation_data import RevocationData
from server.documents.signatures.trust_files import is_signed_by, read_trust_folder
from signaling.shared.tls import client_context

# Two signatures, each with its own edition of a list, must fit into MAX_SIGNED_BYTES.
MAX_LIST_BYTES = 6 << 20
MAX_RESPONSE_BYTES = 64 << 10
MAX_REDIRECTS = 3
MAX_CHAIN = 10
REQUEST_SECONDS = 6.0  # for one address
TOTAL_SECONDS = 12.0  # for one document; a signer waits
LIST_REUSED = timedelta(hours=1)
RESPONSE_REUSED = timedelta(minutes=5)
CACHE_KEPT = timedelta(days=60)
NO_CACHE = Path(os.devnull)  # a cache that holds nothing


class _NotFetched(Exception):
    """Revocation data could not be fetched; the message tells the signer why."""


def _not_fetched(code: str, **params: object) -> _NotFetched:
    return _NotFetched(say(f"signatures.fetch.{code}", **params))


@dataclass(frozen=True, slots=True)
class _Source:
    url: str
    request: bytes | None = None  # for OCSP; None for a list

    @property
    def file_name(self) -> str:
        return hashlib.sha256(self.url.encode() + b"\0" + (self.request or b"")).hexdigest()

    @property
    def addresses(self) -> list[str]:
        """The URL and its HTTPS variant, as authorities move while certificates still name HTTP."""
        return list(dict.fromkeys((self.url, "https://" + self.url.partition("://")[2])))


class RevocationFetcher:
    def __init__(self, cache: Path, now: datetime) -> None:
        self._store = _HeldStore() if cache == HELD_CACHE else _Store(cache, now)
        self._failed: dict[_Source, str] = {}
        self._failures: dict[bytes, str] = {}

    def failure(self, certificate: x509.Certificate) -> str:
        """Returns why fetching a certificate's revocation data failed, for each address."""
        return self._failures.get(certificate.sha256, "")

    async def fetch(
        self,
        chain: list[x509.Certificate],
        settles: Callable[[RevocationData], Awaitable[bool]],
    ) -> RevocationData:
        """Fetches revocation data for the chain's last certificate until `settles` accepts some.

        It tries recent answers from the cache, then the network, then older cached answers.
        """
        sources = self._store.sources(chain)
        for source in sources:
            reused = RESPONSE_REUSED if source.request else LIST_REUSED
            if (data := self._cached(source, reused)) and await settles(data):
                return data
        for source in sources:
            for url in () if source in self._failed else source.addresses:
                try:
                    body = await self._store.download(source, url)
                    if not (data := RevocationData.parse(body)):
                        raise _not_fetched("other_content")
                    if not await settles(data):
                        raise _not_fetched("unusable")
                except _NotFetched as reason:
                    self._failed.setdefault(source, f"{url} ({reason})")
                else:
                    self._failed.pop(source, None)
                    self._store.keep(source)
                    return data
        for source in sources:
            if (data := self._cached(source, CACHE_KEPT)) and await settles(data):
                return data
        self._failures[chain[-1].sha256] = "; ".join(self._failed[source] for source in sources)
        return RevocationData()

    def _cached(self, source: _Source, max_age: timedelta) -> RevocationData:
        body = self._store.cached(source, max_age.total_seconds())
        return RevocationData.parse(body) if body else RevocationData()


class _HeldStore:
    """Gets certificate revocation data inside the sandbox, by asking the server process."""

    def sources(self, chain: list[x509.Certificate]) -> list[_Source]:
        (trusted,) = ask(b"chain", *(certificate.dump() for certificate in chain))
        return list(_sources(chain)) if trusted else []

    def cached(self, source: _Source, seconds: float) -> bytes:
        return ask(b"cached", source.file_name.encode(), str(seconds).encode())[0]

    def keep(self, source: _Source) -> None:
        ask(b"keep", source.file_name.encode())

    async def download(self, source: _Source, url: str) -> bytes:
        body, failure = ask(b"download", source.file_name.encode(), url.encode())
        if failure:
            raise _NotFetched(failure.decode())
        return body


class RevocationProxy:
    """Fetches revocation data for the sandboxed process, only from trusted certificates' URLs."""

    def __init__(self, cache: Path, now: datetime, trust_dir: Path | None) -> None:
        self._store = _Store(cache, now)
        self._trusted = {root.sha256 for root in read_trust_folder(trust_dir).certificates}
        self._sources: dict[bytes, _Source] = {}

    async def reply(self, question: list[bytes]) -> list[bytes]:
        """Answers a request of `_HeldStore`. Raises one of PARSE_ERRORS for any other request."""
        match question:
            case [b"chain", *certificates]:
                chain = [x509.Certificate.load(der) for der in certificates]
                if not self._is_trusted(chain):
                    return [b""]
                self._sources |= {source.file_name.encode(): source for source in _sources(chain)}
                return [b"trusted"]
            case [b"cached", name, seconds]:
                return [self._store.cached(self._sources[name], float(seconds))]
            case [b"keep", name]:
                self._store.keep(self._sources[name])
                return []
            case [b"download", name, url] if url.decode() in self._sources[name].addresses:
                try:
                    return [await self._store.download(self._sources[name], url.decode()), b""]
                except _NotFetched as reason:
                    return [b"", str(reason).encode()]
        raise ValueError("not allowed")

    def _is_trusted(self, chain: list[x509.Certificate]) -> bool:
        return (
            1 < len(chain) <= MAX_CHAIN
            and chain[0].sha256 in self._trusted
            and all(issuer.ca for issuer in chain[1:-1])
            and all(is_signed_by(issued, issuer) for issuer, issued in pairwise(chain))
        )


class _Store:
    """Downloads and caches revocation data without parsing it."""

    def __init__(self, cache: Path, now: datetime) -> None:
        self._cache = cache
        self._now = now.timestamp()
        self._seconds_left = TOTAL_SECONDS
        self._downloaded: dict[_Source, bytes] = {}

    def sources(self, chain: list[x509.Certificate]) -> list[_Source]:
        return list(_sources(chain))

    def cached(self, source: _Source, seconds: float) -> bytes:
        file = self._cache / source.file_name
        with suppress(OSError):
            if abs(self._now - file.stat().st_mtime) <= seconds:
                return file.read_bytes()
        return b""

    def keep(self, source: _Source) -> None:
        """Caches the last download."""
        body = self._downloaded[source]
        with suppress(OSError):  # signing works without a cache
            self._cache.mkdir(exist_ok=True)
            for old in self._cache.iterdir():
                if old.stat().st_mtime < self._now - CACHE_KEPT.total_seconds():
                    old.unlink()
            partial = self._cache / f"{source.file_name}.{threading.get_native_id()}"
            partial.write_bytes(body)
            os.utime(partial, (self._now, self._now))
            partial.replace(self._cache / source.file_name)

    async def download(self, source: _Source, url: str) -> bytes:
        if self._seconds_left <= 0:
            raise _not_fetched("slow")
        began = time.monotonic()
        try:
            async with (
                asyncio.timeout(min(REQUEST_SECONDS, self._seconds_left)),
                httpx.AsyncClient(trust_env=False, verify=self._tls, timeout=None) as http,
            ):
                self._downloaded = {source: await _download(http, httpx.URL(url), source.request)}
                return self._downloaded[source]
        except TimeoutError:
            raise _not_fetched("slow") from None
        except (httpx.HTTPError, httpx.InvalidURL, OSError, ValueError):
            raise _not_fetched("unreachable") from None
        finally:
            self._seconds_left -= time.monotonic() - began

    @cached_property
    def _tls(self) -> ssl.SSLContext:
        return client_context()


def _sources(chain: list[x509.Certificate]) -> Iterator[_Source]:
    """Yields the last certificate's revocation sources, OCSP first as it is small and recent."""
    certificate = chain[-1]
    issuer = AuthorityWithCert(chain[-2])
    # Responders must understand SHA-1 here (RFC 5019); it only names the issuer.
    query = format_ocsp_request(certificate, issuer, certid_hash_algo="sha1", request_nonces=False)
    sources = [_Source(url, query.dump()) for url in certificate.ocsp_urls]
    for point in certificate.crl_distribution_points:
        names = point["distribution_point"].chosen
        sources += [
            _Source(uri.native) for uri in names if uri.name == "uniform_resource_identifier"
        ]
    return (source for source in sources if source.url.lower().startswith(("http://", "https://")))


async def _download(http: httpx.AsyncClient, url: httpx.URL, request: bytes | None) -> bytes:
    named_host = url.host
    limit = MAX_RESPONSE_BYTES if request else MAX_LIST_BYTES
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
                raise _not_fetched("status", status=answer.status_code)
            body = bytearray()
            async for piece in answer.aiter_raw():
                body += piece
                if len(body) > limit:
                    raise _not_fetched("too_large")
            return bytes(body)
    raise _not_fetched("redirects")


async def _public_address(host: str) -> str:
    """Resolves a redirect's host and refuses private addresses, as redirects are unsigned."""
    infos = await asyncio.get_running_loop().getaddrinfo(host, None, type=socket.SOCK_STREAM)
    addresses = [ipaddress.ip_address(info[4][0]) for info in infos]
    if not all(address.is_global for address in addresses):
        raise _not_fetched("private")
    return str(min(addresses, key=lambda address: address.version))
