"""Every table says what a restore means for it."""

from server.base.texts import catalogue
from server.ops.recovery.declarations import DECLARATIONS
from server.store.columns import whole_schema


def test_every_table_is_declared_once() -> None:
    declared = [table for row in DECLARATIONS for table in row.tables.split()]
    assert sorted(declared) == sorted(whole_schema().tables)


def test_the_review_has_one_sentence_for_each_topic_that_it_shows() -> None:
    shown = [row.topic for row in DECLARATIONS if row.effect in ("returned", "review")]
    prefix = "restore_review.topic."
    worded = [code.removeprefix(prefix) for code in catalogue() if code.startswith(prefix)]
    assert sorted(shown) == sorted(worded)
