"""The route table: every HTTP and WebSocket route, and who may call it."""

import json
from functools import lru_cache
from itertools import starmap

from starlette.responses import Response

from server import replicas
from server.accounts.access import assignments
from server.accounts.access import models as n
from server.accounts.access.audit_models import AccessRecord, ReadingRecord, UnusualReadings
from server.accounts.bodies import api as bodies
from server.accounts.bodies import models as bm
from server.accounts.bodies import reorganising
from server.accounts.bodies import staff_api as staff
from server.accounts.identity import api as identity
from server.accounts.identity import models as i
from server.accounts.identity import own_factors, passkeys, recovery
from server.accounts.identity import single_sign_on as sso
from server.accounts.people import api as people
from server.accounts.people import approvals, rules_api
from server.accounts.people import models as p
from server.accounts.people.lists.organisation import MAX_FILE as MAX_LIST_BYTES
from server.archive import api as archive
from server.archive import destruction_records
from server.archive.disposal import Disposal, DisposalBody
from server.base.model import Done
from server.base.threads import in_thread_pool
from server.demo import api as demo
from server.demo import models as demo_models
from server.documents.issuing import api as issuing
from server.documents.issuing import models as v
from server.documents.papers.text import PaperText
from server.documents.search.models import SearchBody, SearchHits
from server.documents.signatures.messages import MAX_SIGNED_BYTES
from server.federation.cell import dispatch_api
from server.federation.committee import (
    access_heads,
    box_status,
    chunks,
    dispatches,
    holdings,
    offices,
    restores,
    unmatched_cells,
)
from server.federation.committee import box_api as committee_boxes
from server.federation.committee import register as rosters
from server.federation.committee.reviews import list_reviews
from server.federation.committee.tree import compare_tree
from server.federation.peers import reporting
from server.federation.protocol import boxes as pb
from server.federation.protocol import models as f
from server.federation.protocol import recovery_models as rm
from server.federation.protocol import revocations as ar
from server.federation.protocol.chunked_upload import CHUNK_BYTES
from server.federation.protocol.comparison import ComparisonAnswer, ComparisonRequest
from server.federation.protocol.formats import Formats
from server.federation.protocol.health import HealthReport
from server.federation.protocol.notices import MAX_REPORT_BYTES as MAX_READERS_BYTES
from server.federation.protocol.notices import NoticeReport
from server.federation.protocol.offices import CellOffices, OfficesHeld
from server.federation.protocol.register import (
    MAX_ROSTER_BYTES,
    RosterBody,
    RosterHeld,
    RostersHeld,
)
from server.federation.protocol.reviews import ReviewsAsked, ReviewsListed
from server.federation.protocol.tree import MAX_CLAIM_BYTES, TreeAnswer, TreeQuestion
from server.http.call import Call
from server.http.openapi import document
from server.http.rate_limits import (
    BALLOT_RATE,
    COMMAND_RATE,
    HEAVY_RATE,
    IMPORT_RATE,
    PEER_RATE,
    PLAYBACK_RATE,
    PREVIEW_RATE,
    REPORT_RATE,
)
from server.http.routing import Route, Who
from server.meeting.boxes import api as boxes
from server.meeting.boxes import models as bx
from server.meeting.convening import api as convening
from server.meeting.convening import (
    changes,
    copying,
    member_effects,
    previews,
    reading,
    reading_aloud,
    resend,
)
from server.meeting.convening import models as c
from server.meeting.convening.attachments import preview_attachment
from server.meeting.convening.page_images import MAX_PDF
from server.meeting.convening.resolution import api as drafts
from server.meeting.convening.resolution import models as draft_models
from server.meeting.convening.resolution import sources as draft_sources
from server.meeting.followup import api as followup
from server.meeting.followup.models import Calendars, CellCalendar
from server.meeting.live import api as session
from server.meeting.live import ballots, projector
from server.notebook import home, library
from server.notebook.app import api as installed_app
from server.notebook.app import models as app_models
from server.notebook.dues import api as dues
from server.notebook.dues.models import DuesBody, DuesReading, DuesYear
from server.notebook.month import absences, preparing
from server.notebook.month import api as month
from server.notebook.month import models as month_models
from server.notebook.notices import cell_api as cell_notices
from server.notebook.notices import committee_api as committee_notices
from server.notebook.notices import models as nt
from server.notebook.notices import own_api as own_notices
from server.notebook.opinions import cell_api as cell_opinions
from server.notebook.opinions import member_api as writing
from server.notebook.opinions import models as op
from server.notebook.opinions import officer_api as committee_opinions
from server.notebook.record import api as record
from server.notebook.record import models as record_models
from server.notebook.rehearsal import api as rehearsal
from server.notebook.rehearsal.models import LatestRehearsal
from server.notebook.review import leader_api as review
from server.notebook.review import member_api as own_review
from server.notebook.review import models as yr
from server.notebook.roster import changes as roster_changes
from server.notebook.roster import groups as party_groups
from server.notebook.roster import handover
from server.notebook.roster import models as roster_models
from server.notebook.score import api as score
from server.notebook.tasks import api as tasks
from server.notebook.tasks import models as task_models
from server.ops import api as ops
from server.ops import models as o
from server.ops.fleet import api as fleet
from server.ops.fleet.overview import FleetHealth
from server.ops.onboarding import api as onboarding
from server.ops.onboarding import models as ob
from server.ops.recovery import revocations
from server.oversight import access_alerts
from server.oversight import leaders_view as leaders
from server.oversight import peer_api as peers
from server.oversight.confirmations import contacts
from server.oversight.confirmations import member_api as confirming
from server.oversight.confirmations import models as cf
from server.oversight.confirmations import officer_api as witnesses
from server.oversight.desk import api as desk
from server.oversight.desk.models import History
from server.oversight.dispatches import sending, visits
from server.oversight.enrolment import member_api as enrolling
from server.oversight.enrolment import models as en
from server.oversight.enrolment import officer_api as enrolments
from server.oversight.exchange import api as exchange
from server.oversight.exchange.models import Exchange, ReferralAnswerBody, ReferralBody
from server.oversight.exchange.sync import receive_petition
from server.oversight.exports import api as reports
from server.oversight.monthly import api as monthly
from server.oversight.monthly import models as mm
from server.oversight.monthly import receiving as summary_inbox
from server.oversight.monthly.record import SummariesHeld, SummaryReceipt
from server.oversight.portal import api as portal
from server.oversight.portal import attachments, documents, resolutions, tally_sheets
from server.oversight.register import api as register
from server.oversight.register.models import CellRegister, RegisterCells, RevocationBody
from server.recordings import api as recordings
from server.recordings import models as r
from server.recordings import retention_models as k
from server.recordings.committee import lost_recordings
from server.recordings.films import api as films
from server.recordings.retention import api as retention
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.recordings.supplement.api import receive_late_piece, show_late_speech
from server.recordings.supplement.committee import MAX_SUPPLEMENT_BYTES, receive_supplement
from server.recordings.supplement.models import MAX_PIECE_BODY, LatePiece, LateSpeech
from server.recordings.transcription import api as transcription
from server.recordings.transcription import captions
from server.recordings.transcription import jobs as recogniser
from server.recordings.transcription import models as w
from server.recordings.transcription import protocol as transcription_protocol
from server.recordings.transcription.receive import MAX_TRANSCRIPT_BYTES, receive_transcript
from server.recordings.transcription.search import search_speech
from server.session.law.case import Law
from server.session.law.checkpoint import Checkpoint
from server.session.law.commands import LAWS
from server.session.view import models as s
from server.session.view import paper_models
from server.session.view.agenda_models import Document
from server.session.view.draft_models import DraftTextShown
from server.session.view.projection import Projection
from server.store.federation import dispatch_models as d


def command_route(name: str, law: Law) -> Route:
    """The route of a session command. The law checks the role against current state."""
    path, give = f"/api/sessions/{{session_id}}/commands/{name}", session.command_handler(name)
    rate, role = BALLOT_RATE if law.vital else COMMAND_RATE, law.role.value
    who, most = Who.PARTICIPANT, law.most_bytes
    return Route("POST", path, law.carries, s.Ack, who, give, role, most, rate, rehearsed=True)


async def openapi(_call: Call) -> Response:
    """Serves the OpenAPI document.

    The route is public and building takes 0.1 s, so it is built once, off the event loop.
    """
    return Response(await in_thread_pool(_document), media_type="application/json")


@lru_cache(maxsize=1)
def _document() -> bytes:
    return json.dumps(document(ROUTES, "chibo", "1")).encode()


