"""The commands `chibo setup` and `chibo check`."""

import argparse
import os
import pwd
import shlex
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import asdict
from pathlib import Path

from server.base import machine
from server.base.settings.gateway import GatewaySettings
from server.base.settings.transcription import read_model_record, voice_in
from server.base.terminal import for_operator, require_known_language, show
from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config, is_here
from server.documents.papers.voice import piper_program
from server.gateway.sip.proxy_config import PROXY_FOLDER, write_proxy_config
from server.ops.backup.copy_marker import explain_wrong_kind
from server.ops.backup.keys import new_passphrase
from server.ops.launch import Plan, plan_from_environment
from server.ops.process_probes import fetch_readiness
from server.ops.setting_names import is_path
from server.ops.settings_file import (
    DEFAULT,
    apply_changes,
    decode_text,
    parse_assignments,
    parse_entries,
)
from server.ops.setup import checks, outside_services, peers, send_check
from server.ops.setup.confinement import check_confinement
from server.ops.setup.finding import FAULT, NOTE, CheckResult, fault, good, note
from server.ops.setup.questions import (
    QUESTIONS,
    collect_answers,
    is_loopback_only,
    require_sms_success_text,
    usual_backup_folder,
)
from server.ops.setup.single_sign_on import check_single_sign_on
from server.ops.setup.stored_state import (
    check_database,
    check_restore_programs,
    read_stored_status,
    read_unrestored_warning,
)
from signaling.config import default_workers
from signaling.shared import durable
from signaling.shared.files import exists, is_file
from voting.translatable import join

READINESS_TIMEOUT = 10  # seconds
PASSPHRASE_FILE = "CHIBO_BACKUP_PASSPHRASE_FILE"
YES = ("c", "có", "co", "y", "yes")


def set_up(options: argparse.Namespace) -> int:
    """Runs `chibo setup`: asks, writes the settings file, and returns 1 if a check fails."""
    path = getattr(options, "settings", None) or os.environ.get("CHIBO_SETTINGS")
    file = Path(path or DEFAULT).resolve()
    text = decode_text(file.read_bytes(), file) if exists(file) else f"# {say('setup.head')}\n"
    old_settings = {entry.name: entry.value for entry in parse_entries(text, file)}
    extra_settings = _command_line_settings(options.more)
    flags = {spec.flag: getattr(options, spec.flag.replace("-", "_")) for spec in QUESTIONS}
    original_environ = dict(os.environ)
    require_known_language(old_settings | extra_settings)
    if language := (old_settings | extra_settings).get("CHIBO_LANG"):
        os.environ.setdefault("CHIBO_LANG", language)
    ask = _prompt if sys.stdin.isatty() else None
    if ask:
        show(say("setup.intro", file=file))
    answers = collect_answers(old_settings | extra_settings, flags, ask, is_first=not old_settings)
    settings = answers | extra_settings
    require_sms_success_text(old_settings, settings)
    needs_passphrase = not settings.get(PASSPHRASE_FILE)
    if needs_passphrase:
        settings[PASSPHRASE_FILE] = str(_passphrase_file_of(file))
    # Libraries read their settings, such as a bucket's address and keys, from the environment.
    os.environ.update(
        {name: value for name, value in settings.items() if not name.startswith("CHIBO_")}
    )
    config = Config.load(settings, at_work=False)
    user = machine.service_user(config.data_dir)
    changes = _changed_settings(old_settings, settings)
    if needs_passphrase:
        _create_passphrase(Path(settings[PASSPHRASE_FILE]), user, ask)
    save(file, apply_changes(text, changes, file), user)
    make_folder(config.data_dir, user)
    # Another folder may be on a disk that is not mounted yet.
    if settings.get("CHIBO_BACKUP_DIR") == usual_backup_folder(settings):
        make_folder(Path(settings["CHIBO_BACKUP_DIR"]), user)
    show(say("setup.written", file=file), flush=True)
    if ask and offer_speech_model(config, file, user, ask):
        config = Config.load(settings, at_work=False)
    plan = plan_from_environment(settings, at_work=False)
    findings = [*checks.check_settings_file(file, settings), *run_offline_checks(config)]
    findings += checks.check_overrides(file, original_environ)
    is_running = (
        _is_running(config) or fetch_readiness(config.app_url, READINESS_TIMEOUT) is not None
    )
    if not is_running:
        findings += checks.check_free_ports(plan)
    all_passed = print_findings(findings)
    _show_open_ports(settings, plan)
    if config.gateway.enabled:
        _set_up_gateway_proxy(config, user)
    start = start_command(file, is_running)
    copy_hint = _restored_copy_hint(config, file, start)
    show(copy_hint or say("setup.start" if all_passed else "setup.mend", command=start))
    return 0 if all_passed else 1


