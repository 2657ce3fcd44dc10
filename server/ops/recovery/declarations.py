"""Declares for every table what becomes of the rows that were written after a restored backup.

A table that comes back only in part is declared `review`. Each `returned` and `review` topic has a
sentence under `restore_review.topic`, from which the review is built.
"""

from dataclasses import dataclass
from typing import Literal

Effect = Literal[
    "returned",  # by a peer that had received them
    "derived",  # computed again from other tables or files
    "review",  # lost, so a person must check
    "harmless",  # lost, and nobody needs to check
]


@dataclass(frozen=True, slots=True)
class Declaration:
    effect: Effect
    topic: str
    tables: str  # separated by spaces
    only_at: Literal["cell", "committee"] | None = None


DECLARATIONS = (
    Declaration("returned", "revocations", "revocation held_revocation peer_destruction"),
    Declaration("returned", "dispatches", "dispatch"),
    Declaration("returned", "sent_reports", "report", "cell"),
    Declaration(
        "returned",
        "from_above",
        "body_link received_placement received_ruling held_access_head",
        "cell",
    ),
    Declaration("returned", "assignments", "cell_officer", "committee"),
    Declaration(
        "returned",
        "received_reports",
        "followed inbox signed_decision received_paper told_cell registered_cell registered_member"
        " notice_report restore_statement",
        "committee",
    ),
    Declaration("review", "holds", "kept_recording disposal"),
    Declaration("review", "rules", "ruling ruling_withdrawal"),
    Declaration(
        "review",
        "accounts",
        "account factor passkey recovery_code outside_identity signing_key role approval reset"
        " one_time_link app_device",
    ),
    Declaration(
        "review",
        "organisation",
        "installation body body_parent cell cell_body tree_change room_system",
    ),
    Declaration("review", "peers", "peer former_key proposed_key enrolment_code"),
    Declaration("review", "documents", "issued_document issued_draft document_number filing"),
    Declaration("review", "dossier_codes", "dossier_number"),
    Declaration("review", "logs", "audit access_line access_head record_reading database_fault"),
    Declaration(
        "review", "roster", "member member_period roster_change party_group list_import", "cell"
    ),
    Declaration(
        "review",
        "sessions",
        "session agenda_item document resolution_draft draft_comment summons prepared_score event"
        " event_payload authorisation cell_box box_ballot box_secret room_device telephone_code"
        " guest_link item_text",
        "cell",
    ),
    Declaration("review", "recordings", "recording checkpoint transcript", "cell"),
    Declaration(
        "review",
        "notebook",
        "dues_mark cell_notice notice_recipient cell_opinion record_entry record_request"
        " yearly_review year_summary self_assessment task_report notice_file notice_enclosure",
        "cell",
    ),
    Declaration(
        "review",
        "confirmations",
        "confirmation_answer confirmation_link committee_opinion opinion_link",
        "committee",
    ),
    Declaration(
        "review", "enrolment", "enrolment_invitation member_device verified_contact", "committee"
    ),
    Declaration(
        "review",
        "desk",
        "reading_grant handed_file referral forwarded_dispatch petition_topic monthly_draft"
        " monthly_summary",
        "committee",
    ),
    Declaration(
        "review",
        "evidence",
        "followed_header key_directory received_file inbox_former register_entry"
        " registered_offices committee_box former_decision",
        "committee",
    ),
    Declaration(
        "derived",
        "indexes",
        "summary session_figures petition passage paper_passage signatures_owed index_seal",
    ),
    Declaration(
        "derived", "checks", "verdict_summary archive_check stored_file file_check recording_sample"
    ),
    Declaration("derived", "questions_to_members", "confirmation_round confirmation"),
    Declaration("derived", "transfers", "outbox handover changed_subject recovered_session"),
    Declaration("derived", "on_request", "film"),
    Declaration("derived", "report_folder", "folder_entry", "committee"),  # from the folder
    Declaration(
        "harmless", "sign_ins", "sign_in device_key stated_purpose throttle recovery_request"
    ),
    Declaration("harmless", "live_state", "presence reminder caption rehearsal_device media_check"),
    Declaration("harmless", "shown_again", "privacy_notice privacy_showing"),
    # A message that was waiting at the backup may be sent twice.
    Declaration(
        "harmless", "reminders", "notice message signing_reminder read_mark notice_read_mark"
    ),
    Declaration(
        "harmless",
        "operation",
        "upkeep job job_lease peer_backoff peer_health peer_nonce parcel_piece",
    ),
)


def topics(effect: Effect, installation_kind: str) -> list[str]:
    here = (row for row in DECLARATIONS if row.only_at in (None, installation_kind))
    return [row.topic for row in here if row.effect == effect]
