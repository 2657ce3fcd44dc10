"""The release number. The wheel's metadata and `chibo --version` both read it from here."""

VERSION = "0.6.0"

# An installation exchanges records only with peers of this release or later.
OLDEST_PEER = "0.6.0"
# That release is recognised by these keys among its formats. They are announced as well, because it
# stops sending whatever its committee does not announce.
PEER_FEATURES = (
    "access_revocations",
    "exact_departures",
    "explanation",
    "health",
    "member_notices",
    "monthly_summary",
    "notice_files",
    "offices",
    "passed_signatures",
    "recoveries",
    "register",
    "revocation",
    "secret_ballot",
    "set_apart",
    "tree",
)
