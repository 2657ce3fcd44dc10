"""The one definition of malformed data, for everything that a peer or a file claims."""

from voting.errors import VotingError


class Malformed(Exception):
    """Raised on purpose for data that no honest server writes."""


# Code raises these after it has looked at the data. Only they may count against its sender.
REFUSALS = (Malformed, VotingError)
# Computing with an unexpected value can also raise the others, but so can a bug of ours. They show
# that the data cannot be used, and not whose fault that is. Faults of the machine are not here.
DATA_ERRORS = (
    *REFUSALS,
    ArithmeticError,
    AssertionError,
    AttributeError,
    LookupError,
    RuntimeError,  # also of too deep a recursion, and of the typesetter
    StopIteration,
    TypeError,
    ValueError,
)


class Known[Value](dict[str, Value]):
    """What a log has introduced so far, by id. Looking up another id raises Malformed."""

    def __missing__(self, key: str) -> Value:
        raise Malformed(f"unknown id {key!r}")
