"""Plays generated stories, and prints each statement of chibo that differs from them."""

import argparse

from server.session.law.refusal import Unlawful
from tests.stories.check import differences, verdict_differences
from tests.stories.driver import play
from tests.stories.generator import story_of
from tests.support.sealed import sealed_texts


def problems_of(seed: int, show: bool) -> list[object]:
    story = story_of(seed)
    if show:
        for act in story.acts:
            print(f"{story.time(act.at):%T}", act.actor, act.name, act.body or "")
    try:
        m = play(story)
        found = differences(story, m)  # which plays the other groups of a round
    except Unlawful as refusal:
        return [f"refused: {refusal.code}"]
    if show:
        print(*sealed_texts(m), sep="\n\n")
    return [*found.items(), *verdict_differences(story, m).items()]


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.stories", description=__doc__)
    parser.add_argument("--seed", type=int, default=0, help="the first seed")
    parser.add_argument("--count", type=int, default=1, help="the number of stories")
    parser.add_argument("--show", action="store_true", help="also print acts and documents")
    options, failed = parser.parse_args(), 0
    for seed in range(options.seed, options.seed + options.count):
        problems = problems_of(seed, options.show)
        failed += bool(problems)
        for problem in problems:
            print(f"seed {seed}: {problem}", flush=True)
    print(f"{failed} of {options.count} stories differ.")
    return 1 if failed else 0


if __name__ == "__main__":
    raise SystemExit(main())
