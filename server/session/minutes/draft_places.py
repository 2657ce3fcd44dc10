"""Names a part of a draft resolution as people refer to it: "điểm 2 phần II"."""

from server.base.texts import say
from server.session.log.resolution import Position, ResolutionText, positions


def place_at(position: Position) -> str:
    place = say(f"drafts.place.{position.kind}", number=position.number)
    if not position.section:
        return place
    return say("drafts.place.within", place=place, section=position.section)


def places(text: ResolutionText) -> dict[str, str]:
    """Returns each part's spoken reference ("điểm 2 phần II", point 2 of part II) by id."""
    return {name: place_at(position) for name, position in positions(text.parts).items()}


def place_of(text: ResolutionText, part_id: str) -> str:
    """Returns a part's reference in words, such as "điểm 2 phần II". Raises KeyError."""
    return place_at(positions(text.parts)[part_id])
