"""Chooses and words a room system's screen from the audience's view. Pure.

The precedence is that of the stage, in `web/src/features/meeting/stage/content.ts`.
"""

import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from itertools import takewhile

from server.base.gateway_protocol import Screen
from server.base.texts import say
from server.base.times import clock_vi
from server.documents.papers.text import TextBlock
from server.session.view.agenda_models import ShownPlace
from server.session.view.models import Motion, SessionView
from server.session.view.paper_models import PaperVote

UNMUTE_KEY = "*"
ROWS = 10  # of text that the gateway draws without a cut
COLUMNS = 64  # of text that the gateway draws without a cut


@dataclass(frozen=True, slots=True)
class Hall:
    muted: bool = False
    code: str = ""  # for checking in; empty before the roll call
    link: str = ""
    camera_off: bool = False


@dataclass(frozen=True, slots=True)
class Paper:
    """The place that the chair shows, as text or as a picture. Empty if it cannot be loaded."""

    lines: Sequence[str] = ()
    page: str = ""


def waiting_screen(name: str) -> Screen:
    return Screen(heading=name, lines=[say("room_screen.waiting")])


def session_screen(view: SessionView, hall: Hall, paper: Paper, turns: int) -> Screen:
    """Returns the screen for a view from `for_audience`. `turns` selects a long text's page."""
    names = {person.id: person.name for person in (*view.people, *view.guest_people)}
    code = say("room_screen.code", digits=hall.code) if hall.code else ""
    if view.stage == "roll_call":
        lines = [say("room_screen.scan"), hall.code, _present(view)]
        screen = Screen(heading=say("room_screen.roll_call"), lines=lines, qr=hall.link)
        code = ""
    elif view.stage == "recess":
        screen = Screen(heading=view.title, lines=_recess_lines(view))
    else:
        screen = (
            _vote(view, names, turns)
            or _paper(view, paper, turns)
            or _result(view, turns)
            or _draft(view, turns)
            or _speaker(view, names)
        )
    unmute_hint = "" if view.stage == "recess" else _unmute_hint(hall)
    footer = " · ".join(filter(None, (unmute_hint, _telephones(view), screen.footer, code)))
    floor = view.floor.person if view.floor else ""
    return screen.model_copy(update={"footer": footer, "names": names, "floor": floor})


def _unmute_hint(hall: Hall) -> str:
    if hall.muted and hall.camera_off:
        return say("room_screen.both_off", key=UNMUTE_KEY)
    if hall.muted:
        return say("room_screen.muted", key=UNMUTE_KEY)
    return say("room_screen.camera_off", key=UNMUTE_KEY) if hall.camera_off else ""


def _recess_lines(view: SessionView) -> list[str]:
    lines = [say("room_screen.recess")]
    if view.recess and view.recess.planned_end:
        lines.append(say("room_screen.recess_end", time=clock_vi(view.recess.planned_end)))
    return lines


def passage(blocks: Sequence[TextBlock], place: ShownPlace) -> list[str]:
    """Returns the text of the shown place, or nothing if the page's picture serves better.

    That is the shown block and those after it that fit, or the whole of a page whose picture
    would be too dense to read.
    """
    if place.block is None:
        page = [block for block in blocks if block.page == place.page and not block.aside]
        lines = [block.labelled_text for block in page]
        return lines if all(map(_is_plain, page)) and len(_pages(tuple(lines), ROWS)) > 1 else []
    lines = []
    for block in takewhile(_is_plain, blocks[place.block :]):
        if lines and len(_pages((*lines, block.labelled_text), ROWS)) > 1:
            break
        lines.append(block.labelled_text)
    return lines


def _is_plain(block: TextBlock) -> bool:
    return block.kind != "table" and not block.doubts


def _vote(view: SessionView, names: dict[str, str], turns: int) -> Screen | None:
    motion = view.motion
    if motion is None or motion.state not in ("open", "closed"):
        return None
    lines = [motion.text, *(line for draft in view.drafts for line in draft.vote_warnings)]
    for choice in ("approve", "disapprove", "abstain"):
        hands = [
            names.get(b.person, "") for b in motion.ballots if b.by_hand and b.choice == choice
        ]
        if hands:
            lines.append(say(f"room_screen.hands.{choice}", names=", ".join(hands)))
    cast = [] if motion.paper else [say("room_screen.cast", cast=motion.cast, base=motion.base)]
    if motion.paper and motion.box:
        cast = [say("room_screen.turnout", voted=motion.box.voted, voters=len(motion.paper.voters))]
    return _page_of(say(f"room_screen.vote.{motion.state}"), lines, turns, cast)


def _paper(view: SessionView, paper: Paper, turns: int) -> Screen | None:
    if view.shown is None or not view.documents:
        return None
    if view.motion and _is_later(view.motion.opened_at, view.shown_at):
        return None
    if view.floor and _is_discussing(view) and _is_later(view.floor.since, view.shown_at):
        return None
    lines = paper.lines or [say("room_screen.paper", page=view.shown.page)]
    return _page_of(view.documents[0].name, lines, turns).model_copy(update={"page": paper.page})


