"""Replays those entries of an encrypted ballot that no command makes."""

from server.session.law import box_entries
from server.session.law.box_follow_up import follow_up_events
from server.session.law.case import Events
from server.session.log import events as e
from server.session.log.events import LoggedEvent
from server.session.log.state import State


def box_events_due(state: State, line: LoggedEvent) -> Events | None:
    """Recomputes the expected events of a ballot box entry; None for others. Raises Unlawful."""
    by_system = line.actor == e.SYSTEM
    match line.event:
        case e.BoxBallot(_, statement, signature, _, credential):
            sent = (statement, signature, credential)
            return box_entries.ballot_events(state, line.actor, *sent, line.time)
        case e.BoxShare(trustee=trustee) as share:
            author = trustee if trustee in state.members else e.SYSTEM
            return box_entries.share_events(state, share) if line.actor == author else []
        case e.BoxKeyed() as keyed:
            return box_entries.keyed_events(state, keyed) if by_system else []
        case e.BoxCounted() as counted:
            return box_entries.counted_events(state, counted) if by_system else []
        case e.BoxRequested() | e.VoteOpened(box=str()) if by_system:
            return follow_up_events(state, line.time)
        case _:
            return None
