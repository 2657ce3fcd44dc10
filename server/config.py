"""Process configuration, read once from the environment and validated as a whole."""

import os
import re
import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Self
from urllib.parse import quote, unquote, urlsplit

from server.base.confined.paths import keep_private
from server.base.error_causes import error_text
from server.base.names import DEFAULT_INSTALLATION_NAME
from server.base.settings.gateway import GatewaySettings
from server.base.settings.key_folder import settings_reader as settings_reader
from server.base.settings.key_folder import with_key_folder
from server.base.settings.messages import (
    BadGateway,
    BadMailServer,
    Gateway,
    MailServer,
    PushSettings,
)
from server.base.settings.operations import OperationsSettings
from server.base.settings.signatures import SigningSettings
from server.base.settings.single_sign_on import SingleSignOnSettings
from server.base.settings.transcription import TranscriptionSettings, VoiceSettings
from server.base.texts import say
from signaling.client.localhost import reachable
from signaling.shared.files import is_dir
from signaling.shared.settings import PORTS, SettingsReader
from voting.translatable import join

MIN_SECRET = 32  # characters; an HS256 key shorter than its hash is weaker than the hash
KINDS = ("cell", "committee")
# Recorded sessions of fifteen members, with all processes on one machine: docs/operating/scaling.md
SESSIONS_PER_CORE = 8


_RECIPIENT = re.compile(r"age1[02-9ac-hj-np-z]{58}")  # Bech32, as age writes X25519 keys
# Matches an unescaped @ in a database password: the text after it would be read as the host.
_AT_IN_PASSWORD = re.compile(r"postgresql[^:]*://[^:/]*:[^@]*@[^/?]*@")
_DOSSIER_PREFIX = re.compile(r"[\w-]{1,20}(\.[\w-]{1,20}){0,5}")
# The variables that name a file with a secret.
_SECRET_FILE = re.compile(
    r"(CHIBO|LIVEKIT|AWS)_\w+((?<!_CA)_FILE|_TLS_KEY)|CHIBO_SETTINGS_READ|PG(\w+FILE|SSLKEY)"
)
NOT_A_PORT = partial(say, "config.port")
NOT_A_NUMBER = partial(say, "config.number")
TRANSFER_KBPS = 2000
STAFF_IDLE_MINUTES = 15


class ConfigError(Exception):
    """The settings cannot work together; `problems` has one sentence each, with the fix."""

    def __init__(self, problems: list[str]) -> None:
        super().__init__("\n".join(problems))
        self.problems = problems


@dataclass(frozen=True, slots=True)
class Secret:
    """A value that prints as stars; `.value` is the text itself."""

    value: str

    def __repr__(self) -> str:
        return "**********" if self.value else "''"

    __str__ = __repr__

    def __bool__(self) -> bool:
        return bool(self.value)


