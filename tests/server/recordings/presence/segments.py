"""Builds the manifest record of a recorded segment."""


def segment(person: str, source: str, second: float = 0, size: int = 1000) -> dict:
    times = {"start_utc_ms": round(second * 1000), "duration_ms": 10_000}
    return {"participant": f"{person}.0a1b", "source": source, "bytes": size, **times}
