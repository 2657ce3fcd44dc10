"""Whether the permit that a log cites could be checked, and whether it was revoked. Pure."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from server.base.times import stamp_vi
from server.oversight.register.roster_grounds import ground
from server.oversight.register.session_claims import SessionClaims
from server.store.federation.permits import Permit, same_number
from server.verify.answers import Ground

SAME_MOMENT = timedelta(minutes=1)  # the chair's press and the revocation may have crossed


def permit_grounds(
    session: SessionClaims, permits: Sequence[Permit], can_be_told: bool
) -> Iterator[Ground]:
    """Yields verdict notes if a session's cited online permit is unknown or was revoked."""
    if not session.online:
        return
    cited = [row for row in permits if same_number(row.issued.number, session.permit)]
    if cited:
        yield from _revocation(session, cited[0], can_be_told)
        return
    revoked = [row.revoked for row in permits if row.revoked and row.revoked.at < session.opened_at]
    if not session.permit:
        return
    if revoked:
        yield ground("doubt", "permit_other", number=session.permit, revoked=revoked[-1].number)
    else:
        yield ground("doubt", "permit_unchecked", number=session.permit)


def _revocation(session: SessionClaims, permit: Permit, can_be_told: bool) -> Iterator[Ground]:
    if (revoked := permit.revoked) is None:
        return
    about = {"number": revoked.number, "at": stamp_vi(revoked.at)}
    if revoked.at >= session.opened_at:
        yield ground("info", "permit_revoked_later", **about)
    elif permit.told_at is None:
        code = "permit_revoked_untold" if can_be_told else "permit_revoked_older"
        yield ground("doubt", code, **about)
    elif permit.told_at + SAME_MOMENT < session.opened_at:
        yield ground("bad", "permit_revoked", **about, told=stamp_vi(permit.told_at))
    else:
        yield ground("doubt", "permit_revoked_late", **about, told=stamp_vi(permit.told_at))
