"""The `chibo` command line: one subcommand per process or task.

Each subcommand imports only what it needs.
"""

import argparse
import asyncio
import gc
import json
import os
import platform
import select
import signal
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

from server.base.release import VERSION
from server.config import Config, ConfigError
from server.ops.fleet.arguments import add_actions
from server.ops.onboarding.flags import add_import_flags, add_invite_flags
from server.ops.process_settings import recorder_settings, with_key_folder

PROGRAM = "Sinh hoạt chi bộ trực tuyến"
LINUX_ONLY = "The server needs Linux: use WSL 2 on Windows, or a Linux virtual machine on macOS."
# New objects between garbage collections. Most of a request's are gone by then, and collecting
# more often slows down the imports.
GC_THRESHOLD = 20_000
# The commands that change the installation or copy its data, which the security log records.
# `move-database` writes its own entry, into the new database.
LOGGED = (
    *("setup", "migrate", "model fetch", "voice fetch", "import-list", "invite"),
    *("pair code", "pair join", "pair confirm"),
    *("rotate-key", "rotate-recording-key", "replace-lost-keys"),
    *("backup", "restore", "copy-blobs", "take-over"),
)


def main(argv: Sequence[str] | None = None) -> int:
    """Runs one subcommand; the exit status is 0, or 1 with a sentence on stderr."""
    _open_closed_streams()
    try:
        try:
            return _run(argv)
        finally:
            sys.stdout.flush()
    except BrokenPipeError:
        if not _is_output_closed():
            raise
        # As in `chibo … | head`. Python flushes once more at exit, which must not fail again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 128 + signal.SIGPIPE


