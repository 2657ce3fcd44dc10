"""One function for each subcommand. Each imports only what it needs, and returns the exit status.

The first line of a docstring is the command's purpose in the manual.
"""

import argparse
import asyncio
import json
import os
import platform
import signal
import sys
from contextlib import closing, suppress

from server.base.settings.key_folder import with_key_folder
from server.base.terminal import output_language, show, show_error
from server.base.texts import say
from server.config import Config, ConfigError
from server.ops.process_settings import recorder_settings
from signaling.shared.files import is_dir, is_file


def settings(*, at_work: bool = True) -> Config:
    return Config.load(os.environ, at_work=at_work)


def installed_settings() -> Config:
    """Returns the settings for a command that needs an installation, and refuses without one."""
    from server.store.installation_keys import require_installation

    config = settings(at_work=False)
    require_installation(config)
    return config


def _require_database_file(config: Config) -> None:
    """Refuses a process without an installation. PostgreSQL is not asked: it may still be down."""
    from server.store.installation_keys import require_installation

    if config.database_url.startswith("sqlite:"):
        require_installation(config)


def app(_options: argparse.Namespace) -> int:
    """Runs the application: HTTP API, live WebSocket and web pages."""
    from server.app_process import run_app
    from server.base.logs import configure
    from server.base.priority import raise_priority
    from server.ops.monitoring.liveness import sending_heartbeats

    config = settings()
    _require_database_file(config)
    configure("app")
    raise_priority(steps=2)  # ballots come before video
    with sending_heartbeats(config, "app"):  # so that no key is changed under it
        run_app(config)
    return 0


def media(_options: argparse.Namespace) -> int:
    """Runs the media engine."""
    from server.base.priority import raise_priority
    from server.ops.media_engine import run_engine
    from signaling.config import MediaConfig

    config = MediaConfig.from_env(with_key_folder(os.environ))
    if platform.system() == "Linux":
        with suppress(ConfigError):  # the engine needs none of the others' settings
            settings(at_work=False)  # marks their files as private
    raise_priority()
    run_engine(config)
    return 0


def recorder(_options: argparse.Namespace) -> int:
    """Runs the recorder."""
    from recording.config import RecorderConfig
    from recording.service import run
    from server.base.logs import configure
    from server.base.priority import raise_priority

    config = RecorderConfig.from_env(recorder_settings(os.environ))
    configure("recorder")
    raise_priority()
    run(config)
    return 0


def scribe(_options: argparse.Namespace) -> int:
    """Runs the speech recogniser."""
    from server.base.priority import use_idle_scheduling

    use_idle_scheduling()  # before anything else is loaded: the others are starting too
    from server.base.logs import configure
    from server.recordings.recogniser.service import run

    config = settings(at_work=False)
    configure("scribe")
    run(config)


def gateway(_options: argparse.Namespace) -> int:
    """Runs the SIP gateway, for room systems and telephones."""
    from server.base.logs import configure
    from server.ops.gateway import run_gateway

    config = settings(at_work=False)
    configure("gateway")
    run_gateway(config)
    return 0


def fetch_model(options: argparse.Namespace) -> int:
    """Downloads a speech model and puts it in use."""
    from server.ops.speech_model.fetch import fetch_command

    fetch_command(options.name, os.environ)
    return 0


def fetch_voice(options: argparse.Namespace) -> int:
    """Downloads the voice that reads attachments aloud."""
    from server.ops.speech_model.fetch_voice import fetch_voice_command

    fetch_voice_command(options.name, os.environ)
    return 0


def worker(_options: argparse.Namespace) -> int:
    """Runs the background jobs."""
    from server.base.logs import configure
    from server.ops.memory import releasing_unused_memory
    from server.ops.monitoring.liveness import sending_heartbeats
    from server.worker import run

    config = settings()
    _require_database_file(config)
    configure("worker")
    with releasing_unused_memory(), sending_heartbeats(config, "worker"):
        run(config)
    return 0


def serve(options: argparse.Namespace) -> int:
    """Starts and supervises all processes of an installation."""
    from server.base.logs import configure
    from server.ops.settings_file import override_warnings
    from server.preload import preloaded

    if (file := options.settings_read) and is_file(file):
        for sentence in override_warnings(file, os.environ):
            show_error(sentence)
    configure("supervisor")
    settings(at_work=False)  # reports a wrong setting before the slow imports
    with preloaded(options.main) as forker:
        from server.ops.launch import announce as tell
        from server.ops.launch import run_until_stopped
        from server.ops.launch import serve as plan_to_serve

        plans, link = plan_to_serve()
        return asyncio.run(run_until_stopped(plans, None, lambda: tell(plans[0].env, link), forker))