@dataclass(frozen=True, slots=True)
class Config:
    """An installation's settings, shared by app, recorder and worker. Paths are absolute."""

    data_dir: Path
    keys_dir: Path  # outside the database, so that a stolen copy of it opens nothing
    database_url: str
    blob_url: str  # file:///... or s3://bucket/prefix
    host: str
    port: int
    app_url: str  # where the worker reaches the application
    public_url: str  # the URL that users open, without a trailing slash
    demo: bool
    demo_other_url: str  # in demo, the other installation of the pair
    installation_kind: str  # cell, committee
    livekit_url: str  # for browsers: ws:// or wss://
    livekit_internal_url: str  # for RoomService: http:// or https://
    livekit_api_key: str
    livekit_api_secret: Secret
    recorder_service_key: Secret
    recorder_spki_file: Path  # public key that signs checkpoints: SPKI in base64url
    recording_dir: Path
    recording_url: str  # the store to which segments are moved; empty: they stay in that folder
    recording_recipient: str  # one age public key for all segments; empty: a key for each session
    recording_identity_file: Path  # the private key, read when an officer plays; may be elsewhere
    tls_cert: str
    tls_key: str
    metrics_token: Secret
    sessions_at_once: int  # limit on concurrent sessions; 0: no limit
    # For large transfers to peers while a session runs.
    transfer_kbps: int = field(default=TRANSFER_KBPS, kw_only=True)
    staff_idle_minutes: int = field(default=STAFF_IDLE_MINUTES, kw_only=True)  # 0: no idle lock
    trusted_proxies: str  # addresses whose X-Forwarded-For is believed
    web_dist: Path
    name: str  # of the installation, shown before anybody signs in
    operator: str
    place: str
    helper_name: str
    helper_phone: str
    mail: MailServer | None  # None: no e-mail is sent
    sms: Gateway | None
    push: PushSettings | None
    sso: SingleSignOnSettings | None
    upkeep: OperationsSettings
    signing: SigningSettings
    words: TranscriptionSettings
    voice: VoiceSettings
    gateway: GatewaySettings = field(default_factory=GatewaySettings, kw_only=True)
    report_dir: Path | None = field(default=None, kw_only=True)  # for other systems
    dossier_prefix: str = field(default="", kw_only=True)  # the keeper's part of a dossier code
    seat: str  # the supervisor's slot for this process, unique among running processes
    instance: str = field(default_factory=lambda: secrets.token_hex(8))
    own_engine: bool = False  # the media engine is known to be ours, not a LiveKit server

    @property
    def tls(self) -> bool:
        return self.public_url.startswith("https://")

    @property
    def has_bucket(self) -> bool:
        return any(url.startswith("s3:") for url in (self.blob_url, self.recording_url))

    @property
    def hostname(self) -> str:
        return urlsplit(self.public_url).hostname or "localhost"

    @classmethod
    def load(cls, env: Mapping[str, str], *, at_work: bool = True) -> Self:
        """Reads CHIBO_* and LIVEKIT_*; raises ConfigError that names every problem at once.

        Without `at_work`, e.g. for a backup, secrets shared with other processes may be missing.
        A secret that is not set is taken from the key folder, if `chibo serve` has left it there.
        """
        env = with_key_folder(env)
        read = settings_reader(env)
        data = read.path("CHIBO_DATA", Path("data"))
        host = read.text("CHIBO_HOST", "127.0.0.1")
        port = read.number("CHIBO_PORT", 8000, NOT_A_PORT, PORTS)
        media_port = read.number("CHIBO_MEDIA_PORT", 7880, NOT_A_PORT, PORTS)
        tls_cert = read.text("CHIBO_TLS_CERT")
        tls_key = read.text("CHIBO_TLS_KEY")
        secure = "s" if tls_cert else ""
        public = _origin(read, "CHIBO_PUBLIC_URL", f"http{secure}://localhost:{port}")
        # Browsers reach the engine at our public host; our own processes reach it locally.
        public_host = urlsplit(public).hostname or "localhost"
        engine = reachable(read.text("CHIBO_MEDIA_HOST", "localhost"))
        engine_secure = "s" if tls_cert or read.text("CHIBO_MEDIA_TLS_CERT") else ""
        # Behind a TLS-terminating proxy, browsers reach the engine through the proxy too.
        proxied = public.startswith("https:") and not engine_secure
        engine_url = (
            public.replace("https:", "wss:")
            if proxied
            else f"ws{engine_secure}://{public_host}:{media_port}"
        )
        app_url = read.text("CHIBO_APP_URL", f"http{secure}://{reachable(host)}:{port}")
        config = cls(
            data_dir=data,
            keys_dir=read.path("CHIBO_KEYS", data / "keys"),
            database_url=read.secret("CHIBO_DATABASE_URL") or sqlite_url(data / "chibo.db"),
            blob_url=read.text("CHIBO_BLOB_URL") or (data / "blobs").as_uri(),
            host=host,
            port=port,
            app_url=app_url.rstrip("/"),
            public_url=public,
            demo=read.text("CHIBO_DEMO") == "1",
            demo_other_url=read.text("CHIBO_DEMO_OTHER_URL"),
            installation_kind=read.text("CHIBO_KIND", "cell"),
            livekit_url=read.text("LIVEKIT_URL") or engine_url,
            livekit_internal_url=read.text("LIVEKIT_INTERNAL_URL")
            or f"http{engine_secure}://{engine}:{media_port}",
            own_engine=names_own_engine(env),
            livekit_api_key=read.text("LIVEKIT_API_KEY"),
            livekit_api_secret=Secret(read.secret("LIVEKIT_API_SECRET")),
            recorder_service_key=Secret(read.secret("CHIBO_SERVICE_KEY")),
            recorder_spki_file=read.path("CHIBO_RECORDER_SPKI_FILE", data / "keys/recorder.spki"),
            recording_dir=read.path("CHIBO_RECORDING_DIR", data / "recordings"),
            recording_url=read.text("CHIBO_RECORDING_URL"),
            recording_recipient=_recipient(read, "CHIBO_RECORDING_RECIPIENT"),
            recording_identity_file=read.path(
                "CHIBO_RECORDING_IDENTITY_FILE", data / "keys/recording.age"
            ),
            tls_cert=tls_cert,
            tls_key=tls_key,
            metrics_token=Secret(read.secret("CHIBO_METRICS_TOKEN")),
            transfer_kbps=read.number(
                "CHIBO_TRANSFER_KBPS", TRANSFER_KBPS, NOT_A_NUMBER, range(64, 10**8)
            ),
            sessions_at_once=read.number(
                "CHIBO_SESSIONS_AT_ONCE",
                SESSIONS_PER_CORE * len(os.sched_getaffinity(0)),
                NOT_A_NUMBER,
                range(1_000_000),
            ),
            staff_idle_minutes=read.number(
                "CHIBO_STAFF_IDLE_MINUTES",
                0 if read.text("CHIBO_DEMO") == "1" else STAFF_IDLE_MINUTES,
                partial(say, "config.idle_minutes"),
                (0, *range(5, 721)),
            ),
            trusted_proxies=read.text("CHIBO_TRUSTED_PROXIES"),
            web_dist=web_folder(read),
            mail=_mail_server(read),
            sms=_gateway(read),
            push=PushSettings.read(read),
            sso=SingleSignOnSettings.read(read),
            upkeep=OperationsSettings.read(read),
            signing=SigningSettings.read(read, data),
            words=TranscriptionSettings.read(read),
            voice=VoiceSettings.read(read),
            gateway=GatewaySettings.read(read, public_host),
            report_dir=read.optional_path("CHIBO_REPORT_DIR"),
            dossier_prefix=_dossier_prefix(read),
            seat=read.text("CHIBO_SEAT"),
            name=read.text("CHIBO_NAME", DEFAULT_INSTALLATION_NAME),
            operator=read.text("CHIBO_OPERATOR"),
            place=read.text("CHIBO_PLACE"),
            helper_name=read.text("CHIBO_HELPER_NAME"),
            helper_phone=read.text("CHIBO_HELPER_PHONE"),
        )
        keep_private(*config._private_paths(), *map(env.get, filter(_SECRET_FILE.fullmatch, env)))
        keep_private(config.report_dir)
        if problems := read.problems + config.problems(at_work):
            raise ConfigError(problems)
        return config

    def _private_paths(self) -> list[Path | str | None]:
        stores = (url for url in (self.blob_url, self.recording_url) if url.startswith("file:"))
        database = unquote(self.database_url.partition("sqlite:///")[2])
        return [
            *(self.data_dir, self.keys_dir, self.recording_dir, self.recording_identity_file),
            *(self.tls_key, self.upkeep.backup_dir, self.upkeep.backup_passphrase_file),
            self.gateway.tls_key,
            *(unquote(urlsplit(url).path) for url in stores),
            *(database + suffix for suffix in ("", "-wal", "-shm", "-journal") if database),
        ]

    def problems(self, at_work: bool) -> list[str]:
        """Returns a message, with the fix, for each invalid setting or combination."""
        return [
            *self._service_problems(at_work),
            *self._url_problems(),
            *self._storage_problems(),
            *self._report_folder_problems(),
            *self._plain_traffic_problems(),
        ]

    def _service_problems(self, at_work: bool) -> list[str]:
        problems = []
        if self.installation_kind not in KINDS:
            problems.append(say("config.kind", value=self.installation_kind))
        if self.installation_kind == "cell" and at_work:
            if not self.livekit_api_key:
                problems.append(say("config.no_media_key"))
            problems += _weak_secret_problems("LIVEKIT_API_SECRET", self.livekit_api_secret)
            problems += _weak_secret_problems("CHIBO_SERVICE_KEY", self.recorder_service_key)
            if self.gateway.enabled:
                problems += _weak_secret_problems(
                    "CHIBO_SIP_SERVICE_KEY", Secret(self.gateway.service_key)
                )
        if self.gateway.enabled and self.installation_kind != "cell":
            problems.append(say("gateway_setting.committee"))
        if bool(self.tls_cert) != bool(self.tls_key):
            problems.append(say("config.half_tls"))
        return problems

    def _url_problems(self) -> list[str]:
        problems = []
        for name, value, schemes in (
            ("CHIBO_PUBLIC_URL", self.public_url, ("http", "https")),
            ("LIVEKIT_URL", self.livekit_url, ("ws", "wss")),
            ("LIVEKIT_INTERNAL_URL", self.livekit_internal_url, ("http", "https")),
            ("CHIBO_BLOB_URL", self.blob_url, ("file", "s3")),
            ("CHIBO_RECORDING_URL", self.recording_url or "file:", ("file", "s3")),
        ):
            if urlsplit(value).scheme not in schemes:
                prefixes = join((f"{scheme}://" for scheme in schemes), say("command.or"))
                problems.append(say("config.scheme", name=name, value=value, begins=prefixes))
        return problems

    def _storage_problems(self) -> list[str]:
        problems = []
        store = urlsplit(self.recording_url)
        store_path = Path(unquote(store.path))
        if store.scheme == "file" and store_path.resolve().is_relative_to(self.recording_dir):
            problems.append(say("vault.same_folder"))  # moving a file onto itself would delete it
        if not self.database_url.startswith(
            ("sqlite:///", "postgresql://", "postgresql+psycopg://")
        ):
            problems.append(say("config.database"))
        elif _AT_IN_PASSWORD.match(self.database_url):
            problems.append(say("config.database_password"))
        return problems

    def _report_folder_problems(self) -> list[str]:
        folder = self.report_dir
        if folder is None:
            return []
        if self.installation_kind != "committee":
            return [say("config.report_folder_at_cell")]
        # Another system can read and change everything in the report folder.
        for private_path in filter(None, self._private_paths()):
            path = Path(private_path).resolve()
            if folder.is_relative_to(path) or path.is_relative_to(folder):
                return [say("config.report_folder_shared", folder=folder, other=path)]
        return []

    def _plain_traffic_problems(self) -> list[str]:
        problems = []
        if self.tls and self.livekit_url.startswith("ws://"):
            problems.append(say("config.plain_media"))
        if not self.tls and not is_here(self.hostname):
            problems.append(say("config.plain_pages"))
        if self.sso and self.sso.plain_host and not is_here(self.sso.plain_host):
            problems.append(say("sso.setting.plain", url=self.sso.issuer))
        if self.demo and self.hostname != "localhost" and not self.tls:
            problems.append(say("config.demo"))
        return problems


