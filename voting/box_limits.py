"""How small and how large an encrypted ballot may be."""

from voting import belenios
from voting.paper import Slip
from voting.ruleset import RuleSet


def fewest_ballots(needed: int, rules: RuleSet) -> int:
    """Fewer are never decrypted: they decide nothing, and say too much about each voter."""
    return max(needed, rules.number("box.fewest_ballots"))


def most_voters(slip: Slip, rules: RuleSet) -> int:
    """The largest base whose ballots on this slip can be checked while a session waits."""
    return rules.number("box.most_marks") // belenios.cells(slip)
