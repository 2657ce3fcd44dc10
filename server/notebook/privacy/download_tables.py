"""Declares for every table what a member's download takes from it, or why it takes nothing.

Only the columns named here are copied, so a new column stays out until somebody adds it.
"""

from dataclasses import dataclass
from typing import Literal

# When the routes let a member read their rows, and therefore the download has them.
Scope = Literal[
    "account",  # always; the rows have an `account_id`, and in all other scopes a `member_id`
    "present",  # only while in the cell
    "session",  # only while they may read the row's session
]


@dataclass(frozen=True, slots=True)
class Copied:
    table: str
    scope: Scope
    columns: str  # separated by spaces; the first gives the order
    completed_at: str = ""  # rows in which this column is null were only begun, and stay out


COPIED = (
    Copied("account", scope="account", columns="name phone created_at"),
    Copied("role", scope="account", columns="granted_at role ended_at"),
    Copied(
        "factor",
        scope="account",
        columns="created_at kind label revoked_at",
        completed_at="confirmed_at",
    ),
    Copied("outside_identity", scope="account", columns="linked_at issuer"),
    Copied(
        "sign_in",
        scope="account",
        columns="created_at device last_seen_at revoked_at",
        completed_at="factor_at",
    ),
    Copied("summons", scope="session", columns="sent_at seen_at reply reason answer caught_up_at"),
    Copied("draft_comment", scope="session", columns="at text"),
    Copied("task_report", scope="present", columns="reported_at state text"),
    Copied("cell_opinion", scope="present", columns="sent_at text answer answered_by answered_at"),
)

# Read through the code that serves them to the member, in `own_data.py`.
DERIVED = (
    "member member_period summary dues_mark record_entry record_request record_reading"
    " self_assessment notice_recipient privacy_showing privacy_notice audit"
)

# By reason. The download gives each reason's sentence, from `own_data.left_out`.
LEFT_OUT = {
    "credentials": "passkey recovery_code one_time_link signing_key app_device device_key"
    " telephone_code guest_link room_device throttle recovery_request",
    "secret_ballots": "box_ballot box_secret cell_box committee_box",
    # Only attendance, tasks and decisions about the member are taken, as in their record.
    "sessions": "session agenda_item document resolution_draft event event_payload report"
    " issued_document issued_draft passage paper_passage cell_notice notice_file year_summary"
    " dispatch outbox roster_change party_group item_text",
    "recordings": "checkpoint transcript caption film recording_sample",
    "committee": "registered_member registered_offices register_entry key_directory confirmation"
    " confirmation_link confirmation_answer committee_opinion opinion_link enrolment_invitation"
    " member_device verified_contact notice_report followed followed_header inbox inbox_former"
    " signed_decision verdict_summary session_figures petition referral monthly_draft"
    " monthly_summary parcel_piece received_file handed_file file_check former_decision",
    "duties": "approval reset revocation held_revocation access_line cell_officer reading_grant"
    " stated_purpose filing disposal kept_recording peer_destruction ruling ruling_withdrawal"
    " tree_change list_import installation peer upkeep",
    "delivery": "notice message read_mark notice_read_mark presence reminder rehearsal_device"
    " media_check",
}

NAMES_NOBODY = (
    "access_head held_access_head archive_check authorisation body body_link body_parent cell"
    " cell_body changed_subject database_fault document_number enrolment_code former_key"
    " forwarded_dispatch handover job job_lease notice_enclosure peer_backoff peer_health"
    " peer_nonce petition_topic prepared_score proposed_key received_paper received_placement"
    " received_ruling recording recovered_session registered_cell restore_statement room_system"
    " signatures_owed signing_reminder stored_file told_cell yearly_review confirmation_round"
    " dossier_number folder_entry index_seal"
)
