"""Identifies the texts that more than one role may enter, so that the state can keep who did."""

from typing import Literal

from server.session.log import events

TextKind = Literal["note", "task", "review", "petition", "left", "standing", "edit", "void", "end"]
TextKey = tuple[TextKind, object]
Typist = Literal["chair", "secretary", "other"]  # the role at the time of the entry


def text_key(logged: events.LoggedEvent) -> TextKey | None:
    key: TextKey | None = None
    match logged.event:
        case events.NoteAdded(note) | events.NoteCorrected(note):
            key = "note", note
        case events.TaskGiven(task):
            key = "task", task
        case events.TaskReviewed(task):
            key = "review", task
        case events.PetitionMade(petition):
            key = "petition", petition
        case events.Left(person):
            key = "left", person
        case events.StandingNoted(person=person):
            key = "standing", (person, logged.time)
        case events.DraftRevised(item=item, version=version):
            key = "edit", (item, version)
        case events.VoteVoided(motion):
            key = "void", motion
        case events.Adjourned() | events.Abandoned():
            key = "end", None
    return key