# fmt: off
ROUTES: list[Route] = [
    # identity
    Route("GET", "/api/installation", None, i.Installation, Who.ANYONE, identity.installation),
    Route("GET", "/api/demo/people", None, demo_models.DemoPeople, Who.ANYONE, demo.demo_people),
    Route("POST", "/api/demo/sign-in", demo_models.DemoSignInBody, Done, Who.ANYONE, demo.sign_in_as),
    Route("POST", "/api/demo/tour", demo_models.DemoTourBody, demo_models.DemoTour, Who.ANYONE, demo.request_tour),
    Route("GET", "/api/demo/tour", None, demo_models.DemoTour, Who.ANYONE, demo.show_tour),
    Route("POST", "/api/sign-in/password", i.PasswordBody, i.FactorStep, Who.ANYONE, identity.give_password),
    Route("POST", "/api/sign-in/factor", i.CodeBody, i.Me, Who.PASSWORD_GIVEN, identity.give_factor),
    Route("POST", "/api/sign-in/totp", None, i.TotpSecret, Who.PASSWORD_GIVEN, identity.begin_totp),
    Route("POST", "/api/sign-in/totp/confirm", i.CodeBody, i.RecoveryCodes, Who.PASSWORD_GIVEN, identity.confirm_totp),
    Route("POST", "/api/sign-in/passkey/question", None, i.PasskeyQuestion, Who.PASSWORD_GIVEN, passkeys.authentication_options),
    Route("POST", "/api/sign-in/passkey", i.PasskeyAnswer, i.Me, Who.PASSWORD_GIVEN, passkeys.sign_in),
    Route("POST", "/api/sign-in/new-passkey/question", None, i.PasskeyQuestion, Who.PASSWORD_GIVEN, passkeys.registration_options),
    Route("POST", "/api/sign-in/new-passkey", i.PasskeyAnswer, i.Me, Who.PASSWORD_GIVEN, passkeys.register_passkey),
    Route("POST", "/api/sign-in/sso", sso.SsoBeginBody, sso.SsoRedirect, Who.ANYONE, sso.begin_sign_in),
    Route("POST", "/api/sign-in/sso/callback", sso.SsoCallbackBody, sso.SsoSignedIn, Who.ANYONE, sso.finish_sign_in),
    Route("POST", "/api/sign-out", None, Done, Who.PASSWORD_GIVEN, identity.sign_out),
    Route("GET", "/api/me", None, i.Me, Who.SIGNED_IN, identity.me),
    Route("GET", "/api/me/approvals", None, approvals.Approvals, Who.SIGNED_IN, approvals.list_approvals),
    Route("POST", "/api/me/approvals/{approval_id}", approvals.ApprovalBody, approvals.Approvals, Who.SIGNED_IN, approvals.decide),
    Route("POST", "/api/me/factor", i.CodeBody, i.Me, Who.SIGNED_IN, identity.prove_factor),
    Route("POST", "/api/me/passkey", i.PasskeyAnswer, i.Me, Who.SIGNED_IN, passkeys.prove),
    Route("GET", "/api/me/factors", None, i.Factors, Who.SIGNED_IN, own_factors.list_factors),
    Route("PUT", "/api/me/factors/{factor_id}", i.FactorLabel, Done, Who.SIGNED_IN, own_factors.rename_factor),
    Route("DELETE", "/api/me/factors/{factor_id}", None, Done, Who.SIGNED_IN, own_factors.remove_factor),
    Route("GET", "/api/me/sso", None, sso.SsoLink, Who.SIGNED_IN, sso.show_link),
    Route("POST", "/api/me/sso", None, sso.SsoRedirect, Who.SIGNED_IN, sso.begin_link),
    Route("POST", "/api/me/sso/callback", sso.SsoCallbackBody, Done, Who.SIGNED_IN, sso.finish_link),
    Route("DELETE", "/api/me/sso", None, Done, Who.SIGNED_IN, sso.remove_link),
    Route("POST", "/api/me/password", i.NewPasswordBody, Done, Who.SIGNED_IN, identity.change_password),
    Route("GET", "/api/me/sign-ins", None, i.SignIns, Who.SIGNED_IN, identity.list_sign_ins),
    Route("DELETE", "/api/me/sign-ins/{sign_in_id}", None, Done, Who.SIGNED_IN, identity.revoke_sign_in),
    Route("POST", "/api/one-time-link", i.OneTimeLinkBody, Done, Who.ANYONE, recovery.use_one_time_link),
    Route("POST", "/api/members/{member_id}/invitation", None, i.Invitation, Who.INVITER_OF_MEMBER, recovery.invite),
    Route("POST", "/api/members/{member_id}/card", None, i.Card, Who.SECRETARY_OF_MEMBER, recovery.issue_card),
    Route("POST", "/api/members/{member_id}/reset", i.ResetBody, i.Reset, Who.SECRETARY_OF_MEMBER, recovery.request_reset),
    Route("GET", "/api/admin/resets", None, i.Resets, Who.ANY_ADMINISTRATOR, recovery.list_resets),
    Route("POST", "/api/admin/resets/{reset_id}/approve", None, i.Reset, Who.ANY_ADMINISTRATOR_STEPPED_UP, recovery.approve_reset),
    # people
    Route("GET", "/api/cells", None, p.Cells, Who.SIGNED_IN, people.list_cells),
    Route("POST", "/api/cells", p.CellBody, p.Cell, Who.ANY_ADMINISTRATOR, people.create_cell),
    Route("PUT", "/api/cells/{cell_id}", p.CellBody, p.Cell, Who.ADMINISTRATOR_OF_CELL, people.change_cell),
    Route("DELETE", "/api/cells/{cell_id}", None, Done, Who.ADMINISTRATOR_OF_CELL, people.delete_cell),
    Route("GET", "/api/cells/{cell_id}/members", None, p.Members, Who.CELL_KEEPER, people.list_members),
    Route("POST", "/api/cells/{cell_id}/members", p.MemberBody, p.Member, Who.CELL_KEEPER, people.create_member),
    Route("POST", "/api/cells/{cell_id}/members/effects", member_effects.MemberChange, member_effects.MemberEffects, Who.CELL_KEEPER, member_effects.preview_effects),
    Route("PUT", "/api/members/{member_id}", p.MemberBody, p.Member, Who.KEEPER_OF_MEMBER, people.change_member),
    Route("POST", "/api/members/{member_id}/account-request", None, p.Member, Who.KEEPER_OF_MEMBER, people.request_account),
    Route("DELETE", "/api/members/{member_id}", None, Done, Who.KEEPER_OF_MEMBER, people.delete_member),
    Route("PUT", "/api/members/{member_id}/roles", p.RolesBody, p.Member, Who.ADMINISTRATOR_OF_MEMBER_STEPPED_UP, people.change_roles),
    Route("POST", "/api/cells/{cell_id}/members/csv/preview", p.CsvBody, p.CsvPreview, Who.CELL_KEEPER, people.preview_csv, max_body=8 * 1024 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/cells/{cell_id}/members/csv", p.CsvBody, p.CsvPreview, Who.CELL_KEEPER, people.import_csv, max_body=8 * 1024 * 1024, rate=IMPORT_RATE),
    Route("GET", "/api/cells/{cell_id}/authorisations", None, p.Authorisations, Who.CELL_LEADER, people.list_authorisations),
    Route("POST", "/api/cells/{cell_id}/authorisations", p.AuthorisationBody, p.Authorisation, Who.CELL_LEADER, people.create_authorisation),
    Route("GET", "/api/cells/{cell_id}/eligibility", None, p.EligibilityView, Who.CELL_LEADER, people.show_eligibility),
    Route("GET", "/api/rules", None, p.RulesInForce, Who.SIGNED_IN, rules_api.show_own_rules),
    Route("POST", "/api/admin/rulings", p.RulingBody, p.RulesInForce, Who.ADMINISTRATOR_STEPPED_UP, rules_api.rule_on),
    Route("POST", "/api/admin/rulings/{ruling_id}/withdraw", p.WithdrawalBody, p.RulesInForce, Who.ADMINISTRATOR_STEPPED_UP, rules_api.withdraw_ruling),
    Route("GET", "/api/admin/bodies/{body_id}/rules", None, p.RulesInForce, Who.ADMINISTRATOR_OF_BODY, rules_api.show_rules),
    Route("POST", "/api/admin/bodies/{body_id}/rulings", p.RulingBody, p.RulesInForce, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, rules_api.rule_on),
    Route("POST", "/api/admin/bodies/{body_id}/rulings/{ruling_id}/withdraw", p.WithdrawalBody, p.RulesInForce, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, rules_api.withdraw_ruling),
    Route("GET", "/api/admin/unmatched-bodies", None, unmatched_cells.UnmatchedBodies, Who.ANY_ADMINISTRATOR, unmatched_cells.list_unmatched),
    Route("GET", "/api/admin/list", None, ob.LatestList, Who.ANY_ADMINISTRATOR, onboarding.show_list),
    Route("POST", "/api/admin/list", None, ob.LatestList, Who.ANY_ADMINISTRATOR, onboarding.upload_list, max_body=MAX_LIST_BYTES + 64 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/admin/list/import", ob.ListConfirmation, ob.LatestList, Who.ANY_ADMINISTRATOR_STEPPED_UP, onboarding.confirm_list),
    Route("GET", "/api/admin/list/findings", None, None, Who.ANY_ADMINISTRATOR, onboarding.download_findings, rate=HEAVY_RATE),
    Route("GET", "/api/admin/list/template", None, None, Who.ANY_ADMINISTRATOR, onboarding.download_template, rate=HEAVY_RATE),
    Route("GET", "/api/admin/bodies/{body_id}/invitations", None, ob.InvitationProgress, Who.ADMINISTRATOR_OF_BODY, onboarding.show_invitations, rate=HEAVY_RATE),
    Route("POST", "/api/admin/bodies/{body_id}/invitations", ob.InvitationsBody, ob.InvitationsMade, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, onboarding.invite),
    Route("GET", "/api/admin/bodies/{body_id}/absent", None, None, Who.ADMINISTRATOR_OF_BODY, onboarding.download_absent, rate=IMPORT_RATE),
    Route("GET", "/api/admin/invitation-cards", None, None, Who.ANY_ADMINISTRATOR_STEPPED_UP, onboarding.download_cards, rate=PREVIEW_RATE),
    Route("GET", "/api/admin/audit", None, p.Audit, Who.ADMINISTRATOR, people.show_audit),
    # the tree of bodies, and their staff
    Route("GET", "/api/admin/bodies", None, bm.ManagedBodies, Who.ANY_ADMINISTRATOR, bodies.list_bodies),
    Route("GET", "/api/admin/bodies/{body_id}", None, bm.BodyDetail, Who.ADMINISTRATOR_OF_BODY, bodies.show_body),
    Route("PUT", "/api/admin/bodies/{body_id}", bm.RenameBodyBody, Done, Who.ADMINISTRATOR_OF_BODY, bodies.rename_body),
    Route("DELETE", "/api/admin/bodies/{body_id}", None, Done, Who.ADMINISTRATOR_OF_BODY, bodies.delete_body),
    Route("POST", "/api/admin/bodies/{body_id}/bodies", bm.NewBodyBody, bm.BodyCreated, Who.ADMINISTRATOR_OF_BODY, bodies.create_body),
    Route("POST", "/api/admin/bodies/{body_id}/cells", reorganising.MoveCells, bm.TreeChanged, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, bodies.reorganise, max_body=reorganising.MAX_BYTES),
    Route("POST", "/api/admin/bodies/{body_id}/move", reorganising.MoveBody, bm.TreeChanged, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, bodies.reorganise),
    Route("POST", "/api/admin/bodies/{body_id}/merge", reorganising.MergeBody, bm.TreeChanged, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, bodies.reorganise),
    Route("POST", "/api/admin/bodies/{body_id}/split", reorganising.SplitBody, bm.TreeChanged, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, bodies.reorganise, max_body=reorganising.MAX_BYTES),
    Route("POST", "/api/admin/bodies/{body_id}/end", reorganising.EndBody, bm.TreeChanged, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, bodies.reorganise),
    Route("GET", "/api/admin/staff", None, bm.Staff, Who.ANY_ADMINISTRATOR, staff.list_staff),
    Route("POST", "/api/admin/bodies/{body_id}/staff", bm.NewStaffBody, bm.StaffAdded, Who.ADMINISTRATOR_OF_BODY_STEPPED_UP, staff.add_staff),
    Route("PUT", "/api/admin/staff/{account_id}", bm.StaffPersonBody, Done, Who.ADMINISTRATOR_OF_STAFF_STEPPED_UP, staff.change_person),
    Route("DELETE", "/api/admin/staff/{account_id}/roles/{role_id}", None, Done, Who.ADMINISTRATOR_OF_STAFF_STEPPED_UP, staff.end_role),
    Route("POST", "/api/admin/staff/{account_id}/invitation", None, i.Invitation, Who.ADMINISTRATOR_OF_STAFF_STEPPED_UP, staff.invite),
    Route("POST", "/api/admin/staff/{account_id}/reset", i.ResetBody, Done, Who.ADMINISTRATOR_OF_STAFF_STEPPED_UP, staff.request_reset),
    # convening
    Route("GET", "/api/sessions", None, c.Sessions, Who.SIGNED_IN, convening.list_sessions),
    Route("GET", "/api/cells/{cell_id}/calendar", None, CellCalendar, Who.CELL_LEADER, followup.show_calendar),
    Route("POST", "/api/cells/{cell_id}/sessions", c.SessionBody, c.SessionDetail, Who.CELL_LEADER, convening.create_session),
    Route("GET", "/api/sessions/{session_id}", None, c.SessionDetail, Who.PARTICIPANT, convening.show_session),
    Route("PUT", "/api/sessions/{session_id}", c.SessionBody, c.SessionDetail, Who.SESSION_LEADER, convening.change_session),
    Route("DELETE", "/api/sessions/{session_id}", None, Done, Who.SESSION_LEADER, convening.delete_draft),
    Route("POST", "/api/sessions/{session_id}/documents", None, Document, Who.SESSION_LEADER, convening.upload_document, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/previews", None, previews.Preview, Who.SESSION_LEADER, preview_attachment, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/previews/{preview_id}/pages/{page}", None, None, Who.SIGNED_IN, previews.show_page),
    Route("GET", "/api/previews/{preview_id}/text", None, PaperText, Who.SIGNED_IN, previews.show_text, rate=HEAVY_RATE),
    Route("DELETE", "/api/previews/{preview_id}", None, Done, Who.SIGNED_IN, previews.discard),
    Route("DELETE", "/api/sessions/{session_id}/documents/{document_id}", None, Done, Who.SESSION_LEADER, convening.delete_document),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/pages/{page}", None, None, Who.PARTICIPANT, convening.show_page),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/text", None, PaperText, Who.PARTICIPANT, reading.show_text),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech", None, reading_aloud.SpokenPassages, Who.PARTICIPANT, reading_aloud.list_passages),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech/{number}", None, None, Who.PARTICIPANT, reading_aloud.passage_sound),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/file", None, None, Who.PARTICIPANT, convening.download_document),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/read", c.ReadBody, Done, Who.PARTICIPANT, convening.mark_read),
    Route("POST", "/api/sessions/{session_id}/convene", None, c.SessionDetail, Who.SESSION_LEADER, convening.convene),
    Route("POST", "/api/sessions/{session_id}/resend", resend.ResendBody, Done, Who.SESSION_LEADER, resend.resend),
    Route("POST", "/api/sessions/{session_id}/reschedule", c.RescheduleBody, c.SessionDetail, Who.SESSION_LEADER, changes.reschedule),
    Route("POST", "/api/sessions/{session_id}/amend", c.ReasonBody, c.SessionDetail, Who.SESSION_LEADER, changes.amend),
    Route("POST", "/api/sessions/{session_id}/cancel", c.ReasonBody, c.SessionDetail, Who.SESSION_LEADER, changes.cancel),
    Route("POST", "/api/sessions/{session_id}/copy", c.CopyBody, c.SessionDetail, Who.SESSION_LEADER, copying.copy_session, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/withdraw", c.ReasonBody, c.SessionDetail, Who.SESSION_LEADER, changes.withdraw_document),
    Route("POST", "/api/sessions/{session_id}/reply", c.ReplyBody, Done, Who.PARTICIPANT, convening.reply),
    # the secretary's month
    Route("GET", "/api/cells/{cell_id}/month", None, month_models.MonthView, Who.CELL_LEADER, month.show_month),
    Route("POST", "/api/cells/{cell_id}/month/prepare", month_models.PrepareMonthBody, c.SessionDetail, Who.CELL_LEADER, preparing.prepare_month),
    Route("GET", "/api/sessions/{session_id}/absences", None, month_models.Absences, Who.SESSION_LEADER, absences.show_absences),
    Route("POST", "/api/sessions/{session_id}/absences/answer", month_models.AbsenceAnswerBody, month_models.Absences, Who.SESSION_LEADER, absences.answer_absences),
    Route("POST", "/api/sessions/{session_id}/absences/enter", month_models.PhonedReplyBody, month_models.Absences, Who.SESSION_LEADER, absences.enter_reply),
    Route("POST", "/api/sessions/{session_id}/remind", None, Done, Who.SESSION_LEADER, absences.remind),
    # draft resolutions before the opening
    Route("GET", "/api/sessions/{session_id}/drafts", None, draft_models.PreparedDrafts, Who.PARTICIPANT, drafts.list_drafts),
    Route("PUT", "/api/sessions/{session_id}/drafts", draft_models.SaveDraftBody, draft_models.PreparedDrafts, Who.SESSION_LEADER, drafts.save_draft, max_body=draft_models.MAX_BODY),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}", None, draft_models.PreparedDrafts, Who.SESSION_LEADER, drafts.withdraw_draft),
    Route("PUT", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", draft_models.CommentBody, draft_models.PreparedDrafts, Who.PARTICIPANT, drafts.put_comment),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", None, draft_models.PreparedDrafts, Who.PARTICIPANT, drafts.withdraw_comment),
    Route("GET", "/api/sessions/{session_id}/draft-sources", None, draft_models.DraftSources, Who.SESSION_LEADER, draft_sources.list_sources),
    Route("POST", "/api/sessions/{session_id}/draft-import/text", draft_models.PastedDraftBody, draft_models.ImportedDraft, Who.SESSION_LEADER, draft_sources.import_text, max_body=draft_models.MAX_BODY, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/draft-import/file", None, draft_models.ImportedDraft, Who.SESSION_LEADER, draft_sources.import_file, max_body=draft_models.MAX_FILE, rate=HEAVY_RATE),
    # session
    Route("GET", "/api/sessions/{session_id}/view", None, s.SessionView, Who.PARTICIPANT, session.show_view, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/live", None, None, Who.PARTICIPANT, session.live, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/chain", None, s.ChainView, Who.PARTICIPANT, session.show_chain, rate=HEAVY_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/resolutions/{item_id}/versions/{version}", None, DraftTextShown, Who.PARTICIPANT, session.show_draft_version, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/device-keys", s.DeviceKeyBody, s.DeviceCertificate, Who.PARTICIPANT, session.certify_device, rate=COMMAND_RATE, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/media-token", None, s.MediaToken, Who.PARTICIPANT, session.media_token, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/room-pairing", None, s.RoomPairing, Who.PARTICIPANT, session.pair_room),
    Route("GET", "/api/sessions/{session_id}/room-devices", None, s.PairedRooms, Who.PARTICIPANT, session.list_rooms),
    Route("DELETE", "/api/sessions/{session_id}/room-devices/{device_id}", None, Done, Who.PARTICIPANT, session.end_room),
    Route("POST", "/api/sessions/{session_id}/reminders", s.ReminderBody, Done, Who.PARTICIPANT, session.remind, rate=COMMAND_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/matters", None, paper_models.MatterOffers, Who.PARTICIPANT, ballots.list_matters, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/tally-sheets/{file}", None, None, Who.PARTICIPANT, ballots.show_sheet),
    Route("POST", "/api/decision-kind", paper_models.MotionWords, paper_models.KindProposed, Who.SIGNED_IN, ballots.propose_kind),
    Route("POST", "/api/room-device", s.PairBody, s.RoomDevice, Who.ANYONE, session.join_as_room),
    Route("POST", "/api/room-device/screen", s.RoomKeyBody, s.RoomDevice, Who.ANYONE, session.show_room),
    Route("POST", "/api/room-device/projection", projector.HallProjectionBody, Projection, Who.ANYONE, projector.show_hall_projection),
    Route("POST", "/api/room-device/paper/text", projector.HallPaperBody, PaperText, Who.ANYONE, projector.show_hall_paper_text),
    Route("POST", "/api/room-device/paper/page", projector.HallPaperBody, projector.HallPicture, Who.ANYONE, projector.show_hall_paper_page),
    Route("GET", "/api/sessions/{session_id}/projection", None, Projection, Who.PARTICIPANT, projector.show_projection, rehearsed=True),
    # encrypted ballots
    Route("GET", "/api/sessions/{session_id}/boxes/{box}", None, bx.BoxStatus, Who.PARTICIPANT, boxes.show_box),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/key", bx.KeyRoundBody, bx.BoxStatus, Who.COUNTING_BOARD, boxes.send_key_round, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/part", bx.KeyPartBody, Done, Who.COUNTING_BOARD, boxes.report_part, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/ballots", bx.BoxBallotBody, s.Ack, Who.PARTICIPANT, boxes.cast_ballot, max_body=bx.MAX_BALLOT_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/boxes/{box}/ballots", None, bx.BoxBallots, Who.COUNTING_BOARD, boxes.list_ballots, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/shares", bx.BoxShareBody, s.Ack, Who.COUNTING_BOARD, boxes.send_share, max_body=bx.MAX_BALLOT_BODY, rate=HEAVY_RATE),
    *starmap(command_route, LAWS.items()),
    # transcription
    Route("POST", "/api/scribe/jobs", transcription_protocol.ScribeTroubles, transcription_protocol.ScribeJobs, Who.WORKER, recogniser.list_jobs),
    Route("POST", "/api/scribe/{session_id}/sound", transcription_protocol.SegmentAsked, None, Who.WORKER, recogniser.read_audio_segment),
    Route("POST", "/api/scribe/{session_id}/text", transcription_protocol.TrackText, Done, Who.WORKER, recogniser.receive_track_text, max_body=1024 * 1024),
    Route("POST", "/api/scribe/{session_id}/captions", transcription_protocol.HeardLines, Done, Who.WORKER, captions.receive_captions),
    Route("POST", "/api/scribe/{session_id}/finished", None, Done, Who.WORKER, recogniser.finish_transcription),
    Route("GET", "/api/sessions/{session_id}/recognition", None, w.WordsOffered, Who.PARTICIPANT, transcription.show_transcription_status, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/captions", None, None, Who.PARTICIPANT, captions.live_captions),
    Route("GET", "/api/sessions/{session_id}/missed", None, w.MissedWords, Who.PARTICIPANT, captions.show_missed_speech, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard", None, w.SessionWords, Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.show_transcript), rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/heard/advice", w.AdviceBody, w.SessionWords, Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.ask_advice), rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/heard/lines/{line}", w.MendBody, w.SessionWords, Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.correct_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard/lines/{line}/sound", None, None, Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.play_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/words", None, w.SessionWords, Who.SESSION_LEADER_WATCHING, transcription.show_transcript, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/words/advice", w.AdviceBody, w.SessionWords, Who.SESSION_LEADER_WATCHING, transcription.ask_advice, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/words/lines/{line}", w.MendBody, w.SessionWords, Who.SESSION_LEADER_WATCHING, transcription.correct_utterance, rate=HEAVY_RATE),
    Route("POST", "/api/search/speech", w.SpeechSearch, w.SpeechHits, Who.WATCHING, search_speech, rate=HEAVY_RATE),
    Route("POST", "/api/peer/words/{session_id}", w.HandedTranscript, Done, Who.PEER, receive_transcript, max_body=MAX_TRANSCRIPT_BYTES, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/words", None, w.SessionWords, Who.READER_WATCHING, transcription.show_received_transcript, rate=HEAVY_RATE),
    # recordings
    Route("GET", "/api/recorder/jobs", None, r.RecorderJobs, Who.RECORDER, recordings.list_jobs),
    Route("POST", "/api/recorder/checkpoints", Checkpoint, Done, Who.RECORDER, recordings.receive_checkpoint, max_body=1024 * 1024),
    Route("POST", "/api/recorder/finished", r.RecordingFinished, Done, Who.RECORDER, recordings.finish_recording),
    Route("GET", "/api/sessions/{session_id}/recording", None, r.Recording, Who.SESSION_LEADER_STEPPED_UP, recordings.show_recording, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/recording/{file}", None, None, Who.SESSION_LEADER_WATCHING, recordings.read_file, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/late-speech", None, LateSpeech, Who.PARTICIPANT, show_late_speech, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/late-speech", LatePiece, Done, Who.PARTICIPANT, receive_late_piece, max_body=MAX_PIECE_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/access", None, r.SessionAccess, Who.PARTICIPANT, peers.show_access, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/verdict", None, r.Verdict, Who.SESSION_LEADER, recordings.show_verdict, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/answers", None, leaders.LeadersAnswers, Who.SESSION_LEADER, leaders.show_answers, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/explanations", None, d.Threads, Who.SESSION_LEADER, leaders.list_explanations),
    Route("POST", "/api/sessions/{session_id}/explanations", d.DispatchAnswerBody, d.Threads, Who.SESSION_LEADER, leaders.explain, rate=HEAVY_RATE),
    # the archive
    Route("GET", "/api/verifier", None, None, Who.ANYONE, archive.show_verifier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dossier", None, None, Who.SESSION_LEADER, archive.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/archive", None, archive.Archived, Who.SESSION_LEADER, archive.show_archive_status),
    Route("POST", "/api/sessions/{session_id}/filings", archive.FilingBody, archive.Archived, Who.SESSION_LEADER, archive.record_filing),
    Route("GET", "/api/sessions/{session_id}/package", None, None, Who.SESSION_LEADER, archive.download_filing_package, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/transfer-list", None, None, Who.CELL_LEADER, archive.download_transfer_list, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/dossier", None, None, Who.READER, archive.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/archive", None, archive.Archived, Who.READER, archive.show_archive_status),
    Route("POST", "/api/officer/sessions/{session_id}/filings", archive.FilingBody, archive.Archived, Who.READER_IN_BODY, archive.record_filing),
    Route("GET", "/api/peer/papers", None, f.PapersHeld, Who.PEER, attachments.list_stored_attachments, rate=PEER_RATE),
    Route("POST", "/api/peer/papers/{session_id}", None, Done, Who.PEER, attachments.receive_attachment, max_body=MAX_PDF, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers", None, attachments.ReportedPapers, Who.READER, attachments.list_reported_attachments, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}", None, None, Who.READER, attachments.read_reported_attachment, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/text", None, PaperText, Who.READER, attachments.show_reported_text, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/pages/{page}", None, None, Who.READER, attachments.show_reported_page, rate=HEAVY_RATE),
    Route("GET", "/api/officer/transfer-list", None, None, Who.OFFICER, archive.download_transfer_list, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/disposal", DisposalBody, Disposal, Who.SESSION_LEADER_STEPPED_UP, archive.dispose),
    Route("POST", "/api/officer/sessions/{session_id}/disposal", DisposalBody, Disposal, Who.READER_STEPPED_UP, archive.dispose),
    Route("POST", "/api/admin/archive/{session_id}", DisposalBody, Disposal, Who.ADMINISTRATOR_STEPPED_UP, archive.decide_disposal_as_admin),
    Route("GET", "/api/admin/archive", None, archive.StoreChecked, Who.ADMINISTRATOR, archive.show_fixity_status),
    Route("POST", "/api/admin/archive", None, archive.StoreChecked, Who.ADMINISTRATOR, archive.request_fixity_check),
    # films
    Route("GET", "/api/sessions/{session_id}/films", None, films.Films, Who.SESSION_LEADER, films.list_films),
    Route("POST", "/api/sessions/{session_id}/films/{kind}", None, films.Films, Who.SESSION_LEADER_WATCHING, films.request_film, rate=HEAVY_RATE),
    Route("DELETE", "/api/sessions/{session_id}/films/{kind}", None, films.Films, Who.SESSION_LEADER, films.stop_film),
    Route("GET", "/api/sessions/{session_id}/films/{kind}", None, None, Who.SESSION_LEADER_WATCHING, films.read_film, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/films/{kind}/parentage", None, None, Who.SESSION_LEADER, films.read_provenance),
    Route("GET", "/api/officer/sessions/{session_id}/films", None, films.Films, Who.READER, films.list_films),
    Route("POST", "/api/officer/sessions/{session_id}/films/{kind}", None, films.Films, Who.READER_WATCHING, films.request_film, rate=HEAVY_RATE),
    Route("DELETE", "/api/officer/sessions/{session_id}/films/{kind}", None, films.Films, Who.READER, films.stop_film),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}", None, None, Who.READER_WATCHING, films.read_film, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}/parentage", None, None, Who.READER, films.read_provenance),
    # retention of recordings
    Route("GET", "/api/sessions/{session_id}/space", None, k.RecordingSpace, Who.SESSION_LEADER, retention.show_disk_space),
    Route("GET", "/api/sessions/{session_id}/keeping", None, k.Keeping, Who.SESSION_LEADER, retention.show_retention),
    Route("POST", "/api/sessions/{session_id}/keeping", k.KeepingBody, k.Keeping, Who.SESSION_LEADER_STEPPED_UP, retention.change_retention),
    Route("GET", "/api/officer/sessions/{session_id}/keeping", None, k.Keeping, Who.READER, retention.show_replica_retention),
    Route("POST", "/api/officer/sessions/{session_id}/keeping", k.KeepingBody, k.Keeping, Who.READER_STEPPED_UP, retention.change_replica_retention),
    Route("GET", "/api/admin/recordings", None, k.Keepings, Who.ADMINISTRATOR, retention.list_retentions),
    Route("POST", "/api/admin/recordings/{session_id}", k.KeepingBody, k.Keeping, Who.ADMINISTRATOR_STEPPED_UP, retention.decide_destruction),
    Route("GET", "/api/peer/vault", None, k.AuditKey, Who.PEER, retention.show_audit_key, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}", k.Deposit, k.Deposited, Who.PEER, retention.receive_key_deposit, max_body=32 * 1024 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}/destruction", k.DestructionCertificate, k.DestructionCertificate, Who.PEER, retention.approve_cell_destruction, max_body=1024 * 1024, rate=PEER_RATE),
    # reports
    Route("GET", "/api/sessions/{session_id}/reports/{kind}.{form}", None, None, Who.SESSION_LEADER, reports.read_report, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/export", None, None, Who.SESSION_LEADER, reports.export_session, rate=HEAVY_RATE),
    Route("POST", "/api/worker/notes", f.WorkerNote, Done, Who.WORKER, peers.receive_worker_event, max_body=bx.MAX_BALLOT_BODY),
    # dues, and the prepared score
    Route("GET", "/api/cells/{cell_id}/dues/{year}", None, DuesYear, Who.CELL_LEADER, dues.show_year),
    Route("POST", "/api/cells/{cell_id}/dues/{year}", DuesBody, DuesYear, Who.CELL_LEADER, dues.record, max_body=768 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dues", None, DuesReading, Who.PARTICIPANT, dues.show_reading),
    Route("GET", "/api/sessions/{session_id}/score", None, score.PreparedScore, Who.PARTICIPANT, score.show),
    Route("PUT", "/api/sessions/{session_id}/score", score.PreparedScoreBody, score.PreparedScore, Who.SESSION_LEADER, score.prepare),
    # issued and signed documents
    Route("GET", "/api/sessions/{session_id}/issued", None, v.IssuedDocuments, Who.SIGNER, issuing.list_issued, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}", None, None, Who.PARTICIPANT, issuing.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/issued/{name}", v.WritingBody, v.IssuedDocuments, Who.PARTICIPANT, issuing.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}", v.IssueBody, v.IssuedDocuments, Who.PARTICIPANT, issuing.fix_version, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}/{version}.{form}", None, None, Who.SIGNER, issuing.read_issued, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signature", v.SignBody, v.IssuedDocuments, Who.SIGNER_STEPPED_UP, issuing.sign_here, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signed", None, v.IssuedDocuments, Who.SIGNER_STEPPED_UP, issuing.take_signed, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/pass", v.PassBody, v.IssuedDocuments, Who.SESSION_LEADER_STEPPED_UP, issuing.pass_on, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/signatures", v.SignAllBody, v.SignedAll, Who.SIGNER_STEPPED_UP, issuing.sign_all, rate=PREVIEW_RATE),
    Route("POST", "/api/peer/issued", None, Done, Who.PEER, documents.take_issued, max_body=2 * MAX_SIGNED_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/resolutions", None, resolutions.ReceivedResolutions, Who.READER, resolutions.list_resolutions, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued", None, v.IssuedDocuments, Who.READER, documents.list_received, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued/{name}/{version}.pdf", None, None, Who.READER, documents.read_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/issued/{name}/{version}/check", None, v.IssuedDocuments, Who.READER, documents.check_again, rate=PREVIEW_RATE),
    # between installations
    Route("GET", "/api/admin/reporting", None, reporting.Reporting, Who.ADMINISTRATOR, reporting.show_reporting),
    Route("PUT", "/api/admin/bodies/{body_id}/committee", reporting.CommitteeChoice, reporting.Reporting, Who.ADMINISTRATOR_STEPPED_UP, reporting.choose_committee),
    Route("GET", "/api/admin/peers", None, f.Peers, Who.ADMINISTRATOR, peers.list_peers),
    Route("GET", "/api/admin/peers/health", None, FleetHealth, Who.ADMINISTRATOR, fleet.show_health),
    Route("POST", "/api/peer/health", HealthReport, Done, Who.PEER_BELOW, fleet.receive_health, rate=PEER_RATE),
    Route("POST", "/api/admin/peers/code", None, f.EnrolmentCode, Who.ADMINISTRATOR, peers.create_enrolment_code),
    Route("POST", "/api/admin/peers", f.EnrolBody, f.Peer, Who.ADMINISTRATOR, peers.enrol),
    Route("POST", "/api/admin/peers/{peer_id}/confirm", f.SeenKeyBody, f.Peer, Who.ADMINISTRATOR_STEPPED_UP, peers.confirm_peer_fingerprint),
    Route("POST", "/api/admin/peers/{peer_id}/address", f.AddressBody, f.Peer, Who.ADMINISTRATOR_STEPPED_UP, peers.change_address),
    Route("POST", "/api/admin/peers/{peer_id}/removal", f.RemovalBody, f.Peer, Who.ADMINISTRATOR_STEPPED_UP, peers.remove_peer),
    Route("POST", "/api/admin/peers/{peer_id}/contact", f.ContactBody, f.Peer, Who.ADMINISTRATOR, peers.set_peer_contact),
    Route("POST", "/api/admin/peers/{peer_id}/key", f.NewKeyBody, f.Peer, Who.ADMINISTRATOR_STEPPED_UP, peers.accept_key),
    Route("POST", "/api/admin/peers/{peer_id}/key/refuse", None, f.Peer, Who.ADMINISTRATOR_STEPPED_UP, peers.refuse_key),
    Route("POST", "/api/peer/key", f.KeyRotations, Done, Who.ANYONE, peers.receive_key_rotation),
    Route("POST", "/api/peer/enrol", f.PeerHello, f.PeerCard, Who.ANYONE, peers.accept_enrolment),
    Route("POST", "/api/peer/enrol/committee", f.CommitteeHello, f.PeerCard, Who.ANYONE, peers.accept_lower_committee),
    Route("POST", "/api/peer/formats", Formats, Formats, Who.PEER_BELOW, peers.exchange_formats, rate=PEER_RATE),
    Route("POST", "/api/peer/schedule", f.ScheduleBody, Done, Who.PEER, peers.receive_schedule, rate=PEER_RATE),
    Route("POST", "/api/peer/running", f.RunningBody, f.Countersignature, Who.PEER, peers.receive_live_status, max_body=1024 * 1024, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/parcels/{sha256}", None, f.PiecesHeld, Who.PEER_BELOW, chunks.list_chunks, rate=PEER_RATE),
    Route("POST", "/api/peer/parcels/{sha256}/{place}", None, Done, Who.PEER_BELOW, chunks.receive_chunk, max_body=CHUNK_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/holdings", None, f.Holdings, Who.PEER, holdings.show_holdings, rate=HEAVY_RATE),
    Route("POST", "/api/peer/holdings", f.OwnWords, Done, Who.PEER, holdings.restore_signed_statements, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/restores", rm.Restores, rm.HeldSinceBackup, Who.PEER, restores.receive_restores, rate=HEAVY_RATE),
    Route("GET", "/api/peer/restores/{session_id}/{sha256}", None, None, Who.PEER, restores.return_file, rate=PEER_RATE),
    Route("POST", "/api/peer/comparisons", ComparisonRequest, ComparisonAnswer, Who.PEER_BELOW, replicas.compare, max_body=128 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/destructions/{session_id}/{name}", None, rm.DestructionRecord, Who.PEER, destruction_records.show_record, rate=PEER_RATE),
    Route("POST", "/api/peer/destructions/{session_id}/{name}", rm.DestructionRecord, Done, Who.PEER, destruction_records.receive_record, max_body=2 * 1024 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}", None, lost_recordings.HeldRecording, Who.PEER, lost_recordings.list_recording, rate=HEAVY_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}/{file}", None, None, Who.PEER, lost_recordings.return_recording_file, rate=PEER_RATE),
    Route("POST", "/api/peer/lost-dispatches", None, Done, Who.PEER_BELOW, dispatches.restore_dispatch, max_body=MAX_PDF, rate=PEER_RATE),
    Route("POST", "/api/peer/access-heads", rm.HeldAccessHeads, rm.NewAccessHeads, Who.PEER, access_heads.exchange_heads, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/reports", None, f.ReportReceipt, Who.PEER, peers.receive_report, max_body=32 * 1024 * 1024, rate=REPORT_RATE),
    Route("POST", "/api/peer/reviews", ReviewsAsked, ReviewsListed, Who.PEER, list_reviews, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}", None, f.ReportStatus, Who.PEER, peers.show_report_status, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}/access", None, AccessRecord, Who.PEER, peers.peer_access, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}/readings", None, ReadingRecord, Who.PEER, peers.peer_access_log, rate=PEER_RATE),
    Route("GET", "/api/peer/readings", None, UnusualReadings, Who.PEER, access_alerts.peer_unusual_access, rate=PEER_RATE),
    Route("GET", "/api/peer/recordings", None, f.RecordingsWanted, Who.PEER, portal.list_requested_recordings, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}", None, f.WantedFiles, Who.PEER, portal.receive_recording_offer, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}/{file}", None, Done, Who.PEER, portal.receive_recording_file, max_body=MAX_FILE_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/supplements/{session_id}", None, Done, Who.PEER, receive_supplement, max_body=MAX_SUPPLEMENT_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording", None, r.PeerRecording, Who.WITNESS, peers.peer_recording, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording/{file}", None, None, Who.WITNESS, peers.peer_recording_file, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/evidence/{file}", None, None, Who.WITNESS, peers.peer_evidence, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/answers", None, leaders.FirstAnswers, Who.PEER, leaders.answer_peer, rate=PEER_RATE),
    # the upper committee as trustee of a secret vote
    Route("POST", "/api/peer/boxes/{box}/key", pb.BoxEntries, pb.BoxKey, Who.PEER, committee_boxes.make_key, max_body=pb.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/election", pb.BoxElection, pb.TrusteeSignature, Who.PEER, committee_boxes.sign_election, max_body=pb.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/ballots", pb.SentBallots, pb.BallotsHeld, Who.PEER, committee_boxes.receive_ballots, max_body=pb.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/count", pb.BoxEntries, pb.BoxCount, Who.PEER, committee_boxes.count, max_body=pb.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/void", pb.BoxRequest, Done, Who.PEER, committee_boxes.void, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/boxes", None, pb.TrusteeStatus, Who.PEER, box_status.show_status, rate=HEAVY_RATE),
    Route("POST", "/api/peer/boxes", pb.SentBallots, Done, Who.PEER, box_status.restore_ballots, max_body=pb.MAX_REQUEST_BYTES, rate=PEER_RATE),
    # notices
    Route("GET", "/api/me/notices", None, nt.Notices, Who.SIGNED_IN, own_notices.list_unread),
    Route("GET", "/api/me/notices/all", None, nt.Notices, Who.SIGNED_IN, own_notices.list_all),
    Route("POST", "/api/me/notices/seen", nt.SeenBody, Done, Who.SIGNED_IN, own_notices.mark_seen),
    Route("POST", "/api/me/notices/{notice_id}/open", None, nt.NoticeText, Who.SIGNED_IN, own_notices.open_notice),
    Route("GET", "/api/cells/{cell_id}/notices", None, nt.SentNotices, Who.CELL_LEADER, cell_notices.list_sent),
    Route("POST", "/api/cells/{cell_id}/notices", nt.NoticeBody, nt.SentNotices, Who.CELL_LEADER, cell_notices.send, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/remind", None, nt.SentNotices, Who.CELL_LEADER, cell_notices.remind),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/withdraw", None, nt.SentNotices, Who.CELL_LEADER, cell_notices.withdraw),
    Route("GET", "/api/officer/notices", None, nt.CommitteeNotices, Who.OFFICER, committee_notices.list_sent),
    Route("POST", "/api/officer/notices", nt.CommitteeNoticeBody, nt.CommitteeNotices, Who.OFFICER, committee_notices.send, max_body=1024 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/notices/{notice_id}/readers", None, nt.NoticeAtCells, Who.OFFICER, committee_notices.list_readers),
    Route("POST", "/api/officer/notices/{notice_id}/remind", None, Done, Who.OFFICER, committee_notices.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/notices/{notice_id}/withdraw", None, nt.CommitteeNotices, Who.OFFICER, committee_notices.withdraw, rate=HEAVY_RATE),
    Route("POST", "/api/peer/notice-readers", NoticeReport, Done, Who.PEER, committee_notices.receive_report, max_body=MAX_READERS_BYTES, rate=PEER_RATE),
    # questions and opinions; at the committee a link's token or a device's signature is in the body
    Route("GET", "/api/cells/{cell_id}/opinions/own", None, op.OwnOpinions, Who.CELL_MEMBER, cell_opinions.list_own),
    Route("POST", "/api/cells/{cell_id}/opinions", op.OpinionBody, op.OwnOpinions, Who.CELL_MEMBER, cell_opinions.send),
    Route("GET", "/api/cells/{cell_id}/opinions", None, op.Opinions, Who.CELL_LEADER, cell_opinions.list_received),
    Route("POST", "/api/cells/{cell_id}/opinions/{opinion_id}/answer", op.OpinionAnswerBody, op.Opinions, Who.CELL_LEADER, cell_opinions.answer),
    Route("POST", "/api/opinions/link", op.OpinionLinkBody, Done, Who.ANYONE, writing.ask_for_link),
    Route("POST", "/api/opinions/own", op.OpinionCaller, op.CommitteeOpinions, Who.ANYONE, writing.list_own),
    Route("POST", "/api/opinions", op.CommitteeOpinionBody, op.CommitteeOpinions, Who.ANYONE, writing.send),
    Route("GET", "/api/officer/opinions", None, op.OpinionTasks, Who.OFFICER, committee_opinions.list_tasks),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/open", None, op.OpenedOpinion, Who.ASSIGNED_STEPPED_UP, committee_opinions.open_opinion),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/answer", op.OpinionAnswerBody, op.OpenedOpinion, Who.ASSIGNED_STEPPED_UP, committee_opinions.answer),
    # enrolment
    Route("POST", "/api/enrolment/offer", en.MemberCode, en.EnrolmentOffer, Who.ANYONE, enrolling.show_offer),
    Route("POST", "/api/enrolment", en.EnrolDeviceBody, Done, Who.ANYONE, enrolling.enrol),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/enrolments", None, en.CellEnrolments, Who.FOLLOWER, enrolments.list_enrolments),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/cards", None, en.EnrolmentCards, Who.ASSIGNED_STEPPED_UP, enrolments.print_cards, rate=HEAVY_RATE),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/cards", None, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, enrolments.revoke_cards),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", en.InviteBody, en.EnrolmentCards, Who.ASSIGNED_STEPPED_UP, enrolments.invite),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", None, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, enrolments.revoke_invitation),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/contact", en.VerifiedContactBody, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, contacts.set_contact),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/link", None, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, enrolments.send_link, rate=HEAVY_RATE),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/check", None, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, enrolments.check_device),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/revoke", en.RevokeDeviceBody, en.CellEnrolments, Who.ASSIGNED_STEPPED_UP, enrolments.revoke_device),
    # dispatches
    Route("GET", "/api/officer/tasks", None, d.DeskTasks, Who.OFFICER, sending.list_tasks),
    Route("GET", "/api/officer/cells", None, d.Addressees, Who.OFFICER, sending.list_cells),
    Route("POST", "/api/officer/dispatches", d.SendBody, Done, Who.OFFICER, sending.send, max_body=1024 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/officer/previews", None, previews.Preview, Who.OFFICER, sending.preview_enclosure, max_body=sending.MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("POST", "/api/officer/enclosures", None, d.Enclosure, Who.OFFICER, sending.upload_enclosure, max_body=sending.MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches", None, d.Threads, Who.FOLLOWER, sending.list_of_cell),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches/{dispatch_id}.{form}", None, None, Who.FOLLOWER, dispatches.download, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/dispatches", None, d.Threads, Who.READER, sending.list_of_session),
    Route("POST", "/api/officer/sessions/{session_id}/dispatches", d.RemarkBody, d.Threads, Who.READER_IN_BODY, sending.send_remark, rate=HEAVY_RATE),
    Route("GET", "/api/officer/register", None, RegisterCells, Who.OFFICER, register.list_cells),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/register", None, CellRegister, Who.FOLLOWER, register.show_cell),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/permits/{dispatch_id}/revocation", RevocationBody, CellRegister, Who.ASSIGNED_STEPPED_UP, register.revoke_permit),
    Route("GET", "/api/peer/offices", None, OfficesHeld, Who.PEER, offices.list_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/offices", CellOffices, Done, Who.PEER, offices.receive_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/tree", TreeQuestion, TreeAnswer, Who.PEER_BELOW, compare_tree, max_body=MAX_CLAIM_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/register", None, RostersHeld, Who.PEER, rosters.list_rosters, rate=PEER_RATE),
    Route("GET", "/api/peer/register/{cell_id}/departures", None, ar.Departures, Who.PEER, rosters.list_departures, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations", ar.MonthsRevocations, ar.MonthsRevocations, Who.PEER_BELOW, revocations.exchange_revocations, max_body=ar.MAX_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations/digests", ar.RevocationDigests, ar.RevocationDigests, Who.PEER_BELOW, revocations.compare_revocations, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/register", RosterBody, RosterHeld, Who.PEER, rosters.receive_roster, max_body=MAX_ROSTER_BYTES, rate=PEER_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/signing-question", d.RemarkBody, d.SigningQuestion, Who.READER_IN_BODY, sending.ask_signature, rate=HEAVY_RATE),
    Route("POST", "/api/peer/dispatches", d.DispatchesHere, d.DispatchesThere, Who.PEER_BELOW, dispatches.compare_dispatches, max_body=3 * 1024 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/dispatches/{dispatch_id}.{form}", None, None, Who.PEER_BELOW, dispatches.download, rate=PEER_RATE),
    Route("POST", "/api/peer/replies", d.Envelope, Done, Who.PEER_BELOW, dispatches.receive_reply, rate=PEER_RATE),
    Route("POST", "/api/peer/petitions", d.Envelope, Done, Who.LOWER_COMMITTEE, receive_petition, max_body=256 * 1024, rate=PEER_RATE),
    Route("GET", "/api/officer/exchange", None, Exchange, Who.OFFICER, exchange.show_exchange),
    Route("POST", "/api/officer/sessions/{session_id}/referrals", ReferralBody, Done, Who.READER, exchange.refer_petition),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/pass", ReferralBody, Done, Who.BODY_OFFICER, exchange.pass_referral),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/answer", ReferralAnswerBody, Done, Who.BODY_OFFICER, exchange.answer_referral),
    Route("GET", "/api/officer/bodies/{body_id}/received/{dispatch_id}.{form}", None, None, Who.BODY_OFFICER, exchange.download_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/received/{dispatch_id}/forward", None, Done, Who.BODY_OFFICER, exchange.forward_received, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/dispatches", None, d.Threads, Who.CELL_LEADER, dispatch_api.list_dispatches),
    Route("GET", "/api/cells/{cell_id}/dispatches/{dispatch_id}.{form}", None, None, Who.CELL_LEADER, dispatches.download, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/dispatches/{dispatch_id}/answer", d.DispatchAnswerBody, d.Threads, Who.CELL_LEADER, dispatch_api.answer_finding, rate=HEAVY_RATE),
    Route("POST", "/api/officer/visits", visits.VisitBody, visits.VisitLink, Who.OFFICER, visits.announce_visit, rate=HEAVY_RATE),
    Route("POST", "/api/guest", visits.GuestBody, visits.GuestScreen, Who.ANYONE, visits.attend),
    Route("POST", "/api/guest/paper/text", visits.GuestPaperBody, PaperText, Who.ANYONE, visits.show_text),
    Route("POST", "/api/guest/paper/page", visits.GuestPaperBody, visits.GuestPage, Who.ANYONE, visits.show_page),
    # oversight and search
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures", None, History, Who.CELL_OVERSEER, desk.show_cell),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures.{form}", None, None, Who.CELL_OVERSEER, desk.export_cell, rate=HEAVY_RATE),
    Route("GET", "/api/officer/calendars", None, Calendars, Who.OFFICER, followup.list_calendars, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures", None, History, Who.OFFICER, desk.show_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures.{form}", None, None, Who.OFFICER, desk.export_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/figures", None, History, Who.READER, desk.show_session),
    Route("GET", "/api/officer/own-bodies", None, mm.OwnBodies, Who.OFFICER, monthly.list_own_bodies),
    Route("GET", "/api/officer/due-summaries", None, mm.DueSummaries, Who.OFFICER, monthly.list_due),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}", None, mm.BodyMonth, Who.BODY_OVERSEER, monthly.show_month, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/earlier", None, mm.EarlierMonths, Who.BODY_OVERSEER, monthly.show_earlier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/figures/{figure}", None, mm.ShownCells, Who.BODY_OVERSEER, monthly.show_cells, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft", None, mm.SummaryDraft, Who.BODY_OFFICER, monthly.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/officer/bodies/{body_id}/months/{month}/draft", mm.SummaryEdit, mm.SummaryDraft, Who.BODY_OFFICER, monthly.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft/{sha256}.{form}", None, None, Who.BODY_OFFICER, monthly.read_draft, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signature", mm.SummarySignature, Done, Who.BODY_OFFICER_STEPPED_UP, monthly.sign_here, rate=PREVIEW_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signed/{sha256}", None, Done, Who.BODY_OFFICER_STEPPED_UP, monthly.take_signed, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/summaries/{summary_id}.{form}", None, None, Who.BODY_OVERSEER, monthly.read_summary, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/topics", None, mm.PetitionTopics, Who.READER, monthly.list_topics),
    Route("POST", "/api/officer/sessions/{session_id}/topics", mm.TopicChoice, mm.PetitionTopics, Who.READER_IN_BODY, monthly.choose_topic),
    Route("GET", "/api/peer/summaries", None, SummariesHeld, Who.LOWER_COMMITTEE, summary_inbox.list_held, rate=PEER_RATE),
    Route("POST", "/api/peer/summaries", None, SummaryReceipt, Who.LOWER_COMMITTEE, summary_inbox.receive_summary, max_body=summary_inbox.MAX_SUMMARY_BYTES, rate=HEAVY_RATE),
    Route("POST", "/api/search", SearchBody, SearchHits, Who.SIGNED_IN, desk.search, rate=HEAVY_RATE),
    Route("GET", "/api/admin/searches", None, ReadingRecord, Who.ADMINISTRATOR, access_alerts.list_searches, rate=HEAVY_RATE),
    # members confirm a session to the committee; a link's token or a device's signature is in the body
    Route("GET", "/api/confirmations/challenge", None, cf.DeviceChallenge, Who.ANYONE, confirming.show_challenge),
    Route("POST", "/api/confirmations/open", cf.ConfirmationToken, cf.LinkedStatement, Who.ANYONE, confirming.open_link),
    Route("POST", "/api/confirmations/own", cf.OwnStatementsBody, cf.OwnStatements, Who.ANYONE, confirming.list_own),
    Route("POST", "/api/confirmations/by-link", cf.LinkAnswerBody, Done, Who.ANYONE, confirming.answer_by_link),
    Route("POST", "/api/confirmations/by-device", cf.DeviceAnswerBody, Done, Who.ANYONE, confirming.answer_on_device),
    Route("GET", "/api/officer/sessions/{session_id}/witnesses", None, cf.Witnesses, Who.READER, witnesses.list_witnesses),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/reminder", None, cf.Witnesses, Who.READER, witnesses.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/call", cf.CallAnswerBody, cf.Witnesses, Who.READER, witnesses.enter_answer),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/outcome", cf.SettleDisputeBody, cf.Witnesses, Who.READER, witnesses.settle_dispute),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/release", cf.ReleaseDisputeBody, cf.Witnesses, Who.READER, witnesses.release_dispute, rate=HEAVY_RATE),
    # officers
    Route("GET", "/api/officer/board", None, f.CellBoard, Who.OFFICER, portal.show_board),
    Route("WS", "/api/officer/live", None, None, Who.OFFICER, portal.board_socket),
    Route("GET", "/api/officer/sessions/{session_id}", None, f.Dossier, Who.READER, portal.show_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/documents/{name}", None, None, Who.READER, portal.read_document, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/tally-sheets", None, tally_sheets.TallySheets, Who.READER, tally_sheets.list_sheets, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/versions/{version}/{name}", None, None, Who.READER, portal.read_version, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/review", f.ReviewBody, f.Dossier, Who.READER_IN_BODY, portal.review),
    Route("GET", "/api/officer/sessions/{session_id}/verdict", None, r.Verdict, Who.READER, portal.show_verdict, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/verdict", None, r.Verdict, Who.READER, portal.continue_verification, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording", None, r.HandedRecording, Who.READER_STEPPED_UP, portal.show_recording, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording/{file}", None, None, Who.READER_WATCHING, portal.read_recording_file, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/export", None, None, Who.READER, portal.export_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/copy", None, f.RecordingCopy, Who.READER, portal.show_replica_status, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/copy", None, f.RecordingCopy, Who.READER, portal.request_full_recording, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/purpose", n.PurposeBody, Done, Who.READER, assignments.state_purpose),
    Route("GET", "/api/officer/grants", None, n.Grants, Who.OFFICER, assignments.list_grants),
    Route("POST", "/api/officer/grants", n.AskBody, n.Grants, Who.OFFICER, assignments.request_grant),
    Route("POST", "/api/grants/{grant_id}/decision", n.DecisionBody, n.Grants, Who.GRANTER_STEPPED_UP, assignments.decide_grant),
    Route("POST", "/api/grants/{grant_id}/end", None, n.Grants, Who.GRANTER_STEPPED_UP, assignments.revoke_grant),
    Route("GET", "/api/admin/grants", None, n.Grants, Who.ANY_ADMINISTRATOR, assignments.list_grants),
    Route("GET", "/api/admin/followers", None, n.Followers, Who.ANY_ADMINISTRATOR, assignments.list_followers),
    Route("PUT", "/api/admin/followers", n.FollowersBody, n.Followers, Who.ANY_ADMINISTRATOR_STEPPED_UP, assignments.assign_followers),
    Route("GET", "/api/admin/readings", None, UnusualReadings, Who.ADMINISTRATOR, access_alerts.list_unusual_access, rate=HEAVY_RATE),
    # a member's home, tasks and record
    Route("GET", "/api/me/home", None, home.MemberHome, Who.SIGNED_IN, home.show_home),
    Route("GET", "/api/me/tasks", None, task_models.MyTasks, Who.SIGNED_IN, tasks.list_my_tasks),
    Route("POST", "/api/cells/{cell_id}/task-reports", task_models.TaskReportBody, Done, Who.CELL_MEMBER, tasks.report_progress),
    Route("GET", "/api/cells/{cell_id}/tasks", None, task_models.CellTasks, Who.CELL_LEADER, tasks.list_cell_tasks),
    Route("GET", "/api/sessions/{session_id}/task-reports", None, task_models.ReviewedTasks, Who.PARTICIPANT, tasks.list_reviewed_tasks),
    Route("GET", "/api/me/record", None, record_models.OwnRecords, Who.SIGNED_IN, record.show_own_records),
    Route("POST", "/api/me/record/requests", record_models.RecordRequestBody, Done, Who.SIGNED_IN, record.request_correction),
    Route("GET", "/api/members/{member_id}/record", None, record_models.MemberRecord, Who.LEADER_OF_MEMBER, record.show_record),
    Route("POST", "/api/members/{member_id}/record/entries", record_models.RecordEntryBody, Done, Who.LEADER_OF_MEMBER, record.add_entry),
    Route("DELETE", "/api/members/{member_id}/record/entries/{entry_id}", None, Done, Who.LEADER_OF_MEMBER, record.withdraw_entry),
    Route("POST", "/api/members/{member_id}/record/requests/{request_id}/answer", record_models.RecordAnswerBody, Done, Who.LEADER_OF_MEMBER, record.answer_request),
    # the roster over the years
    Route("GET", "/api/cells/{cell_id}/roster-changes", None, roster_models.RosterChanges, Who.CELL_LEADER, roster_changes.list_changes),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/confirm", roster_models.ConfirmChangeBody, Done, Who.CELL_LEADER, roster_changes.confirm_change),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/dismiss", roster_models.DismissChangeBody, Done, Who.CELL_LEADER, roster_changes.dismiss_change),
    Route("GET", "/api/cells/{cell_id}/handover", None, roster_models.SecretaryHandover, Who.CELL_LEADER, handover.show_handover),
    Route("POST", "/api/cells/{cell_id}/handover", roster_models.SuccessorBody, Done, Who.CELL_LEADER, handover.hand_over),
    Route("DELETE", "/api/cells/{cell_id}/handover", None, Done, Who.CELL_LEADER, handover.withdraw_handover),
    Route("GET", "/api/cells/{cell_id}/groups", None, roster_models.PartyGroups, Who.CELL_LEADER, party_groups.list_groups),
    Route("POST", "/api/cells/{cell_id}/groups", roster_models.PartyGroupBody, roster_models.PartyGroups, Who.CELL_LEADER, party_groups.save_group),
    Route("PUT", "/api/cells/{cell_id}/groups/{group_id}", roster_models.PartyGroupBody, roster_models.PartyGroups, Who.CELL_LEADER, party_groups.save_group),
    Route("DELETE", "/api/cells/{cell_id}/groups/{group_id}", None, roster_models.PartyGroups, Who.CELL_LEADER, party_groups.delete_group),
    # the signed documents of all sessions
    Route("GET", "/api/me/documents", None, library.SignedDocuments, Who.SIGNED_IN, library.list_signed),
    # the yearly review
    Route("GET", "/api/cells/{cell_id}/self-assessment", None, yr.MyReview, Who.CELL_MEMBER, own_review.show_own),
    Route("PUT", "/api/cells/{cell_id}/self-assessment", yr.AssessmentBody, yr.MyReview, Who.CELL_MEMBER, own_review.save_own, max_body=yr.MAX_BODY),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}", None, yr.YearReview, Who.CELL_LEADER, review.show_review),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}", yr.ReviewDeadlineBody, yr.YearReview, Who.CELL_LEADER, review.set_deadline),
    Route("POST", "/api/cells/{cell_id}/reviews/{year}/papers", yr.PaperReceivedBody, yr.YearReview, Who.CELL_LEADER, review.note_paper),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/assessments/{member_id}", None, yr.HandedAssessment, Who.CELL_LEADER, review.read_assessment),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/summary", None, yr.YearSummary, Who.CELL_LEADER, review.show_summary, rate=HEAVY_RATE),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}/summary", yr.YearSummaryBody, yr.YearSummary, Who.CELL_LEADER, review.save_summary, max_body=yr.MAX_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/files/{form}", None, None, Who.CELL_LEADER, review.download_summary, rate=HEAVY_RATE),
    # the rehearsal
    Route("GET", "/api/cells/{cell_id}/rehearsal", None, LatestRehearsal, Who.CELL_MEMBER, rehearsal.show_rehearsal),
    Route("POST", "/api/cells/{cell_id}/rehearsal", None, LatestRehearsal, Who.CELL_LEADER, rehearsal.start_rehearsal, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/rehearsal/end", None, LatestRehearsal, Who.CELL_LEADER, rehearsal.end_rehearsal),
    # the installed app
    Route("GET", "/api/me/app", None, app_models.AppOffer, Who.SIGNED_IN, installed_app.show_offer),
    Route("POST", "/api/me/app", app_models.AppChoiceBody, Done, Who.SIGNED_IN, installed_app.choose),
    Route("GET", "/api/me/offline", None, app_models.OfflineSummonses, Who.SIGNED_IN, installed_app.list_offline),
    Route("POST", "/api/app/check", app_models.AppDeviceBody, app_models.AppDeviceState, Who.ANYONE, installed_app.check_device),
    # operations
    Route("GET", "/healthz", None, None, Who.ANYONE, ops.healthz),
    Route("GET", "/readyz", None, None, Who.ANYONE, ops.readyz),
    Route("GET", "/api/admin/alarms", None, o.Alarms, Who.ADMINISTRATOR, ops.list_alarms),
    Route("GET", "/api/admin/jobs", None, o.BackgroundJobs, Who.ADMINISTRATOR, ops.list_jobs),
    Route("GET", "/metrics", None, None, Who.METRICS, ops.metrics),
    Route("GET", "/api/openapi.json", None, None, Who.ANYONE, openapi),
]
