"""Serves the player a synthetic recording with flashes and beeps at known times."""

import json
import re
import threading
import urllib.request
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import pairwise
from pathlib import Path
from typing import Any

from recording import synthetic
from recording.journal import RATES, SegmentHead, Unit
from recording.webm import mux
from signaling.client import assets
from tests.e2e.fictional import fictional_answers

STEP = 500  # ms; a flash and a beep begin with one
COMFORT = 400  # ms; between packets of a microphone that hears nothing
QUIET = 127  # -dBov


def taped(folder: Path, kind: str, start: int, end: int, marks: tuple[int, ...]) -> bytes:
    """Builds one recording segment with a flash or beep at each mark and silence between."""
    asset = assets.read(folder / kind)
    rate = RATES[kind] // 1000
    units = []
    for step in range(start, end, STEP):
        # The asset begins with a mark, and half a second later nothing of it is left.
        first = 0 if step in marks else STEP
        for frame in asset.frames:
            ms = frame.time // rate - first
            if not 0 <= ms < STEP:
                continue
            at = step - start + ms
            if kind == "audio" and frame.level == QUIET and at % COMFORT:
                continue
            units.append(Unit(at * rate, 0, frame.key, frame.data))
    head = SegmentHead(kind, 0, kind, "p01", kind, asset.width, asset.height)
    return mux(head, units, (end - start) * rate - units[-1].ticks)


def recording(
    folder: Path, marks: tuple[int, ...], borders: Mapping[str, tuple[int, ...]]
) -> tuple[dict[str, Any], dict[str, bytes]]:
    """Builds a synthetic recording. Returns its API description and its files by URL."""
    synthetic.flash_and_beep(folder / "video", folder / "audio", seconds=1)
    files, tracks = {}, []
    for kind, times in borders.items():
        segments = []
        for n, (start, end) in enumerate(pairwise(times)):
            url = f"/taped/{kind}-{n}.webm"
            files[url] = taped(folder, kind, start, end, marks)
            segments.append({"url": url, "start_ms": start, "duration_ms": end - start})
        source = {"video": "camera", "audio": "microphone"}[kind]
        track = {"id": kind, "person": "p01", "name": "Lò Văn Chung", "kind": kind}
        tracks.append(track | {"source": source, "segments": segments})
    return describe(tracks, max(times[-1] for times in borders.values())), files


def describe(tracks: list[dict[str, Any]], duration_ms: int) -> dict[str, Any]:
    return {
        "session_id": "taped",
        "title": "Sinh hoạt thường kỳ",
        "cell_name": "Chi bộ bản Nà Lúa",
        "started_at": "2026-12-03T12:30:00Z",
        "duration_ms": duration_ms,
        "thumbnail": None,
        "tracks": tracks,
        "marks": [],
        "minutes": [],
        "showings": [],
        "counts": [],
        "gains": [],
        "short_names": {},
        "gaps": [],
    }


@contextmanager
def played_at(description: dict[str, Any], files: dict[str, bytes]) -> Iterator[str]:
    """Serves the recording in front of the mock API and yields the player page's URL."""
    with fictional_answers() as pages:

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                if self.path in files:
                    self._file(files[self.path])
                elif self.path.endswith("/recording"):
                    self._answer(200, "application/json", json.dumps(description).encode())
                else:
                    self._pass_on()

            def _file(self, data: bytes) -> None:
                """Serves a byte range of the file, as the application does; seeking requires
                ranges.
                """
                wanted = re.fullmatch(r"bytes=(\d+)-(\d*)", self.headers.get("Range", "bytes=0-"))
                assert wanted is not None
                first, last = int(wanted[1]), min(int(wanted[2] or len(data)), len(data) - 1)
                place = {"Content-Range": f"bytes {first}-{last}/{len(data)}"}
                self._answer(206, "video/webm", data[first : last + 1], place)

            def _pass_on(self) -> None:
                request = urllib.request.Request(pages + self.path)
                for name in ("Accept", "Referer"):
                    if value := self.headers.get(name):
                        request.add_header(name, value)
                try:
                    with urllib.request.urlopen(request) as response:
                        self._answer(
                            response.status, response.headers["Content-Type"], response.read()
                        )
                except urllib.error.HTTPError as error:
                    self._answer(error.code, "application/json", error.read())

            def _answer(
                self, status: int, kind: str, body: bytes, more: Mapping[str, str] | None = None
            ) -> None:
                self.send_response(status)
                for name, value in {"Content-Type": kind, **(more or {})}.items():
                    self.send_header(name, value)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format: str, *args: object) -> None:
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/phien/taped/ban-ghi"
        finally:
            server.shutdown()
            server.server_close()