def _open_closed_streams() -> None:
    """Opens /dev/null for closed standard streams, whose descriptors a socket would get next."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            descriptor = os.open(os.devnull, os.O_RDWR)
            os.set_inheritable(descriptor, True)
            setattr(sys, name, os.fdopen(descriptor, mode))


def _is_output_closed() -> bool:
    poll = select.poll()
    poll.register(1, 0)  # errors are reported without being asked for
    return bool(poll.poll(0))


def _run(argv: Sequence[str] | None) -> int:
    from server.ops.settings_file import apply

    options = parser(sys.argv[1:] if argv is None else argv).parse_args(argv)
    if options.run in (demo, serve) and platform.system() != "Linux":
        print(f"chibo: {LINUX_ONLY}", file=sys.stderr)
        return 1
    os.umask(0o077)  # what we write holds people's opinions and keys
    if options.run is not media:  # the media engine needs short GC pauses
        gc.set_threshold(GC_THRESHOLD)
    try:
        if options.run is not setup:  # which writes the file
            named = getattr(options, "settings", None)
            by_default = options.run not in (demo, verify, recount, export_election, openapi)
            options.settings_read = apply(os.environ, named, by_default=by_default)
            if options.settings_read:  # so that children also hide it from confined processes
                os.environ["CHIBO_SETTINGS_READ"] = str(options.settings_read)
        return _run_and_log(options)
    except ConfigError as error:
        for problem in error.problems:
            print(f"chibo: {problem}", file=sys.stderr)
    except KeyboardInterrupt:
        return 130
    except Exception as error:
        from server.base.command_errors import explain_error

        ours = type(error).__module__.startswith(("server.", "signaling.", "recording."))
        if not (message := explain_error(error) or (str(error) if ours else "")):
            raise
        print(f"chibo: {message}", file=sys.stderr)
    return 1


def _run_and_log(options: argparse.Namespace) -> int:
    name = f"{options.command} {getattr(options, 'action', '')}".strip()
    status = 1
    try:
        status = int(options.run(options))
    finally:
        if name in LOGGED and not getattr(options, "ask", False):
            from server.ops.command_log import log_command

            log_command(options, status)
    return status


def parser(argv: Sequence[str] = ()) -> argparse.ArgumentParser:
    common = argparse.ArgumentParser(add_help=False, argument_default=argparse.SUPPRESS)
    common.add_argument("--settings", metavar="TỆP", help="tệp thiết đặt, mỗi dòng TÊN=giá trị")
    top = argparse.ArgumentParser(prog="chibo", description=PROGRAM, parents=[common])
    top.epilog = manual = f"Tài liệu hướng dẫn: {_manual_folder()}".replace("%", "%%")
    top.add_argument(
        "--version", action="version", version=f"chibo {VERSION}", help="in số phiên bản"
    )
    commands = top.add_subparsers(required=True, metavar="LỆNH", dest="command")

    def add(
        name: str, run: Callable[[argparse.Namespace], int], text: str
    ) -> argparse.ArgumentParser:
        command = commands.add_parser(name, help=text, description=text, parents=[common])
        command.epilog = manual
        command.set_defaults(run=run)
        return command

    demo_command = add("demo", demo, "chạy thử trên máy này, với người và chi bộ hư cấu")
    demo_command.add_argument("--fresh", action="store_true", help="xóa dữ liệu thử, làm lại")
    demo_command.add_argument("--members", type=int, default=0, help="số đảng viên tự động vào họp")
    demo_command.add_argument(
        "--history", action="store_true", help="thêm một chi bộ đã họp cả năm"
    )
    demo_command.add_argument("--year", action="store_true", help="chi bộ đã có một năm sinh hoạt")
    demo_command.add_argument(
        "--tour", action="store_true", help="như --year, thêm buổi họp mẫu và đảng viên mô phỏng"
    )
    demo_command.add_argument(
        "--once", action="store_true", help="họp một buổi mẫu, kiểm tra hồ sơ rồi thoát"
    )
    demo_command.add_argument("--lan", action="store_true", help="cho điện thoại cùng mạng vào họp")
    demo_command.add_argument("--sip", action="store_true", help="nhận cuộc gọi SIP từ máy này")
    setup_command = add("setup", setup, "chuẩn bị chạy thật: hỏi vài điều, ghi tệp thiết đặt")
    if "setup" in argv:  # its questions load what no other command needs
        from server.ops.setup.command import add_flags

        add_flags(setup_command)
    check_command = add("check", check, "xem máy chủ có chạy tốt không, và cần sửa gì")
    instead = check_command.add_mutually_exclusive_group()
    instead.add_argument(
        "--describe",
        action="store_true",
        help="chỉ in các cổng, luồng dữ liệu và thời hạn lưu, cho người thẩm định",
    )
    instead.add_argument(
        "--send",
        action="append",
        metavar="NƠI_NHẬN",
        help="chỉ gửi thử tới một địa chỉ e-mail, một số điện thoại, hoặc alarm (những nơi nhận "
        "báo động); dùng được nhiều lần",
    )
    add("serve", serve, "chạy thật: ứng dụng, hình và tiếng, ghi âm, ghi hình, việc nền")
    commands.add_parser("announce").set_defaults(run=announce)  # started by `serve`
    add("app", app, "chỉ chạy ứng dụng (HTTP)")
    add("media", media, "chỉ chạy máy chủ hình và tiếng, tương thích LiveKit")
    add("recorder", recorder, "chỉ chạy bộ phận ghi âm, ghi hình")
    add("scribe", scribe, "chỉ chạy bộ phận chép lời phát biểu thành chữ")
    add("gateway", gateway, "chỉ chạy cổng SIP, cho thiết bị hội nghị và điện thoại")
    model_command = add("model", fetch_model, "tải mô hình nhận dạng lời nói, để có phụ đề")
    model_command.add_argument("action", choices=["fetch"], help="tải từ huggingface.co")
    model_command.add_argument("name", nargs="?", metavar="TÊN", help="mô hình khác mặc định")
    voice_command = add("voice", fetch_voice, "tải giọng đọc, để tài liệu có nút Nghe đọc")
    voice_command.add_argument("action", choices=["fetch"], help="tải từ huggingface.co")
    voice_command.add_argument("name", nargs="?", metavar="TÊN", help="giọng khác mặc định")
    add("worker", worker, "chỉ chạy việc nền: báo cáo, gửi cấp trên")
    migrate_command = add(
        "migrate", migrate, "nâng cơ sở dữ liệu lên phiên bản của chương trình này"
    )
    how = migrate_command.add_mutually_exclusive_group()
    migrate_command.add_argument(
        "--now", action="store_true", help="cả khi đang có buổi họp; với --back, cả khi đã họp"
    )
    how.add_argument("--ask", action="store_true", help="chỉ hỏi bây giờ có nâng được không")
    how.add_argument("--back", action="store_true", help="trả về như trước lần nâng gần nhất")
    move_command = add("move-database", move_database, "chuyển dữ liệu từ SQLite sang PostgreSQL")
    move_command.add_argument(
        "target",
        nargs="?",
        metavar="TỆP",
        help="tệp ghi địa chỉ postgresql://…, hoặc chính địa chỉ nếu không có mật khẩu; "
        "mặc định là CHIBO_DATABASE_URL",
    )
    add_actions(add("pair", pair, "ghép với máy chủ khác, xem tình trạng các máy đã ghép"), common)
    add_import_flags(add("import-list", import_list, "nhập danh sách cấp ủy, chi bộ và đảng viên"))
    add_invite_flags(add("invite", invite, "mời những người chưa vào đặt mật khẩu"))
    add("openapi", openapi, "in mô tả OpenAPI 3.1 của máy chủ")
    add("rotate-key", rotate_key, "đổi khóa ký của máy chủ này; các máy đã ghép được báo")
    add("rotate-recording-key", rotate_recording_key, "đổi khóa mở các bản ghi của máy chủ này")
    add("replace-lost-keys", replace_lost_keys, "làm khóa mới khi các tệp khóa đã mất hẳn")
    key_command = add("recording-key", recording_key, "tạo khóa mã hóa bản ghi (age)")
    key_command.add_argument("file", type=Path, help="tệp giữ khóa riêng; để ngoài cơ sở dữ liệu")
    verify_command = add("verify", verify, "kiểm tra độc lập hồ sơ hoặc bản xuất của buổi họp")
    verify_command.add_argument("paths", nargs="+", type=Path)
    recount_command = add("recount", recount, "đếm lại mọi kết quả của một bản xuất theo cách khác")
    recount_command.add_argument("path", type=Path, help="thư mục, tệp .zip hoặc log.jsonl")
    recount_command.add_argument("--sheets", type=Path, help="thư mục nhận ảnh biên bản kiểm phiếu")
    verify_command.add_argument(
        "--known",
        action="append",
        default=[],
        metavar="MÃ",
        help="mã đối chiếu hoặc mã của một dòng nhật ký, có từ nơi khác",
    )
    verify_command.add_argument(
        "--trust", type=Path, metavar="THƯ_MỤC", help="các chứng thư gốc được tin cho chữ ký số"
    )
    verify_command.add_argument(
        "--language", choices=("vi", "en"), default="vi", help="ngôn ngữ của kết quả"
    )
    election_command = add(
        "export-election", export_election, "xuất các lần bỏ phiếu kín cho belenios-tool kiểm tra"
    )
    election_command.add_argument("path", type=Path, help="hồ sơ hoặc bản xuất của buổi họp")
    election_command.add_argument(
        "folder", type=Path, nargs="?", default=Path(), help="nơi ghi; mặc định là thư mục hiện tại"
    )
    backup_command = add("backup", backup, "sao lưu, kể cả khi đang họp")
    where = backup_command.add_mutually_exclusive_group(required=True)
    where.add_argument("file", type=Path, nargs="?")
    where.add_argument(
        "--scheduled",
        action="store_true",
        help="như mỗi đêm: vào CHIBO_BACKUP_DIR, khôi phục thử, bỏ bớt bản cũ",
    )
    where.add_argument(
        "--interim",
        action="store_true",
        help="như mỗi giờ: vào CHIBO_BACKUP_DIR, chỉ đọc lại phần mới",
    )
    backup_command.add_argument("--with-keys", type=Path, metavar="TỆP_MẬT_KHẨU")
    restore_command = add("restore", restore, "khôi phục từ bản sao lưu vào thư mục trống")
    restore_command.add_argument("file", type=Path)
    restore_command.add_argument("--with-keys", type=Path, metavar="TỆP_MẬT_KHẨU")
    copy_command = add("copy-blobs", copy_blobs, "chép mọi tệp từ một kho khác vào kho đang dùng")
    copy_command.add_argument("source", metavar="KHO", help="s3://… hoặc file:///…")
    take_over_command = add("take-over", take_over, "máy khôi phục này thay máy gốc, đã tắt hẳn")
    take_over_command.add_argument(
        "--allow-sign-in",
        action="store_true",
        help="cho đăng nhập ngay, không chờ máy chủ đã ghép trả lại các việc thu hồi quyền",
    )
    take_over_command.add_argument(
        "--reviewed",
        action="store_true",
        help="đã rà soát sau khôi phục: cho hủy hồ sơ và dọn bản sao lưu cũ trở lại",
    )
    take_over_command.add_argument(
        "--without-peers",
        action="store_true",
        help="kèm --reviewed: không chờ máy chủ đã ghép trả lại các việc giữ lại hồ sơ",
    )
    take_over_command.add_argument(
        "--skip-numbers",
        type=int,
        choices=range(101),
        metavar="N",
        help="không chờ cấp trên: bỏ trống N số (0 đến 100) của mỗi loại văn bản",
    )
    return top


def _manual_folder() -> Path:
    """Returns the folder of the Vietnamese manual, in a checkout or an installed wheel."""
    checkout, manual = Path(__file__).resolve().parents[1], "docs/operating/vi"
    root = checkout if (checkout / manual).is_dir() else Path(sys.prefix, "share/doc/chibo")
    return root / manual


def settings(*, at_work: bool = True) -> Config:
    return Config.load(with_key_folder(os.environ), at_work=at_work)


def app(_options: argparse.Namespace) -> int:
    """Runs the application: HTTP API, live WebSocket and web pages."""
    from server.app_process import run_app
    from server.base.logs import configure
    from server.base.priority import raise_priority
    from server.ops.monitoring.liveness import sending_heartbeats

    config = settings()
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
    from server.ops.monitoring.liveness import sending_heartbeats
    from server.worker import run

    config = settings()
    configure("worker")
    with sending_heartbeats(config, "worker"):
        run(config)
    return 0


def serve(options: argparse.Namespace) -> int:
    """Starts and supervises all processes of an installation."""
    from server.base.logs import configure
    from server.ops.settings_file import override_warnings
    from server.preload import preloaded

    if (file := options.settings_read) and file.is_file():
        for sentence in override_warnings(file, os.environ):
            print(f"chibo: {sentence}", file=sys.stderr)
    configure("supervisor")
    settings(at_work=False)  # reports a wrong setting before the slow imports
    with preloaded(main) as forker:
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

        print(describe_installation(os.environ, datetime.now(UTC)))
        return 0
    if options.send:
        return send(os.environ, options.send)
    return look(os.environ, options.settings_read)


def demo(options: argparse.Namespace) -> int:
    """Runs a demonstration with fictional people."""
    from dataclasses import fields

    from server.preload import preloaded

    with preloaded(main) as forker:
        from server.demo.run import Options, run_demo

        flags = Options(*(getattr(options, field.name) for field in fields(Options)))
        return run_demo(flags, forker)


def migrate(options: argparse.Namespace) -> int:
    """Upgrades the database to this release's schema."""
    from server.ops.upgrade import require_idle, roll_back_upgrade, upgrade_database
    from server.store.database import Database
    from server.store.schema import current, head

    config = settings(at_work=False)
    if options.back:
        print(roll_back_upgrade(config, at_once=options.now))
        return 0
    database = Database(config.database_url)
    try:
        if options.ask:
            require_idle(database)
            return 0
        changes = database.write_blocking(current) != head()
        message = upgrade_database(config, database, at_once=options.now)
    finally:
        database.close()
    verb = "đã được nâng lên" if changes else "đã ở"
    print(message or f"Cơ sở dữ liệu {verb} phiên bản {head()}.")
    return 0


