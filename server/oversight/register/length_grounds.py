"""Whether a session is too short to believe that it was held as its log says. Pure."""

from collections.abc import Iterator
from datetime import timedelta

from server.oversight.register.roster_grounds import ground
from server.oversight.register.session_claims import SessionClaims
from server.verify.answers import Ground
from voting.kinds import least_minutes
from voting.rules import RuleSet

MINUTE = timedelta(minutes=1)


def length_grounds(session: SessionClaims, rules: RuleSet) -> Iterator[Ground]:
    """Yields a doubt if a session was far shorter than the committee's own minimum length."""
    least = least_minutes(session.kind, rules)
    credible = least * MINUTE * rules.number("desk.length_percent") / 100
    if session.length is not None and session.length < credible:
        yield ground("doubt", "far_too_short", minutes=session.length // MINUTE + 1, least=least)
