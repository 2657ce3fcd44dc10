"""Classifies petitions by topic, using the keywords in `monthly.toml`. Pure."""

import re
from collections import Counter
from functools import cache, lru_cache
from typing import Literal, get_args

from server.base.texts import say

Topic = Literal[
    "roads",
    "water",
    "power",
    "land",
    "farming",
    "welfare",
    "education",
    "health",
    "environment",
    "security",
    "culture",
    "party",
    "other",
]
TOPICS: tuple[Topic, ...] = get_args(Topic)


@cache
def keywords() -> dict[str, Topic]:
    lists = {topic: say(f"monthly.keywords.{topic}") for topic in TOPICS if topic != "other"}
    return {word: topic for topic, words in lists.items() for word in words.split(", ")}


@cache
def _pattern() -> re.Pattern[str]:
    longest_first = sorted(keywords(), key=len, reverse=True)
    return re.compile(rf"\b(?:{'|'.join(map(re.escape, longest_first))})\b")


@lru_cache(maxsize=16_384)
def classify(text: str) -> tuple[Topic, tuple[str, ...]]:
    """Returns the topic with the most keywords in a petition's text, and those keywords.

    A longer keyword hides one that it contains. Of equal topics, the first mentioned wins.
    """
    matches = list(dict.fromkeys(_pattern().findall(text.lower())))
    if not matches:
        return "other", ()
    topic = Counter(keywords()[word] for word in matches).most_common(1)[0][0]
    return topic, tuple(word for word in matches if keywords()[word] == topic)
