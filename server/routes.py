"""The route table: every HTTP and WebSocket route, and who may call it."""

import json
from functools import lru_cache
from itertools import starmap

from starlette.responses import Response

from server import replicas
from server.accounts.access import assignments
from server.accounts.bodies import api as bodies
from server.accounts.bodies import reorganising
from server.accounts.bodies import staff_api as staff
from server.accounts.identity import api as identity
from server.accounts.identity import own_factors, passkeys, recovery
from server.accounts.identity import single_sign_on as sso
from server.accounts.people import api as people
from server.accounts.people import approvals, rules_api
from server.accounts.people.lists.organisation import MAX_FILE as MAX_LIST_BYTES
from server.archive import api as archive
from server.archive import destruction_records
from server.base.threads import in_thread_pool
from server.demo import api as demo
from server.documents.issuing import api as issuing
from server.documents.signatures.messages import MAX_SIGNED_BYTES
from server.federation.cell import dispatch_api
from server.federation.committee import (
    access_heads,
    chunks,
    dispatches,
    holdings,
    offices,
    restores,
    unmatched_cells,
)
from server.federation.committee import api as api_module
from server.federation.committee import register as rosters
from server.federation.committee.reviews import list_reviews
from server.federation.committee.tree import compare_tree
from server.federation.peers import api as peers_api
from server.federation.peers import reporting
from server.federation.protocol import revocations as ar
from server.federation.protocol.chunked_upload import CHUNK_BYTES
from server.federation.protocol.register import MAX_ROSTER_BYTES
from server.federation.protocol.tree import MAX_CLAIM_BYTES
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
from server.http.routing import Route, StepUp, Who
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
from server.meeting.convening.attachments import preview_attachment
from server.meeting.convening.page_images import MAX_PDF
from server.meeting.convening.resolution import api as drafts
from server.meeting.convening.resolution import models as draft_models
from server.meeting.convening.resolution import sources as draft_sources
from server.meeting.followup import api as followup
from server.meeting.live import api as session
from server.meeting.live import ballots, projector
from server.notebook import home, library
from server.notebook.app import api as installed_app
from server.notebook.checklist import absences, preparing
from server.notebook.checklist import api as month
from server.notebook.dues import api as dues
from server.notebook.notices import cell_api as cell_notices
from server.notebook.notices import committee_api as committee_notices
from server.notebook.notices import own_api as own_notices
from server.notebook.notices.models import MAX_REPORT_BYTES as MAX_READERS_BYTES
from server.notebook.opinions import cell_api as cell_opinions
from server.notebook.opinions import member_api as writing
from server.notebook.opinions import officer_api as committee_opinions
from server.notebook.record import api as record
from server.notebook.rehearsal import api as rehearsal
from server.notebook.review import leader_api as review
from server.notebook.review import member_api as own_review
from server.notebook.review import models as yr
from server.notebook.roster import changes as roster_changes
from server.notebook.roster import groups as party_groups
from server.notebook.roster import handover
from server.notebook.score import api as score
from server.notebook.tasks import api as tasks
from server.ops import api as ops
from server.ops.fleet import api as fleet
from server.ops.onboarding import api as onboarding
from server.ops.recovery import revocations
from server.oversight.confirmations import contacts
from server.oversight.confirmations import member_api as confirming
from server.oversight.confirmations import officer_api as witnesses
from server.oversight.desk import access_alerts
from server.oversight.desk import api as desk
from server.oversight.dispatches import sending, visits
from server.oversight.enrolment import member_api as enrolling
from server.oversight.enrolment import officer_api as enrolments
from server.oversight.exchange import api as exchange
from server.oversight.exchange.sync import receive_petition
from server.oversight.exports import api as reports
from server.oversight.monthly_summaries import api as monthly
from server.oversight.monthly_summaries import receiving as summary_inbox
from server.oversight.portal import api as portal
from server.oversight.portal import attachments, documents, leaders_api, resolutions, tally_sheets
from server.oversight.register import api as register
from server.recordings import access_api
from server.recordings import api as recordings
from server.recordings.committee import lost_recordings
from server.recordings.films import api as films
from server.recordings.retention import api as retention
from server.recordings.storage.committee_copies import MAX_FILE_BYTES
from server.recordings.supplement.api import receive_late_piece, show_late_speech
from server.recordings.supplement.committee import MAX_SUPPLEMENT_BYTES, receive_supplement
from server.recordings.supplement.models import MAX_PIECE_BODY
from server.recordings.transcription import api as transcription
from server.recordings.transcription import captions, recogniser_api
from server.recordings.transcription.receive import MAX_TRANSCRIPT_BYTES, receive_transcript
from server.recordings.transcription.search import search_speech
from server.secret_ballots import protocol as secret_ballots_protocol
from server.secret_ballots.cell import api as boxes
from server.secret_ballots.committee import api as committee_api
from server.secret_ballots.committee import status
from server.session.law.case import Law
from server.session.law.commands import LAWS