def move_database(options: argparse.Namespace) -> int:
    """Moves a stopped installation from SQLite to PostgreSQL, and switches the settings file."""
    from server.ops.move.command import move_database as move

    move(os.environ, options.settings_read, options.target, lambda line: print(line, flush=True))
    return 0


def pair(options: argparse.Namespace) -> int:
    """Pairs installations and shows their health."""
    from server.ops.fleet.command import run

    return run(settings(at_work=False), options)


def rotate_key(_options: argparse.Namespace) -> int:
    """Replaces the installation's signing key."""
    from datetime import UTC, datetime

    from server.ops.key_rotation import rotate_key as change

    print(change(settings(at_work=False), datetime.now(UTC)))
    return 0


def rotate_recording_key(_options: argparse.Namespace) -> int:
    """Replaces the key that decrypts this installation's recordings."""
    from contextlib import closing

    from server.recordings.keys.session_keys import rotate
    from server.store.composition import build_core
    from server.store.database import Database
    from server.store.installation_keys import require_keys
    from server.store.schema import require_current

    config = settings(at_work=False)
    with closing(Database(config.database_url)) as database:
        database.write_blocking(require_current)
        database.write_blocking(require_keys, config)
    services = build_core(config)
    with closing(services.database):
        print(asyncio.run(rotate(services)))
    return 0


