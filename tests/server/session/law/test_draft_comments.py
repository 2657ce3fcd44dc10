"""The warning on unanswered comments, and what a replay assumes about comments."""

from dataclasses import replace

from server.session.law.context import CommandContext, CommentFact
from server.session.law.draft_comments import logged_comments, unanswered_comments
from server.session.log.events import AmendmentProposed, CommentsReceived, DraftWithdrawn
from tests.server.session.law.drafted import drafted


def test_warning_counts_all_open_comments_and_quotes_the_first_three_that_remain():
    m = drafted()
    m.append([CommentsReceived("i2", tuple("ABCDE"))], "p01")
    m.comments = {key: CommentFact("i2", "p04", "Mến", f"Ý {key}.") for key in "BCDE"}
    assert unanswered_comments(CommandContext(m.state, None, "p01", m.now, m.facts()), "i2") == [
        "Còn 5 góp ý chưa trả lời; biên bản sẽ ghi như vậy.",
        "Đồng chí Mến: “Ý B”.",
        "Đồng chí Mến: “Ý C”.",
        "Đồng chí Mến: “Ý D”.",
    ]


def test_log_names_a_comments_author_only_once_it_became_an_amendment():
    spoken = AmendmentProposed(
        id="a1", item="i2", version=1, person="p04", action="delete", part="levy", text=""
    )
    log = [CommentsReceived("i2", ("c1", "c2")), spoken, replace(spoken, comment="c2")]
    assert logged_comments([*log, DraftWithdrawn("i2")]) == {
        "c1": CommentFact("i2"),
        "c2": CommentFact("i2", "p04"),
    }
