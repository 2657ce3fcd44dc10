"""The names of all settings. A test keeps them in step with the docs and the source."""

from difflib import get_close_matches

# Each may come from a file of its own: NAME_FILE.
SECRETS = frozenset(
    (
        "CHIBO_DATABASE_URL",
        "CHIBO_LLM_TOKEN",
        "CHIBO_MEDIA_TURN_SECRET",
        "CHIBO_METRICS_TOKEN",
        "CHIBO_OIDC_CLIENT_SECRET",
        "CHIBO_SCRIBE_TOKEN",
        "CHIBO_SERVICE_KEY",
        "CHIBO_SMS_ACCEPTED",
        "CHIBO_SMS_BODY",
        "CHIBO_SMS_HEADERS",
        "CHIBO_SMS_URL",
        "CHIBO_SMTP_URL",
        "CHIBO_TSA_URL",
        "LIVEKIT_API_SECRET",
    )
)
NAMES = SECRETS | {
    "CHIBO_ALARM_EMAIL",
    "CHIBO_ALARM_WEBHOOK",
    "CHIBO_APP_URL",
    "CHIBO_BACKUP_AT",
    "CHIBO_BACKUP_DIR",
    "CHIBO_BACKUP_KEEP",
    "CHIBO_BACKUP_PASSPHRASE_FILE",
    "CHIBO_BLOB_URL",
    "CHIBO_CELL_BLOB_URL",
    "CHIBO_CELL_DATABASE_URL",
    "CHIBO_COMMITTEE_BLOB_URL",
    "CHIBO_COMMITTEE_DATABASE_URL",
    "CHIBO_COMMITTEE_PORT",
    "CHIBO_DATA",
    "CHIBO_DEMO",
    "CHIBO_DEMO_OTHER_URL",
    "CHIBO_FETCH_REVOCATION",
    "CHIBO_HELPER_NAME",
    "CHIBO_HELPER_PHONE",
    "CHIBO_HOST",
    "CHIBO_KEYS",
    "CHIBO_KIND",
    "CHIBO_LLM_MODEL",
    "CHIBO_LLM_URL",
    "CHIBO_MAIL_FROM",
    "CHIBO_MEDIA_CODECS",
    "CHIBO_MEDIA_HOST",
    "CHIBO_MEDIA_NATIVE",
    "CHIBO_MEDIA_NODE_IP",
    "CHIBO_MEDIA_PORT",
    "CHIBO_MEDIA_TCP_PORT",
    "CHIBO_MEDIA_TLS_CERT",
    "CHIBO_MEDIA_TLS_KEY",
    "CHIBO_MEDIA_TURN_URLS",
    "CHIBO_MEDIA_UDP_PORT",
    "CHIBO_MEDIA_WORKERS",
    "CHIBO_NAME",
    "CHIBO_OIDC_ACR",
    "CHIBO_OIDC_AMR",
    "CHIBO_OIDC_AUTHORIZATION_URL",
    "CHIBO_OIDC_CLIENT_AUTH",
    "CHIBO_OIDC_CLIENT_ID",
    "CHIBO_OIDC_ISSUER",
    "CHIBO_OIDC_JWKS_URL",
    "CHIBO_OIDC_LABEL",
    "CHIBO_OIDC_SCOPES",
    "CHIBO_OIDC_SECOND_FACTOR",
    "CHIBO_OIDC_SUBJECT_CLAIM",
    "CHIBO_OIDC_TOKEN_URL",
    "CHIBO_OPERATOR",
    "CHIBO_PKCS11_MODULE",
    "CHIBO_PLACE",
    "CHIBO_PORT",
    "CHIBO_PROXY_CERT",
    "CHIBO_PUBLIC_URL",
    "CHIBO_PUSH",
    "CHIBO_PUSH_HOSTS",
    "CHIBO_RECORDER_KEY_FILE",
    "CHIBO_RECORDER_SPKI_FILE",
    "CHIBO_RECORDING_DIR",
    "CHIBO_RECORDING_IDENTITY_FILE",
    "CHIBO_RECORDING_RECIPIENT",
    "CHIBO_RECORDING_URL",
    "CHIBO_SCRIBE",
    "CHIBO_SCRIBE_DIR",
    "CHIBO_SCRIBE_MODEL",
    "CHIBO_SCRIBE_URL",
    "CHIBO_VOICE_DIR",
    "CHIBO_SESSIONS_AT_ONCE",
    "CHIBO_SETTINGS",
    "CHIBO_TLS_CERT",
    "CHIBO_TLS_KEY",
    "CHIBO_TRUSTED_PROXIES",
    "CHIBO_TRUST_DIR",
    "CHIBO_WEB_DIST",
    "LIVEKIT_API_KEY",
    "LIVEKIT_INTERNAL_URL",
    "LIVEKIT_URL",
}
# Set by a supervisor for its children only.
INTERNAL = frozenset(("CHIBO_MEDIA_FDS", "CHIBO_PROCESS", "CHIBO_SEAT"))


def is_known_setting(name: str) -> bool:
    return name in NAMES or name.removesuffix("_FILE") in SECRETS


def is_path(name: str) -> bool:
    """Whether its value names a file or a folder."""
    if name in ("CHIBO_DATA", "CHIBO_KEYS", "CHIBO_WEB_DIST", "SSL_CERT_FILE"):
        return True
    return is_known_setting(name) and name.endswith(("_DIR", "_FILE", "_CERT", "_TLS_KEY"))


def closest_setting(name: str) -> str:
    """The setting that was probably meant; empty when none is like it."""
    found = get_close_matches(name, sorted(NAMES), n=1, cutoff=0.75)
    return found[0] if found else ""