def replace_lost_keys(_options: argparse.Namespace) -> int:
    """Creates new keys when the key files are lost for good."""
    from datetime import UTC, datetime

    from server.ops.key_rotation import replace_lost_keys as replace

    print(replace(settings(at_work=False), datetime.now(UTC)))
    return 0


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

    return import_command(settings(at_work=False), options)


def invite(options: argparse.Namespace) -> int:
    """Counts the people to invite. With `--apply`, invites those without a working link."""
    from server.ops.onboarding.commands import invite_command

    return invite_command(settings(at_work=False), options)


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

    if options.trust and not options.trust.is_dir():
        raise ConfigError([f"Không có thư mục {options.trust}. Xin xem lại --trust."])
    signatures = partial(verify_dossier_document, now=datetime.now(UTC), trust_dir=options.trust)
    flags = [f"--language={options.language}", *(f"--known={value}" for value in options.known)]
    return verify_main([*flags, "--", *map(str, options.paths)], replay_findings, signatures)


def recount(options: argparse.Namespace) -> int:
    """Counts every announced result again, with a second implementation."""
    from server.verify.counting.recount import main as recount_main

    return recount_main(options.path, options.sheets)


def export_election(options: argparse.Namespace) -> int:
    """Writes each counted secret vote of a dossier or export for `belenios-tool`."""
    from server.verify.counting.election_archives import main as export_main

    return export_main(options.path, options.folder)


