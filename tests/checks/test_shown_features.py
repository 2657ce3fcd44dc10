"""A change of any feature makes continuous integration open some of its screens."""

import re

from tests.changes import features
from tests.e2e.feature_screens import VISITS
from tests.tiers import TESTS


def test_browser_tests_show_exactly_the_features_that_exist():
    sources = "".join(file.read_text("utf-8") for file in TESTS.glob("e2e/test_*.py"))
    markers = "".join(re.findall(r"mark\.shows\((.*?)\)", sources))
    shown = set(re.findall(r'"(\w+)"', markers)).union(*VISITS)
    assert shown == features(TESTS.parent)
