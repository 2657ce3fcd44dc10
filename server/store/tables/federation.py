"""Tables for exchanges between installations: keys, deliveries, followed sessions."""

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    ForeignKey,
    Index,
    Integer,
    MetaData,
    Table,
    Text,
    true,
)

from server.store.tables.columns import NAMING, BoundedString, Id, at, ref, text

metadata = MetaData(naming_convention=NAMING)

peer = Table(
    "peer",
    metadata,
    Id(),
    text("name"),
    Column("kind", BoundedString(20), nullable=False),
    text("url"),
    text("spki"),
    Column("key_id", BoundedString(40), nullable=False),
    at("enrolled_at"),
    at("confirmed_at", nullable=True),
    at("removed_at", nullable=True),  # and then not confirmed any more
    Column("told_key_id", BoundedString(40)),  # our latest key that it has acknowledged
    Column("contact", Text, nullable=False, server_default=""),  # whom to phone when it is late
    Column("phone", Text, nullable=False, server_default=""),
    Column("body_id", BoundedString(40), nullable=False, server_default=""),  # empty: the root
    # False for the committee above a committee, which receives no sessions.
    Column("witness", Boolean, nullable=False, server_default=true()),
)

former_key = Table(  # peers' replaced keys
    "former_key",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("key_id", BoundedString(40), primary_key=True),
    text("spki"),
    at("ended_at"),
    Column("how", BoundedString(20), nullable=False),  # rotation, administrator
    text("rotation"),  # the signed change to its successor, as JSON; empty without one
    text("acceptance"),  # our signed acceptance of the successor key; likewise
)

proposed_key = Table(  # a key that came with a one-time code but without the old one's signature
    "proposed_key",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("key_id", BoundedString(40), nullable=False),
    text("spki"),
    at("proposed_at"),
)

peer_nonce = Table(  # of signed requests in the last minutes, so that none counts twice
    "peer_nonce",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("nonce", BoundedString(64), primary_key=True),
    at("at"),
)

enrolment_code = Table(
    "enrolment_code",
    metadata,
    Column("code_hash", BoundedString(64), primary_key=True),
    at("expires_at"),
    at("used_at", nullable=True),
    Column("body_id", BoundedString(40), nullable=False, server_default=""),  # the body to pair
)

outbox = Table(  # queued messages to peers, and the failures of all other messages
    "outbox",
    metadata,
    Id(),
    ref("peer_id", "peer"),
    Column("kind", BoundedString(20), nullable=False),
    ref("session_id", "session", nullable=True),
    Column("blob", BoundedString(120)),
    Column("body", Text),
    Column("sha256", BoundedString(64), nullable=False),
    Column("state", BoundedString(20), nullable=False),  # waiting, received, acknowledged
    Column("attempts", Integer, nullable=False, server_default="0"),
    at("created_at"),
    at("next_try_at"),
    text("error"),
    Column("receipt", Text),
    Column("fault", Boolean, nullable=False, server_default="0"),  # the cause is on this side
    Column("subject", BoundedString(64)),  # of a difference that a comparison found
    Index("ix_outbox_sessions", "peer_id", "kind", "session_id", "state"),
    Index("ix_outbox_pending", "peer_id", "kind", "state", "session_id"),
)

peer_backoff = Table(  # peers that are unreachable
    "peer_backoff",
    metadata,
    Column("peer_id", BoundedString(40), ForeignKey("peer.id"), primary_key=True),
    Column("failures", Integer, nullable=False),
    at("since"),
    at("retry_at"),
)