def announce(_options: argparse.Namespace) -> int:
    """Repeats the media engine's echo test until it succeeds. Only `serve` starts it."""
    from server.ops.setup.media_check import retry_until_success

    asyncio.run(retry_until_success(settings()))
    return 0


def setup(options: argparse.Namespace) -> int:
    """Writes the settings file and checks the machine. Exits with 1 if something needs fixing."""
    from server.ops.setup.command import set_up

    return set_up(options)


def check(options: argparse.Namespace) -> int:
    """Checks settings, machine, database, peers and services. Exits with 1 if one needs fixing."""
    from server.ops.setup.command import check as look
    from server.ops.setup.command import send

    if options.describe:
        from datetime import UTC, datetime

        from server.ops.assessment.description import describe_installation

        show(describe_installation(os.environ, datetime.now(UTC)))
        return 0
    if options.send:
        return send(os.environ, options.send)
    return look(os.environ, options.settings_read)


def demo(options: argparse.Namespace) -> int:
    """Runs a demonstration with fictional people."""
    from dataclasses import fields

    from server.preload import preloaded

    os.environ["CHIBO_LANG"] = os.environ.get("CHIBO_LANG") or "en"  # like the README
    with preloaded(options.main) as forker:
        from server.demo.run import Options, run_demo

        flags = Options(*(getattr(options, field.name) for field in fields(Options)))
        return run_demo(flags, forker)


def migrate(options: argparse.Namespace) -> int:
    """Upgrades the database to this release's schema."""
    from server.ops.upgrade import require_idle, roll_back_upgrade, upgrade_database
    from server.store.database import Database
    from server.store.schema import current, head

    if options.back:
        show(roll_back_upgrade(installed_settings(), at_once=options.now))
        return 0
    config = settings(at_work=False)
    database = Database(config.database_url)
    try:
        if options.ask:
            require_idle(database)
            return 0
        changes = database.write_blocking(current) != head()
        message = upgrade_database(config, database, at_once=options.now)
    finally:
        database.close()
    show(message or say("command.upgraded" if changes else "command.up_to_date", version=head()))
    return 0


def move_database(options: argparse.Namespace) -> int:
    """Moves a stopped installation from SQLite to PostgreSQL, and switches the settings file."""
    from server.ops.move.command import move_database as move

    move(os.environ, options.settings_read, options.target, lambda line: show(line, flush=True))
    return 0


def pair(options: argparse.Namespace) -> int:
    """Pairs installations and shows their health."""
    from server.ops.fleet.command import run

    return run(installed_settings(), options)


def rotate_key(_options: argparse.Namespace) -> int:
    """Replaces the installation's signing key."""
    from datetime import UTC, datetime

    from server.ops.key_rotation import rotate_key as change

    config = installed_settings()
    show(change(config, datetime.now(UTC)))
    _request_backup_of_keys(config)
    return 0


def rotate_recording_key(_options: argparse.Namespace) -> int:
    """Replaces the key that decrypts this installation's recordings."""
    from server.recordings.keys.session_keys import rotate
    from server.store.composition import existing_core

    config = installed_settings()
    with existing_core(config) as services:
        show(asyncio.run(rotate(services)))
    _request_backup_of_keys(config)
    return 0


def replace_lost_keys(_options: argparse.Namespace) -> int:
    """Creates new keys when the key files are lost for good."""
    from datetime import UTC, datetime

    from server.ops.key_rotation import replace_lost_keys as replace

    show(replace(installed_settings(), datetime.now(UTC)))
    return 0


def _request_backup_of_keys(config: Config) -> None:
    from datetime import UTC, datetime

    from server.ops.backup.schedule import note_new_keys
    from server.store.database import Database

    with closing(Database(config.database_url)) as database:
        database.write_blocking(note_new_keys, datetime.now(UTC))


def recording_key(options: argparse.Namespace) -> int:
    """Writes a new age key, and prints the settings that encrypt all recordings to it."""
    from pyrage import x25519

    from server.base.keys import write_secret

    identity = x25519.Identity.generate()
    recipient = str(identity.to_public())
    write_secret(options.file, f"# public key: {recipient}\n{identity}\n".encode())
    print(f"CHIBO_RECORDING_RECIPIENT={recipient}")
    print(f"CHIBO_RECORDING_IDENTITY_FILE={options.file.resolve()}")
    return 0


