"""The questions of `chibo setup`, in order. Each answer is validated at once.

Settings are passed in and out in the form of the settings file. Nothing is written
here.
"""

import os
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from ipaddress import ip_address
from pathlib import Path
from urllib.parse import urlsplit

from server.base import machine
from server.base.error_causes import error_text
from server.base.terminal import show
from server.base.texts import say
from server.config import KINDS, Config, ConfigError, is_here
from server.ops.tls import certificates

Settings = Mapping[str, str]
Ask = Callable[[str, str], str]  # takes a question and its default; returns the input
DATA = "/var/lib/chibo"
BACKUPS = "/var/backups/chibo"  # the installer creates both
NONE = ("-", "không", "khong", "no", "n")
YES = ("có", "co", "yes", "y")
LOCAL_PROXY = "127.0.0.1"  # a proxy on the same machine
LOOPBACK = "127.0.0.1"
MAX_PORT = 65535
LETSENCRYPT = Path("/etc/letsencrypt/live")
HTTPS_SETTINGS = ("CHIBO_HOST", "CHIBO_PORT", "CHIBO_TLS_CERT", "CHIBO_TLS_KEY")


class BadAnswer(Exception):
    """An answer to a set-up question is invalid. The message says how to correct it."""

    def __init__(self, code: str, **params: object) -> None:
        super().__init__(say(f"answer.{code}", **params))


@dataclass(frozen=True, slots=True)
class Question:
    """One question of `chibo setup`. `flag` names both its command-line option and its text.

    `read` validates an answer and returns the setting's value. `usual` returns the default, and
    `asked` says whether the question applies. A `needed` answer must never be empty.
    """

    flag: str
    setting: str
    read: Callable[[str, Settings], str] = lambda text, _: text  # raises BadAnswer
    usual: Callable[[Settings], str] = lambda _: ""
    asked: Callable[[Settings], bool] = lambda _: True
    needed: bool = False
    wanted: Callable[[Settings], bool] = lambda _: False  # required on a terminal, the first time


def collect_answers(
    old_settings: Settings, flags: Mapping[str, str | None], ask: Ask | None, is_first: bool = True
) -> dict[str, str]:
    """Returns the settings with each question answered by a flag, by `ask` or by its default.

    After the first set-up, an answer that was left empty may stay so.
    Raises BadAnswer for an invalid flag or a missing required answer.
    """
    settings = dict(old_settings)
    for question in QUESTIONS:
        flag = flags.get(question.flag)
        if flag is None and not question.asked(settings):
            continue
        default = settings.get(question.setting) or question.usual(settings)
        if flag is None and ask is not None:
            is_wanted = question.wanted(settings) and (is_first or bool(default))
            value = _ask_until_valid(question, settings, default, ask, is_wanted)
        else:
            value = _parse_answer(question, default if flag is None else flag, settings)
        settings = _with_answer(settings, question.setting, value)
    return settings


def _ask_until_valid(
    question: Question, settings: Settings, default: str, ask: Ask, is_wanted: bool
) -> str:
    while True:
        text = ask(say(f"ask.{question.flag}"), default).strip() or default
        try:
            if (value := _parse_answer(question, text, settings)) or not is_wanted:
                return value
            raise BadAnswer(f"wanted_{question.flag}")
        except BadAnswer as problem:
            show(error_text(problem))


def _parse_answer(question: Question, text: str, settings: Settings) -> str:
    text = text.strip()
    if text.lower() in NONE:
        text = ""
    if text:
        return question.read(text, settings)
    if question.needed:
        raise BadAnswer(
            "missing_cert" if question.flag == "cert" else "missing", flag=question.flag
        )
    return ""


def _with_answer(settings: Settings, name: str, value: str) -> dict[str, str]:
    """The settings with this answer, and with the listen addresses that follow from it."""
    outdated_names = _outdated_by(settings, name, value)
    new_settings = {
        key: old_value for key, old_value in settings.items() if key not in outdated_names
    } | {name: value}
    if name == "CHIBO_TRUSTED_PROXIES" and value != LOCAL_PROXY:
        is_local = not value and is_here(host_of(new_settings))
        new_settings.setdefault("CHIBO_HOST", LOOPBACK if is_local else "0.0.0.0")
    if name == "CHIBO_PUBLIC_URL" and not _uses_https(new_settings):
        new_settings.setdefault("CHIBO_HOST", LOOPBACK)
        new_settings.setdefault("CHIBO_MEDIA_HOST", LOOPBACK)
    was_closed = is_loopback_only(settings)
    is_closed = is_loopback_only(new_settings)
    if name == "CHIBO_HOST" and is_closed and not was_closed:
        new_settings["CHIBO_MEDIA_HOST"] = value
    elif was_closed and not is_closed and is_here(new_settings.get("CHIBO_MEDIA_HOST", "")):
        del new_settings["CHIBO_MEDIA_HOST"]
    return new_settings