def is_here(host: str) -> bool:
    """Whether traffic to this host stays on this machine."""
    return host in ("localhost", "127.0.0.1", "::1") or host.endswith(".localhost")


def _weak_secret_problems(name: str, secret: Secret) -> list[str]:
    if len(secret.value) >= MIN_SECRET:
        return []
    return [say("config.weak", name=name, least=MIN_SECRET)]


def _recipient(read: SettingsReader, name: str) -> str:
    """Reads an optional age public key; a bad one must fail at startup, not while recording."""
    value = read.text(name).strip()
    if value and not _RECIPIENT.fullmatch(value):
        read.problems.append(say("config.recipient", name=name))
    return value


def _dossier_prefix(read: SettingsReader) -> str:
    value = read.text("CHIBO_DOSSIER_PREFIX").strip()
    if value and not _DOSSIER_PREFIX.fullmatch(value):
        read.problems.append(say("config.dossier_prefix", value=value))
    return value


def _mail_server(read: SettingsReader) -> MailServer | None:
    url = read.secret("CHIBO_SMTP_URL")
    if not url:
        return None
    try:
        return MailServer.parse(url, read.text("CHIBO_MAIL_FROM"))
    except BadMailServer as error:
        read.problems.append(error_text(error))
        return None


def _gateway(read: SettingsReader) -> Gateway | None:
    names = ("CHIBO_SMS_URL", "CHIBO_SMS_HEADERS", "CHIBO_SMS_BODY", "CHIBO_SMS_ACCEPTED")
    url, headers, body, success_text = map(read.secret, names)
    if not url:
        return None
    try:
        return Gateway.parse(url, headers, body, success_text)
    except BadGateway as error:
        read.problems.append(error_text(error))
        return None


