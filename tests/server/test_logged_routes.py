"""Every route that can write either logs a change of access, or is listed as making none."""

import fnmatch
import re
from pathlib import Path

from server.http.security_events import carries_ballots
from server.routes import ROUTES
from tests.support.log_observer import name_of

ROOT = Path(__file__).parents[2]
# Handlers by package. Session commands are not listed: the session's own log records them.
NO_CHANGE_OF_ACCESS = """
access: state_purpose
app: check_device choose
archive: decide_disposal_as_admin dispose receive_record record_filing request_fixity_check
bodies: create_body delete_body rename_body
cell: answer_finding cast_ballot report_part send_key_round send_share
checklist: answer_absences enter_reply prepare_month remind
committee: receive_cell_names compare_tree count exchange_heads make_key
    receive_ballots receive_chunk receive_live_status receive_offices receive_reply receive_report
    receive_restores receive_roster receive_schedule restore_ballots restore_dispatch
    restore_signed_statements sign_election void
confirmations: answer_by_link answer_on_device enter_answer release_dispute remind settle_dispute
convening: amend cancel change_session choose_group_time convene copy_session create_session
    delete_document delete_draft discard mark_read preview_attachment preview_effects reply
    import_item_text reschedule resend save_item_text upload_document withdraw_document
demo: request_tour
desk: search
dispatches: ask_signature preview_enclosure send send_remark show_page show_text upload_enclosure
dues: record
enrolment: list_own_enrolments receive_recoveries show_offer
exchange: answer_referral forward_received pass_referral receive_petition refer_petition
films: request_film stop_film
fleet: receive_health
identity: authentication_options begin_link begin_sign_in begin_totp decline_recovery_codes
    ask_for_recovery find_waiting_browser show_recovery_progress
    preview_link registration_options rename_factor report_activity show_rule
issuing: fix_version pass_on sign_all sign_here take_signed write_draft
live: certify_device live media_token propose_kind receive_worker_event relay remind
    show_hall_paper_page show_hall_paper_text show_hall_projection show_room
monthly_summaries: choose_topic receive_summary sign_here take_signed write_draft
notebook: enter_numbers list_papers mark_caught_up mark_read
notices: mark_seen open_notice receive_report remind send upload_file withdraw
onboarding: remind_of_test upload_list
opinions: answer ask_for_link open_opinion send
peers: exchange_formats receive_address set_peer_contact
people: change_cell create_authorisation create_cell delete_cell
portal: board_socket check_again continue_verification explain receive_attachment
    receive_recording_file receive_recording_offer request_full_recording review take_issued
privacy: mark_notice_shown show_guest_notice
record: add_entry answer_request correct_history request_correction withdraw_entry
recordings: finish_recording receive_checkpoint
recovery: compare_revocations confirm_restore_review exchange_revocations
register: revoke_permit
rehearsal: end_rehearsal open_room report_result start_rehearsal
resolution: import_file import_text put_comment read_points save_draft withdraw_comment
    withdraw_draft
retention: approve_cell_destruction change_replica_retention change_retention decide_destruction
    receive_key_deposit
review: note_paper save_own save_summary set_deadline
room_systems: serve_control
roster: delete_group dismiss_change save_group withdraw_handover
score: prepare
security_log: exchange_heads export search
server: compare
supplement: receive_late_piece receive_supplement
tasks: report_progress
transcription: ask_advice ask_advice_at_the_desk correct_utterance correct_utterance_at_the_desk
    finish_transcription list_jobs live_captions read_audio_segment receive_captions
    receive_track_text receive_transcript search_speech
"""


def sources(pattern: str) -> str:
    return "\n".join(path.read_text("utf-8") for path in ROOT.glob(pattern))


def test_every_writing_route_is_classified() -> None:
    listed = {
        f"{package}.{name}"
        for package, names in re.findall(r"(\w+):(.*(?:\n .*)*)", NO_CHANGE_OF_ACCESS)
        for name in names.split()
    }
    assert {name_of(r) for r in ROUTES if r.method != "GET" and not (r.logs or r.role)} == listed
    assert not [route.path for route in ROUTES if route.logs and carries_ballots(route)]


def test_every_change_of_access_has_a_test_that_observes_its_entry() -> None:
    markers = re.findall(r"@pytest\.mark\.logs\(([^)]*)", sources("tests/server/**/test_*.py"))
    observed = set(re.findall(r"[\w.]+", " ".join(markers)))
    assert observed == {name_of(route) for route in ROUTES if route.logs}


def test_every_action_has_a_label() -> None:
    labels = re.findall(r"'audit\.do\.([\w.]+)'", sources("web/src/texts/vi/*.ts"))
    labels += re.findall(r"'(log\.\w+)'", sources("web/src/texts/vi/security-log.ts"))
    code = sources("server/**/*.py")
    actions = {
        *re.findall(r'[._]audit[(,][\w\s,.]*"([a-z_]+\.[a-z_.]+)"', code),
        *re.findall(r'"(failed\.\w+)"', code),
        *(pattern for route in ROUTES for pattern in route.logs.split()),
    }
    assert {action for action in actions if not fnmatch.filter(labels, action)} == set()
