"""A fake SMS gateway; like real ones, it answers 200 and puts the outcome in the response."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


class SmsGateway:
    def __init__(self) -> None:
        self.taken: list[dict[str, Any]] = []
        self.refused: dict[str, str] = {}  # number: answer
        self.unanswered: set[str] = set()  # numbers whose message it takes, and then hangs up
        self.status = 200
        self.port = 0

    @contextmanager
    def open(self) -> Iterator[SmsGateway]:
        gateway = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                message = json.loads(self.rfile.read(int(self.headers["content-length"])))
                answer = gateway.refused.get(message["to"])
                if answer is None:
                    gateway.taken.append(message)
                if message["to"] in gateway.unanswered:
                    return
                self.send_response(gateway.status)
                self.send_header("location", "http://127.0.0.1:1/")
                self.end_headers()
                self.wfile.write((answer or '{"code": 100}').encode())

            def log_message(self, *_: Any) -> None:
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.port = server.server_port
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
        thread.start()
        try:
            yield self
        finally:
            server.shutdown()
            server.server_close()
            thread.join()