def _result(view: SessionView, turns: int) -> Screen | None:
    motion = view.motion
    if motion is None or motion.state != "announced" or _is_discussing(view):
        return None
    verdict = say("room_screen.passed" if motion.passed else "room_screen.rejected")
    threshold_text = say("room_screen.needed", needed=motion.needed, base=motion.base)
    if motion.paper:
        heading = say("room_screen.result") if motion.paper.names else verdict
        lines = [motion.text, *_secret_counts(view, motion.paper), motion.paper.effect]
        return _page_of(heading, lines, turns, [threshold_text])
    if motion.draft and turns and any(draft.state != "adopted" for draft in view.drafts):
        return None  # the work on the draft goes on
    return _page_of(verdict, [motion.text], turns, [*_counts(motion), threshold_text])


def _secret_counts(view: SessionView, vote: PaperVote) -> Iterator[str]:
    if not vote.sheet:
        return
    names = {person.id: person.name for person in view.people}
    for index, marks in enumerate(vote.sheet.marks):
        if vote.names:
            yield f"{names[vote.names[index]]}: {vote.rows[index].words}"
        yield " · ".join(f"{column}: {n}" for column, n in zip(vote.columns, marks, strict=True))


def _counts(motion: Motion) -> list[str]:
    return [
        say("room_screen.counts", approve=motion.approve, disapprove=motion.disapprove),
        say("room_screen.other_counts", abstain=motion.abstain, not_voted=motion.not_voted),
    ]


def _day(due: str | None) -> str:
    return "/".join(reversed((due or "").split("-")))


def _draft(view: SessionView, turns: int) -> Screen | None:
    if not view.drafts:
        return None
    draft = view.drafts[0]
    parts = {p.id: f"{p.label} {p.text}".strip() for p in draft.parts if p.change != "deleted"}
    lines = [
        say(f"room_screen.amendment.{a.action}", name=a.name, old=parts.get(a.part, ""), new=a.text)
        for a in draft.amendments
        if a.fate == "open" and draft.state != "adopted"
    ]
    if not lines and _is_discussing(view):
        return None
    tasks = [
        " · ".join(filter(None, (t.name, t.text or t.place, _day(t.due))))
        for t in draft.tasks
        if t.change != "deleted"
    ]
    heading = say("room_screen.draft", version=draft.version, title=draft.title)
    if draft.state == "adopted":
        heading = draft.title
    return _page_of(heading, lines or [*parts.values(), *tasks], turns)


def _speaker(view: SessionView, names: dict[str, str]) -> Screen:
    items = [one.item for one in view.items if one.item.id == view.current_item]
    lines = [say("room_screen.item", number=item.label, title=item.title) for item in items]
    if view.floor:
        lines.append(say("room_screen.speaking", name=names.get(view.floor.person, "")))
    return Screen(shows="speaker", heading=view.cell_name, lines=lines or [view.title])


def _telephones(view: SessionView) -> str:
    calls = view.telephones.calls if view.telephones else ()
    count = sum(call.stage not in ("waiting", "held") for call in calls)
    return say("room_screen.telephones", count=count) if count else ""


def _present(view: SessionView) -> str:
    return say("room_screen.present", present=view.quorum.present, base=view.quorum.base)


def _is_discussing(view: SessionView) -> bool:
    """Whether members speak in turn, and not only a reporter or somebody before the last vote."""
    if not view.floor and not view.queue:
        return False
    if view.motion and (voted := view.motion.announced_at or view.motion.opened_at):
        return any(turn.began_at > voted for turn in view.contributions[-1:])
    if any(one.item.id == view.current_item and one.item.kind == "report" for one in view.items):
        return view.spoke_on_item > 1
    return view.floor is not None or view.spoke_on_item > 0


def _is_later(time: datetime | None, than: datetime | None) -> bool:
    return time is not None and than is not None and time > than


def _page_of(heading: str, lines: Sequence[str], turns: int, below: Sequence[str] = ()) -> Screen:
    """Returns one page of the lines, followed by the rows that are `below` every page."""
    pages = _pages(tuple(lines), ROWS - len(below))
    index = turns % len(pages)
    footer = say("room_screen.page", page=index + 1, pages=len(pages)) if pages[1:] else ""
    return Screen(heading=heading, lines=[*pages[index].splitlines(), *below], footer=footer)


@lru_cache(maxsize=16)
def _pages(lines: tuple[str, ...], height: int) -> tuple[str, ...]:
    rows: list[str] = []
    for line in "\n".join(lines).splitlines():
        width = COLUMNS * 3 // 4 if line.isupper() else COLUMNS
        if wrapped := textwrap.wrap(line, width, break_on_hyphens=False):
            rows += [*(f"{row} " for row in wrapped[:-1]), f"{wrapped[-1]}\n"]
    return tuple("".join(rows[at : at + height]) for at in range(0, len(rows) or 1, height))
