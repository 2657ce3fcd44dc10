"""The verifier's independent reading of a roster and of its amendments."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from server.verify.catalogue import Text, phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.guests import guest_names
from server.verify.malformed import Known
from voting.translatable import join

AMENDED = "summons-amended"
Row = Mapping[str, Any]
# A field of a roster row with its new value, and what that change means.
STANDING_CHANGES = {
    ("official", True): phrase("summons.official"),
    ("official", False): phrase("summons.probationary"),
    ("exempt", True): phrase("summons.exempt"),
    ("exempt", False): phrase("summons.not_exempt"),
    ("suspended", True): phrase("summons.suspended"),
    ("suspended", False): phrase("summons.not_suspended"),
    ("prosecuted", True): phrase("summons.prosecuted"),
    ("prosecuted", False): phrase("summons.not_prosecuted"),
    ("temporary", "none"): phrase("summons.not_temporary"),
    ("temporary", "elsewhere"): phrase("summons.elsewhere"),
    ("temporary", "here"): phrase("summons.here"),
}


def last_summons(log: Sequence[VerifiedEntry]) -> VerifiedEntry:
    """Returns the log entry with the session's final roster: entry 1 or its last amendment."""
    summons = log[0]
    for entry in log:
        if entry.type == "opened":
            break
        if entry.type == AMENDED and entry.data is not None:
            summons = entry
    return summons


def roster_of(log: Sequence[VerifiedEntry]) -> Sequence[Row]:
    """Returns the session's final roster; empty if the entry's content was destroyed."""
    rows: Sequence[Row] = (last_summons(log).data or {}).get("roster", ())
    return rows


def names_of(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    """Maps each person's id in the log to their latest name, even if taken off the roster."""
    summonses = (row for row in log[: last_summons(log).seq] if row.type in ("convened", AMENDED))
    rows = (row for entry in summonses for row in (entry.data or {}).get("roster", ()))
    return guest_names(log) | {str(row["id"]): str(row["name"]) for row in rows}


def listed_names(log: Sequence[VerifiedEntry]) -> dict[str, str]:
    """Returns names by pseudonym as on a ballot: namesakes get their roster number."""
    names = names_of(log)
    roster = [str(row["id"]) for row in roster_of(log)]
    bearers = Counter(names[person] for person in roster)
    return names | {
        person: phrase("summons.namesake", name=names[person], number=number)
        for number, person in enumerate(roster, 1)
        if bearers[names[person]] > 1
    }


def amendment_note(entry: VerifiedEntry, before: Row, starts_at: datetime) -> Finding:
    """Describes how an amendment changed the previous summons, and its stated reason."""
    data = entry.data or {}
    then, now = ({row["id"]: row for row in summons["roster"]} for summons in (before, data))
    both = [(then[person], row) for person, row in now.items() if person in then]

    def differing(*fields: str) -> list[str]:
        return [new["name"] for old, new in both if any(old[f] != new[f] for f in fields)]

    hours = int((starts_at - entry.time).total_seconds() // 3600)
    notice = (
        phrase("summons.hours_before", hours=hours) if hours > 0 else phrase("summons.at_the_start")
    )
    renamed = [
        phrase("summons.renaming", old=a["name"], new=b["name"])
        for a, b in both
        if a["name"] != b["name"]
    ]
    parts: dict[Text, Sequence[str]] = {
        phrase("summons.removed"): [
            row["name"] for person, row in then.items() if person not in now
        ],
        phrase("summons.added", when=notice): [r["name"] for p, r in now.items() if p not in then],
        phrase("summons.renamed"): renamed,
        **{
            what: [new["name"] for old, new in both if old[field] != new[field] == value]
            for (field, value), what in STANDING_CHANGES.items()
        },
        phrase("summons.circumstance"): differing("circumstance"),
        phrase("summons.title"): differing("title", "honour"),
        phrase("summons.chair"): [Known(now)[data["chair"]]["name"]]
        if data["chair"] != before["chair"]
        else [],
    }
    changes = join(
        (join([what, join(names, ", ")], ": ") for what, names in parts.items() if names), "; "
    )
    old, new = (_share(summons["eligibility"]) for summons in (before, data))
    shares = phrase("summons.shares", old=old, new=new) if old != new else ""
    reason = str(data["reason"]).rstrip(". ")
    return finding(
        "summons.amended", entry.seq, seq=entry.seq, changes=changes, reason=reason, shares=shares
    )


def _share(eligibility: Row) -> str:
    return phrase("summons.share", **eligibility)
