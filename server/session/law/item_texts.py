"""The text of an agenda item: preparing it until the item starts, and entering it as presented."""

from server.base.texts import say
from server.session.law.context import (
    CommandContext,
    Events,
    Law,
    Lookup,
    RequiredRole,
    item_of,
    law_table,
    member_of,
)
from server.session.law.convened import require_leader
from server.session.law.draft_text import require_fit_size, require_fit_text
from server.session.law.guests import has_voice
from server.session.law.refusal import Unlawful
from server.session.law.requests import ItemCommand
from server.session.log import events
from server.session.log.item_texts import Parts, parts_hash
from server.session.log.resolution import ResolutionText
from server.session.log.resolution_nesting import nested
from server.session.log.stages import ENDED, Stage
from server.session.log.state import State
from server.verify.catalogue import phrase

_STAGES = frozenset({Stage.ITEMS, Stage.RECESS, Stage.CONCLUDING, Stage.MINUTES})
_ANY_TITLE = "-"  # a draft resolution must have one, and an item's text has none


class PresentText(ItemCommand):
    """`person` is the member or guest who presented the item's text."""

    person: str


def as_tree(parts: Parts) -> Parts:
    """Nests a text's parts. Raises Unlawful if they exceed the limits of a draft resolution."""
    if not parts:
        return ()
    text = ResolutionText(_ANY_TITLE, parts)
    require_fit_size(text)
    tree = nested(text)
    require_fit_text(tree)
    return tree.parts


def require_preparable(state: State, item: str) -> None:
    """Raises Unlawful unless this item's text may be written or changed now."""
    target = item_of(state, item)
    if not state.convened.under_law(6):
        raise Unlawful("item_text_too_new")
    if state.stage in ENDED:
        raise Unlawful("ended", stage=say(f"session.stage.{state.stage}"))
    if target.line.secret:
        raise Unlawful("secret_words", number=target.label)
    if target.started_at is not None:
        raise Unlawful("item_text_final", number=target.label)


def is_preparable(state: State, item: str) -> bool:
    try:
        require_preparable(state, item)
    except Unlawful:
        return False
    return True


def prepare_text(state: State, actor: str, item: str, digest: str) -> Events:
    """Gives an item the text with this hash; an empty hash removes its text.

    The same hash is logged again, because saving it brings back words that a restore has lost.
    """
    require_leader(state, actor)
    require_preparable(state, item)
    if not digest and item not in state.texts:
        return []
    return [events.TextPrepared(item, digest)]


def unlawful_preparation(state: State, entry: events.LoggedEvent) -> str:
    """Returns why a logged change of an item's text breaks the rules, or ""."""
    event = entry.event
    if not isinstance(event, events.TextPrepared):
        return ""
    if entry.actor not in (*state.members, events.CONVENER):
        return phrase("law_replay.no_command")
    try:
        expected = prepare_text(state, entry.actor, event.item, event.hash)
    except Unlawful as refused:
        return refused.reason
    return "" if expected == [event] else phrase("law_replay.differs")


def shown_texts(state: State) -> list[str]:
    """Returns the ids of the items that have a text and have started, in the agenda's order."""
    return [key for key, item in state.items.items() if key in state.texts and item.started_at]


def _require_minutes_open(context: CommandContext) -> None:
    if context.state.minutes_agreed:
        raise Unlawful("item_text_after_approval")


def present_text(context: CommandContext[PresentText]) -> Events:
    body = context.body
    state = context.state
    item = item_of(state, body.item)
    if body.item not in shown_texts(state):
        raise Unlawful("item_text_not_shown", number=item.label)
    if not has_voice(state, body.person):
        member = member_of(state, body.person)
        if not member.attended:
            raise Unlawful("not_checked_in", name=member.line.name)
    entered = state.presentations.get(body.item)
    if entered and entered.person == body.person:
        return []
    parts = as_tree(context.facts.texts.get(body.item, ()))
    if parts_hash(parts) != state.texts[body.item].hash:
        raise Unlawful("item_text_lost", number=item.label)
    return [events.TextPresented(body.item, body.person, parts)]


def strike_presentation(context: CommandContext[ItemCommand]) -> Events:
    item = context.body.item
    item_of(context.state, item)
    return [events.PresentationStruck(item)] if item in context.state.presentations else []


TEXT_LAWS = law_table(
    {
        "present-text": Law(
            RequiredRole.CHAIR_OR_SECRETARY,
            _STAGES,
            PresentText,
            present_text,
            ready=_require_minutes_open,
            useful=lambda context: bool(shown_texts(context.state)),
            asks=frozenset({Lookup.TEXTS}),
            makes=events.TextPresented,
            undo="strike-presentation",
        ),
        "strike-presentation": Law(
            RequiredRole.CHAIR_OR_SECRETARY,
            _STAGES,
            ItemCommand,
            strike_presentation,
            ready=_require_minutes_open,
            useful=lambda context: bool(context.state.presentations),
            makes=events.PresentationStruck,
            undo="present-text",
        ),
    }
)
