"""Agenda items, the floor, notes and chat."""

import pytest

from server.session.log import events
from tests.server.session.law.scripted import after, outcome
from tests.support.drafting import at_draft


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, start-item i2", "item_still_current"),
        ("report, finish-item i1, start-item i1", "item_done"),
        ("report, postpone-item i1, start-item i1", "item-started"),
    ],
)
def test_items_start_one_at_a_time_and_a_postponed_one_out_of_turn(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, finish-item i1, start-item i2", "item-started motion-proposed"),
        ("motion, postpone-item i2, start-item i2", "item-started"),
        ("paper-first: items, start-item i1", "item-started"),
    ],
)
def test_prepared_motion_is_proposed_once_and_not_for_a_paper_ballot(script, expected):
    assert outcome(script) == expected


def test_draft_resolution_replaces_the_prepared_motion():
    assert at_draft().state.motions == {}


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, finish-item i2", "item_not_current"),
        ("motion, finish-item i2", "item_not_voted"),
        ("motion, postpone-item i1", "item_not_waiting"),
        ("motion, postpone-item i2 reason=' '", "reason_missing"),
        ("vote, postpone-item i2", "vote_still_open"),
        ("vote, postpone-item i3", "item-postponed"),
        ("report, give-floor p04, postpone-item i1", "floor-ended item-postponed"),
        ("report, give-floor p04, postpone-item i2", "item-postponed"),
    ],
)
def test_item_ends_with_its_speakers_turn_and_not_before_its_vote(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, p04 ask-floor, p04 ask-floor", "nothing"),
        ("report, give-floor p04, p04 ask-floor", "nothing"),
        ("report, give-floor p02, p04 ask-floor", "floor-asked"),
        ("report, p04 withdraw-floor", "nothing"),
        ("report, lower-hand p04", "nothing"),
    ],
)
def test_hand_is_raised_and_lowered_once(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, give-floor p04, give-floor p04", "nothing"),
        ("report, give-floor p02, give-floor p04", "floor-ended floor-given"),
        ("report, drop p04, give-floor p04", "person_dropped"),
        ("report, drop p04, dial p04, give-floor p04", "call_not_counted"),
        ("law2: counted, give-floor p04", "floor-given"),
        ("report, end-floor", "floor_free"),
        ("report, give-floor p04, end-floor", "floor-ended"),
        ("report, give-floor p04, end-floor p04", "floor-ended"),
        ("report, give-floor p04, give-floor p02, end-floor p04", "nothing"),
        ("report, p04 leave-floor", "nothing"),
    ],
)
def test_floor_goes_to_one_member_who_can_be_heard(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, mute p99", "person_unknown"),
        ("one-room: opened, mute-all", "one_room"),
        ("report, remove p01", "chair_not_removable"),
        ("report, remove p04 reason=' '", "reason_missing"),
        ("report, remove p04, remove p04", "nothing"),
    ],
)
def test_chair_mutes_and_removes_only_those_who_can_be(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, note text=' '", "text_missing"),
        ("report, note i9", "item_unknown"),
        ("report, note p99", "person_unknown"),
        ("law1: roll, note", "note-added"),
        ("law1: roll, note kind=information", "note_kind_too_new"),
        ("law2: roll, note kind=information", "note-added"),
    ],
)
def test_note_needs_text_a_known_subject_and_a_kind_of_its_law(script, expected):
    assert outcome(script) == expected


def test_struck_notes_number_is_not_used_again():
    m = after("report, note, note, correct-note note=n1 text=, note")
    assert [note.id for note in m.state.notes] == ["n2", "n3"]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("motion, p04 reserve-opinion text=' '", "text_missing"),
        ("motion, p04 reserve-opinion i3", "item_not_current"),
    ],
)
def test_opinion_is_reserved_in_words_on_an_item_that_has_begun(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(("named", "item"), [("", "i2"), ("i1", "i1")])
def test_reserved_opinion_belongs_to_the_current_item_unless_it_names_one(named, item):
    logged = after("motion").logged(f"p04 reserve-opinion {named}")
    assert logged == [events.NoteAdded("n1", item, "p04", "Nhất trí", "reserved")]


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, allow-chat allowed=no", "nothing"),
        ("report, allow-chat, allow-chat", "nothing"),
        ("report, allow-chat, p04 say text=' '", "text_missing"),
    ],
)
def test_chat_logs_neither_a_repeated_setting_nor_a_blank_message(script, expected):
    assert outcome(script) == expected
