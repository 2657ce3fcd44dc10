"""Static file serving for the web bundle.

The bundle is read into memory once and served with its hash. Each file is compressed
once, unless the build has put a Brotli copy beside it and the browser accepts that.
"""

import asyncio
import gzip
import hashlib
import mimetypes
from dataclasses import dataclass, field
from pathlib import Path
from typing import ClassVar

from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response

from server.base.errors import NotFound
from server.base.texts import say
from server.http.compression import accepts_encoding
from server.http.problems import problem_response
from signaling.shared.files import files_below

SMALL = 900  # bytes; below this gzip does not pay
ALREADY_COMPRESSED = (".woff2", ".png", ".jpg", ".webp", ".gz")
FOREVER = "public, max-age=31536000, immutable"
ONE_WEEK = "public, max-age=604800"
TYPES = {
    ".js": "text/javascript; charset=utf-8",
    ".css": "text/css; charset=utf-8",
    ".html": "text/html; charset=utf-8",
    ".svg": "image/svg+xml; charset=utf-8",
    ".wasm": "application/wasm",
    ".woff2": "font/woff2",
    ".webmanifest": "application/manifest+json",
}
# A worker obeys the policy that comes with its own file. Only the one that finds the person for
# background blur may compile WebAssembly; the pages may not.
SEGMENTER = "assets/segmenter.worker"
SEGMENTER_POLICY = (
    "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; "
    "frame-ancestors 'none'"
)


@dataclass
class Asset:
    body: bytes
    packs: bool  # whether the file is worth compressing
    media_type: str
    etag: str
    cache: str
    brotli: bytes | None = None
    _compressed: bytes | None = None
    _compressing: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def compressed(self) -> bytes:
        """Returns the gzipped file, compressing it once in a thread, which can take seconds."""
        async with self._compressing:
            if self._compressed is None:
                self._compressed = await asyncio.to_thread(gzip.compress, self.body, 9, mtime=0)
        return self._compressed


@dataclass(frozen=True, slots=True)
class Bundle:
    """The built web client in memory: its files by path, and a hash of all names and contents."""

    assets: dict[str, Asset]
    hash: str
    _preloaded: ClassVar[dict[Path, Bundle]] = {}

    @classmethod
    def preload(cls, dist: Path) -> None:
        """Reads the folder once, for every later `load` in this process and its forks."""
        cls._preloaded[dist] = cls.load(dist)

    @classmethod
    def load(cls, dist: Path) -> Bundle:
        if dist in cls._preloaded:
            return cls._preloaded[dist]
        assets: dict[str, Asset] = {}
        total = hashlib.sha256()
        bundle_paths = files_below(dist)
        for path in bundle_paths:
            if path.suffix not in (".gz", ".map"):
                name = path.relative_to(dist).as_posix()
                body = path.read_bytes()
                digest = hashlib.sha256(body).hexdigest()
                total.update(f"{name}\0{digest}\n".encode())
                if path.suffix != ".br":
                    assets[name] = _asset(name, body, digest)
                elif original := assets.get(name.removesuffix(".br")):  # it was sorted first
                    original.brotli = body
        return cls(assets, total.hexdigest() if assets else "")

    async def respond(self, request: Request) -> Response:
        """Serves a static file, or index.html for any client-side route."""
        if request.method not in ("GET", "HEAD"):
            return problem_response(NotFound(), request)
        name = request.url.path.lstrip("/")
        asset = self.assets.get(name)
        if asset is None and (name.startswith("api/") or "." in name.rsplit("/", 1)[-1]):
            return problem_response(NotFound(), request)
        asset = asset or self.assets.get("index.html")
        if asset is None:
            return PlainTextResponse(say("refused.not_built"), 503)
        headers = {"ETag": asset.etag, "Cache-Control": asset.cache, "Vary": "Accept-Encoding"}
        if name.startswith(SEGMENTER) and name in self.assets:
            headers["Content-Security-Policy"] = SEGMENTER_POLICY
        if _etag_matches(request.headers.get("if-none-match", ""), asset.etag):
            return Response(status_code=304, headers=headers)
        if asset.brotli and accepts_encoding(request, "br"):
            headers["Content-Encoding"] = "br"
            return Response(asset.brotli, headers=headers, media_type=asset.media_type)
        if asset.packs and accepts_encoding(request, "gzip"):
            headers["Content-Encoding"] = "gzip"
            return Response(await asset.compressed(), headers=headers, media_type=asset.media_type)
        return Response(asset.body, headers=headers, media_type=asset.media_type)


def _etag_matches(tags: str, etag: str) -> bool:
    """Compares If-None-Match weakly (RFC 9110, 13.1.2), as compressing proxies weaken ETags."""
    return any(tag.strip().removeprefix("W/") in (etag, "*") for tag in tags.split(","))


def _asset(name: str, body: bytes, digest: str) -> Asset:
    suffix = Path(name).suffix
    guessed = TYPES.get(suffix) or mimetypes.guess_type(name)[0] or "application/octet-stream"
    packs = len(body) > SMALL and suffix not in ALREADY_COMPRESSED
    return Asset(body, packs, guessed, f'"{digest[:32]}"', _cache_control(name))


def _cache_control(name: str) -> str:
    if name.startswith("assets/"):  # the build puts a hash into these names
        return FOREVER
    # A browser asks for these at each change of page, often over a new connection.
    if name.startswith("icon") or name.endswith(".webmanifest"):
        return ONE_WEEK
    return "no-cache"