def backup(options: argparse.Namespace) -> int:
    """Writes a backup to a file, or runs the nightly or an interim backup now."""
    from datetime import UTC, datetime

    from server.ops.backup.backup import make_backup
    from server.ops.backup.scheduled import back_up, record_manual_backup

    config, now = settings(at_work=False), datetime.now(UTC)
    if options.scheduled or options.interim:
        print(back_up(config, now, options.interim))
    else:
        print(make_backup(config, options.file, options.with_keys))
        record_manual_backup(config, now)
    return 0


def restore(options: argparse.Namespace) -> int:
    """Restores a backup into an empty data folder. `--with-keys` names the passphrase file."""
    from server.ops.backup.backup import restore_backup

    for number in (signal.SIGTERM, signal.SIGHUP):  # so that it removes what it wrote
        if signal.getsignal(number) == signal.SIG_DFL:
            signal.signal(number, signal.default_int_handler)
    restored = restore_backup(settings(at_work=False), options.file, options.with_keys)
    print(restored.message)
    return 3 if restored.damaged else 0  # 1 means that nothing was restored


def copy_blobs(options: argparse.Namespace) -> int:
    """Copies every file from another blob store into `CHIBO_BLOB_URL`."""
    from server.ops.copy_blobs import copy_blobs as copy

    print(asyncio.run(copy(settings(at_work=False), options.source)))
    return 0


def take_over(options: argparse.Namespace) -> int:
    """Lets a restored copy replace the original installation, which must be off for good."""
    from datetime import UTC, datetime

    from server.ops.backup import restored_copy

    config, now = settings(at_work=False), datetime.now(UTC)
    if options.reviewed:
        print(restored_copy.confirm_review(config, now, options.without_peers))
    if not options.reviewed or options.allow_sign_in or options.skip_numbers is not None:
        print(restored_copy.take_over(config, now, options.skip_numbers, options.allow_sign_in))
    return 0


if __name__ == "__main__":
    sys.exit(main())
