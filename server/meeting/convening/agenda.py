"""Validates a draft session and its agenda, and finds items that are barred online."""

from collections.abc import Callable, Iterable, Sequence
from datetime import datetime
from typing import Any

from server.base.errors import BadInput, Conflict
from server.base.months import fitting_month, month_of, month_vi
from server.base.texts import say
from server.base.user_text import one_line, paragraphs, without_number
from server.meeting.convening.models import AgendaItemBody, SessionBody
from server.store.tables.meeting import AgendaItemRow
from voting.decision import Content, DecisionKind, OnlineBar, bars_in
from voting.errors import RuleMissing
from voting.kinds import may_decide
from voting.rules import RuleSet
from voting.rules_english import rule_words
from voting.translatable import join

MAX_ITEMS = 40
YEARS = range(2023, 2101)  # online sessions begin with 03-HD/TW; a later year is a typo
MAX_MINUTES = 600
# Lengths in characters.
MIN_TEXT_LENGTH = 3  # of a title or a motion
MAX_SESSION_TITLE = 200
MAX_ITEM_TITLE = 300
MAX_MOTION = 2000
MIN_PLACE = 2
MAX_PLACE = 200


def validate_title(text: str) -> str:
    title = one_line(text)
    if not MIN_TEXT_LENGTH <= len(title) <= MAX_SESSION_TITLE:
        raise BadInput("bad_title")
    return title


def validate_month(month: str | None, starts_at: datetime) -> str:
    """Returns the month that a session is for, by default that of its day. Raises BadInput."""
    if month != fitting_month(month, starts_at):
        raise BadInput("session_month_unfit", month=month_vi(month_of(starts_at)))
    return month or month_of(starts_at)


def validate_place_and_start(text: str, starts_at: datetime) -> str:
    """Returns the place as one line. Raises BadInput."""
    place = one_line(text)
    if not MIN_PLACE <= len(place) <= MAX_PLACE:
        raise BadInput("bad_place")
    if starts_at.tzinfo is None or starts_at.year not in YEARS:
        raise BadInput("bad_start")
    return place


def validate_session(body: SessionBody) -> dict[str, Any]:
    title = validate_title(body.title)
    place = validate_place_and_start(body.place, body.starts_at)
    return {
        "title": title,
        "starts_at": body.starts_at,
        "for_month": validate_month(body.month, body.starts_at),
        "place": place,
        "mode": body.mode,
        "kind": body.kind,
        **body.model_dump(include={"chair_id", "minute_taker_id"}, exclude_unset=True),
    }


def validate_items(
    draft: SessionBody, known: Iterable[AgendaItemRow], rules: RuleSet, new_id: Callable[[], str]
) -> list[dict[str, Any]]:
    """Validates an agenda and returns its rows; `known` are the draft's existing items.

    Raises BadInput for an incomplete item, Conflict for one that the rules bar.
    """
    if len(draft.items) > MAX_ITEMS:
        raise BadInput("too_many_items", most=MAX_ITEMS)
    presenters = {row.id: row.presenter_id for row in known}
    unused_ids = set(presenters)
    items = []
    for number, body in enumerate(draft.items, 1):
        title, motion = _validate_item_texts(body, number)
        if body.id is not None and body.id not in unused_ids:
            raise BadInput("item_unknown", number=number)
        unused_ids.discard(body.id or "")
        decision = body.decision if body.kind == "vote" else "ordinary"
        contents = sorted(set(body.contents))
        sets_presenter = "presenter_id" in body.model_fields_set
        item = {
            "id": body.id or new_id(),
            "number": number,
            "kind": body.kind,
            "title": title,
            "minutes": body.minutes,
            "motion": motion if body.kind == "vote" else None,
            "decision": decision,
            "contents": contents,
            "presenter_id": body.presenter_id if sets_presenter else presenters.get(body.id or ""),
        }
        _require_item_allowed(draft, body, number, decision, contents, rules)
        items.append(item)
    return items


def _validate_item_texts(body: AgendaItemBody, number: int) -> tuple[str, str]:
    """Checks an item's texts and duration, and returns the title and the motion to store."""
    title = without_number(one_line(body.title))
    motion = paragraphs(body.motion or "")
    if Content.STATE_SECRET in body.contents:  # whatever was sent, none of it is stored
        title = say("course.secret.title")
        motion = say("course.secret.words")
        if body.kind == "vote" and body.decision not in ("ordinary", "resolution"):
            raise Conflict("secret_about_people", number=number)
    if not MIN_TEXT_LENGTH <= len(title) <= MAX_ITEM_TITLE:
        raise BadInput("bad_item_title", number=number)
    if not 1 <= body.minutes <= MAX_MINUTES:
        raise BadInput("bad_item_minutes", number=number, most=MAX_MINUTES)
    if body.kind == "vote" and not MIN_TEXT_LENGTH <= len(motion) <= MAX_MOTION:
        raise BadInput("motion_missing", number=number)
    return title, motion


def _require_item_allowed(
    draft: SessionBody,
    body: AgendaItemBody,
    number: int,
    decision: str,
    contents: Sequence[str],
    rules: RuleSet,
) -> None:
    """Raises Conflict if the session's mode or kind does not allow this item."""
    if bars := item_bars(decision, contents, draft.mode, rules):
        raise Conflict("item_barred", number=number, why=bars[0])
    is_round_resolution = (
        draft.kind == "group" and not draft.participants and decision == "resolution"
    )
    if body.kind == "vote" and not (is_round_resolution or may_decide(draft.kind, decision, rules)):
        raise Conflict("item_for_the_cell", number=number)


def item_bars(decision: str, contents: Sequence[str], mode: str, rules: RuleSet) -> list[str]:
    """Returns the reasons, with sources, why an agenda item is barred in this session mode."""
    try:
        kind = DecisionKind(decision)
        bars = bars_in(mode, kind, [Content(name) for name in contents], rules)
    except ValueError, RuleMissing:
        return [say("convening.decision_unknown", decision=decision[:40])]
    return [
        say("convening.barred", why=bar.text_vi, source=_source(bar, kind, rules)) for bar in bars
    ]


def _source(bar: OnlineBar, kind: DecisionKind, rules: RuleSet) -> str:
    if bar is OnlineBar.SECRET_BALLOT:
        ballot = rules.rule(f"decision.{kind.value}.ballot").source
        rule_source = rules.rule("online.secret_ballot_allowed").source
        return join(map(rule_words, (ballot, rule_source)), "; ")
    is_barred_by_law = bar.value in rules.names("online.barred_by_law")
    key = "online.barred_by_law" if is_barred_by_law else "online.barred_contents"
    return rule_words(rules.rule(key).source)
