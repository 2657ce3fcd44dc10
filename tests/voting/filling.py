"""Fills in ballots for any way of voting."""

import random

from voting.paper import Sheet, Slip


def filled_in(chance: random.Random, slip: Slip, base: int) -> Sheet:
    """Returns a tally sheet that sums randomly marked ballot papers."""
    returned = chance.randint(base * 3 // 4, base)
    valid = max(0, returned - chance.choice((0, 0, 1, 2)))
    marks = [[0] * len(slip.columns) for _ in range(slip.rows)]
    leanings = [[chance.random() ** 3 for _ in row] for row in marks]
    for _ in range(valid):
        if slip.columns == ("votes",):
            for row in chance.sample(marks, max(1, slip.seats - (chance.random() < 0.2))):
                row[0] += 1
            continue
        for row, leaning in zip(marks, leanings, strict=True):
            if slip.form == "question" or chance.random() < 0.95:
                row[chance.choices(range(len(row)), leaning)[0]] += 1
    return Sheet(base, returned, valid, returned - valid, tuple(map(tuple, marks)))