def _passphrase_file_of(settings_file: Path) -> Path:
    """Installations whose settings share a folder each get their own."""
    if settings_file.name == DEFAULT.name:
        return settings_file.with_name("passphrase")
    return settings_file.with_suffix(".passphrase")


def _create_passphrase(file: Path, user: str, ask: Callable[[str, str], str] | None) -> None:
    """Shows and stores a new backup passphrase. Keeps an existing one, which backups may need."""
    if exists(file):
        return
    passphrase = new_passphrase()
    # Shown first: an interruption must not leave a passphrase that nobody has seen.
    show(say("setup.passphrase", passphrase=passphrase), flush=True)
    if ask:
        ask(say("setup.passphrase_noted"), "")
    save(file, f"{passphrase}\n", user)


def _command_line_settings(assignments: list[str]) -> dict[str, str]:
    """Parses NAME=value arguments. Paths become absolute: the server starts in another folder."""
    settings = parse_assignments(assignments)
    return {
        name: os.path.abspath(value) if value and is_path(name) else value
        for name, value in settings.items()
    }


def _changed_settings(
    old_settings: Mapping[str, str], new_settings: Mapping[str, str]
) -> dict[str, str | None]:
    """Returns the new value of each changed setting, or None for one that is now empty."""
    return {
        name: new_settings.get(name) or None
        for name in {**old_settings, **new_settings}
        if new_settings.get(name, "") != old_settings.get(name)
    }


def _show_open_ports(settings: Mapping[str, str], plan: Plan) -> None:
    if is_loopback_only(settings) and is_here(plan.env.get("CHIBO_MEDIA_HOST") or "localhost"):
        show(say("setup.loopback_only"))
    else:
        show(say("setup.open_ports", ports=firewall_ports(plan)))


def _set_up_gateway_proxy(config: Config, user: str) -> None:
    folder = config.data_dir / PROXY_FOLDER
    make_folder(folder, user)
    proxy_file = write_proxy_config(config.gateway, folder)
    show(say("setup.gateway", file=proxy_file, ports=_gateway_ports(config.gateway)))


def run_offline_checks(config: Config) -> Iterator[CheckResult]:
    """The checks that need no running server."""
    yield from checks.check_machine(config)
    yield from check_database(config)
    yield from outside_services.check_conditional_writes(config)
    yield from outside_services.check_caddy_admin(config)
    yield from check_speech_model(config)
    yield from checks.check_papers()
    yield from check_confinement(config)
    yield from checks.check_gateway(config)
    yield from checks.check_backups(config)
    yield from check_restore_programs(config)
    yield from checks.check_report_folder(config)
    yield from send_check.check_mail_server(config)
    yield from send_check.check_sms_gateway(config)
    yield from check_single_sign_on(config)


def _prompt(question: str, default: str) -> str:
    prompt = for_operator(question)
    if default:
        prompt += f" [{for_operator(default)}]"
    try:
        return input(f"{prompt}: ")
    except EOFError:  # Ctrl-D
        raise KeyboardInterrupt from None


