"""The replay accepts each honest command about a draft, and no forged circulation."""

from dataclasses import replace

import pytest

from server.session.law.draft_commands import unlawful_circulation
from server.session.law.drafts import circulate
from server.session.law.replay import find_breaches
from server.session.log.events import CONVENER, SYSTEM
from server.verify.catalogue import phrase
from tests.server.session.law.drafted import drafted
from tests.support.drafting import TEXT, circulated, seen
from tests.support.meeting import at_vote

RENAMED = replace(TEXT, title="Mới")


def breaches(m):
    return list(find_breaches("s1", [entry.logged() for entry in m.entries]))


@pytest.mark.parametrize(
    "options", [{}, {"open": False}, {"seconds": 45, "why_unheard": "Đã muộn"}]
)
def test_options_of_a_vote_on_the_draft_are_replayed(options):
    m = drafted().give("p04", "ask-floor")
    assert breaches(m.give("p01", "put-draft", **seen(m), **options)) == []


@pytest.mark.parametrize(
    ("actor", "command", "forged", "why"),
    [
        ("p01", None, {}, ""),
        (CONVENER, None, {}, ""),
        (SYSTEM, None, {}, "no_command"),
        (SYSTEM, "command-1", {}, "no_command"),
        ("p01", None, {"hash": "0" * 64}, "differs"),
        (CONVENER, "command-1", {"version": 7}, "differs"),
    ],
)
def test_circulation_must_be_by_a_person_and_match_its_text(actor, command, forged, why):
    m = circulated()
    before = m.state
    [event] = circulate(before, "p01", "i2", RENAMED)
    m.append([replace(event, **forged)], actor, command)
    found = unlawful_circulation(before, m.entries[-1].logged())
    assert found == (why and phrase(f"law_replay.{why}"))


def test_circulation_after_the_opening_is_a_breach():
    m = at_vote()
    m.append([circulated().entries[-1].logged().event], CONVENER)
    assert [breach.type for breach in breaches(m)] == ["draft-revised"]
