"""The main tables of an installation.

Those for exchanges with other installations are defined separately. Columns named
`*_at` are UTC; ids are opaque text.
"""

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Index,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
    false,
)

from server.store.tables import app_devices as app_devices
from server.store.tables import approvals as approvals
from server.store.tables import archive as archive
from server.store.tables import assignments
from server.store.tables import bodies as bodies
from server.store.tables import boxes as boxes
from server.store.tables import committee_boxes as committee_boxes
from server.store.tables import confirmations as confirmations
from server.store.tables import documents as documents
from server.store.tables import dues as dues
from server.store.tables import enrolment as enrolment
from server.store.tables import films as films
from server.store.tables import fleet as fleet
from server.store.tables import list_imports as list_imports
from server.store.tables import member_records as member_records
from server.store.tables import monthly as monthly
from server.store.tables import notices as notices
from server.store.tables import opinions as opinions
from server.store.tables import outside_identities as outside_identities
from server.store.tables import received_tree as received_tree
from server.store.tables import recordings as recordings
from server.store.tables import recovery as recovery
from server.store.tables import register as register
from server.store.tables import rehearsal as rehearsal
from server.store.tables import replication as replication
from server.store.tables import review as review
from server.store.tables import revocations as revocations
from server.store.tables import roster as roster
from server.store.tables import transcripts as transcripts
from server.store.tables import tree_changes as tree_changes
from server.store.tables.columns import BoundedString, Id, at, ref, text

metadata = assignments.metadata  # shared by all table modules

installation = Table(
    "installation",
    metadata,
    Id(),
    text("name"),
    text("kind"),
    text("operator"),
    text("place"),
    text("helper_name"),
    text("helper_phone"),
    at("created_at"),
)

cell = Table(
    "cell", metadata, Id(), text("name"), text("committee"), text("code"), at("created_at")
)

account = Table(
    "account",
    metadata,
    Id(),
    Column("phone", BoundedString(20), nullable=False, unique=True),
    text("name"),
    Column("password_hash", Text),  # argon2id; null until the one-time link is used
    Column("disabled", Boolean, nullable=False, server_default="0"),
    at("created_at"),
)

member = Table(
    "member",
    metadata,
    Id(),
    ref("cell_id", "cell"),
    ref("account_id", "account", nullable=True),
    text("name"),
    Column("phone", BoundedString(20), nullable=False),
    Column("kind", BoundedString(20), nullable=False),
    Column("exempt", Boolean, nullable=False, server_default="0"),
    Column("suspended", Boolean, nullable=False, server_default="0"),
    Column("detained", Boolean, nullable=False, server_default="0"),
    Column("temporary", BoundedString(20), nullable=False, server_default="none"),
    Column("circumstance", BoundedString(20), nullable=False, server_default="none"),
    text("honour"),
    Column("email", BoundedString(254), nullable=False, server_default=""),
    Column("left_at", Date),
    Column("left_reason", BoundedString(20), nullable=False, server_default="transferred"),
    Column("admitted_on", Date),
    Column("official_on", Date),
    text("transferred_to"),
    at("created_at"),
    Column("control", BoundedString(10), nullable=False, server_default="manages"),
    # In place of `account_id`, while the account may not open this cell.
    Column("waiting_account_id", BoundedString(40), index=True),
    UniqueConstraint("cell_id", "phone"),
)

role = Table(
    "role",
    metadata,
    Id(),
    ref("account_id", "account"),
    Column("role", BoundedString(20), nullable=False),
    ref("cell_id", "cell", nullable=True),
    at("granted_at"),
    at("ended_at", nullable=True),
    Column("body_id", BoundedString(40)),  # of an officer or a body's administrator; null: the root
)

factor = Table(
    "factor",
    metadata,
    Id(),
    ref("account_id", "account"),
    Column("kind", BoundedString(20), nullable=False),  # totp, card, recovery, passkey
    # Encrypted under the key kept outside; empty for a passkey.
    Column("secret", LargeBinary, nullable=False),
    Column("counter", Integer, nullable=False, server_default="-1"),  # last one used
    text("label"),
    at("created_at"),
    at("confirmed_at", nullable=True),
    at("revoked_at", nullable=True),
)