def save(file: Path, text: str, user: str) -> None:
    """Writes a file atomically, readable only by root and the server's user."""
    make_folder(file.parent, user, readable=True)
    draft = file.with_name(f".{file.name}.new")
    draft.unlink(missing_ok=True)
    with durable.synced_file(draft) as stream:
        stream.write(text.encode())
    _share(draft, user, 0o640)
    durable.replace(draft, file)


def _share(path: Path, user: str, mode: int) -> None:
    """Gives the server user's group read access to a path that root owns."""
    account = pwd.getpwnam(user)
    if account.pw_uid != os.geteuid():
        os.chown(path, -1, account.pw_gid)
        path.chmod(mode)


def make_folder(folder: Path, user: str, *, readable: bool = False) -> None:
    """Creates a folder owned by the server's user or, with `readable`, only readable by them."""
    for path in reversed((folder, *folder.parents)):
        if exists(path):
            continue
        path.mkdir(mode=0o700)
        if readable:
            _share(path, user, 0o750)
        else:
            shutil.chown(path, user)


def print_findings(findings: Iterable[CheckResult]) -> bool:
    """Prints the results as they arrive. True if none is a fault."""
    all_passed = True
    for finding in findings:
        show(join([finding.mark, finding.text]), flush=True)
        all_passed = all_passed and finding.mark != FAULT
    return all_passed


def firewall_ports(plan: Plan) -> str:
    """Returns the TCP and UDP ports to open in the firewall, as text."""
    config = plan.config
    env = plan.env
    is_proxied = config.tls and not config.tls_cert
    tcp = [] if is_proxied else [str(config.port)]
    if not plan.media:
        return f"TCP {', '.join(tcp or ['443'])}"
    if is_proxied:
        tcp.append("443")
    else:
        tcp.append(env.get("CHIBO_MEDIA_PORT") or "7880")
    further_workers = int(env.get("CHIBO_MEDIA_WORKERS") or default_workers()) - 1

    def span(name: str, default_port: int) -> str:
        first_port = int(env.get(name) or default_port)
        return (
            f"{first_port}-{first_port + further_workers}" if further_workers else str(first_port)
        )

    tcp.append(span("CHIBO_MEDIA_TCP_PORT", 7881))
    return f"TCP {', '.join(tcp)}; UDP {span('CHIBO_MEDIA_UDP_PORT', 7882)}"


def _gateway_ports(settings: GatewaySettings) -> str:
    sip = (
        f"{'UDP' if transport == 'udp' else 'TCP'} {port}"
        for transport, port in settings.listeners.items()
    )
    return "; ".join((*sip, f"UDP {settings.rtp_ports[0]}-{settings.rtp_ports[-1]}"))


def start_command(file: Path, is_running: bool) -> str:
    if file == DEFAULT and machine.has_service():
        return (
            f"systemctl {'restart' if is_running else 'enable --now'} chibo && journalctl -fu chibo"
        )
    return _with_settings("serve", file)


def check(environ: Mapping[str, str], file: Path | None) -> int:
    """Checks the machine, and the installation if it runs. Returns 1 if something needs fixing."""
    config = Config.load(environ, at_work=False)
    all_passed = True
    if file and is_file(file):
        all_passed = print_findings(checks.check_settings_file(file, environ))
        print_findings(checks.check_overrides(file, environ))
    all_passed = print_findings(run_offline_checks(config)) and all_passed
    all_passed = (
        print_findings(peers.check_peers(config, read_stored_status(config))) and all_passed
    )
    readiness = fetch_readiness(config.app_url, READINESS_TIMEOUT)
    if readiness is None:
        print_findings(_explain_no_answer(config, environ, file))
        return 1
    all_passed = print_findings(checks.check_components(config, readiness)) and all_passed
    (config.keys_dir / "installation.id").read_bytes()  # fail here rather than create new keys
    serving_config = plan_from_environment(environ).config
    all_passed = print_findings(checks.check_media_room(serving_config, readiness)) and all_passed
    if warning := read_unrestored_warning(config):
        print_findings([CheckResult(NOTE, warning)])
    return 0 if all_passed else 1


