"""The neutral note on connections that were lost during a session. Pure."""

from collections.abc import Sequence

from server.base.texts import say
from server.verify.answers import Ground, Outside
from server.verify.chain import VerifiedEntry


def note_reconnections(log: Sequence[VerifiedEntry]) -> Outside:
    """Adds a neutral, anonymous count of reconnections, which explain gaps in the recording."""
    away, count = set[str](), 0
    for entry in log:
        person = str((entry.data or {}).get("person"))
        if entry.type == "disconnected":
            away.add(person)
        elif entry.type == "connected" and person in away:
            away.remove(person)
            count += 1
    if not count:
        return Outside()
    return Outside(intact=[Ground("info", "reconnected", say("portal.arrivals.back", count=count))])
