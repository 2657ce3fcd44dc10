"""Tracks when sustained overload last forced video to be recorded at a lower quality. Pure.

The engine and the recorder each track their own and report it to the application, which raises the
alert.
"""

MIN_DURATION = 10.0  # seconds; a burst of other work is over sooner
HEADER = "Chibo-Overloaded"  # of the engine's /healthz


class OverloadTracker:
    def __init__(self) -> None:
        self._since: float | None = None
        self._at: float | None = None

    def update(self, smaller: bool, now: float) -> None:
        if not smaller:
            self._since = None
        elif self._since is None:
            self._since = now
        elif now - self._since >= MIN_DURATION:
            self._at = now

    def ago(self, now: float) -> int | None:
        """Returns the whole seconds since the last overload, or None if there was none."""
        return None if self._at is None else int(now - self._at)


def headers(ago: int | None) -> dict[str, str]:
    return {} if ago is None else {HEADER: str(ago)}