def _origin(read: SettingsReader, name: str, default: str) -> str:
    """Reads a URL in the exact form of an Origin header: lower case, IDNA, no default port."""
    text = read.text(name, default)
    try:
        parts = urlsplit(text)
        host, port = (parts.hostname or "").encode("idna").decode(), parts.port
    except ValueError:
        read.problems.append(say("config.address", name=name, value=text))
        return default
    if parts.path.strip("/") or parts.query or parts.fragment:
        read.problems.append(say("config.below", name=name, value=text))
    host = f"[{host}]" if ":" in host else host
    default_port = {"http": 80, "https": 443}.get(parts.scheme)
    return f"{parts.scheme}://{host}" + (f":{port}" if port not in (None, default_port) else "")


def names_own_engine(env: Mapping[str, str]) -> bool:
    """Returns whether the settings select the built-in media engine.

    LIVEKIT_URL alone selects an external server. With CHIBO_MEDIA_HOST it is the built-in engine's
    public address, unless LIVEKIT_INTERNAL_URL is set too.
    """
    built_in = env.get("CHIBO_MEDIA_HOST") and not env.get("LIVEKIT_INTERNAL_URL")
    return bool(built_in) or not env.get("LIVEKIT_URL")


def web_folder(read: SettingsReader) -> Path:
    in_wheel = Path(__file__).parent / "pages"
    in_checkout = Path(__file__).parent.parent / "web" / "dist"
    return read.path("CHIBO_WEB_DIST", in_wheel if is_dir(in_wheel) else in_checkout)


def sqlite_url(file: Path) -> str:
    return f"sqlite:///{quote(str(file))}"