def _outdated_by(settings: Settings, name: str, value: str) -> tuple[str, ...]:
    """Returns the names of the settings that this answer makes obsolete."""
    if name == "CHIBO_TRUSTED_PROXIES" and bool(value) != bool(settings.get(name)):
        return HTTPS_SETTINGS  # TLS moves to a proxy or back from one
    if (
        name == "CHIBO_PUBLIC_URL"
        and name in settings
        and _uses_https(settings) != _uses_https({name: value})
    ):
        return (*HTTPS_SETTINGS, "CHIBO_TRUSTED_PROXIES")
    if name == "CHIBO_PUBLIC_URL" and name in settings and is_loopback_only(settings):
        goes_public = is_here(host_of(settings)) and not is_here(host_of({name: value}))
        return ("CHIBO_HOST",) if goes_public else ()
    return ()


def is_loopback_only(settings: Settings) -> bool:
    """Whether no other machine can connect, neither directly nor through a proxy."""
    return _is_direct(settings) and is_here(settings.get("CHIBO_HOST", ""))


def _parse_listen_address(text: str, settings: Settings) -> str:
    if text == settings.get("CHIBO_HOST"):
        return text
    try:
        return str(ip_address(text))
    except ValueError:
        raise BadAnswer("listen", text=text) from None


def _parse_kind(text: str, _: Settings) -> str:
    if text.lower() not in KINDS:
        raise BadAnswer("kind")
    return text.lower()


def _parse_public_url(text: str, _: Settings) -> str:
    """Validates the public URL. A bare host name gets `https://`."""
    url = text if "://" in text else f"https://{text}"
    try:
        public_url = Config.load({"CHIBO_PUBLIC_URL": url}, at_work=False).public_url
    except ConfigError:
        raise BadAnswer("address", text=text) from None
    host = urlsplit(public_url).hostname or ""
    is_complete_name = host == "localhost" or bool(set(host) & set(".:"))
    if not is_complete_name or not (public_url.startswith("https") or is_here(host)):
        raise BadAnswer("address", text=text)
    return public_url


def _parse_proxies(text: str, _: Settings) -> str:
    return LOCAL_PROXY if text.lower() in YES else _parse_ips(text, {})


def _parse_ips(text: str, _: Settings) -> str:
    try:
        return ",".join(str(ip_address(word.strip())) for word in text.split(","))
    except ValueError:
        raise BadAnswer("ip", text=text) from None


def _read_service_file(text: str, settings: Settings) -> bytes:
    """Returns a file's content. Raises BadAnswer unless the server's user can read it too."""
    path = Path(text)
    try:
        data = path.read_bytes()
    except FileNotFoundError:
        raise BadAnswer("no_file", file=path) from None
    except OSError as error:
        raise BadAnswer("unreadable", file=path, reason=error.strerror) from None
    user = machine.service_user(data_folder(settings))
    if not machine.has_permission(user, "r", path):
        raise BadAnswer("not_for_service", file=path, user=user, name=path.name)
    return data


def _parse_certificate_path(text: str, settings: Settings) -> str:
    try:
        certificate = certificates.read_chain(_read_service_file(text, settings))[0]
    except ValueError:
        raise BadAnswer("no_certificate", file=text) from None
    host = host_of(settings)
    for fault in certificates.faults(certificate, host, datetime.now(UTC)):
        raise BadAnswer(
            f"certificate_{fault}", file=text, **certificates.message_params(certificate, host)
        )
    return os.path.abspath(text)


def _parse_key_path(text: str, settings: Settings) -> str:
    data = _read_service_file(text, settings)
    certificate = certificates.read_chain(Path(settings["CHIBO_TLS_CERT"]).read_bytes())[0]
    try:
        is_matching_key = certificates.matches_key(certificate, data)
    except ValueError:
        raise BadAnswer("no_key", file=text) from None
    if not is_matching_key:
        raise BadAnswer("other_key", file=text, certificate=settings["CHIBO_TLS_CERT"])
    return os.path.abspath(text)


