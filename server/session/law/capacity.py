"""Refuses what would make a session too large to be reported.

The limits of all accounts together, and what the application logs by itself, fit in a report's
package. A replay does not apply them: a report that arrived was small enough.
"""

from collections.abc import Sequence

from server.base.sizes import MB
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.events import LoggedEvent
from server.session.log.usage import Account, Size, Usage, account_of

LIMITS = {
    Account.DISCUSSION: Size(log=10 * MB, documents=3 * MB),
    Account.DECISIONS: Size(log=20 * MB, documents=4 * MB),
    Account.COURSE: Size(log=8 * MB, documents=1 * MB),
}
OFFICE_SHARE = 3 / 4  # of an account, for one person who leads, takes minutes or counts
MEMBER_SHARE = 1 / 20
ROOM_FOR_A_VOTE = Size(log=2 * MB, documents=MB // 4)  # more than one member's share
# Each can happen only once, or once for each reading or return.
_NEVER_REFUSED = (
    events.MinutesAgreed,
    events.Closed,
    events.Adjourned,
    events.Abandoned,
    events.ReportCorrected,
)


def require_room(before: Usage, after: Usage, entries: Sequence[LoggedEvent]) -> None:
    """Raises Unlawful if one command's entries pass a limit of the highest account among them."""
    if isinstance(entries[-1].event, _NEVER_REFUSED):
        return
    account = max(map(account_of, entries))
    limit = LIMITS[account]
    total = after.totals.get(account, Size())
    if any(isinstance(entry.event, events.VoteOpened) for entry in entries):
        total += ROOM_FOR_A_VOTE  # refusing its ballots would change its result
    if _grows_past(before.totals.get(account), total, limit):
        raise Unlawful(f"full_{account.name.lower()}")
    if account is Account.COURSE:  # only the chair uses it
        return
    for in_office, part in ((True, OFFICE_SHARE), (False, MEMBER_SHARE)):
        key = (account, entries[0].actor, in_office)
        share = Size(int(limit.log * part), int(limit.documents * part))
        if _grows_past(before.shares.get(key), after.shares.get(key), share):
            raise Unlawful("full_share")


def _grows_past(before: Size | None, after: Size | None, limit: Size) -> bool:
    old = before or Size()
    new = after or Size()
    return new.log > max(limit.log, old.log) or new.documents > max(limit.documents, old.documents)
