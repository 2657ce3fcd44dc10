"""Short stories whose figures can be counted by hand. Imports nothing of chibo."""

from datetime import datetime

from tests.stories.story import VIETNAM, Member, Story
from tests.stories.writer import Writer

NINE = [f"p0{n}" for n in range(1, 10)]


def concluded(*gone_after_two_minutes: str) -> Writer:
    start = datetime(2026, 12, 3, 19, 30, tzinfo=VIETNAM)
    w = Writer(
        Story(start, start, {p: Member(f"Đảng viên {p}") for p in NINE}, ["Tình hình khu dân cư"])
    )
    w.open(NINE)
    w.begin_item("i1", "1")
    w.wait(120)
    w.drop(*gone_after_two_minutes)
    w.wait(90 * 60)
    w.command("finish-item", item="i1")
    w.conclude()
    return w


def four_close_the_page() -> Story:
    w = concluded(*NINE[5:])
    w.read()
    w.approve()
    w.close()
    return w.story


def two_approve() -> Story:
    w = concluded()
    w.drop("p02", *NINE[3:])
    w.read()
    w.approve()
    w.abandon()
    return w.story


def close_is_forgotten() -> Story:
    w = concluded()
    w.read()
    w.approve()
    w.desert()
    return w.story
