"""Minutes, report and the officer's figures agree with stories that chibo did not compute."""

import re
from functools import cache
from pathlib import Path

import pytest

from server.base.texts import in_wording
from server.documents.issuing.search_passages import lines_of
from server.session.law.commands import LAWS
from server.session.log.events import BY_TYPE
from server.session.minutes.facts import fold_ended_entries
from server.session.minutes.minutes import minutes_document
from tests.stories.by_hand import NINE, close_is_forgotten, four_close_the_page, two_approve
from tests.stories.check import differences, verdict_differences
from tests.stories.driver import play
from tests.stories.generator import ENDINGS, QUICK_SAMPLE, SAMPLE, story_of
from tests.stories.reading.patterns import CLOCK
from tests.stories.truth import true_facts
from tests.support.sealed import sealed_texts

# The opening of this sitting or an earlier one, and a vote.
TIMED = re.compile(
    rf"(^Hồi |giờ triệu tập \(|lần họp \d lúc |^Lần biểu quyết lúc ){CLOCK}|^Lúc [^,]*, với "
)
AFTER_SEALING = "It follows the sealed documents, which are all that a story compares."
ONLY_A_DELAY = "It only delays an ending, and no document tells of it. See test_idle_close.py."
ENTRIES_LEFT_OUT = {
    "kept-open": ONLY_A_DELAY,
    "recording-gap": "It comes from the recording's files. tests/honest has a model of them.",
    "recording-finished": "It comes from the recording's files. tests/honest has a model of them.",
    "transcript-made": AFTER_SEALING,
    "head-witnessed": "It is the committee's, and says nothing about the session.",
    "documents-numbered": "The cell's register gives the numbers, as in test_officer.py.",
    "report-sealed": AFTER_SEALING,
    "report-received": AFTER_SEALING,
    "report-reviewed": AFTER_SEALING,
    "report-corrected": AFTER_SEALING,
}
COMMANDS_LEFT_OUT = {
    "keep-open": ONLY_A_DELAY,
    "correct-report": AFTER_SEALING,
}


@cache
def played(seed):
    story = story_of(seed)
    return story, play(story)


@pytest.mark.parametrize("seed", QUICK_SAMPLE, ids=ENDINGS)
def test_generated_story_is_stated_truthfully(seed):
    story = story_of(seed)
    m = play(story)
    assert differences(story, m) == {}
    if seed % 4 == 2:  # verifying costs as much as playing
        assert verdict_differences(story, m) == {}


@pytest.mark.slow
@pytest.mark.parametrize("seed", SAMPLE)
def test_body_has_the_times_of_opening_votes_and_close_and_the_annex_all_others(seed):
    _, m = played(seed)
    minutes, _ = sealed_texts(m)
    *lines, _close = minutes.partition("PHỤ LỤC")[0].splitlines()
    assert [line for line in lines if re.search(CLOCK, TIMED.sub("", line))] == []
    facts = fold_ended_entries(m.session_id, tuple(m.entries)).ended
    with in_wording(5):
        earlier = "\n".join(lines_of(minutes_document(facts)))
    assert set(re.findall(CLOCK, earlier)) <= set(re.findall(CLOCK, minutes))


@pytest.mark.slow
@pytest.mark.parametrize("seed", SAMPLE)
def test_story_of_the_wider_sample_is_stated_and_judged_truthfully(seed):
    story, m = played(seed)
    assert differences(story, m) | verdict_differences(story, m) == {}


@pytest.mark.slow
def test_sample_produces_every_command_and_entry_type_that_is_not_listed():
    """For a new one, add an episode in `episodes/`, and its consequences in `truth/`."""
    commands, types = set(), set()
    for seed in SAMPLE:
        _, m = played(seed)
        commands |= m.commands
        types |= {entry.logged().event.TYPE for entry in m.entries}
    assert LAWS.keys() - commands == COMMANDS_LEFT_OUT.keys()
    assert BY_TYPE.keys() - types == ENTRIES_LEFT_OUT.keys()


def test_story_and_truth_import_nothing_of_chibo():
    own = "story|writer|random_writer|by_hand|episodes|generator|truth|reading"
    foreign = rf"(?:from|import) (?:server|voting|tests(?!\.stories\.(?:{own})\b))"
    folder = Path(__file__).parent
    for name in own.split("|"):
        for source in list((folder / name).glob("*.py")) or [folder / f"{name}.py"]:
            assert not re.search(foreign, source.read_text("utf-8")), source


def test_truth_of_a_story_counted_by_hand():
    facts = true_facts(four_close_the_page())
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