recovery_code = Table(
    "recovery_code",
    metadata,
    Id(),
    ref("factor_id", "factor"),
    Column("code_hash", BoundedString(64), nullable=False),
    at("used_at", nullable=True),
)

passkey = Table(
    "passkey",
    metadata,
    Column("factor_id", BoundedString(40), ForeignKey("factor.id"), primary_key=True),
    Column("credential_id", Text, nullable=False, unique=True),  # base64url, by the phone
    Column("public_key", LargeBinary, nullable=False),  # COSE
    text("host"),  # it works under this name alone
    Column("counter", BigInteger, nullable=False),  # of the phone's signatures; many always send 0
)

sign_in = Table(
    "sign_in",
    metadata,
    Id(),
    Column("token_hash", BoundedString(64), nullable=False, unique=True),
    ref("account_id", "account"),
    text("device"),
    at("created_at"),
    at("last_seen_at"),
    at("expires_at"),
    at("factor_at", nullable=True),
    at("stepped_up_at", nullable=True),
    at("revoked_at", nullable=True),
    Column("challenge", BoundedString(60)),  # what a passkey is to sign next
    at("challenge_until", nullable=True),
    text("sso_issuer"),  # the OpenID provider that stood in for the password
    Column("provider_factor", Boolean, nullable=False, server_default="0"),  # and gave `factor_at`
)

throttle = Table(
    "throttle",
    metadata,
    Column("key", BoundedString(80), primary_key=True),  # hash of source, or of source and account
    Column("failures", Integer, nullable=False),
    at("last_at"),
    at("blocked_until", nullable=True),
)

one_time_link = Table(
    "one_time_link",
    metadata,
    Id(),
    Column("token_hash", BoundedString(64), nullable=False, unique=True),
    Column("purpose", BoundedString(20), nullable=False),  # first_administrator, reset
    ref("account_id", "account", nullable=True),
    Column("given_by", BoundedString(40)),  # the issuer, whose rights are checked again on use
    at("created_at"),
    at("expires_at"),
    at("used_at", nullable=True),
)

reset = Table(
    "reset",
    metadata,
    Id(),
    ref("account_id", "account"),
    text("reason"),
    at("requested_at"),
    Column("secretary_id", BoundedString(40)),
    Column("administrator_id", BoundedString(40)),
    at("approved_at", nullable=True),
)

notice = Table(  # shown to an account on its next screen: "mật khẩu đã được đặt lại"
    "notice",
    metadata,
    Id(),
    ref("account_id", "account"),
    Column("code", BoundedString(40), nullable=False),
    Column("params", JSON, nullable=False),
    at("created_at"),
    at("seen_at", nullable=True),
)

audit = Table(
    "audit",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    at("at"),
    Column("account_id", BoundedString(40)),
    Column("action", BoundedString(60), nullable=False),
    text("subject"),
)

authorisation = Table(
    "authorisation",
    metadata,
    Id(),
    ref("cell_id", "cell"),
    text("issuer"),
    text("number"),
    Column("date", Date, nullable=False),
    Column("valid_until", Date, nullable=False),
    at("created_at"),
)

ruling = Table(  # a body's decision on one rule of `voting`, and the document it rests on
    "ruling",
    metadata,
    Id(),
    Column("key", BoundedString(80), nullable=False),
    Column("value", JSON, nullable=False),
    Column("effective_from", Date, nullable=False),
    text("issuer"),
    text("number"),
    Column("date", Date, nullable=False),
    ref("account_id", "account"),
    at("created_at"),
    Column("body_id", BoundedString(40), nullable=False, server_default="", index=True),
    Column("binding", Boolean, nullable=False, server_default=false()),
)

ruling_withdrawal = Table(
    "ruling_withdrawal",
    metadata,
    Column("ruling_id", BoundedString(40), ForeignKey("ruling.id"), primary_key=True),
    text("reason"),
    ref("account_id", "account"),
    at("created_at"),
)

