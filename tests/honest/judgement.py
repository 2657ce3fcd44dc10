"""What the verdict of an honest session must and must not say."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

Verdict = Mapping[str, Any]


def false_alarms(
    verdict: Verdict, names: Collection[str], causes: Mapping[str, str], interrupted: bool = False
) -> list[str]:
    """Lists the false alarms and missing explanations in an honest session's verdict.

    `causes` has, for each mishap, words that a note must contain. `interrupted`: the committee
    was running but could not follow part of the session, which it may leave unchecked.
    """
    alarms = []
    for check in verdict["checks"]:
        level, sentence = check["level"], check["sentence"]
        if level in ("broken", "erased") or (level == "unchecked" and not interrupted):
            alarms.append(f"{level}: {sentence}")
    for question in ("lawful", "intact"):
        for ground in verdict["answers"][question]["grounds"]:
            # These sessions really last only minutes.
            if ground["tone"] in ("bad", "doubt") and not ground["code"].endswith("short"):
                alarms.append(f"{question} is {ground['tone']}: {ground['sentence']}")
    remarks = list(_remarks(verdict))
    alarms += [
        f"names a member: {remark}" for remark in remarks if any(name in remark for name in names)
    ]
    for mishap, words in causes.items():
        if not any(words in remark for remark in remarks):
            alarms.append(f"no note on {mishap}: “{words}”")
    return list(dict.fromkeys(alarms))


def _remarks(verdict: Verdict) -> Iterator[str]:
    """Yields the sentence of each non-passing check, and of each such ground of two answers."""
    yield from (check["sentence"] for check in verdict["checks"] if check["level"] != "ok")
    for question in ("lawful", "intact"):
        grounds = verdict["answers"][question]["grounds"]
        # An absence names the member, as the minutes do.
        others = (ground for ground in grounds if ground["code"] != "absence")
        yield from (ground["sentence"] for ground in others if ground["tone"] != "good")
