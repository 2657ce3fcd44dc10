"""Every request that overwrites a record names its revision, and a stale one changes nothing."""

from dataclasses import replace
from typing import Any

import pytest

from server.base.errors import Conflict
from server.http.routing import PEERS, Who
from server.routes import ROUTES
from server.store.accounts import people
from server.store.database import Connection
from server.store.tables.federation import peer, told_cell
from tests.support.desk import NOW, Desk
from tests.support.working import concluded, full_marks

# Programs, and people who act on their own account, have nobody to race with.
ALONE = {
    Who.ANYONE,
    Who.PASSWORD_GIVEN,
    Who.SIGNED_IN,
    *PEERS,
    Who.WORKER,
    Who.RECORDER,
    Who.GATEWAY,
}
# Requests and commands that add an entry, ask a question or perform an act. None is a form
# that was filled from a stored record. A new one extends `Edit` or is listed here.
NOT_EDITS = """
    AdviceBody AskBody AuthorisationBody CopyBody DecisionBody DeviceKeyBody
    DispatchAnswerBody DisposalBody EnrolBody FilingBody KeepingBody NewKeyBody PurposeBody ReadBody
    ReasonBody RemarkBody ReminderBody RemovalBody ReplyBody ResendBody ResetBody ReviewBody
    MemberChange PastedDraftBody PaperReceivedBody DeviceTestResult TypedDraftBody
    CommitteeNoticeBody LibraryBody NoticeBody OpinionAnswerBody OpinionBody
    AbsenceAnswerBody PhonedReplyBody PrepareMonthBody
    RecordAnswerBody RecordEntryBody ReferralAnswerBody TaskReportBody
    CallAnswerBody ReleaseDisputeBody SettleDisputeBody InviteBody RevocationBody RevokeDeviceBody
    CellInvitationsBody CheckedDevices BoxBallotBody BoxShareBody KeyPartBody KeyRoundBody
    EndBody MergeBody MoveBody MoveCells NewBodyBody NewStaffBody SplitBody
    ConfirmChangeBody DismissChangeBody SuccessorBody SecurityLogFilter SecurityLogSearch
    FirstAnswersBody InvitationsBody LatePiece ListConfirmation ReferralBody RestoreConfirmation
    PassBody RulingBody SeenKeyBody SendBody SignBody InviteGuestBody VisitBody WithdrawalBody

    Adjourn AddNote AgreeMinutes AgreeScore AllowChat AnswerGuest BeginStep CastBallot CheckIn
    CheckInByCode CloseVote Command Conclude ConfirmCount CorrectReport EnterHand ExtendVote
    FinishItem GiveTask ItemCommand MakePetition MarkAbsent MarkInRoom MotionCommand MutePerson
    NameSecretary NoteStanding Objection OpenVote PersonCommand PetitionCommand PhotographSheet
    PostponeItem ProposeMatter ProposeMotion Reason RemovePerson ReserveOpinion RevokeDevice Say
    TaskCommand VoidVote AmendmentCommand EnterHands MarkAllInRoom ShowPaper RequestBox AddItem
    CallCommand HoldTelephones Vouch ExplainAbsence BeginRecess EndFloor NameSite
    PresentText ItemTextSource
    NewRoomSystem TelephoneCodeFor RecoveryCodeBody StartRecoveryBody
"""
OTHERWISE_GUARDED = {
    "CommentBody",  # only its author writes a comment
    "VerifiedContactBody",  # typed in whole each time, so no form holds an older value
    "LastNumbersBody",  # has only the typed fields, and no number that was issued is given again
    "DuesBody",  # each change gives the state that was read, `before`
    "EffectiveDayBody",  # likewise
    "SignAllBody",  # gives the hash of each document that was shown
    "SummarySignature",  # gives the hash of the draft that was shown
    "TopicChoice",  # one choice from a list, saved at once; the last one holds
    "MendBody",  # the revision of a transcript's line is its text, `before`
    "EnterCount",  # a new count voids the confirmations, and the board signs its figures
    # The revision of a draft resolution is its `version`, which these must give.
    *("EditDraft", "ProposeAmendment", "PutDraft", "PutPoint", "RestorePart"),
    "AnswerComment",  # one of two buttons, saved at once; the last one holds
    "PutAmendment",  # an amendment never changes, and is refused once its part has
    "OwnAddress",  # names the proposed address that was shown, and refuses only that one
}