session = Table(
    "session",
    metadata,
    Id(),
    ref("cell_id", "cell"),
    text("title"),
    at("starts_at"),
    text("place"),
    Column("mode", BoundedString(20), nullable=False),
    Column("kind", BoundedString(20), nullable=False, server_default="monthly"),
    Column("participants", JSON, nullable=False, server_default="[]"),  # of a committee or group
    Column("stage", BoundedString(20), nullable=False),  # copy of the fold, for lists
    at("created_at"),
    at("convened_at", nullable=True),
    at("opened_at", nullable=True),
    at("closed_at", nullable=True),
    Column("head_seq", Integer, nullable=False, server_default="0"),
    Column("head_hash", BoundedString(64), nullable=False, server_default=""),
    Column("witnessed_seq", Integer, nullable=False, server_default="0"),
    Column("corrections", Integer, nullable=False, server_default="0"),  # copy of the fold
    # The peer that it reports to; empty until one has heard of it.
    Column("committee_id", BoundedString(40), nullable=False, server_default=""),
    Index("ix_session_committee_id", "committee_id", "cell_id"),
)

agenda_item = Table(
    "agenda_item",
    metadata,
    Id(),
    ref("session_id", "session"),
    Column("number", Integer, nullable=False),
    Column("kind", BoundedString(20), nullable=False),
    text("title"),
    Column("minutes", Integer, nullable=False),
    Column("motion", Text),
    Column("decision", BoundedString(40), nullable=False, server_default="ordinary"),
    Column("contents", JSON, nullable=False, server_default="[]"),
)

document = Table(
    "document",
    metadata,
    Id(),
    ref("session_id", "session"),
    Column("item_id", BoundedString(40)),
    text("name"),
    Column("pages", Integer, nullable=False),
    Column("size", Integer, nullable=False),
    Column("sha256", BoundedString(64), nullable=False),
    at("uploaded_at"),
    Column("uploaded_by", BoundedString(40), nullable=False),
    Column("late_reason", Text),
    Column("contents", JSON, nullable=False, server_default="[]"),
    Column("stays", Boolean, nullable=False, server_default="0"),  # predates uploading
)

read_mark = Table(
    "read_mark",
    metadata,
    Column("document_id", BoundedString(40), ForeignKey("document.id"), primary_key=True),
    Column("member_id", BoundedString(40), ForeignKey("member.id"), primary_key=True),
    Column("last_page", Integer, nullable=False),
    at("at"),
)

resolution_draft = Table(  # until the session is convened; then its versions are in the log
    "resolution_draft",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("item_id", BoundedString(40), primary_key=True),
    Column("text", JSON, nullable=False),
)

draft_comment = Table(  # a member's comment on one part of a draft resolution
    "draft_comment",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("item_id", BoundedString(40), primary_key=True),
    Column("part_id", BoundedString(40), primary_key=True),
    Column("member_id", BoundedString(40), ForeignKey("member.id"), primary_key=True),
    text("quote"),  # the part as the member read it
    text("text"),
    at("at"),
)

summons = Table(
    "summons",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("member_id", BoundedString(40), ForeignKey("member.id"), primary_key=True),
    Column("person", BoundedString(12), nullable=False),  # pseudonym in this session
    at("sent_at"),
    at("seen_at", nullable=True),
    Column("reply", BoundedString(10), nullable=False, server_default="none"),
    text("reason"),
    # A leader's, to an absence request: none, accepted, refused.
    Column("answer", BoundedString(10), nullable=False, server_default="none"),
    text("entered_by"),  # the name of the leader who entered the reply for the member
    at("reminded_at", nullable=True),
)

message = Table(  # outbox to people, written with the change it announces, sent by the worker
    "message",
    metadata,
    Id(),
    ref("session_id", "session", nullable=True),  # both null in the committee's messages
    ref("member_id", "member", nullable=True),
    text("recipient"),  # the address, if there is no member to take it from
    Column(
        "kind", BoundedString(10), nullable=False
    ),  # summons, moved, cancelled; day, soon: reminders
    Column("way", BoundedString(10), nullable=False),  # email, sms
    at("starts_at"),  # of the session, as this message announces it
    Column(
        "state", BoundedString(10), nullable=False
    ),  # held, waiting, sending, sent, failed, unknown
    at("due_at"),
    at("next_try_at"),
    at("sent_at", nullable=True),
    text("error"),  # why it has not gone out, as a sentence
)

