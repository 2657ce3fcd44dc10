"""Prints the third answers of honest stories, when each member answers with some probability."""

from collections import Counter
from random import Random

from server.verify.answers import Outside
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.vote_history import read_history
from server.verify.verdict.vote_witnesses import Recorded
from server.verify.verdict.witnesses import witnesses_answer
from tests.stories.driver import play
from tests.stories.generator import story_of
from tests.support.confirming import one_press, pages
from tests.support.evidence import lines

STORIES, DRAWS, RATES = 100, 20, (0.6, 0.9, 1.0)


def main() -> None:
    tones, rejecting = Counter[tuple[float, str]](), 0
    for seed in range(STORIES):
        m, random = play(story_of(seed)), Random(seed)
        history = read_history(read_log(lines(m.entries).splitlines(), Findings()))
        rejecting += any(not vote.result["passed"] for vote in history.announced)
        replies = {person: one_press(page) for person, page in pages(m).items()}
        for rate in RATES * DRAWS:
            given = {person: said for person, said in replies.items() if random.random() < rate}
            outside = Outside(statements=given, asked=True)
            tones[rate, witnesses_answer(history, Recorded((), {}), outside, ())[0].tone] += 1
    print(f"{rejecting} of {STORIES} stories have a rejected motion.")
    for (rate, tone), count in sorted(tones.items()):
        print(f"{rate:.0%} answer: {count / (STORIES * DRAWS):.1%} {tone}")


if __name__ == "__main__":
    main()
