"""A session in which every free-text field of every command holds a marker."""

from collections.abc import Iterator
from typing import Any, get_args, get_type_hints

from pydantic import BaseModel

from server.session.law.commands import LAWS
from server.session.log import events
from tests.support.drafting import decide, seen
from tests.support.meeting import Meeting, convened

CHAIR, SECRETARY, MEMBER = "p01", "p03", "p04"
# String fields that hold an id, a name, a code or a signed statement. Any other is free text.
NOT_TEXT = frozenset(
    """amendment asked_by ballot code command_id comment decision guest id item key_id minutes_hash
    motion names note of part people person petition photo revision signature statement task
    without add-item.before claim-score.points photograph-sheet.jpeg show-paper.document
    show-paper.mark edit-draft.text.parts.parent call name-site.site name-site.teller
    name-site.devices name-site.name""".split()  # noqa: SIM905
)
DUE = "2026-12-20"
# The law asks why a vote on these words is an ordinary one; for the second, it insists.
DISCIPLINE, SANCTION = "Kỷ luật khiển trách", "Khiển trách đồng chí Đảng viên 05"


def _text_fields(annotation: Any, path: str) -> Iterator[str]:
    if annotation is str:
        yield path
    elif isinstance(annotation, type) and issubclass(annotation, BaseModel):
        hints = get_type_hints(annotation)
        for name in annotation.model_fields:
            if not {name, f"{path}.{name}"} & NOT_TEXT:
                yield from _text_fields(hints[name], f"{path}.{name}")
    else:
        for argument in get_args(annotation):
            yield from _text_fields(argument, path)


TEXT_FIELDS = {field for name, law in LAWS.items() for field in _text_fields(law.carries, name)}


def marker(field: str) -> str:
    return f"[{field}]"


class MarkedMeeting(Meeting):
    def mark(self, actor: str, command: str, **body: Any) -> MarkedMeeting:
        """Gives a command with a marker in each text field that `body` leaves out."""
        paths = {name: f"{command}.{name}" for name in LAWS[command].carries.model_fields}
        markers = {name: marker(path) for name, path in paths.items() if path in TEXT_FIELDS}
        self.give(actor, command, **markers | body)
        return self

    @property
    def last_motion(self) -> str:
        return list(self.state.motions)[-1]


def marked_session(typist: str, ending: str) -> Meeting:
    """`typist` gives the commands that both the chair and the session secretary may give."""
    earlier = events.TaskLine(
        id="s0:t1",
        member_id="member4",
        name="Đảng viên 04",
        text="Sửa mương",
        due=DUE,
        given_on=DUE,
    )
    m = MarkedMeeting(convened(probationary=5, tasks=(earlier,)))
    m.gather(*list(m.state.members)[:-1]).open().roll_call().to_items().item("i1")
    _people(m, typist)
    _notes(m, typist)
    _motions(m)
    m.give(CHAIR, "finish-item", item="i1").item("i2")
    _draft(m, typist)
    m.mark(CHAIR, "finish-item", item="i2", conclusion=marker("replaced conclusion"))
    m.mark(CHAIR, "reopen-item", item="i2")
    m.mark(CHAIR, "finish-item", item="i2").mark(CHAIR, "postpone-item", item="i3")
    m.mark(CHAIR, "add-item", agreed=True).item("added-4")
    m.mark(CHAIR, "finish-item", item="added-4").mark(CHAIR, "conclude")
    _end(m, ending)
    m.append([events.ReportSealed("0" * 64, (), "", "")], events.SYSTEM)
    m.append([events.ReportReviewed("0" * 64, "returned", "Thiếu", "", "", "")], events.UPPER)
    return m.mark(typist, "correct-report")


