"""Middleware: security headers, and a log entry and metrics for every request."""

import time
from urllib.parse import urlsplit

import structlog
from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from server.config import Config
from server.http.metrics import Metrics

log = structlog.get_logger()

# Polled about once a second by our own processes; the metrics still count them.
_POLLED = ("/api/recorder/jobs", "/api/scribe/jobs", "/api/scribe/{session_id}/captions")
UNLOGGED = ("/healthz", "/readyz", "/readyz/app", "/metrics", *_POLLED, "web")
METHODS = ("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS")
# For data and files. A stricter policy can stop the browser's own PDF viewer and media player.
OWN_FRAMES = "frame-ancestors 'self'"
NOTHING = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:; font-src data:; "
    f"object-src 'none'; base-uri 'none'; form-action 'none'; {OWN_FRAMES}"
)

# These act only on documents, and would be most of the bytes of a small file.
_FOR_DOCUMENTS = ("Permissions-Policy", "Cross-Origin-Opener-Policy", "X-Frame-Options")
_PAGE_PARTS = (".js", ".css", ".woff2")
_PAGE_PART_POLICY = "default-src 'none'; frame-ancestors 'none'"


def _is_page_part(path: str) -> bool:
    """Whether a page loads this file under its own policy. A worker obeys that of its file."""
    return path.startswith("/assets/") and path.endswith(_PAGE_PARTS) and "worker" not in path


def content_security_policy(config: Config) -> str:
    """Builds the pages' CSP: scripts only from our files, images and media also from blobs."""
    media = urlsplit(config.livekit_url)
    secure = media.scheme == "wss"
    hosts = f"{media.scheme}://{media.netloc} {'https' if secure else 'http'}://{media.netloc}"
    # Early Safari 15 does not count the page's own WebSocket as 'self'.
    own_socket = config.public_url.replace("http", "ws", 1)
    return "; ".join(
        (
            "default-src 'self'",
            "script-src 'self'",
            "style-src 'self'",
            "style-src-attr 'unsafe-inline'",
            "img-src 'self' blob: data:",
            "media-src 'self' blob:",
            "font-src 'self'",
            f"connect-src 'self' {hosts} {own_socket}",
            "worker-src 'self' blob:",
            "frame-src 'self' blob:",
            "object-src 'none'",
            "base-uri 'none'",
            "form-action 'self'",
            OWN_FRAMES,
        )
    )


class SecurityHeaders:
    """Middleware that adds the security headers that a handler has not set itself."""

    def __init__(self, app: ASGIApp, config: Config) -> None:
        self.app = app
        self.policy = content_security_policy(config)
        self.always = {
            "X-Content-Type-Options": "nosniff",
            "Referrer-Policy": "same-origin",
            "Permissions-Policy": "camera=(self), microphone=(self), display-capture=(self), "
            "screen-wake-lock=(self), geolocation=(), payment=(), usb=()",
            "Cross-Origin-Opener-Policy": "same-origin",
            "Cross-Origin-Resource-Policy": "same-origin",
            "X-Frame-Options": "SAMEORIGIN",
        }
        if config.tls:
            self.always["Strict-Transport-Security"] = "max-age=31536000"
        self.for_page_parts = {
            name: value for name, value in self.always.items() if name not in _FOR_DOCUMENTS
        } | {"Content-Security-Policy": _PAGE_PART_POLICY}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self.app(scope, receive, send)
            return
        api = scope["path"].startswith("/api/")

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                is_html = headers.get("content-type", "").startswith("text/html")
                is_part = _is_page_part(scope["path"]) and not is_html
                for name, value in (self.for_page_parts if is_part else self.always).items():
                    headers.setdefault(name, value)
                if api:
                    headers.setdefault("Cache-Control", "no-store")
                # A peer's report is served as HTML, and must not run scripts in our origin.
                if not api or is_html:
                    headers.setdefault("Content-Security-Policy", NOTHING if api else self.policy)
                headers.setdefault("Content-Security-Policy", OWN_FRAMES)
            await send(message)

        await self.app(scope, receive, send_with_headers)


class RequestLog:
    """Middleware that logs method, route template, status and duration, but no ids or content."""

    def __init__(self, app: ASGIApp, metrics: Metrics) -> None:
        self.app = app
        self.metrics = metrics

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] not in ("http", "websocket"):
            await self.app(scope, receive, send)
            return
        began = time.perf_counter()
        status = 0

        async def note_status(message: Message) -> None:
            nonlocal status
            if message["type"] in ("http.response.start", "websocket.http.response.start"):
                status = message["status"]
            elif message["type"] == "websocket.accept":
                status = 101
            await send(message)

        try:
            await self.app(scope, receive, note_status)
        finally:
            took = time.perf_counter() - began
            route = scope.get("chibo.route", "web")
            method = scope.get("method", "WS")
            if method not in (*METHODS, "WS"):
                method = "other"  # arbitrary methods would flood metrics and log
            self.metrics.observe_request(method, route, status, took)
            if route not in UNLOGGED:
                log.info(
                    "request", method=method, route=route, status=status, ms=round(took * 1000)
                )