def _is_running(config: Config) -> bool:
    """Whether the installation is running; if so, the ports in use are its own."""
    return machine.is_serving(config.recording_dir, machine.service_user(config.data_dir))


def _explain_no_answer(
    config: Config, environ: Mapping[str, str], file: Path | None
) -> Iterator[CheckResult]:
    if _is_running(config):
        yield fault("starting", url=config.app_url)
        return
    yield from checks.check_free_ports(plan_from_environment(environ, at_work=False))
    is_default_file = file in (None, DEFAULT)
    start = machine.start_command() if is_default_file else _with_settings("serve", file)
    if copy_hint := _restored_copy_hint(config, file, start):
        yield CheckResult(FAULT, copy_hint)
    elif warning := read_unrestored_warning(config):
        yield CheckResult(FAULT, warning)
    else:
        yield fault("not_running", url=config.app_url, command=start)
        for alarm in read_stored_status(config).gate_alarms:
            yield CheckResult(NOTE, alarm)


def _restored_copy_hint(config: Config, file: Path | None, start: str) -> str:
    """Returns take-over instructions if the database is a restored copy, else an empty string."""
    status = read_stored_status(config)
    if (backup_at := status.copy_of) is None:
        return ""
    if wrong_kind := explain_wrong_kind(config, status.copy_kind):
        return wrong_kind
    take_over = _with_settings("take-over", file)
    return say("check.copy", made=hour_vi(backup_at), take_over=take_over, command=start)


def _with_settings(command: str, file: Path | None) -> str:
    flag = "" if file in (None, DEFAULT) else f" --settings {shlex.quote(str(file))}"
    return f"chibo {command}{flag}"


def send(environ: Mapping[str, str], recipients: Iterable[str]) -> int:
    """Sends test messages, whether or not the server runs. Returns 1 if any fails."""
    config = Config.load(environ, at_work=False)
    all_passed = print_findings(send_check.send_test_messages(config, recipients))
    return 0 if all_passed else 1


def check_speech_model(config: Config) -> Iterator[CheckResult]:
    """Reports the speech synthesis voice and recognisers in use. A missing one is no fault."""
    if voice := voice_in(config.voice.folder):
        name = voice.stem
        yield good("voice", name=name) if piper_program() else note("voice_no_program", name=name)
    transcription = config.words
    if not transcription.enabled:
        return
    if transcription.recogniser:
        yield good(
            "speech_server", name=transcription.recogniser.model, url=transcription.recogniser.url
        )
    if transcription.folder and (record := read_model_record(transcription.folder)):
        yield good("speech_fetched", **asdict(record))
    elif transcription.folder:
        yield good("speech_folder", folder=transcription.folder)
    else:
        yield note("speech_no_captions" if transcription.recogniser else "speech_none")


def offer_speech_model(
    config: Config, file: Path, user: str, ask: Callable[[str, str], str]
) -> bool:
    """Offers to download a speech model if there is none. Returns True if it was downloaded."""
    if not config.words.enabled or config.words.captions:
        return False
    if (ask(say("model.offer"), say("command.yes")).strip().lower() or "yes") not in YES:
        return False
    # As the server's user, who must read the files: `chibo setup` runs as root.
    account = pwd.getpwnam(user)
    is_other_user = account.pw_uid != os.geteuid()
    result = subprocess.run(
        [sys.executable, "-P", "-m", "server.cli", "model", "fetch", "--settings", str(file)],
        user=account.pw_uid if is_other_user else None,
        group=account.pw_gid if is_other_user else None,
        extra_groups=os.getgrouplist(user, account.pw_gid) if is_other_user else None,
        check=False,
    )
    return result.returncode == 0
