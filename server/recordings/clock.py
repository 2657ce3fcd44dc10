"""Places the times of a session's log on its recording's clock. Pure."""

from datetime import UTC, datetime, timedelta


class RecordingClock:
    """Converts times to milliseconds since the recording's start, clamped to its length."""

    def __init__(self, start_ms: int, end_ms: int) -> None:
        self.start = datetime.fromtimestamp(start_ms / 1000, UTC)
        self.length = end_ms - start_ms

    def at(self, time: datetime) -> int:
        return self.clamp((time - self.start) // timedelta(milliseconds=1))

    def until(self, time: datetime | None) -> int | None:
        return None if time is None else self.at(time)

    def clamp(self, ms: int) -> int:
        return min(max(ms, 0), self.length)
