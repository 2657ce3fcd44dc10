"""Which stale references each change of a draft is blamed for."""

from server.session.law.draft_references import amendment_warnings, standing_warnings
from server.session.log.resolution import Part, with_part
from tests.server.session.law.drafted import drafted, rewritten
from tests.support.drafting import current, decide, proposed, seen, taken
from tests.support.resolution_trees import tree

CITING = tree("a: 1. Họp.\nb: 2. Thu.\nc: 3. Chi.\nd: 4. Miễn điểm 2.")
MOVED = "Điểm 3 dẫn “điểm 2”, nhưng nội dung đó nay là điểm 1."


def standing(m):
    return standing_warnings(m.state.drafts["i2"])


def caused(m):
    draft = m.state.drafts["i2"]
    return [amendment_warnings(draft, amendment) for amendment in draft.amendments]


def test_amendment_is_warned_of_only_while_it_can_still_be_accepted():
    m = proposed(drafted(CITING), "delete", "b")
    warning = "Điểm 4 dẫn “điểm 2”; nếu thay đổi, nội dung đó sẽ không còn."
    assert caused(m.copy().give("p01", "set-aside-amendment", amendment="a1")) == [[warning]]
    assert caused(m.copy().give("p04", "withdraw-amendment", amendment="a1")) == [[]]
    assert caused(taken(m, "change", "b", text="Thu quỹ.")) == [[], []]


def test_amendment_is_not_blamed_for_a_reference_that_was_already_stale():
    m = proposed(taken(drafted(CITING), "delete", "a"), "change", "c", text="Chi ít.")
    assert (standing(m), caused(m)) == ([("d", MOVED)], [[], []])


def test_vote_on_an_accepted_amendment_warns_of_the_text_as_it_stands():
    m = taken(drafted(CITING), "delete", "a")
    assert m.refused("p01", "put-amendment", amendment="a1", warn=True).reason == MOVED


def test_editors_words_mean_the_present_numbers_even_for_an_older_amendment():
    m = taken(proposed(drafted(CITING), "change", "d", text="Miễn hết."), "delete", "a")
    rewritten(m, with_part(current(m), Part("d", "point", "Miễn điểm 1.")), amendment="a1")
    assert standing(m) == []


def corrected():
    """Point 1 is deleted, and the reference is corrected by amendment a2."""
    return taken(taken(drafted(CITING), "delete", "a"), "change", "d", text="Miễn điểm 1.")


def test_words_that_come_back_mean_what_they_meant_before():
    m = corrected()
    assert standing(m.give("p01", "restore-part", **seen(m), part="d")) == [("d", MOVED)]
    m = corrected().give("p01", "put-amendment", amendment="a2")
    assert standing(decide(m, passes=False)) == [("d", MOVED)]


def test_same_words_written_anew_mean_the_present_numbers():
    m = corrected()
    assert standing(rewritten(m, with_part(current(m), Part("d", "point", "Miễn điểm 2.")))) == []
    m = proposed(corrected(), "change", "d", text="Miễn điểm 2.")
    assert standing(decide(m.give("p01", "put-amendment", amendment="a3"), passes=True)) == []
