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
    hours = int((starts_at - entry.time).total_seconds() // 3600)
    notice = (
        phrase("summons.hours_before", hours=hours) if hours > 0 else phrase("summons.at_the_start")
    )
    sentences = [
        join([change, join(names, ", ")], ": ")
        for change, names in _names_by_change(before, data, notice).items()
        if names
    ]
    changes = join(sentences, "; ")
    old_share = _share(before["eligibility"])
    new_share = _share(data["eligibility"])
    shares = (
        phrase("summons.shares", old=old_share, new=new_share) if old_share != new_share else ""
    )
    reason = str(data["reason"]).rstrip(". ")
    return finding(
        "summons.amended", entry.seq, seq=entry.seq, changes=changes, reason=reason, shares=shares
    )


def _names_by_change(before: Row, after: Row, notice: Text) -> dict[Text, Sequence[str]]:
    """Maps the text for each kind of change between two summonses to the people it concerns."""
    old_rows = {row["id"]: row for row in before["roster"]}
    new_rows = {row["id"]: row for row in after["roster"]}
    row_pairs = [(old_rows[person], row) for person, row in new_rows.items() if person in old_rows]

    def names_with_changed(*fields: str) -> list[str]:
        return [
            new["name"] for old, new in row_pairs if any(old[key] != new[key] for key in fields)
        ]

    renamings = [
        phrase("summons.renaming", old=old["name"], new=new["name"])
        for old, new in row_pairs
        if old["name"] != new["name"]
    ]
    removed_names = [row["name"] for person, row in old_rows.items() if person not in new_rows]
    added_names = [row["name"] for person, row in new_rows.items() if person not in old_rows]
    changes: dict[Text, Sequence[str]] = {
        phrase("summons.removed"): removed_names,
        phrase("summons.added", when=notice): added_names,
        phrase("summons.renamed"): renamings,
    }
    for (field, value), change in STANDING_CHANGES.items():
        changes[change] = [
            new["name"] for old, new in row_pairs if old[field] != new[field] == value
        ]
    changes[phrase("summons.circumstance")] = names_with_changed("circumstance")
    changes[phrase("summons.title")] = names_with_changed("title", "honour")
    if after["chair"] != before["chair"]:
        changes[phrase("summons.chair")] = [Known(new_rows)[after["chair"]]["name"]]
    return changes


def _share(eligibility: Row) -> str:
    return phrase("summons.share", **eligibility)
