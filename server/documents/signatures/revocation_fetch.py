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
REQUEST_SECONDS = 6.0  # the time limit for one address
TOTAL_SECONDS = 12.0  # the time limit for one document, because a signer is waiting
# A cached list or OCSP response up to this age is used without asking the network.
LIST_REUSED = timedelta(hours=1)
RESPONSE_REUSED = timedelta(minutes=5)
# An answer up to this age stays in the cache, and is tried if every download fails.
CACHE_KEPT = timedelta(days=60)
NO_CACHE = Path(os.devnull)  # a cache that holds nothing

# Says whether the data is enough to decide if a certificate was revoked.
_StatusCheck = Callable[[RevocationData], Awaitable[bool]]


class _NotFetched(Exception):
    """Revocation data could not be fetched; the message tells the signer why."""


def _not_fetched(code: str, **params: object) -> _NotFetched:
    return _NotFetched(say(f"signatures.fetch.{code}", **params))


@dataclass(frozen=True, slots=True)
class _Source:
    """An OCSP responder or a revocation list that a certificate names."""

    url: str
    request: bytes | None = None  # the OCSP request, or None for a revocation list

    @property
    def file_name(self) -> str:
        return hashlib.sha256(self.url.encode() + b"\0" + (self.request or b"")).hexdigest()

    @property
    def addresses(self) -> list[str]:
        """The URL and its HTTPS variant, as authorities move while certificates still name HTTP."""
        return list(dict.fromkeys((self.url, "https://" + self.url.partition("://")[2])))


class RevocationFetcher:
    """Gets the revocation data for one document, and remembers which sources failed."""

    def __init__(self, cache: Path, now: datetime) -> None:
        self._store = _HeldStore() if cache == HELD_CACHE else _Store(cache, now)
        self._failure_by_source: dict[_Source, str] = {}
        self._failure_by_certificate: dict[bytes, str] = {}

    def failure(self, certificate: x509.Certificate) -> str:
        """Returns why fetching a certificate's revocation data failed, for each address."""
        return self._failure_by_certificate.get(certificate.sha256, "")

    async def fetch(
        self,
        chain: list[x509.Certificate],
        settles: _StatusCheck,
    ) -> RevocationData:
        """Fetches revocation data for the chain's last certificate until `settles` accepts some.

        It tries recent answers from the cache, then the network, then older cached answers.
        """
        sources = self._store.sources(chain)
        for source in sources:
            max_age = RESPONSE_REUSED if source.request else LIST_REUSED
            data = self._cached_data(source, max_age)
            if data and await settles(data):
                return data
        for source in sources:
            if source in self._failure_by_source:
                continue
            if fresh_data := await self._download_from_any_address(source, settles):
                return fresh_data
        for source in sources:
            data = self._cached_data(source, CACHE_KEPT)
            if data and await settles(data):
                return data
        self._failure_by_certificate[chain[-1].sha256] = "; ".join(
            self._failure_by_source[source] for source in sources
        )
        return RevocationData()

    async def _download_from_any_address(
        self, source: _Source, settles: _StatusCheck
    ) -> RevocationData | None:
        """Returns and caches the first usable answer, or else records why the first URL failed."""
        for url in source.addresses:
            try:
                data = await self._download_usable_data(source, url, settles)
            except _NotFetched as reason:
                self._failure_by_source.setdefault(source, f"{url} ({reason})")
            else:
                self._failure_by_source.pop(source, None)
                self._store.keep(source)
                return data
        return None

    async def _download_usable_data(
        self, source: _Source, url: str, settles: _StatusCheck
    ) -> RevocationData:
        body = await self._store.download(source, url)
        data = RevocationData.parse(body)
        if not data:
            raise _not_fetched("other_content")
        if not await settles(data):
            raise _not_fetched("unusable")
        return data

    def _cached_data(self, source: _Source, max_age: timedelta) -> RevocationData:
        body = self._store.cached(source, max_age.total_seconds())
        return RevocationData.parse(body) if body else RevocationData()


