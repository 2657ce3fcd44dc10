"""Takes the place of `voting.edwards` in the page, where libsodium is not."""

from collections.abc import Sequence

import group  # group.ts


def check(point: str) -> bool:
    return group.check(point)


def product(terms: Sequence[tuple[str, int]]) -> str:
    return group.product(" ".join(f"{point}:{exponent:x}" for point, exponent in terms))