def _parse_port(text: str, _: Settings) -> str:
    if not text.isdecimal() or not 0 < int(text) <= MAX_PORT:
        raise BadAnswer("port", text=text)
    return text


def _outside_addresses(settings: Settings) -> str:
    """Returns the public host name's addresses if they are not local, as behind a NAT router."""
    addresses = machine.resolve_host(host_of(settings))
    return "" if machine.has_local_address(addresses) else ",".join(addresses)


def _letsencrypt_default(file: str) -> Callable[[Settings], str]:
    """Returns a function that suggests this file in the host's Let's Encrypt folder, if there."""

    def usual(settings: Settings) -> str:
        path = LETSENCRYPT / host_of(settings) / file
        return str(path) if os.path.exists(path) else ""

    return usual


def _is_direct(settings: Settings) -> bool:
    return not settings.get("CHIBO_TRUSTED_PROXIES")


def _uses_https(settings: Settings) -> bool:
    return not settings["CHIBO_PUBLIC_URL"].startswith("http://")


def _serves_own_tls(settings: Settings) -> bool:
    return _is_direct(settings) and _uses_https(settings)


def _usual_port(settings: Settings) -> str:
    port = urlsplit(settings["CHIBO_PUBLIC_URL"]).port or (443 if _uses_https(settings) else 80)
    return str(port) if _is_direct(settings) else "8000"


def usual_backup_folder(settings: Settings) -> str:
    data = data_folder(settings)
    return BACKUPS if data == Path(DATA) else f"{data}-backups"


def require_sms_success_text(old_settings: Settings, settings: Settings) -> None:
    """Raises BadAnswer for a change that leaves an SMS gateway whose refusals cannot be told."""
    names = ("CHIBO_SMS_URL", "CHIBO_SMS_URL_FILE", "CHIBO_SMS_ACCEPTED")
    is_changed = any(old_settings.get(name) != settings.get(name) for name in names)
    has_gateway = settings.get("CHIBO_SMS_URL") or settings.get("CHIBO_SMS_URL_FILE")
    if is_changed and has_gateway and not settings.get("CHIBO_SMS_ACCEPTED", "").strip():
        raise BadAnswer("sms_accepted")


def host_of(settings: Settings) -> str:
    return urlsplit(settings["CHIBO_PUBLIC_URL"]).hostname or ""


def data_folder(settings: Settings) -> Path:
    return Path(settings.get("CHIBO_DATA") or DATA)


QUESTIONS = (
    Question("kind", "CHIBO_KIND", _parse_kind, lambda _: "cell", needed=True),
    Question("address", "CHIBO_PUBLIC_URL", _parse_public_url, needed=True),
    Question(
        "data", "CHIBO_DATA", lambda text, _: os.path.abspath(text), lambda _: DATA, needed=True
    ),
    Question("proxy", "CHIBO_TRUSTED_PROXIES", _parse_proxies, asked=_uses_https),
    Question(
        "cert",
        "CHIBO_TLS_CERT",
        _parse_certificate_path,
        _letsencrypt_default("fullchain.pem"),
        _serves_own_tls,
        needed=True,
    ),
    Question(
        "key",
        "CHIBO_TLS_KEY",
        _parse_key_path,
        _letsencrypt_default("privkey.pem"),
        _serves_own_tls,
        needed=True,
    ),
    Question("listen", "CHIBO_HOST", _parse_listen_address, asked=_serves_own_tls, needed=True),
    Question("port", "CHIBO_PORT", _parse_port, _usual_port, needed=True),
    Question(
        "seen-at",
        "CHIBO_MEDIA_NODE_IP",
        _parse_ips,
        _outside_addresses,
        lambda env: (
            env["CHIBO_KIND"] == "cell"
            and not is_loopback_only(env)
            and bool(_outside_addresses(env))
        ),
    ),
    Question(
        "backups", "CHIBO_BACKUP_DIR", lambda text, _: os.path.abspath(text), usual_backup_folder
    ),
    Question("name", "CHIBO_NAME", wanted=lambda env: env["CHIBO_KIND"] == "committee"),
    Question("operator", "CHIBO_OPERATOR", wanted=lambda _: True),
    Question("place", "CHIBO_PLACE"),
    Question("helper", "CHIBO_HELPER_NAME"),
    Question("helper-phone", "CHIBO_HELPER_PHONE"),
)