def _people(m: MarkedMeeting, typist: str) -> None:
    m.mark(typist, "mark-absent", person="p10", with_reason=True)
    since = m.drop("p05").now
    m.connect("p05").mark(typist, "explain-absence", person="p05", since=since, cause="permitted")
    m.drop("p09")
    m.mark(typist, "mark-absent", person="p09", with_reason=True, reason=marker("left early"))
    m.mark(typist, "note-standing", person="p08", standing="suspended", since="2026-12-01")
    m.mark(CHAIR, "remove", person="p07")
    m.mark(CHAIR, "remove", person="p06", reason=marker("undone removal"))
    m.mark(CHAIR, "readmit", person="p06")


def _notes(m: MarkedMeeting, typist: str) -> None:
    m.give(SECRETARY if typist == CHAIR else CHAIR, "note", kind="task", text="Ghi nhầm")
    m.mark(typist, "correct-note", note="n1")
    m.mark(typist, "note", item="i2", kind="conclusion")
    m.mark(typist, "note", kind="reserved", person=MEMBER, text=marker("dictated opinion"))
    m.mark(typist, "give-task", person=MEMBER, due=DUE).mark(typist, "petition")
    m.mark(typist, "review-task", task="s0:t1", outcome="done")
    m.give(CHAIR, "allow-chat", allowed=True)
    m.mark(MEMBER, "say").mark(MEMBER, "reserve-opinion").give(MEMBER, "ask-floor")


def _motions(m: MarkedMeeting) -> None:
    m.mark(CHAIR, "propose-motion", item="i1", text=f"{DISCIPLINE} {marker('propose-motion.text')}")
    decide(m.open_vote(m.last_motion), passes=True)
    m.give(CHAIR, "propose-motion", item="i1", text=f"{DISCIPLINE} {marker('failed motion')}")
    decide(m.mark(CHAIR, "open-vote", motion=m.last_motion), passes=False)
    m.give(CHAIR, "propose-motion", item="i1", text=DISCIPLINE)
    void = m.last_motion
    m.open_vote(void).give(CHAIR, "close-vote", motion=void)
    m.mark(MEMBER, "object", motion=void).mark(CHAIR, "void-vote", motion=void)
    decide(m.mark(CHAIR, "repeat-vote", motion=void), passes=False)


def _draft(m: MarkedMeeting, typist: str) -> None:
    point, task = (marker(f"edit-draft.text.{rows}.text") for rows in ("parts", "tasks"))
    label, cell = (marker(f"edit-draft.text.parts.{name}") for name in ("label", "rows.text"))
    text = {
        "title": marker("edit-draft.text.title"),
        "parts": [
            {"id": "a", "kind": "point", "text": f"{SANCTION} {point}"},
            {"id": "b", "kind": "point", "text": f"{SANCTION} {marker('deleted point')}"},
            {"id": "c", "kind": "point", "text": "", "label": label},
            {"id": "d", "kind": "paragraph", "text": "", "rows": [[{"text": cell}]]},
        ],
        "tasks": [{"id": "t", "person": MEMBER, "text": task, "due": DUE}],
    }
    m.mark(typist, "edit-draft", item="i2", version=0, text=text, asked_by=MEMBER)
    proposed = f"{SANCTION} {marker('propose-amendment.text')}"
    m.mark(MEMBER, "propose-amendment", **seen(m), action="add", text=proposed)
    m.give("p05", "ask-floor")
    decide(m.mark(CHAIR, "put-amendment", amendment="a1"), passes=False)
    decide(m.mark(CHAIR, "put-point", **seen(m), part="b"), passes=False)
    decide(m.mark(CHAIR, "put-draft", **seen(m)), passes=True)


def _end(m: MarkedMeeting, ending: str) -> None:
    match ending:
        case "close":
            m.give(CHAIR, "read-minutes")
            m.give(CHAIR, "agree-minutes", minutes_hash=m.state.minutes_hash).give(CHAIR, "close")
        case "adjourn":
            m.mark(CHAIR, ending, until=f"{DUE}T12:00:00Z")
        case "abandon":
            m.mark(CHAIR, ending)
        case _:
            m.drop(CHAIR, "p02").wait(3600)
            m.mark(SECRETARY, ending)