def command_route(name: str, law: Law) -> Route:
    """Returns the route of a session command. The law checks the caller's role in the session."""
    return Route(
        "POST",
        f"/api/sessions/{{session_id}}/commands/{name}",
        Who.PARTICIPANT,
        session.command_handler(name),
        body=law.carries,
        role=law.role.value,
        max_body=law.most_bytes,
        rate=BALLOT_RATE if law.vital else COMMAND_RATE,
        rehearsed=True,
    )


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
    Route("GET", "/api/installation", Who.ANYONE, identity.installation),
    Route("GET", "/api/demo/people", Who.ANYONE, demo.demo_people),
    Route("POST", "/api/demo/sign-in", Who.ANYONE, demo.sign_in_as),
    Route("POST", "/api/demo/tour", Who.ANYONE, demo.request_tour),
    Route("GET", "/api/demo/tour", Who.ANYONE, demo.show_tour),
    Route("POST", "/api/sign-in/password", Who.ANYONE, identity.give_password),
    Route("POST", "/api/sign-in/factor", Who.PASSWORD_GIVEN, identity.give_factor),
    Route("POST", "/api/sign-in/totp", Who.PASSWORD_GIVEN, identity.begin_totp),
    Route("POST", "/api/sign-in/totp/confirm", Who.PASSWORD_GIVEN, identity.confirm_totp),
    Route("POST", "/api/sign-in/passkey/question", Who.PASSWORD_GIVEN, passkeys.authentication_options),
    Route("POST", "/api/sign-in/passkey", Who.PASSWORD_GIVEN, passkeys.sign_in),
    Route("POST", "/api/sign-in/new-passkey/question", Who.PASSWORD_GIVEN, passkeys.registration_options),
    Route("POST", "/api/sign-in/new-passkey", Who.PASSWORD_GIVEN, passkeys.register_passkey),
    Route("POST", "/api/sign-in/sso", Who.ANYONE, sso.begin_sign_in),
    Route("POST", "/api/sign-in/sso/callback", Who.ANYONE, sso.finish_sign_in),
    Route("POST", "/api/sign-out", Who.PASSWORD_GIVEN, identity.sign_out),
    Route("GET", "/api/me", Who.SIGNED_IN, identity.me),
    Route("GET", "/api/me/approvals", Who.SIGNED_IN, approvals.list_approvals),
    Route("POST", "/api/me/approvals/{approval_id}", Who.SIGNED_IN, approvals.decide),
    Route("POST", "/api/me/factor", Who.SIGNED_IN, identity.prove_factor),
    Route("POST", "/api/me/passkey", Who.SIGNED_IN, passkeys.prove),
    Route("GET", "/api/me/factors", Who.SIGNED_IN, own_factors.list_factors),
    Route("PUT", "/api/me/factors/{factor_id}", Who.SIGNED_IN, own_factors.rename_factor),
    Route("DELETE", "/api/me/factors/{factor_id}", Who.SIGNED_IN, own_factors.remove_factor),
    Route("GET", "/api/me/sso", Who.SIGNED_IN, sso.show_link),
    Route("POST", "/api/me/sso", Who.SIGNED_IN, sso.begin_link),
    Route("POST", "/api/me/sso/callback", Who.SIGNED_IN, sso.finish_link),
    Route("DELETE", "/api/me/sso", Who.SIGNED_IN, sso.remove_link),
    Route("POST", "/api/me/password", Who.SIGNED_IN, identity.change_password),
    Route("GET", "/api/me/sign-ins", Who.SIGNED_IN, identity.list_sign_ins),
    Route("DELETE", "/api/me/sign-ins/{sign_in_id}", Who.SIGNED_IN, identity.revoke_sign_in),
    Route("POST", "/api/one-time-link", Who.ANYONE, recovery.use_one_time_link),
    Route("POST", "/api/members/{member_id}/invitation", Who.INVITER_OF_MEMBER, recovery.invite),
    Route("POST", "/api/members/{member_id}/card", Who.SECRETARY_OF_MEMBER, recovery.issue_card),
    Route("POST", "/api/members/{member_id}/reset", Who.SECRETARY_OF_MEMBER, recovery.request_reset),
    Route("GET", "/api/admin/resets", Who.ANY_ADMINISTRATOR, recovery.list_resets),
    Route("POST", "/api/admin/resets/{reset_id}/approve", Who.ANY_ADMINISTRATOR, recovery.approve_reset, StepUp.RECENT),
    # people
    Route("GET", "/api/cells", Who.SIGNED_IN, people.list_cells),
    Route("POST", "/api/cells", Who.ANY_ADMINISTRATOR, people.create_cell),
    Route("PUT", "/api/cells/{cell_id}", Who.ADMINISTRATOR_OF_CELL, people.change_cell),
    Route("DELETE", "/api/cells/{cell_id}", Who.ADMINISTRATOR_OF_CELL, people.delete_cell),
    Route("GET", "/api/cells/{cell_id}/members", Who.CELL_KEEPER, people.list_members),
    Route("POST", "/api/cells/{cell_id}/members", Who.CELL_KEEPER, people.create_member),
    Route("POST", "/api/cells/{cell_id}/members/effects", Who.CELL_KEEPER, member_effects.preview_effects),
    Route("PUT", "/api/members/{member_id}", Who.KEEPER_OF_MEMBER, people.change_member),
    Route("POST", "/api/members/{member_id}/account-request", Who.KEEPER_OF_MEMBER, people.request_account),
    Route("DELETE", "/api/members/{member_id}", Who.KEEPER_OF_MEMBER, people.delete_member),
    Route("PUT", "/api/members/{member_id}/roles", Who.ADMINISTRATOR_OF_MEMBER, people.change_roles, StepUp.RECENT),
    Route("POST", "/api/cells/{cell_id}/members/csv/preview", Who.CELL_KEEPER, people.preview_csv, max_body=8 * 1024 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/cells/{cell_id}/members/csv", Who.CELL_KEEPER, people.import_csv, max_body=8 * 1024 * 1024, rate=IMPORT_RATE),
    Route("GET", "/api/cells/{cell_id}/authorisations", Who.CELL_LEADER, people.list_authorisations),
    Route("POST", "/api/cells/{cell_id}/authorisations", Who.CELL_LEADER, people.create_authorisation),
    Route("GET", "/api/cells/{cell_id}/eligibility", Who.CELL_LEADER, people.show_eligibility),
    Route("GET", "/api/rules", Who.SIGNED_IN, rules_api.show_own_rules),
    Route("POST", "/api/admin/rulings", Who.ADMINISTRATOR, rules_api.rule_on, StepUp.RECENT),
    Route("POST", "/api/admin/rulings/{ruling_id}/withdraw", Who.ADMINISTRATOR, rules_api.withdraw_ruling, StepUp.RECENT),
    Route("GET", "/api/admin/bodies/{body_id}/rules", Who.ADMINISTRATOR_OF_BODY, rules_api.show_rules),
    Route("POST", "/api/admin/bodies/{body_id}/rulings", Who.ADMINISTRATOR_OF_BODY, rules_api.rule_on, StepUp.RECENT),
    Route("POST", "/api/admin/bodies/{body_id}/rulings/{ruling_id}/withdraw", Who.ADMINISTRATOR_OF_BODY, rules_api.withdraw_ruling, StepUp.RECENT),
    Route("GET", "/api/admin/unmatched-bodies", Who.ANY_ADMINISTRATOR, unmatched_cells.list_unmatched),
    Route("GET", "/api/admin/list", Who.ANY_ADMINISTRATOR, onboarding.show_list),
    Route("POST", "/api/admin/list", Who.ANY_ADMINISTRATOR, onboarding.upload_list, max_body=MAX_LIST_BYTES + 64 * 1024, rate=PREVIEW_RATE),
    Route("POST", "/api/admin/list/import", Who.ANY_ADMINISTRATOR, onboarding.confirm_list, StepUp.RECENT),
    Route("GET", "/api/admin/list/findings", Who.ANY_ADMINISTRATOR, onboarding.download_findings, rate=HEAVY_RATE),
    Route("GET", "/api/admin/list/template", Who.ANY_ADMINISTRATOR, onboarding.download_template, rate=HEAVY_RATE),
    Route("GET", "/api/admin/bodies/{body_id}/invitations", Who.ADMINISTRATOR_OF_BODY, onboarding.show_invitations, rate=HEAVY_RATE),
    Route("POST", "/api/admin/bodies/{body_id}/invitations", Who.ADMINISTRATOR_OF_BODY, onboarding.invite, StepUp.RECENT),
    Route("GET", "/api/admin/bodies/{body_id}/absent", Who.ADMINISTRATOR_OF_BODY, onboarding.download_absent, rate=IMPORT_RATE),
    Route("GET", "/api/admin/invitation-cards", Who.ANY_ADMINISTRATOR, onboarding.download_cards, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("GET", "/api/admin/audit", Who.ADMINISTRATOR, people.show_audit),
    # the tree of bodies, and their staff
    Route("GET", "/api/admin/bodies", Who.ANY_ADMINISTRATOR, bodies.list_bodies),
    Route("GET", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, bodies.show_body),
    Route("PUT", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, bodies.rename_body),
    Route("DELETE", "/api/admin/bodies/{body_id}", Who.ADMINISTRATOR_OF_BODY, bodies.delete_body),
    Route("POST", "/api/admin/bodies/{body_id}/bodies", Who.ADMINISTRATOR_OF_BODY, bodies.create_body),
    Route("POST", "/api/admin/bodies/{body_id}/cells", Who.ADMINISTRATOR_OF_BODY, bodies.reorganise, StepUp.RECENT, body=reorganising.MoveCells, max_body=reorganising.MAX_BYTES),
    Route("POST", "/api/admin/bodies/{body_id}/move", Who.ADMINISTRATOR_OF_BODY, bodies.reorganise, StepUp.RECENT, body=reorganising.MoveBody),
    Route("POST", "/api/admin/bodies/{body_id}/merge", Who.ADMINISTRATOR_OF_BODY, bodies.reorganise, StepUp.RECENT, body=reorganising.MergeBody),
    Route("POST", "/api/admin/bodies/{body_id}/split", Who.ADMINISTRATOR_OF_BODY, bodies.reorganise, StepUp.RECENT, body=reorganising.SplitBody, max_body=reorganising.MAX_BYTES),
    Route("POST", "/api/admin/bodies/{body_id}/end", Who.ADMINISTRATOR_OF_BODY, bodies.reorganise, StepUp.RECENT, body=reorganising.EndBody),
    Route("GET", "/api/admin/staff", Who.ANY_ADMINISTRATOR, staff.list_staff),
    Route("POST", "/api/admin/bodies/{body_id}/staff", Who.ADMINISTRATOR_OF_BODY, staff.add_staff, StepUp.RECENT),
    Route("PUT", "/api/admin/staff/{account_id}", Who.ADMINISTRATOR_OF_STAFF, staff.change_person, StepUp.RECENT),
    Route("DELETE", "/api/admin/staff/{account_id}/roles/{role_id}", Who.ADMINISTRATOR_OF_STAFF, staff.end_role, StepUp.RECENT),
    Route("POST", "/api/admin/staff/{account_id}/invitation", Who.ADMINISTRATOR_OF_STAFF, staff.invite, StepUp.RECENT),
    Route("POST", "/api/admin/staff/{account_id}/reset", Who.ADMINISTRATOR_OF_STAFF, staff.request_reset, StepUp.RECENT),
    # convening
    Route("GET", "/api/sessions", Who.SIGNED_IN, convening.list_sessions),
    Route("GET", "/api/cells/{cell_id}/calendar", Who.CELL_LEADER, followup.show_calendar),
    Route("POST", "/api/cells/{cell_id}/sessions", Who.CELL_LEADER, convening.create_session),
    Route("GET", "/api/sessions/{session_id}", Who.PARTICIPANT, convening.show_session),
    Route("PUT", "/api/sessions/{session_id}", Who.SESSION_LEADER, convening.change_session),
    Route("DELETE", "/api/sessions/{session_id}", Who.SESSION_LEADER, convening.delete_draft),
    Route("POST", "/api/sessions/{session_id}/documents", Who.SESSION_LEADER, convening.upload_document, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/previews", Who.SESSION_LEADER, preview_attachment, max_body=MAX_PDF + 256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/previews/{preview_id}/pages/{page}", Who.SIGNED_IN, previews.show_page),
    Route("GET", "/api/previews/{preview_id}/text", Who.SIGNED_IN, previews.show_text, rate=HEAVY_RATE),
    Route("DELETE", "/api/previews/{preview_id}", Who.SIGNED_IN, previews.discard),
    Route("DELETE", "/api/sessions/{session_id}/documents/{document_id}", Who.SESSION_LEADER, convening.delete_document),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/pages/{page}", Who.PARTICIPANT, convening.show_page),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/text", Who.PARTICIPANT, reading.show_text),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech", Who.PARTICIPANT, reading_aloud.list_passages),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/speech/{number}", Who.PARTICIPANT, reading_aloud.passage_sound),
    Route("GET", "/api/sessions/{session_id}/documents/{document_id}/file", Who.PARTICIPANT, convening.download_document),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/read", Who.PARTICIPANT, convening.mark_read),
    Route("POST", "/api/sessions/{session_id}/convene", Who.SESSION_LEADER, convening.convene),
    Route("POST", "/api/sessions/{session_id}/resend", Who.SESSION_LEADER, resend.resend),
    Route("POST", "/api/sessions/{session_id}/reschedule", Who.SESSION_LEADER, changes.reschedule),
    Route("POST", "/api/sessions/{session_id}/amend", Who.SESSION_LEADER, changes.amend),
    Route("POST", "/api/sessions/{session_id}/cancel", Who.SESSION_LEADER, changes.cancel),
    Route("POST", "/api/sessions/{session_id}/copy", Who.SESSION_LEADER, copying.copy_session, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/documents/{document_id}/withdraw", Who.SESSION_LEADER, changes.withdraw_document),
    Route("POST", "/api/sessions/{session_id}/reply", Who.PARTICIPANT, convening.reply),
    # the secretary's month
    Route("GET", "/api/cells/{cell_id}/month", Who.CELL_LEADER, month.show_month),
    Route("POST", "/api/cells/{cell_id}/month/prepare", Who.CELL_LEADER, preparing.prepare_month),
    Route("GET", "/api/sessions/{session_id}/absences", Who.SESSION_LEADER, absences.show_absences),
    Route("POST", "/api/sessions/{session_id}/absences/answer", Who.SESSION_LEADER, absences.answer_absences),
    Route("POST", "/api/sessions/{session_id}/absences/enter", Who.SESSION_LEADER, absences.enter_reply),
    Route("POST", "/api/sessions/{session_id}/remind", Who.SESSION_LEADER, absences.remind),
    # draft resolutions before the opening
    Route("GET", "/api/sessions/{session_id}/drafts", Who.PARTICIPANT, drafts.list_drafts),
    Route("PUT", "/api/sessions/{session_id}/drafts", Who.SESSION_LEADER, drafts.save_draft, max_body=draft_models.MAX_BODY),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}", Who.SESSION_LEADER, drafts.withdraw_draft),
    Route("PUT", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", Who.PARTICIPANT, drafts.put_comment),
    Route("DELETE", "/api/sessions/{session_id}/drafts/{item_id}/comments/{part_id}", Who.PARTICIPANT, drafts.withdraw_comment),
    Route("GET", "/api/sessions/{session_id}/draft-sources", Who.SESSION_LEADER, draft_sources.list_sources),
    Route("POST", "/api/sessions/{session_id}/draft-import/text", Who.SESSION_LEADER, draft_sources.import_text, max_body=draft_models.MAX_BODY, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/draft-import/file", Who.SESSION_LEADER, draft_sources.import_file, max_body=draft_models.MAX_FILE, rate=HEAVY_RATE),
    # session
    Route("GET", "/api/sessions/{session_id}/view", Who.PARTICIPANT, session.show_view, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/live", Who.PARTICIPANT, session.live, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/chain", Who.PARTICIPANT, session.show_chain, rate=HEAVY_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/resolutions/{item_id}/versions/{version}", Who.PARTICIPANT, session.show_draft_version, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/device-keys", Who.PARTICIPANT, session.certify_device, rate=COMMAND_RATE, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/media-token", Who.PARTICIPANT, session.media_token, rehearsed=True),
    Route("POST", "/api/sessions/{session_id}/room-pairing", Who.PARTICIPANT, session.pair_room),
    Route("GET", "/api/sessions/{session_id}/room-devices", Who.PARTICIPANT, session.list_rooms),
    Route("DELETE", "/api/sessions/{session_id}/room-devices/{device_id}", Who.PARTICIPANT, session.end_room),
    Route("POST", "/api/sessions/{session_id}/reminders", Who.PARTICIPANT, session.remind, rate=COMMAND_RATE, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/matters", Who.PARTICIPANT, ballots.list_matters, rehearsed=True),
    Route("GET", "/api/sessions/{session_id}/tally-sheets/{file}", Who.PARTICIPANT, ballots.show_sheet),
    Route("POST", "/api/decision-kind", Who.SIGNED_IN, ballots.propose_kind),
    Route("POST", "/api/room-device", Who.ANYONE, session.join_as_room),
    Route("POST", "/api/room-device/screen", Who.ANYONE, session.show_room),
    Route("POST", "/api/room-device/projection", Who.ANYONE, projector.show_hall_projection),
    Route("POST", "/api/room-device/paper/text", Who.ANYONE, projector.show_hall_paper_text),
    Route("POST", "/api/room-device/paper/page", Who.ANYONE, projector.show_hall_paper_page),
    Route("GET", "/api/sessions/{session_id}/projection", Who.PARTICIPANT, projector.show_projection, rehearsed=True),
    # encrypted ballots
    Route("GET", "/api/sessions/{session_id}/boxes/{box}", Who.PARTICIPANT, boxes.show_box),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/key", Who.COUNTING_BOARD, boxes.send_key_round, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/part", Who.COUNTING_BOARD, boxes.report_part, rate=COMMAND_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/ballots", Who.PARTICIPANT, boxes.cast_ballot, max_body=session.MAX_BALLOT_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/boxes/{box}/ballots", Who.COUNTING_BOARD, boxes.list_ballots, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/boxes/{box}/shares", Who.COUNTING_BOARD, boxes.send_share, max_body=session.MAX_BALLOT_BODY, rate=HEAVY_RATE),
    *starmap(command_route, LAWS.items()),
    # transcription
    Route("POST", "/api/scribe/jobs", Who.WORKER, recogniser_api.list_jobs),
    Route("POST", "/api/scribe/{session_id}/sound", Who.WORKER, recogniser_api.read_audio_segment),
    Route("POST", "/api/scribe/{session_id}/text", Who.WORKER, recogniser_api.receive_track_text, max_body=1024 * 1024),
    Route("POST", "/api/scribe/{session_id}/captions", Who.WORKER, captions.receive_captions),
    Route("POST", "/api/scribe/{session_id}/finished", Who.WORKER, recogniser_api.finish_transcription),
    Route("GET", "/api/sessions/{session_id}/recognition", Who.PARTICIPANT, transcription.show_transcription_status, rehearsed=True),
    Route("WS", "/api/sessions/{session_id}/captions", Who.PARTICIPANT, captions.live_captions),
    Route("GET", "/api/sessions/{session_id}/missed", Who.PARTICIPANT, captions.show_missed_speech, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard", Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.show_transcript), rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/heard/advice", Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.ask_advice), rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/heard/lines/{line}", Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.correct_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/heard/lines/{line}/sound", Who.PARTICIPANT, transcription.for_chair_or_secretary(transcription.play_utterance), rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/words", Who.SESSION_LEADER, transcription.show_transcript, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/words/advice", Who.SESSION_LEADER, transcription.ask_advice, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/words/lines/{line}", Who.SESSION_LEADER, transcription.correct_utterance, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/search/speech", Who.SIGNED_IN, search_speech, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("POST", "/api/peer/words/{session_id}", Who.PEER, receive_transcript, max_body=MAX_TRANSCRIPT_BYTES, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/words", Who.READER, transcription.show_received_transcript, StepUp.PLAYBACK, rate=HEAVY_RATE),
    # recordings
    Route("GET", "/api/recorder/jobs", Who.RECORDER, recordings.list_jobs),
    Route("POST", "/api/recorder/checkpoints", Who.RECORDER, recordings.receive_checkpoint, max_body=1024 * 1024),
    Route("POST", "/api/recorder/finished", Who.RECORDER, recordings.finish_recording),
    Route("GET", "/api/sessions/{session_id}/recording", Who.SESSION_LEADER, recordings.show_recording, StepUp.RECENT, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/recording/{file}", Who.SESSION_LEADER, recordings.read_file, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/late-speech", Who.PARTICIPANT, show_late_speech, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/late-speech", Who.PARTICIPANT, receive_late_piece, max_body=MAX_PIECE_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/access", Who.PARTICIPANT, access_api.show_access, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/verdict", Who.SESSION_LEADER, recordings.show_verdict, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/answers", Who.SESSION_LEADER, leaders_api.show_answers, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/explanations", Who.SESSION_LEADER, leaders_api.list_explanations),
    Route("POST", "/api/sessions/{session_id}/explanations", Who.SESSION_LEADER, leaders_api.explain, rate=HEAVY_RATE),
    # the archive
    Route("GET", "/api/verifier", Who.ANYONE, archive.show_verifier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dossier", Who.SESSION_LEADER, archive.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/archive", Who.SESSION_LEADER, archive.show_archive_status),
    Route("POST", "/api/sessions/{session_id}/filings", Who.SESSION_LEADER, archive.record_filing),
    Route("GET", "/api/sessions/{session_id}/package", Who.SESSION_LEADER, archive.download_filing_package, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/transfer-list", Who.CELL_LEADER, archive.download_transfer_list, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/dossier", Who.READER, archive.download_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/archive", Who.READER, archive.show_archive_status),
    Route("POST", "/api/officer/sessions/{session_id}/filings", Who.READER_IN_BODY, archive.record_filing),
    Route("GET", "/api/peer/papers", Who.PEER, attachments.list_stored_attachments, rate=PEER_RATE),
    Route("POST", "/api/peer/papers/{session_id}", Who.PEER, attachments.receive_attachment, max_body=MAX_PDF, rate=PEER_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers", Who.READER, attachments.list_reported_attachments, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}", Who.READER, attachments.read_reported_attachment, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/text", Who.READER, attachments.show_reported_text, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/papers/{name}/pages/{page}", Who.READER, attachments.show_reported_page, rate=HEAVY_RATE),
    Route("GET", "/api/officer/transfer-list", Who.OFFICER, archive.download_transfer_list, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/disposal", Who.SESSION_LEADER, archive.dispose, StepUp.RECENT),
    Route("POST", "/api/officer/sessions/{session_id}/disposal", Who.READER, archive.dispose, StepUp.RECENT),
    Route("POST", "/api/admin/archive/{session_id}", Who.ADMINISTRATOR, archive.decide_disposal_as_admin, StepUp.RECENT),
    Route("GET", "/api/admin/archive", Who.ADMINISTRATOR, archive.show_fixity_status),
    Route("POST", "/api/admin/archive", Who.ADMINISTRATOR, archive.request_fixity_check),
    # films
    Route("GET", "/api/sessions/{session_id}/films", Who.SESSION_LEADER, films.list_films),
    Route("POST", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, films.request_film, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("DELETE", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, films.stop_film),
    Route("GET", "/api/sessions/{session_id}/films/{kind}", Who.SESSION_LEADER, films.read_film, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/sessions/{session_id}/films/{kind}/parentage", Who.SESSION_LEADER, films.read_provenance),
    Route("GET", "/api/officer/sessions/{session_id}/films", Who.READER, films.list_films),
    Route("POST", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, films.request_film, StepUp.PLAYBACK, rate=HEAVY_RATE),
    Route("DELETE", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, films.stop_film),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}", Who.READER, films.read_film, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/films/{kind}/parentage", Who.READER, films.read_provenance),
    # retention of recordings
    Route("GET", "/api/sessions/{session_id}/space", Who.SESSION_LEADER, retention.show_disk_space),
    Route("GET", "/api/sessions/{session_id}/keeping", Who.SESSION_LEADER, retention.show_retention),
    Route("POST", "/api/sessions/{session_id}/keeping", Who.SESSION_LEADER, retention.change_retention, StepUp.RECENT),
    Route("GET", "/api/officer/sessions/{session_id}/keeping", Who.READER, retention.show_replica_retention),
    Route("POST", "/api/officer/sessions/{session_id}/keeping", Who.READER, retention.change_replica_retention, StepUp.RECENT),
    Route("GET", "/api/admin/recordings", Who.ADMINISTRATOR, retention.list_retentions),
    Route("POST", "/api/admin/recordings/{session_id}", Who.ADMINISTRATOR, retention.decide_destruction, StepUp.RECENT),
    Route("GET", "/api/peer/vault", Who.PEER, retention.show_audit_key, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}", Who.PEER, retention.receive_key_deposit, max_body=32 * 1024 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/vault/{session_id}/destruction", Who.PEER, retention.approve_cell_destruction, max_body=1024 * 1024, rate=PEER_RATE),
    # reports
    Route("GET", "/api/sessions/{session_id}/reports/{kind}.{form}", Who.SESSION_LEADER, reports.read_report, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/export", Who.SESSION_LEADER, reports.export_session, rate=HEAVY_RATE),
    Route("POST", "/api/worker/notes", Who.WORKER, session.receive_worker_event, max_body=session.MAX_BALLOT_BODY),
    # dues, and the prepared score
    Route("GET", "/api/cells/{cell_id}/dues/{year}", Who.CELL_LEADER, dues.show_year),
    Route("POST", "/api/cells/{cell_id}/dues/{year}", Who.CELL_LEADER, dues.record, max_body=768 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/dues", Who.PARTICIPANT, dues.show_reading),
    Route("GET", "/api/sessions/{session_id}/score", Who.PARTICIPANT, score.show),
    Route("PUT", "/api/sessions/{session_id}/score", Who.SESSION_LEADER, score.prepare),
    # issued and signed documents
    Route("GET", "/api/sessions/{session_id}/issued", Who.SIGNER, issuing.list_issued, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, issuing.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, issuing.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}", Who.PARTICIPANT, issuing.fix_version, rate=HEAVY_RATE),
    Route("GET", "/api/sessions/{session_id}/issued/{name}/{version}.{form}", Who.SIGNER, issuing.read_issued, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signature", Who.SIGNER, issuing.sign_here, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/signed", Who.SIGNER, issuing.take_signed, StepUp.RECENT, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("POST", "/api/sessions/{session_id}/issued/{name}/{version}/pass", Who.SESSION_LEADER, issuing.pass_on, StepUp.RECENT, rate=HEAVY_RATE),
    Route("POST", "/api/sessions/{session_id}/signatures", Who.SIGNER, issuing.sign_all, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("POST", "/api/peer/issued", Who.PEER, documents.take_issued, max_body=2 * MAX_SIGNED_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/resolutions", Who.READER, resolutions.list_resolutions, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued", Who.READER, documents.list_received, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/issued/{name}/{version}.pdf", Who.READER, documents.read_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/issued/{name}/{version}/check", Who.READER, documents.check_again, rate=PREVIEW_RATE),
    # between installations
    Route("GET", "/api/admin/reporting", Who.ADMINISTRATOR, reporting.show_reporting),
    Route("PUT", "/api/admin/bodies/{body_id}/committee", Who.ADMINISTRATOR, reporting.choose_committee, StepUp.RECENT),
    Route("GET", "/api/admin/peers", Who.ADMINISTRATOR, peers_api.list_peers),
    Route("GET", "/api/admin/peers/health", Who.ADMINISTRATOR, fleet.show_health),
    Route("POST", "/api/peer/health", Who.PEER_BELOW, fleet.receive_health, rate=PEER_RATE),
    Route("POST", "/api/admin/peers/code", Who.ADMINISTRATOR, peers_api.create_enrolment_code),
    Route("POST", "/api/admin/peers", Who.ADMINISTRATOR, peers_api.enrol),
    Route("POST", "/api/admin/peers/{peer_id}/confirm", Who.ADMINISTRATOR, peers_api.confirm_peer_fingerprint, StepUp.RECENT),
    Route("POST", "/api/admin/peers/{peer_id}/address", Who.ADMINISTRATOR, peers_api.change_address, StepUp.RECENT),
    Route("POST", "/api/admin/peers/{peer_id}/removal", Who.ADMINISTRATOR, peers_api.remove_peer, StepUp.RECENT),
    Route("POST", "/api/admin/peers/{peer_id}/contact", Who.ADMINISTRATOR, peers_api.set_peer_contact),
    Route("POST", "/api/admin/peers/{peer_id}/key", Who.ADMINISTRATOR, peers_api.accept_key, StepUp.RECENT),
    Route("POST", "/api/admin/peers/{peer_id}/key/refuse", Who.ADMINISTRATOR, peers_api.refuse_key, StepUp.RECENT),
    Route("POST", "/api/peer/key", Who.ANYONE, peers_api.receive_key_rotation),
    Route("POST", "/api/peer/enrol", Who.ANYONE, peers_api.accept_enrolment),
    Route("POST", "/api/peer/enrol/committee", Who.ANYONE, peers_api.accept_lower_committee),
    Route("POST", "/api/peer/formats", Who.PEER_BELOW, peers_api.exchange_formats, rate=PEER_RATE),
    Route("POST", "/api/peer/schedule", Who.PEER, api_module.receive_schedule, rate=PEER_RATE),
    Route("POST", "/api/peer/running", Who.PEER, api_module.receive_live_status, max_body=1024 * 1024, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/parcels/{sha256}", Who.PEER_BELOW, chunks.list_chunks, rate=PEER_RATE),
    Route("POST", "/api/peer/parcels/{sha256}/{place}", Who.PEER_BELOW, chunks.receive_chunk, max_body=CHUNK_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/holdings", Who.PEER, holdings.show_holdings, rate=HEAVY_RATE),
    Route("POST", "/api/peer/holdings", Who.PEER, holdings.restore_signed_statements, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/restores", Who.PEER, restores.receive_restores, rate=HEAVY_RATE),
    Route("GET", "/api/peer/restores/{session_id}/{sha256}", Who.PEER, restores.return_file, rate=PEER_RATE),
    Route("POST", "/api/peer/comparisons", Who.PEER_BELOW, replicas.compare, max_body=128 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/destructions/{session_id}/{name}", Who.PEER, destruction_records.show_record, rate=PEER_RATE),
    Route("POST", "/api/peer/destructions/{session_id}/{name}", Who.PEER, destruction_records.receive_record, max_body=2 * 1024 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}", Who.PEER, lost_recordings.list_recording, rate=HEAVY_RATE),
    Route("GET", "/api/peer/lost-recordings/{session_id}/{file}", Who.PEER, lost_recordings.return_recording_file, rate=PEER_RATE),
    Route("POST", "/api/peer/lost-dispatches", Who.PEER_BELOW, dispatches.restore_dispatch, max_body=MAX_PDF, rate=PEER_RATE),
    Route("POST", "/api/peer/access-heads", Who.PEER, access_heads.exchange_heads, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/reports", Who.PEER, api_module.receive_report, max_body=32 * 1024 * 1024, rate=REPORT_RATE),
    Route("POST", "/api/peer/reviews", Who.PEER, list_reviews, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}", Who.PEER, api_module.show_report_status, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}/access", Who.PEER, access_api.peer_access, rate=PEER_RATE),
    Route("GET", "/api/peer/reports/{session_id}/readings", Who.PEER, access_api.peer_access_log, rate=PEER_RATE),
    Route("GET", "/api/peer/readings", Who.PEER, access_alerts.peer_unusual_access, rate=PEER_RATE),
    Route("GET", "/api/peer/recordings", Who.PEER, portal.list_requested_recordings, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}", Who.PEER, portal.receive_recording_offer, rate=PEER_RATE),
    Route("POST", "/api/peer/recordings/{session_id}/{file}", Who.PEER, portal.receive_recording_file, max_body=MAX_FILE_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/supplements/{session_id}", Who.PEER, receive_supplement, max_body=MAX_SUPPLEMENT_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording", Who.OWN_COMMITTEE, access_api.peer_recording, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/recording/{file}", Who.OWN_COMMITTEE, access_api.peer_recording_file, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/evidence/{file}", Who.OWN_COMMITTEE, access_api.peer_evidence, rate=PEER_RATE),
    Route("GET", "/api/peer/sessions/{session_id}/answers", Who.PEER, leaders_api.answer_peer, rate=PEER_RATE),
    # the upper committee as trustee of a secret vote
    Route("POST", "/api/peer/boxes/{box}/key", Who.PEER, committee_api.make_key, max_body=secret_ballots_protocol.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/election", Who.PEER, committee_api.sign_election, max_body=secret_ballots_protocol.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/ballots", Who.PEER, committee_api.receive_ballots, max_body=secret_ballots_protocol.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/count", Who.PEER, committee_api.count, max_body=secret_ballots_protocol.MAX_REQUEST_BYTES, rate=PEER_RATE, urgent=True),
    Route("POST", "/api/peer/boxes/{box}/void", Who.PEER, committee_api.void, rate=PEER_RATE, urgent=True),
    Route("GET", "/api/peer/boxes", Who.PEER, status.show_status, rate=HEAVY_RATE),
    Route("POST", "/api/peer/boxes", Who.PEER, status.restore_ballots, max_body=secret_ballots_protocol.MAX_REQUEST_BYTES, rate=PEER_RATE),
    # notices
    Route("GET", "/api/me/notices", Who.SIGNED_IN, own_notices.list_unread),
    Route("GET", "/api/me/notices/all", Who.SIGNED_IN, own_notices.list_all),
    Route("POST", "/api/me/notices/seen", Who.SIGNED_IN, own_notices.mark_seen),
    Route("POST", "/api/me/notices/{notice_id}/open", Who.SIGNED_IN, own_notices.open_notice),
    Route("GET", "/api/cells/{cell_id}/notices", Who.CELL_LEADER, cell_notices.list_sent),
    Route("POST", "/api/cells/{cell_id}/notices", Who.CELL_LEADER, cell_notices.send, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/remind", Who.CELL_LEADER, cell_notices.remind),
    Route("POST", "/api/cells/{cell_id}/notices/{notice_id}/withdraw", Who.CELL_LEADER, cell_notices.withdraw),
    Route("GET", "/api/officer/notices", Who.OFFICER, committee_notices.list_sent),
    Route("POST", "/api/officer/notices", Who.OFFICER, committee_notices.send, max_body=1024 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/notices/{notice_id}/readers", Who.OFFICER, committee_notices.list_readers),
    Route("POST", "/api/officer/notices/{notice_id}/remind", Who.OFFICER, committee_notices.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/notices/{notice_id}/withdraw", Who.OFFICER, committee_notices.withdraw, rate=HEAVY_RATE),
    Route("POST", "/api/peer/notice-readers", Who.PEER, committee_notices.receive_report, max_body=MAX_READERS_BYTES, rate=PEER_RATE),
    # questions and opinions; at the committee a link's token or a device's signature is in the body
    Route("GET", "/api/cells/{cell_id}/opinions/own", Who.CELL_MEMBER, cell_opinions.list_own),
    Route("POST", "/api/cells/{cell_id}/opinions", Who.CELL_MEMBER, cell_opinions.send),
    Route("GET", "/api/cells/{cell_id}/opinions", Who.CELL_LEADER, cell_opinions.list_received),
    Route("POST", "/api/cells/{cell_id}/opinions/{opinion_id}/answer", Who.CELL_LEADER, cell_opinions.answer),
    Route("POST", "/api/opinions/link", Who.ANYONE, writing.ask_for_link),
    Route("POST", "/api/opinions/own", Who.ANYONE, writing.list_own),
    Route("POST", "/api/opinions", Who.ANYONE, writing.send),
    Route("GET", "/api/officer/opinions", Who.OFFICER, committee_opinions.list_tasks),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/open", Who.ASSIGNED, committee_opinions.open_opinion, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/opinions/{opinion_id}/answer", Who.ASSIGNED, committee_opinions.answer, StepUp.RECENT),
    # enrolment
    Route("POST", "/api/enrolment/offer", Who.ANYONE, enrolling.show_offer),
    Route("POST", "/api/enrolment", Who.ANYONE, enrolling.enrol),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/enrolments", Who.FOLLOWER, enrolments.list_enrolments),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/cards", Who.ASSIGNED, enrolments.print_cards, StepUp.RECENT, rate=HEAVY_RATE),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/cards", Who.ASSIGNED, enrolments.revoke_cards, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", Who.ASSIGNED, enrolments.invite, StepUp.RECENT),
    Route("DELETE", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/invitation", Who.ASSIGNED, enrolments.revoke_invitation, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/contact", Who.ASSIGNED, contacts.set_contact, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/link", Who.ASSIGNED, enrolments.send_link, StepUp.RECENT, rate=HEAVY_RATE),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/check", Who.ASSIGNED, enrolments.check_device, StepUp.RECENT),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/members/{member_id}/devices/{device_id}/revoke", Who.ASSIGNED, enrolments.revoke_device, StepUp.RECENT),
    # dispatches
    Route("GET", "/api/officer/tasks", Who.OFFICER, sending.list_tasks),
    Route("GET", "/api/officer/cells", Who.OFFICER, sending.list_cells),
    Route("POST", "/api/officer/dispatches", Who.OFFICER, sending.send, max_body=1024 * 1024, rate=HEAVY_RATE),
    Route("POST", "/api/officer/previews", Who.OFFICER, sending.preview_enclosure, max_body=sending.MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("POST", "/api/officer/enclosures", Who.OFFICER, sending.upload_enclosure, max_body=sending.MAX_ENCLOSURE_BYTES, rate=HEAVY_RATE),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches", Who.FOLLOWER, sending.list_of_cell),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/dispatches/{dispatch_id}.{form}", Who.FOLLOWER, dispatches.download, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/dispatches", Who.READER, sending.list_of_session),
    Route("POST", "/api/officer/sessions/{session_id}/dispatches", Who.READER_IN_BODY, sending.send_remark, rate=HEAVY_RATE),
    Route("GET", "/api/officer/register", Who.OFFICER, register.list_cells),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/register", Who.FOLLOWER, register.show_cell),
    Route("POST", "/api/officer/cells/{peer_id}/{cell_id}/permits/{dispatch_id}/revocation", Who.ASSIGNED, register.revoke_permit, StepUp.RECENT),
    Route("GET", "/api/peer/offices", Who.PEER, offices.list_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/offices", Who.PEER, offices.receive_offices, rate=PEER_RATE),
    Route("POST", "/api/peer/tree", Who.PEER_BELOW, compare_tree, max_body=MAX_CLAIM_BYTES, rate=PEER_RATE),
    Route("GET", "/api/peer/register", Who.PEER, rosters.list_rosters, rate=PEER_RATE),
    Route("GET", "/api/peer/register/{cell_id}/departures", Who.PEER, rosters.list_departures, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations", Who.PEER_BELOW, revocations.exchange_revocations, max_body=ar.MAX_BYTES, rate=PEER_RATE),
    Route("POST", "/api/peer/revocations/digests", Who.PEER_BELOW, revocations.compare_revocations, max_body=256 * 1024, rate=PEER_RATE),
    Route("POST", "/api/peer/register", Who.PEER, rosters.receive_roster, max_body=MAX_ROSTER_BYTES, rate=PEER_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/signing-question", Who.READER_IN_BODY, sending.ask_signature, rate=HEAVY_RATE),
    Route("POST", "/api/peer/dispatches", Who.PEER_BELOW, dispatches.compare_dispatches, max_body=3 * 1024 * 1024, rate=PEER_RATE),
    Route("GET", "/api/peer/dispatches/{dispatch_id}.{form}", Who.PEER_BELOW, dispatches.download, rate=PEER_RATE),
    Route("POST", "/api/peer/replies", Who.PEER_BELOW, dispatches.receive_reply, rate=PEER_RATE),
    Route("POST", "/api/peer/petitions", Who.LOWER_COMMITTEE, receive_petition, max_body=256 * 1024, rate=PEER_RATE),
    Route("GET", "/api/officer/exchange", Who.OFFICER, exchange.show_exchange),
    Route("POST", "/api/officer/sessions/{session_id}/referrals", Who.READER, exchange.refer_petition),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/pass", Who.BODY_OFFICER, exchange.pass_referral),
    Route("POST", "/api/officer/bodies/{body_id}/referrals/answer", Who.BODY_OFFICER, exchange.answer_referral),
    Route("GET", "/api/officer/bodies/{body_id}/received/{dispatch_id}.{form}", Who.BODY_OFFICER, exchange.download_received, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/received/{dispatch_id}/forward", Who.BODY_OFFICER, exchange.forward_received, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/dispatches", Who.CELL_LEADER, dispatch_api.list_dispatches),
    Route("GET", "/api/cells/{cell_id}/dispatches/{dispatch_id}.{form}", Who.CELL_LEADER, dispatches.download, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/dispatches/{dispatch_id}/answer", Who.CELL_LEADER, dispatch_api.answer_finding, rate=HEAVY_RATE),
    Route("POST", "/api/officer/visits", Who.OFFICER, visits.announce_visit, rate=HEAVY_RATE),
    Route("POST", "/api/guest", Who.ANYONE, visits.attend),
    Route("POST", "/api/guest/paper/text", Who.ANYONE, visits.show_text),
    Route("POST", "/api/guest/paper/page", Who.ANYONE, visits.show_page),
    # oversight and search
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures", Who.CELL_OVERSEER, desk.show_cell),
    Route("GET", "/api/officer/cells/{peer_id}/{cell_id}/figures.{form}", Who.CELL_OVERSEER, desk.export_cell, rate=HEAVY_RATE),
    Route("GET", "/api/officer/calendars", Who.OFFICER, followup.list_calendars, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures", Who.OFFICER, desk.show_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/periods/{period}/figures.{form}", Who.OFFICER, desk.export_period, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/figures", Who.READER, desk.show_session),
    Route("GET", "/api/officer/own-bodies", Who.OFFICER, monthly.list_own_bodies),
    Route("GET", "/api/officer/due-summaries", Who.OFFICER, monthly.list_due),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}", Who.BODY_OVERSEER, monthly.show_month, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/earlier", Who.BODY_OVERSEER, monthly.show_earlier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/figures/{figure}", Who.BODY_OVERSEER, monthly.show_cells, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft", Who.BODY_OFFICER, monthly.show_draft, rate=HEAVY_RATE),
    Route("PUT", "/api/officer/bodies/{body_id}/months/{month}/draft", Who.BODY_OFFICER, monthly.write_draft, max_body=256 * 1024, rate=HEAVY_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/months/{month}/draft/{sha256}.{form}", Who.BODY_OFFICER, monthly.read_draft, rate=HEAVY_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signature", Who.BODY_OFFICER, monthly.sign_here, StepUp.RECENT, rate=PREVIEW_RATE),
    Route("POST", "/api/officer/bodies/{body_id}/months/{month}/signed/{sha256}", Who.BODY_OFFICER, monthly.take_signed, StepUp.RECENT, max_body=MAX_SIGNED_BYTES, rate=PREVIEW_RATE),
    Route("GET", "/api/officer/bodies/{body_id}/summaries/{summary_id}.{form}", Who.BODY_OVERSEER, monthly.read_summary, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/topics", Who.READER, monthly.list_topics),
    Route("POST", "/api/officer/sessions/{session_id}/topics", Who.READER_IN_BODY, monthly.choose_topic),
    Route("GET", "/api/peer/summaries", Who.LOWER_COMMITTEE, summary_inbox.list_held, rate=PEER_RATE),
    Route("POST", "/api/peer/summaries", Who.LOWER_COMMITTEE, summary_inbox.receive_summary, max_body=summary_inbox.MAX_SUMMARY_BYTES, rate=HEAVY_RATE),
    Route("POST", "/api/search", Who.SIGNED_IN, desk.search, rate=HEAVY_RATE),
    Route("GET", "/api/admin/searches", Who.ADMINISTRATOR, access_alerts.list_searches, rate=HEAVY_RATE),
    # members confirm a session to the committee; a link's token or a device's signature is in the body
    Route("GET", "/api/confirmations/challenge", Who.ANYONE, confirming.show_challenge),
    Route("POST", "/api/confirmations/open", Who.ANYONE, confirming.open_link),
    Route("POST", "/api/confirmations/own", Who.ANYONE, confirming.list_own),
    Route("POST", "/api/confirmations/by-link", Who.ANYONE, confirming.answer_by_link),
    Route("POST", "/api/confirmations/by-device", Who.ANYONE, confirming.answer_on_device),
    Route("GET", "/api/officer/sessions/{session_id}/witnesses", Who.READER, witnesses.list_witnesses),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/reminder", Who.READER, witnesses.remind, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/call", Who.READER, witnesses.enter_answer),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/outcome", Who.READER, witnesses.settle_dispute),
    Route("POST", "/api/officer/sessions/{session_id}/witnesses/release", Who.READER, witnesses.release_dispute, rate=HEAVY_RATE),
    # officers
    Route("GET", "/api/officer/board", Who.OFFICER, portal.show_board),
    Route("WS", "/api/officer/live", Who.OFFICER, portal.board_socket),
    Route("GET", "/api/officer/sessions/{session_id}", Who.READER, portal.show_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/documents/{name}", Who.READER, portal.read_document, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/tally-sheets", Who.READER, tally_sheets.list_sheets, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/versions/{version}/{name}", Who.READER, portal.read_version, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/review", Who.READER_IN_BODY, portal.review),
    Route("GET", "/api/officer/sessions/{session_id}/verdict", Who.READER, portal.show_verdict, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/verdict", Who.READER, portal.continue_verification, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording", Who.READER, portal.show_recording, StepUp.RECENT, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/recording/{file}", Who.READER, portal.read_recording_file, StepUp.PLAYBACK, rate=PLAYBACK_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/export", Who.READER, portal.export_dossier, rate=HEAVY_RATE),
    Route("GET", "/api/officer/sessions/{session_id}/copy", Who.READER, portal.show_replica_status, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/copy", Who.READER, portal.request_full_recording, rate=HEAVY_RATE),
    Route("POST", "/api/officer/sessions/{session_id}/purpose", Who.READER, assignments.state_purpose),
    Route("GET", "/api/officer/grants", Who.OFFICER, assignments.list_grants),
    Route("POST", "/api/officer/grants", Who.OFFICER, assignments.request_grant),
    Route("POST", "/api/grants/{grant_id}/decision", Who.GRANTER, assignments.decide_grant, StepUp.RECENT),
    Route("POST", "/api/grants/{grant_id}/end", Who.GRANTER, assignments.revoke_grant, StepUp.RECENT),
    Route("GET", "/api/admin/grants", Who.ANY_ADMINISTRATOR, assignments.list_grants),
    Route("GET", "/api/admin/followers", Who.ANY_ADMINISTRATOR, assignments.list_followers),
    Route("PUT", "/api/admin/followers", Who.ANY_ADMINISTRATOR, assignments.assign_followers, StepUp.RECENT),
    Route("GET", "/api/admin/readings", Who.ADMINISTRATOR, access_alerts.list_unusual_access, rate=HEAVY_RATE),
    # a member's home, tasks and record
    Route("GET", "/api/me/home", Who.SIGNED_IN, home.show_home),
    Route("GET", "/api/me/tasks", Who.SIGNED_IN, tasks.list_my_tasks),
    Route("POST", "/api/cells/{cell_id}/task-reports", Who.CELL_MEMBER, tasks.report_progress),
    Route("GET", "/api/cells/{cell_id}/tasks", Who.CELL_LEADER, tasks.list_cell_tasks),
    Route("GET", "/api/sessions/{session_id}/task-reports", Who.PARTICIPANT, tasks.list_reviewed_tasks),
    Route("GET", "/api/me/record", Who.SIGNED_IN, record.show_own_records),
    Route("POST", "/api/me/record/requests", Who.SIGNED_IN, record.request_correction),
    Route("GET", "/api/members/{member_id}/record", Who.LEADER_OF_MEMBER, record.show_record),
    Route("POST", "/api/members/{member_id}/record/entries", Who.LEADER_OF_MEMBER, record.add_entry),
    Route("DELETE", "/api/members/{member_id}/record/entries/{entry_id}", Who.LEADER_OF_MEMBER, record.withdraw_entry),
    Route("POST", "/api/members/{member_id}/record/requests/{request_id}/answer", Who.LEADER_OF_MEMBER, record.answer_request),
    # the roster over the years
    Route("GET", "/api/cells/{cell_id}/roster-changes", Who.CELL_LEADER, roster_changes.list_changes),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/confirm", Who.CELL_LEADER, roster_changes.confirm_change),
    Route("POST", "/api/cells/{cell_id}/roster-changes/{proposal_id}/dismiss", Who.CELL_LEADER, roster_changes.dismiss_change),
    Route("GET", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, handover.show_handover),
    Route("POST", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, handover.hand_over),
    Route("DELETE", "/api/cells/{cell_id}/handover", Who.CELL_LEADER, handover.withdraw_handover),
    Route("GET", "/api/cells/{cell_id}/groups", Who.CELL_LEADER, party_groups.list_groups),
    Route("POST", "/api/cells/{cell_id}/groups", Who.CELL_LEADER, party_groups.save_group),
    Route("PUT", "/api/cells/{cell_id}/groups/{group_id}", Who.CELL_LEADER, party_groups.save_group),
    Route("DELETE", "/api/cells/{cell_id}/groups/{group_id}", Who.CELL_LEADER, party_groups.delete_group),
    # the signed documents of all sessions
    Route("GET", "/api/me/documents", Who.SIGNED_IN, library.list_signed),
    # the yearly review
    Route("GET", "/api/cells/{cell_id}/self-assessment", Who.CELL_MEMBER, own_review.show_own),
    Route("PUT", "/api/cells/{cell_id}/self-assessment", Who.CELL_MEMBER, own_review.save_own, max_body=yr.MAX_BODY),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}", Who.CELL_LEADER, review.show_review),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}", Who.CELL_LEADER, review.set_deadline),
    Route("POST", "/api/cells/{cell_id}/reviews/{year}/papers", Who.CELL_LEADER, review.note_paper),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/assessments/{member_id}", Who.CELL_LEADER, review.read_assessment),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/summary", Who.CELL_LEADER, review.show_summary, rate=HEAVY_RATE),
    Route("PUT", "/api/cells/{cell_id}/reviews/{year}/summary", Who.CELL_LEADER, review.save_summary, max_body=yr.MAX_BODY, rate=HEAVY_RATE),
    Route("GET", "/api/cells/{cell_id}/reviews/{year}/files/{form}", Who.CELL_LEADER, review.download_summary, rate=HEAVY_RATE),
    # the rehearsal
    Route("GET", "/api/cells/{cell_id}/rehearsal", Who.CELL_MEMBER, rehearsal.show_rehearsal),
    Route("POST", "/api/cells/{cell_id}/rehearsal", Who.CELL_LEADER, rehearsal.start_rehearsal, rate=HEAVY_RATE),
    Route("POST", "/api/cells/{cell_id}/rehearsal/end", Who.CELL_LEADER, rehearsal.end_rehearsal),
    # the installed app
    Route("GET", "/api/me/app", Who.SIGNED_IN, installed_app.show_offer),
    Route("POST", "/api/me/app", Who.SIGNED_IN, installed_app.choose),
    Route("GET", "/api/me/offline", Who.SIGNED_IN, installed_app.list_offline),
    Route("POST", "/api/app/check", Who.ANYONE, installed_app.check_device),
    # operations
    Route("GET", "/healthz", Who.ANYONE, ops.healthz),
    Route("GET", "/readyz", Who.ANYONE, ops.readyz),
    Route("GET", "/api/admin/alarms", Who.ADMINISTRATOR, ops.list_alarms),
    Route("GET", "/api/admin/jobs", Who.ADMINISTRATOR, ops.list_jobs),
    Route("GET", "/metrics", Who.METRICS, ops.metrics),
    Route("GET", "/api/openapi.json", Who.ANYONE, openapi),
]
