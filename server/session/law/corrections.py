"""Commands with which the chair corrects a step: readmit, return to an item, add an item.

Each appends an entry. None changes an announced result or the base of an opened vote.
"""

from dataclasses import replace

from pydantic import Field

from server.base.user_text import OneLine, without_number
from server.session.law.agenda import end_turn
from server.session.law.context import (
    CommandContext,
    Events,
    item_of,
    member_of,
    require_no_pending_vote,
)
from server.session.law.kinds import content_bars
from server.session.law.opening import require_may_attend
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, ItemCommand, PersonCommand
from server.session.law.showing import opening_paper
from server.session.log import events
from server.session.log.state import Attendance, Item, ItemStage, State

MAX_ADDED_ITEMS = 10
SHORTEST_TITLE = 3
_OVER = (ItemStage.DONE, ItemStage.POSTPONED)


class AddItem(Command):
    """`before` is the waiting item that the new one precedes; without it, the new one is last."""

    title: OneLine = Field(min_length=SHORTEST_TITLE, max_length=300)
    agreed: bool  # the chair asked the cell, and it agreed
    minutes: int = Field(default=10, ge=1, le=240)
    before: str | None = None
    contents: list[events.Declared] | None = Field(default=None, max_length=4)


def is_anybody_removed(context: CommandContext) -> bool:
    return any(member.attendance is Attendance.REMOVED for member in context.state.members.values())


def readmit(context: CommandContext[PersonCommand]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    require_may_attend(member)
    return [events.Readmitted(body.person)] if member.attendance is Attendance.REMOVED else []


def previous_item(state: State) -> Item | None:
    """Returns the finished or postponed item that was taken up last, if any."""
    held = (item for item in state.items.values() if item.stage in _OVER and item.spans)
    return max(reversed(list(held)), key=lambda item: item.spans[-1].start, default=None)


def is_any_item_over(context: CommandContext) -> bool:
    return any(item.stage in _OVER for item in context.state.items.values())


def ready_to_reopen_item(context: CommandContext) -> None:
    require_no_pending_vote(context.state)


def reopen_item(context: CommandContext[ItemCommand]) -> Events:
    body = context.body
    item = item_of(context.state, body.item)
    if item.stage is ItemStage.CURRENT:
        return []
    if item.stage is ItemStage.WAITING:
        raise Unlawful("item_not_reached", number=item.label)
    return [
        *end_turn(context.state),
        events.ItemReopened(body.item),
        *opening_paper(context.state, item.line),
    ]


def add_item(context: CommandContext[AddItem]) -> Events:
    body = context.body
    items = context.state.items
    title = body.title.strip()
    if not title:
        raise Unlawful("text_missing")
    # From law 4 on, a number typed before the title is dropped.
    if context.state.convened.under_law(4) and len(bare := without_number(title)) >= SHORTEST_TITLE:
        title = bare
    if not body.agreed:
        raise Unlawful("item_not_agreed")
    if len(items) - len(context.state.convened.items) >= MAX_ADDED_ITEMS:
        raise Unlawful("items_too_many", most=MAX_ADDED_ITEMS)
    if body.before is not None:
        following = item_of(context.state, body.before)
        if following.stage is not ItemStage.WAITING:
            raise Unlawful("item_begun", number=following.label)
    number = max((item.line.number for item in items.values()), default=0) + 1
    added = events.ItemAdded(
        item=f"added-{number}",
        number=number,
        title=title,
        minutes=body.minutes,
        before=body.before,
        agreed=True,
    )
    return [replace(added, contents=_declared(context.state, body.contents or []))]


def _declared(state: State, contents: list[events.Declared]) -> tuple[events.Declared, ...] | None:
    """Returns an added item's contents, which are barred where they are barred at the convening."""
    if bars := content_bars(state.convened.mode, contents, state.rules):
        raise Unlawful("barred_online", why=bars[0].text_vi)
    # The title of a secret item would stand in the log.
    # Before law 4, an added item could not declare any contents.
    if "state_secret" in contents or (contents and not state.convened.under_law(4)):
        raise Unlawful("contents_need_summons")
    return tuple(sorted(set(contents))) or None
