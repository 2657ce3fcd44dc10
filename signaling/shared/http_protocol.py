"""uvicorn's protocol on the httptools parser, with the checks and bounds that it lacks."""

import httptools
from uvicorn._types import ASGI3Application
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol, RequestResponseCycle

MAX_HEAD = 16 << 10  # bytes of unfinished headers or trailers
MAX_PIPELINED = 100  # requests that wait behind the one being answered


class HttpProtocol(HttpToolsProtocol):
    """An HTTP/1 connection. An exception in a parser callback (`on_…`) is answered with 400."""

    reading_body = False
    _unfinished = 0  # bytes since the parser last completed something
    _answering: RequestResponseCycle | None = None

    @property
    def waiting(self) -> bool:
        """Whether the connection is idle: no response is in progress."""
        return self._answering is None or self._answering.response_complete

    def data_received(self, data: bytes) -> None:
        self._unset_keepalive_if_required()
        self._unfinished += len(data)
        try:
            self._parse(data)
        except httptools.HttpParserError:
            self.send_400_response("Invalid HTTP request received.")

    def _parse(self, data: bytes) -> None:
        while True:
            try:
                self.parser.feed_data(data)
                break
            except httptools.HttpParserUpgrade as upgrade:
                if self._get_upgrade() == b"websocket":
                    self.handle_websocket_upgrade()
                    return
                # The parser skips the body after any offer to upgrade, such as Java's to HTTP/2.
                data = self._head_without_upgrade() + data[upgrade.args[0] :]
                self.parser = httptools.HttpRequestParser(self)
                self.parser.set_dangerous_leniencies(lenient_data_after_close=True)  # as uvicorn
        if self._unfinished > MAX_HEAD:
            raise httptools.HttpParserError("the headers are too long")

    def _should_upgrade(self) -> bool:
        return True  # uvicorn then starts no response to an offer, and `_parse` decides

    def _head_without_upgrade(self) -> bytes:
        version = self.parser.get_http_version().encode()
        lines = [b"%b %b HTTP/%b" % (self.parser.get_method(), self.url, version)]
        lines += [b"%b: %b" % header for header in self.headers if header[0] != b"upgrade"]
        return b"\r\n".join([*lines, b"", b""])

    def on_header(self, name: bytes, value: bytes) -> None:
        if not self.reading_body:  # a trailer must not pass for a header that the proxy has set
            super().on_header(name, value.rstrip(b" \t"))

    def on_headers_complete(self) -> None:
        hosts = 0
        for name, value in self.headers:
            hosts += name == b"host"
            if name == b"transfer-encoding" and value.lower() != b"chunked":
                raise ValueError("the parser would pass the body on undecoded")
        if hosts > 1 or (not hosts and self.parser.get_http_version() != "1.0"):
            raise ValueError("a request needs one Host header")
        if self.parser.get_method() == b"CONNECT":
            raise ValueError("this server is no proxy")
        if len(self.pipeline) >= MAX_PIPELINED:
            raise ValueError("too many requests wait")
        if not self.waiting and self._get_upgrade() == b"websocket":
            raise ValueError("a WebSocket cannot begin during a response")
        self.reading_body, self._unfinished = True, 0
        super().on_headers_complete()

    def on_body(self, body: bytes) -> None:
        self._unfinished = 0
        super().on_body(body)

    def on_message_complete(self) -> None:
        self.reading_body, self._unfinished = False, 0
        super().on_message_complete()

    def _start_asgi_task(self, cycle: RequestResponseCycle, app: ASGI3Application) -> None:
        self._answering = cycle
        super()._start_asgi_task(cycle, app)

    def connection_lost(self, exc: Exception | None) -> None:
        self.cycle = self._answering or self.cycle  # uvicorn would tell the last pipelined request
        super().connection_lost(exc)