event = Table(
    "event",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("seq", Integer, primary_key=True),
    Column("prev", BoundedString(64), nullable=False),
    Column("type", BoundedString(40), nullable=False),
    Column("time", BoundedString(32), nullable=False),  # ISO 8601 UTC, exactly as hashed
    Column("actor", BoundedString(40), nullable=False),
    Column("payload_hash", BoundedString(64), nullable=False),
    Column("hash", BoundedString(64), nullable=False),
    Index("ix_event_type", "session_id", "type"),
)

event_payload = Table(
    "event_payload",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("seq", Integer, primary_key=True),
    Column("salt", BoundedString(64), nullable=False),
    Column("body", Text, nullable=False),  # canonical JSON, exactly as hashed
)

presence = Table(  # a lease: expired in database time means gone
    "presence",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("person", BoundedString(12), primary_key=True),
    Column("device", BoundedString(40), primary_key=True),
    Column("instance", BoundedString(40), nullable=False),
    Column("line", BoundedString(8), nullable=False, server_default="none"),
    Column("microphone", Boolean, nullable=False, server_default="0"),
    Column("camera", Boolean, nullable=False, server_default="0"),
    at("expires_at"),
)

reminder = Table(  # to vote: screens show it until the ballot is there
    "reminder",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("person", BoundedString(12), primary_key=True),
    at("reminded_at"),
)

device_key = Table(
    "device_key",
    metadata,
    Column("key_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    ref("member_id", "member"),
    ref("sign_in_id", "sign_in"),
    text("spki"),
    text("label"),
    at("certified_at"),
    at("revoked_at", nullable=True),
)

room_device = Table(
    "room_device",
    metadata,
    Id(),
    ref("session_id", "session"),
    Column("code_hash", BoundedString(64), nullable=False),
    at("expires_at"),
    at("paired_at", nullable=True),
    Column("person", BoundedString(12)),  # who made the code; null in rows older than this column
    at("ended_at", nullable=True),
)

checkpoint = Table(  # every signed statement of the recorder, stored as posted
    "checkpoint",
    metadata,
    Column("n", Integer, primary_key=True, autoincrement=True),
    ref("session_id", "session"),
    at("received_at"),
    Column("seq", Integer, nullable=False),
    Column("head", BoundedString(64), nullable=False),
    Column("body", Text, nullable=False),
    Column("key_id", BoundedString(40), nullable=False),
    Column("signature", Text, nullable=False),
)

recording = Table(
    "recording",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    at("started_at"),
    at("finished_at", nullable=True),
    Column("head", BoundedString(64), nullable=False, server_default=""),
    Column("duration_ms", Integer, nullable=False, server_default="0"),
    Column("segments", Integer, nullable=False, server_default="0"),
    Column("bytes", BigInteger, nullable=False, server_default="0"),
)

report = Table(  # files rendered after the close, and the sealed report
    "report",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("kind", BoundedString(20), primary_key=True),  # minutes, report
    Column("form", BoundedString(8), primary_key=True),  # json, html, pdf
    Column("sha256", BoundedString(64), nullable=False),
    Column("size", Integer, nullable=False),
    Column("blob", BoundedString(120), nullable=False),
    at("created_at"),
)

document_number = Table(  # the register of each cell: numbers by year and kind, no gap, no repeat
    "document_number",
    metadata,
    Column("cell_id", BoundedString(40), primary_key=True),
    Column("year", Integer, primary_key=True),
    Column("kind", BoundedString(20), primary_key=True),
    Column("number", Integer, primary_key=True),
    Column("session_id", BoundedString(40), nullable=False, index=True),
)

job_lease = Table(  # which process holds each lease; expires in database time
    "job_lease",
    metadata,
    Column("name", BoundedString(60), primary_key=True),
    Column("holder", Text, nullable=False),
    at("expires_at"),
)

job = Table(  # the status of each background job
    "job",
    metadata,
    Column("name", BoundedString(60), primary_key=True),
    at("due_at"),
    at("last_success_at", nullable=True),
    at("last_error_at", nullable=True),
    text("last_error"),
    Column("failures", Integer, nullable=False),
)

upkeep = Table(  # state of the installation itself: one row per key, overwritten
    "upkeep",
    metadata,
    Column("name", BoundedString(60), primary_key=True),
    Column("value", JSON, nullable=False),
    at("at"),
)

Index("ix_message_state", message.c.state, message.c.next_try_at)
Index("ix_session_stage", session.c.stage, session.c.starts_at)
