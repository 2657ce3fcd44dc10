"""The minimum number of ballots and the maximum number of voters in an encrypted vote."""

from voting import belenios
from voting.paper import Slip
from voting.ruleset import RuleSet


def fewest_ballots(needed: int, rules: RuleSet) -> int:
    """Returns the minimum of ballots to decrypt; fewer decide nothing and expose the voters."""
    return max(needed, rules.number("box.fewest_ballots"))


def most_voters(slip: Slip, rules: RuleSet) -> int:
    """Returns the voter limit at which encrypted ballots can still be checked in a session."""
    return rules.number("box.most_marks") // belenios.cells(slip)
