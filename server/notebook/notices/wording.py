"""Words a system notice from its stored code and parameters."""

import re
from collections.abc import Callable, Mapping

from server.base.interface_text import approval_subject
from server.base.texts import catalogue, say, stored_text
from server.documents.issuing.kinds import stored_title
from voting.rules_english import rule_words
from voting.translatable import Translatable, join, transform, translate, with_english


def notice_text(code: str, params: Mapping[str, object]) -> str:
    translatable_params = {
        name: read(text)
        for name, read in _GENERATED.items()
        if isinstance(text := params.get(name), str)
    }
    if isinstance(changes := params.get("changes"), list):
        translatable_params["changes"] = join(map(_rule_change, changes), "")
    if params.get("by") in ("", say("pair.command_line")):
        return _command_line_notice(code, {**params, **translatable_params})
    return say(f"notice.{code}", **{**params, **translatable_params})


def _command_line_notice(code: str, params: Mapping[str, object]) -> str:
    """Words a notice of what was done without an account, so that it addresses no comrade."""
    author = say("pair.command_line")
    text = say(f"notice.{code}", **{**params, "by": author})
    impersonal_text = text.replace(say("pair.comrade", name=author), author)
    impersonal_text = impersonal_text.replace(
        say("pair.comrade_within", name=author), author.lower()
    )
    return with_english(impersonal_text, text)


def _rule_change(change: Mapping[str, str]) -> str:
    """Words one changed rule, by its short question if it is among the first questions."""
    question = f"rule_question.{change['key']}"
    rule = say(question) if question in catalogue() else rule_words(change["rule"])
    return say("ruling_change.one", rule=rule, value=_rule_value(change["value"]))


def _translatable_list(text: str, separator: str, read: Callable[[str], str]) -> str:
    parts = text.split(separator)
    return Translatable.of(
        text, lambda: separator.join(translate(read(part), "en") for part in parts)
    )


def _rule_value(text: str) -> str:
    if re.search(r":\s*\d+\s*(;|$)", text):  # score criteria, which a ruling words itself
        return rule_words(text)
    codes = "rule_value.", "rule_number.", "course.step"
    return rule_words(_translatable_list(text, "; ", lambda part: stored_text(part, *codes)))


def _document(title: str) -> str:
    return transform(stored_title(title.capitalize()), str.lower)


# The parameters that nobody typed, and what makes each translatable again.
_GENERATED: dict[str, Callable[[str], str]] = {
    "before": _rule_value,
    "device": lambda text: stored_text(text, "device."),
    "documents": lambda text: _translatable_list(text, ", ", _document),
    "role": lambda text: stored_text(text, "role."),
    "rule": rule_words,
    "subject": approval_subject,
    "value": _rule_value,
    "what": lambda text: stored_text(text, "recovery."),
    "when": lambda text: stored_text(text, "time."),
}
