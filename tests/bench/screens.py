"""Benchmark R2: the size of WebSocket view updates in a cell of thirty members."""

import json
import zlib
from collections.abc import Callable, Mapping
from typing import Any

from tests.server.session.reader import Reader, Showing
from tests.support.meeting import Meeting, meeting

NAME = "screens"
MEMBERS = 30
LINE = 64_000 / 8  # bytes a second
WINDOW, MEMORY = 12, 5  # as uvicorn sets permessage-deflate


class Wire:
    """One member's simulated WebSocket, which measures plain and compressed message sizes."""

    def __init__(self, person: str) -> None:
        self.reader = Reader(person)
        self._deflate = zlib.compressobj(wbits=-WINDOW, memLevel=MEMORY)

    def follow(self, showing: Showing) -> tuple[int, int]:
        """Receives the next update and returns its plain and compressed size in bytes."""
        self.reader.follow(showing.edition(), showing.meeting)
        text = self.reader.heard[-1].encode()
        packed = self._deflate.compress(text) + self._deflate.flush(zlib.Z_SYNC_FLUSH)
        return len(text), len(packed) - 4  # RFC 7692, section 7.2.1


def measure(members: int = MEMBERS) -> dict[str, Any]:
    """Measures the bytes sent to the chair and to another member after each kind of action."""
    m = meeting(official=members).gather().open()
    showing, by_action = Showing(m), {}
    wires = {"chair": Wire("p01"), "member": Wire("p20")}
    for name, act in _acts(m).items():
        act()
        sizes = {who: wire.follow(showing) for who, wire in wires.items()}
        by_action[name] = {
            who: {"text": size[0], "wire": size[1], "people": _whole(wires[who])}
            for who, size in sizes.items()
        }
    results = {"members": members, "acts": by_action}
    print(as_table(results), flush=True)
    return results


def _whole(wire: Wire) -> int:
    """Returns the size in bytes of the view's full list of people."""
    text = json.dumps(wire.reader.view["people"], ensure_ascii=False, separators=(",", ":"))
    return len(text.encode())


def _acts(m: Meeting) -> dict[str, Callable[[], Any]]:
    others = [p for p in m.state.members if p != "p05"]

    def vote() -> None:
        m.to_items().to_vote().open_vote()

    return {
        "first view of the session": lambda: None,
        "roll call begins": lambda: m.give("p01", "start-roll-call"),
        "one check-in": lambda: m.check_in("p04"),
        "one marked absent": lambda: m.give(
            "p03", "mark-absent", person="p05", with_reason=True, reason="Ốm"
        ),
        "all others check in": lambda: [m.check_in(p) for p in others if p != "p04"],
        "one asks for the floor": lambda: m.give("p06", "ask-floor"),
        "roll call ends, a vote opens": lambda: (m.give("p01", "finish-roll-call"), vote()),
        "the first ballot": lambda: m.cast("p07", "approve"),
        "one more ballot": lambda: m.cast("p08", "approve"),
        "one line lost": lambda: m.drop("p09"),
    }


def as_table(results: Mapping[str, Any]) -> str:
    """Formats the results as a Markdown table, in bytes."""
    lines = [
        f"| in a cell of {results['members']} | to another member: JSON | compressed "
        "| to the chair: JSON | compressed | at 64 kbit/s |",
        "|---|---|---|---|---|---|",
    ]
    for name, sizes in results["acts"].items():
        numbers = [sizes[who][form] for who in ("member", "chair") for form in ("text", "wire")]
        seconds = f"{max(sizes['chair']['wire'], sizes['member']['wire']) / LINE:.2f} s"
        cells = [f"{number:,}" for number in numbers]
        lines.append(f"| {name} | {' | '.join(cells)} | {seconds} |")
    return "\n".join(lines)