def import_list(options: argparse.Namespace) -> int:
    """Checks an organisation's list. With `--apply`, imports it, all or nothing."""
    from server.ops.onboarding.commands import import_command

    return import_command(installed_settings(), options)


def invite(options: argparse.Namespace) -> int:
    """Counts the people to invite. With `--apply`, invites those without a working link."""
    from server.ops.onboarding.commands import invite_command

    return invite_command(installed_settings(), options)


def reset_administrator(options: argparse.Namespace) -> int:
    """Ends an administrator's password and second factors, and prints a link to set new ones."""
    from server.ops.administrator_reset import issue_link

    show(issue_link(installed_settings(), options.number))
    return 0


def openapi(_options: argparse.Namespace) -> int:
    """Prints the OpenAPI 3.1 description of the HTTP API."""
    from server.http.openapi import document
    from server.routes import ROUTES

    json.dump(document(ROUTES, "chibo", "1"), sys.stdout, ensure_ascii=False, indent=1)
    print()
    return 0


def verify(options: argparse.Namespace) -> int:
    """Verifies each dossier, export, sealed report or bare log."""
    from datetime import UTC, datetime
    from functools import partial

    from server.documents.issuing.log_check import verify_dossier_document
    from server.session.law.replay import replay_findings
    from server.verify.command import main as verify_main

    if options.trust and not is_dir(options.trust):
        raise ConfigError([say("command.no_trust_folder", folder=options.trust)])
    signatures = partial(verify_dossier_document, now=datetime.now(UTC), trust_dir=options.trust)
    language = options.language or output_language()
    flags = [f"--language={language}", *(f"--known={value}" for value in options.known)]
    return verify_main([*flags, "--", *map(str, options.paths)], replay_findings, signatures)


def recount(options: argparse.Namespace) -> int:
    """Counts every announced result again, with a second implementation."""
    from server.verify.counting.recount import main as recount_main

    return recount_main(options.path, options.sheets, output_language())


def export_election(options: argparse.Namespace) -> int:
    """Writes each counted secret vote of a dossier or export for `belenios-tool`."""
    from server.verify.counting.election_archives import main as export_main

    return export_main(options.path, options.folder, output_language())


def backup(options: argparse.Namespace) -> int:
    """Writes a backup to a file, or runs the nightly or an interim backup now."""
    from datetime import UTC, datetime

    from server.ops.backup.scheduled import back_up, back_up_to_file

    config = installed_settings()
    now = datetime.now(UTC)
    if options.scheduled or options.interim:
        show(back_up(config, now, options.interim))
    else:
        show(back_up_to_file(config, options.file, options.with_keys, now))
    return 0


def restore(options: argparse.Namespace) -> int:
    """Restores a backup into an empty data folder. Asks for the passphrase if it needs to."""
    from server.ops.backup.backup import restore_backup
    from server.ops.backup.keys import ask_passphrase

    for number in (signal.SIGTERM, signal.SIGHUP):  # so that it removes what it wrote
        if signal.getsignal(number) == signal.SIG_DFL:
            signal.signal(number, signal.default_int_handler)
    ask = ask_passphrase if sys.stdin.isatty() else None
    restored = restore_backup(settings(at_work=False), options.file, options.with_keys, ask)
    show(restored.message)
    return 3 if restored.damaged else 0  # 1 means that nothing was restored


def copy_blobs(options: argparse.Namespace) -> int:
    """Copies every file from another blob store into `CHIBO_BLOB_URL`."""
    from server.ops.copy_blobs import copy_blobs as copy

    show(asyncio.run(copy(settings(at_work=False), options.source)))
    return 0


def take_over(options: argparse.Namespace) -> int:
    """Lets a restored copy replace the original installation, which must be off for good."""
    from datetime import UTC, datetime

    from server.ops.backup import restored_copy

    config = installed_settings()
    now = datetime.now(UTC)
    if options.reviewed:
        show(restored_copy.confirm_review(config, now, options.without_peers))
    if not options.reviewed or options.allow_sign_in or options.skip_numbers is not None:
        show(restored_copy.take_over(config, now, options.skip_numbers, options.allow_sign_in))
    return 0
