"""The error types of `voting`.

VotingError
├── RuleMissing        the rule set in force has no such rule, or it has another type
├── RuleNotAdjustable  somebody tried to set a rule that only the Party's documents set
├── MalformedStatement a statement that cannot be canonical, or lacks or adds fields
├── KeyUnusable        not a P-256 key, or not in a form we read
├── BrokenSuccession   a change of key is not signed by the key that goes and the one that comes
├── SheetImpossible    the sums of a counting board do not add up
├── BoxInvalid         a key, ballot or share of an encrypted vote is malformed or its proof fails
└── AmbiguousBallots   two different ballots of one member claim the same place

Refusing a ballot is not an error: see `voting.ballot.Rejected`.
"""

from typing import Literal


class VotingError(Exception):
    """Base of all errors here. `code` is stable and may be sent to a client."""

    code = "voting_error"


class RuleMissing(VotingError):
    code = "rule_missing"


class RuleNotAdjustable(VotingError):
    code = "rule_not_adjustable"


class MalformedStatement(VotingError):
    code = "malformed_statement"


class KeyUnusable(VotingError):
    code = "key_unusable"


class BrokenSuccession(VotingError):
    code = "broken_succession"


class AmbiguousBallots(VotingError):
    code = "ambiguous_ballots"


class SheetImpossible(VotingError):
    code = "sheet_impossible"


BoxReason = Literal[
    "malformed",  # not the exact form of the specification, or not of this slip
    "point",  # outside the group
    "key",  # the trustees' keys do not fit together, or one is not the expected one
    "election",  # belongs to another election
    "signature",  # not signed by its credential
    "proof",  # not proved to be a valid ballot
    "copied",  # two ballots under one credential
    "share",  # not this trustee's decryption of this sum
    "shares_missing",
    "sum",  # does not decrypt to a possible number of votes
]


class BoxInvalid(VotingError):
    """An invalid key, ballot or share of an encrypted vote. It holds only a loggable reason."""

    code = "box_invalid"

    def __init__(self, reason: BoxReason) -> None:
        super().__init__(reason)
        self.reason = reason
