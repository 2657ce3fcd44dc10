"""Minutes, report and the officer's figures agree with stories that chibo did not compute."""

import re
from datetime import datetime
from pathlib import Path

import pytest

from tests.stories.check import differences, verdict_differences
from tests.stories.driver import play
from tests.stories.generator import ENDINGS, story_of
from tests.stories.story import VIETNAM, Member, Story
from tests.stories.truth import Truth
from tests.stories.writer import Writer

NINE = [f"p0{n}" for n in range(1, 10)]


@pytest.mark.parametrize("seed", range(len(ENDINGS)), ids=ENDINGS)
def test_generated_story_is_stated_truthfully(seed):
    story = story_of(seed)
    m = play(story)
    assert differences(story, m) == {}
    if seed % 4 == 2:  # verifying costs as much as playing
        assert verdict_differences(story, m) == {}


def test_story_and_truth_import_nothing_of_chibo():
    own = "story|writer|generator|truth|reading"
    foreign = rf"(?:from|import) (?:server|voting|tests(?!\.stories\.(?:{own}) ))"
    for name in own.split("|"):
        assert not re.search(foreign, Path(__file__).with_name(f"{name}.py").read_text("utf-8"))


def concluded(*gone_after_two_minutes: str) -> Writer:
    start = datetime(2026, 12, 3, 19, 30, tzinfo=VIETNAM)
    w = Writer(Story(start, start, {p: Member(f"Đảng viên {p}") for p in NINE}, ["Thời sự"]))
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


def test_truth_of_a_story_counted_by_hand():
    facts = Truth(four_close_the_page()).facts()
    assert (facts["attendance"], facts["partly present"], facts["length"]) == ("9/9", 4, 92)
    assert {("Đảng viên p05", 92), ("Đảng viên p06", 2)} < facts["minutes of each"]
    assert facts["approval"] == ("21 giờ 02", "5/9")


@pytest.mark.parametrize(
    ("write", "fact", "stated", "true"),
    [
        (four_close_the_page, "disconnected", set(), {f"Đảng viên {p}" for p in NINE[5:]}),
        (two_approve, "approved", True, False),
        (close_is_forgotten, "approved", False, True),
    ],
)
def test_check_finds_the_untrue_minutes_of_law_3(write, fact, stated, true):
    """Other facts also differ under wording 3, but some only because its sentences do."""
    story = write()
    assert differences(story, play(story)) == {}
    earlier = play(story, law=3, wording=3)
    assert differences(story, earlier)[f"minutes: {fact}"] == {"stated": stated, "true": true}
    assert not re.search("kết nối|rời họp|p09", earlier.state.minutes_text)