def test_every_request_that_overwrites_a_record_has_a_revision() -> None:
    without = {
        route.body.__name__
        for route in ROUTES
        if route.body and route.who not in ALONE and "revision" not in route.body.model_fields
    }
    assert without == set(NOT_EDITS.split()) | OTHERWISE_GUARDED


async def test_cell_edit_with_stale_revision_is_refused(desk: Desk, cell_id: str) -> None:
    await desk.administer()
    desk.principal = replace(desk.principal, roles=frozenset({("administrator", None)}))
    (read,) = (await desk("GET", "/api/cells")).cells
    form = {"name": read.name, "committee": read.committee, "revision": read.revision}
    await desk("PUT", "/api/cells/{cell_id}", form | {"code": "07"}, cell_id=cell_id)
    with pytest.raises(Conflict, match="stale_revision"):
        await desk("PUT", "/api/cells/{cell_id}", form | {"name": "Chi bộ 2"}, cell_id=cell_id)
    assert (await desk("GET", "/api/cells")).cells[0].code == "07"


async def test_stale_edits_of_peer_details_and_cells_assigned_officers_are_refused(desk: Desk):
    def enrol(conn: Connection) -> None:
        row = {"name": "Bản Nà Lúa", "kind": "cell", "url": "https://a.example", "key_id": "k"}
        conn.execute(
            peer.insert().values(id="a", spki="AAAA", enrolled_at=NOW, confirmed_at=NOW, **row)
        )
        conn.execute(told_cell.insert().values(peer_id="a", cell_id="c", name="Chi bộ Nà Lúa"))
        grant = {"id": "officer", "account_id": "boss", "role": "officer", "granted_at": NOW}
        people.grant_role(conn, grant)

    await desk.administer()
    await desk.services.database.write(enrol)
    path, contact = "/api/admin/peers/{peer_id}/", {"name": "Lò Thị Hoa", "phone": "0912000111"}
    read = {"revision": (await desk("POST", path + "contact", contact, peer_id="a")).revision}
    await desk("POST", path + "contact", contact | read | {"phone": "0912000222"}, peer_id="a")
    for part, form in (("contact", contact), ("address", {"url": "https://b.example"})):
        with pytest.raises(Conflict, match="stale_revision"):
            await desk("POST", path + part, form | read, peer_id="a")

    (cell,) = (await desk("GET", "/api/admin/followers")).cells
    followers = {"peer_id": "a", "cell_id": "c", "revision": cell.revision}
    await desk("PUT", "/api/admin/followers", followers | {"officers": ["boss"]})
    with pytest.raises(Conflict, match="stale_revision"):
        await desk("PUT", "/api/admin/followers", followers | {"officers": []})


def test_second_of_two_conflicting_in_session_edits_is_refused_as_stale() -> None:
    meeting = concluded()
    view, points = meeting.view("p03"), full_marks(meeting)
    note = {"note": "n1", "revision": view.notes[0].revision}
    review = {"task": "s0:t1", "revision": view.work.review_revisions["s0:t1"]}
    score = {"revision": view.work.score_revision}
    edits: list[tuple[str, dict[str, Any], dict[str, Any]]] = [
        ("correct-note", note | {"text": "Chậm một ngày"}, {"text": "Chậm ba ngày"}),
        ("review-task", review | {"outcome": "ongoing"}, {"outcome": "done"}),
        ("claim-score", score | {"points": points}, {"points": points | {"closing.1": 0}}),
    ]
    for command, first, second in edits:
        meeting.give("p01", command, **first)
        meeting.give("p03", command, **first)  # the same values are no conflict
        with pytest.raises(Conflict, match="stale_revision"):
            meeting.give("p03", command, **first | second)
    assert meeting.view("p03").notes[0].text == "Chậm một ngày"
