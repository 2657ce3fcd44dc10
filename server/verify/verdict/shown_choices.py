"""Which votes show a member their own choice again after the session."""

from collections.abc import Collection

from voting.decision import DecisionKind


def choice_is_shown(
    secret_ballot: bool, has_matter: bool, decision: str, contents: Collection[str]
) -> bool:
    """Whether a member who confirms the session is shown their own choice in this vote.

    Not for secret ballots, state secrets or matters about people: a confirmation then covers only
    taking part and the announced result. `contents` is the agenda item's declared content.
    """
    about_things = decision in (DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
    return about_things and not (secret_ballot or has_matter or contents)
