from datetime import datetime

import pytest

from server.base.times import VIETNAM, from_text, to_millisecond, to_text
from server.verify.values import parse_log_time


def test_time_is_written_in_utc_and_truncated_to_milliseconds() -> None:
    time = datetime(2026, 12, 3, 6, 59, 59, 999_999, VIETNAM)
    assert to_text(time) == "2026-12-02T23:59:59.999Z"
    assert from_text(to_text(time)) == to_millisecond(time)
    assert from_text("2026-12-03T06:59:59.999999+07:00") == time


@pytest.mark.parametrize(
    "text", ["2026-12-03", "2026-12-03T12:00:00.000", "2026-12-03T24:00:00.000Z"]
)
@pytest.mark.parametrize("parse", [from_text, parse_log_time])
def test_other_iso_formats_are_refused(parse, text: str) -> None:
    with pytest.raises(ValueError, match="does not match"):
        parse(text)