followed = Table(  # upper committee: each session of each cell installation, as last reported
    "followed",
    metadata,
    Column("peer_id", BoundedString(40), ForeignKey("peer.id"), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("cell_id", BoundedString(40), nullable=False),
    text("cell_name"),
    text("title"),
    at("starts_at"),
    Column("stage", BoundedString(20), nullable=False),
    Column("status", JSON, nullable=False),
    Column("seq", Integer, nullable=False, server_default="0"),
    Column("head", BoundedString(64), nullable=False, server_default=""),
    at("heard_at"),
)

followed_header = Table(  # the log headers that the committee countersigned
    "followed_header",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("seq", Integer, primary_key=True),
    Column("hash", BoundedString(64), nullable=False),
    Column("header", Text, nullable=False),
    at("told_at", nullable=True),  # null for entries that arrived before this column existed
)

received_file = Table(  # the recording files that each cell has sent; append-only
    "received_file",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column(
        "name", BoundedString(200), primary_key=True
    ),  # as the manifest names it, or the manifest
    Column("sha256", BoundedString(64), primary_key=True),  # empty: the cell had no such file
    at("received_at"),  # the last time
)

handed_file = Table(  # upper committee: each file of a recording that it wants to have itself
    "handed_file",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column(
        "name", BoundedString(200), primary_key=True
    ),  # its last part in the manifest, or the manifest
    Column(
        "sha256", BoundedString(64), nullable=False
    ),  # for the manifest: its final head, as the cell reported it
    Column("bytes", Integer, nullable=False),
    Column("turn", Integer, nullable=False),  # the lowest is wanted first
    at("kept_at", nullable=True),  # null: it is not here
    at("refused_at", nullable=True),  # the cell gave another one, or had none
    at("damaged_at", nullable=True),  # it had come intact, and our copy no longer is
)

handover = Table(  # cell: each finished recording on its way to the upper committee
    "handover",
    metadata,
    Column("session_id", BoundedString(40), ForeignKey("session.id"), primary_key=True),
    Column("state", BoundedString(10), nullable=False, index=True),  # waiting, done
    Column("files_left", Integer, nullable=False, server_default="0"),
    Column("bytes_left", BigInteger, nullable=False, server_default="0"),
    at("changed_at"),
)

access_line = Table(  # the access log: an append-only hash chain for each session
    "access_line",
    metadata,
    Column("session_id", BoundedString(40), primary_key=True),
    Column("seq", Integer, primary_key=True),
    Column("prev", BoundedString(64), nullable=False),
    Column("hash", BoundedString(64), nullable=False),
    Column("body", Text, nullable=False),  # canonical JSON, as hashed with `prev`
    at("at", nullable=True),  # the entry's time, for queries; null in older entries
    Index("ix_access_line_at", "at"),
)

key_directory = Table(  # device keys as each cell sent them while its session ran; never changed
    "key_directory",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("seq", Integer, primary_key=True),
    Column("type", BoundedString(30), nullable=False),  # of the event: device-certified, …-revoked
    Column("person", BoundedString(12), nullable=False),
    Column("key_id", BoundedString(40), nullable=False, index=True),
    Column("spki", Text, nullable=False),
    at("told_at"),
)

inbox_former = Table(  # reports that were returned and have been corrected since; never changed
    "inbox_former",
    metadata,
    Column("peer_id", BoundedString(40), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("sha256", BoundedString(64), primary_key=True),
    text("blob"),
    at("received_at"),
    text("receipt"),
    text("review_note"),
    at("reviewed_at", nullable=True),
)

inbox = Table(
    "inbox",
    metadata,
    Column("peer_id", BoundedString(40), ForeignKey("peer.id"), primary_key=True),
    Column("session_id", BoundedString(40), primary_key=True),
    Column("number", Integer, nullable=False, unique=True),
    Column("sha256", BoundedString(64), nullable=False),
    Column("blob", BoundedString(120), nullable=False),
    at("received_at"),
    Column("receipt", Text, nullable=False),
    Column("state", BoundedString(20), nullable=False, server_default="received"),
    text("review_note"),
    Column("reviewed_by", BoundedString(40)),
    at("reviewed_at", nullable=True),
)

Index("ix_followed_session_id", followed.c.session_id)
Index("ix_followed_cell", *followed.c["peer_id", "cell_id", "starts_at"])
Index("ix_inbox_session_id", inbox.c.session_id)
Index("ix_outbox_due", outbox.c.state, outbox.c.next_try_at)
Index("ix_handed_file_missing", handed_file.c.peer_id, handed_file.c.kept_at)