class _HeldStore:
    """Gets certificate revocation data inside the sandbox, by asking the server process."""

    def sources(self, chain: list[x509.Certificate]) -> list[_Source]:
        (is_trusted,) = ask(b"chain", *(certificate.dump() for certificate in chain))
        return list(_sources(chain)) if is_trusted else []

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
        self._root_hashes = {root.sha256 for root in read_trust_folder(trust_dir).certificates}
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
            and chain[0].sha256 in self._root_hashes
            and all(issuer.ca for issuer in chain[1:-1])
            and all(is_signed_by(issued, issuer) for issuer, issued in pairwise(chain))
        )


class _Store:
    """Downloads and caches revocation data without parsing it."""

    def __init__(self, cache: Path, now: datetime) -> None:
        self._cache = cache
        self._now = now.timestamp()
        self._seconds_left = TOTAL_SECONDS
        self._last_download: dict[_Source, bytes] = {}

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
        body = self._last_download[source]
        with suppress(OSError):  # signing works without a cache
            self._cache.mkdir(exist_ok=True)
            self._delete_expired_files()
            # Write under a temporary name first, so that nobody reads half a file.
            temporary_file = self._cache / f"{source.file_name}.{threading.get_native_id()}"
            temporary_file.write_bytes(body)
            os.utime(temporary_file, (self._now, self._now))
            temporary_file.replace(self._cache / source.file_name)

    def _delete_expired_files(self) -> None:
        for file in self._cache.iterdir():
            if file.stat().st_mtime < self._now - CACHE_KEPT.total_seconds():
                file.unlink()

    async def download(self, source: _Source, url: str) -> bytes:
        if self._seconds_left <= 0:
            raise _not_fetched("slow")
        started_at = time.monotonic()
        try:
            async with (
                asyncio.timeout(min(REQUEST_SECONDS, self._seconds_left)),
                httpx.AsyncClient(trust_env=False, verify=self._tls, timeout=None) as http,
            ):
                self._last_download = {
                    source: await _download(http, httpx.URL(url), source.request)
                }
                return self._last_download[source]
        except TimeoutError:
            raise _not_fetched("slow") from None
        except httpx.HTTPError, httpx.InvalidURL, OSError, ValueError:
            raise _not_fetched("unreachable") from None
        finally:
            self._seconds_left -= time.monotonic() - started_at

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
    """Posts the OCSP request or gets the list, following a limited number of redirects."""
    named_host = url.host
    limit = MAX_RESPONSE_BYTES if request else MAX_LIST_BYTES
    for _ in range(MAX_REDIRECTS + 1):
        headers = {"host": url.netloc.decode(), "accept-encoding": "identity"}
        if request:
            headers["content-type"] = "application/ocsp-request"
        target_url = url
        if url.host != named_host:
            # Connect to the very address that was checked, without a second DNS lookup.
            target_url = url.copy_with(host=await _public_address(url.host))
        async with http.stream(
            "POST" if request else "GET",
            target_url,
            content=request,
            headers=headers,
            extensions={"sni_hostname": url.host},
        ) as answer:
            if answer.has_redirect_location:
                url = url.join(answer.headers["location"])
                continue
            if answer.status_code != httpx.codes.OK:
                raise _not_fetched("status", status=answer.status_code)
            return await _read_body(answer, limit)
    raise _not_fetched("redirects")


async def _read_body(answer: httpx.Response, max_bytes: int) -> bytes:
    body = bytearray()
    async for piece in answer.aiter_raw():
        body += piece
        if len(body) > max_bytes:
            raise _not_fetched("too_large")
    return bytes(body)


async def _public_address(host: str) -> str:
    """Resolves a redirect's host and refuses private addresses, as redirects are unsigned."""
    infos = await asyncio.get_running_loop().getaddrinfo(host, None, type=socket.SOCK_STREAM)
    addresses = [ipaddress.ip_address(socket_address[0]) for *_, socket_address in infos]
    if not all(address.is_global for address in addresses):
        raise _not_fetched("private")
    return str(min(addresses, key=lambda address: address.version))
