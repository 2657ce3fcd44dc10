"""The commands `chibo setup` and `chibo check`, with no server running."""

import os
import stat
import subprocess
import sys
from datetime import datetime
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

from server.base import machine
from server.base.texts import say
from server.cli import main
from server.config import Config
from server.ops.launch import with_public_media
from server.ops.settings_file import read
from server.ops.setup import command
from server.ops.setup.checks import check_components
from server.ops.setup.questions import QUESTIONS, BadAnswer, collect_answers
from server.recordings.storage.disk_space import estimate_bytes
from server.store.archive.retention import PlannedSession
from tests.server.ops.setup.administrator import Administrator
from tests.server.ops.setup.names import know
from tests.support.authority import Authority
from tests.support.ports import free_port

HOST = "hop.example.vn"


@pytest.fixture(scope="module")
def authority(tmp_path_factory: pytest.TempPathFactory) -> Authority:
    return Authority(tmp_path_factory.mktemp("authority"))


@pytest.fixture(autouse=True)
def named_machine(monkeypatch: pytest.MonkeyPatch, quiet_machine: None) -> None:
    know(monkeypatch, hop="127.0.0.1")


def arguments(folder: Path, *more: str) -> list[str]:
    ports = (f"CHIBO_MEDIA_{kind}PORT={free_port()}" for kind in ("", "UDP_", "TCP_"))
    flags = ("--data", str(folder / "data"), "--port", str(free_port()))
    return ["setup", "--settings", str(folder / "chibo.env"), *flags, *more, *ports]


def test_certificate_error_suggests_cert_proxy_or_localhost_and_each_works(authority: Authority):
    with pytest.raises(BadAnswer, match=r"--cert.*--proxy yes.*http://localhost:8000"):
        collect_answers({}, {"address": "localhost"}, None)
    proxied = collect_answers({}, {"address": "localhost", "proxy": "yes"}, None)
    for before in ({}, proxied):
        local = collect_answers(before, {"address": "http://localhost:8123"}, None)
        config = Config.load(local, at_work=False)
        assert (config.tls, config.port, config.trusted_proxies) == (False, 8123, "")
        assert local["CHIBO_HOST"] == local["CHIBO_MEDIA_HOST"] == "127.0.0.1"
    with pytest.raises(BadAnswer, match="localhost"):
        collect_answers(local, {"address": f"http://{HOST}"}, None)
    cert, key = map(str, authority.issue(HOST))
    public = collect_answers(local, {"address": HOST, "cert": cert, "key": key}, None)
    assert (public["CHIBO_HOST"], public["CHIBO_PORT"]) == ("0.0.0.0", "443")
    assert "CHIBO_MEDIA_HOST" not in public


def test_setup_runs_non_interactively_from_flags(
    tmp_path: Path,
    authority: Authority,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    cert, key = map(str, authority.issue(HOST))
    monkeypatch.setenv("SSL_CERT_FILE", "")
    extra = (
        "--name",
        "Chi bộ bản Nà Lúa",
        "--place",
        "Trụ sở xã",
        f"SSL_CERT_FILE={authority.root}",
    )
    args = arguments(tmp_path, "--address", HOST, "--cert", cert, "--key", key, *extra)
    assert main(args) == 0
    output = capsys.readouterr().out
    assert f"Tên {HOST} trỏ tới máy này" in output
    assert "Chứng thư còn 89 ngày" in output
    assert "TCP " in output
    assert "! Chưa có ai nhận báo động" in output
    assert "✗" not in output
    file = tmp_path / "chibo.env"
    saved = read(file)
    assert saved["CHIBO_PUBLIC_URL"] == f"https://{HOST}"
    assert saved["CHIBO_HOST"] == "0.0.0.0"
    assert (saved["CHIBO_NAME"], saved["CHIBO_TLS_KEY"]) == ("Chi bộ bản Nà Lúa", key)
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    # Again, with one thing changed: all else stays, also what somebody wrote by hand.
    file.write_text(file.read_text() + "# của tôi\nCHIBO_MEDIA_WORKERS=1\n")
    assert main(["setup", "--settings", str(file), "--place", "Nhà văn hóa"]) == 0
    assert read(file) == saved | {"CHIBO_PLACE": "Nhà văn hóa", "CHIBO_MEDIA_WORKERS": "1"}
    assert "# của tôi" in file.read_text()


def test_setup_behind_proxy_needs_no_certificate(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(arguments(tmp_path, "--address", HOST, "--proxy", "127.0.0.1")) == 0
    saved = read(tmp_path / "chibo.env")
    assert saved["CHIBO_TRUSTED_PROXIES"] == "127.0.0.1"
    assert not {"CHIBO_TLS_CERT", "CHIBO_HOST"} & set(saved)
    assert "TCP 443" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ('"code":100', None),
        ('"status":"ok"', None),
        (r'{"text": "a\n\"b\" #1"}', None),
        ("'s # \\", None),
        ('"Chi bộ"', "Chi bộ"),
        (r'"a \"b\""', 'a "b"'),
        ("""'"code":100'""", '"code":100'),
        ("ok\nCHIBO_PLACE=Nà Lúa\n", "ok"),
    ],
)
def test_setup_strips_only_quotes_around_whole_value(tmp_path: Path, typed: str, kept: str | None):
    args = ("--address", HOST, "--proxy", "127.0.0.1", f"CHIBO_SMS_ACCEPTED={typed}")
    assert main(arguments(tmp_path, *args)) == 0
    assert read(tmp_path / "chibo.env")["CHIBO_SMS_ACCEPTED"] == (kept or typed)


def test_check_reports_setting_that_loses_quotes_or_backslashes(admin: Administrator) -> None:
    admin.writes('CHIBO_SMS_ACCEPTED="code":100', r"CHIBO_PLACE=a\b", 'CHIBO_NAME="Chi bộ"')
    output = admin.types("check")[1]
    assert f"✗ {admin.file}, dòng 7: giá trị của CHIBO_SMS_ACCEPTED bị mất dấu nháy" in output
    assert f"! {admin.file}, dòng 8" in output
    assert "CHIBO_NAME" not in output
    assert "code" not in output
    assert admin.sets_up()[0] == 1
    assert admin.sets_up('CHIBO_SMS_ACCEPTED="code":100')[0] == 0


def test_interactive_setup_repeats_question_until_answer_is_valid(
    tmp_path: Path,
    authority: Authority,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    know(monkeypatch, hop="203.0.113.7")  # a router's, as at most offices
    old, _ = authority.issue(HOST, file="old", begins=-90, days=-1)
    other, _ = authority.issue("khac.example.vn", file="other")
    cert, key = authority.issue("*.example.vn", file="star")
    _, strange = authority.issue(HOST, file="strange")
    refused = {
        "address": ["http://hop", HOST],
        "cert": ["/nowhere.pem", str(old), str(other), str(cert)],
        "key": [str(cert), str(strange), str(key)],
        "port": ["443x", ""],
        "name": ["Chi bộ"],
        "operator": ["", "-", "Văn phòng Đảng ủy xã"],
        "place": ["-"],
    }

    def typed(question: str) -> str:
        if question.startswith(say("setup.passphrase_noted")):
            return ""
        if question.startswith(say("model.offer")):
            return "không"
        flag = next(q.flag for q in QUESTIONS if question.startswith(say(f"ask.{q.flag}")))
        return refused[flag].pop(0) if flag in refused else ""

    monkeypatch.setattr(command.sys, "stdin", type("Terminal", (), {"isatty": lambda _: True})())
    monkeypatch.setattr("builtins.input", typed)
    data = f"CHIBO_DATA={tmp_path}/data"
    assert main(["setup", "--settings", str(tmp_path / "chibo.env"), data]) in (0, 1)
    output = capsys.readouterr().out
    for part in (
        "http://hop không phải tên miền",
        "Không có tệp /nowhere.pem",
        "đã hết hạn",
        "cấp cho khac.example.vn, không phải cho hop.example.vn",
        "không phải khóa dạng PEM",
        "không phải của chứng thư",
        "443x không phải số cổng",
        "Trang đăng nhập cho mọi người biết điều này",
        "Mật khẩu sao lưu: ",
    ):
        assert part in output, part
    assert not any(refused.values())
    saved = read(tmp_path / "chibo.env")
    assert saved["CHIBO_MEDIA_NODE_IP"] == "203.0.113.7"
    assert saved["CHIBO_PORT"] == "443"
    assert saved["CHIBO_OPERATOR"] == "Văn phòng Đảng ủy xã"
    assert "CHIBO_PLACE" not in saved


def test_invalid_setup_arguments_are_refused_without_writing(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for args, expected in (
        (["--address", HOST], "--cert"),
        (["--address", HOST, "--cert", "/nowhere.pem"], "/nowhere.pem"),
        (["--address", HOST, "--proxy", "nginx"], "địa chỉ IP"),
        (["--address", HOST, "--proxy", "127.0.0.1", "CHIBO_PROT=1"], "CHIBO_PORT?"),
        (['CHIBO_SMS_BODY={\n"to": 1}'], "trong một dòng"),
        (["CHIBO_NAME=Chi", "bộ"], "thứ 2 của lệnh"),
        (["--kind", "đảng ủy"], "committee"),
    ):
        assert main(arguments(tmp_path, *args)) == 1
        assert expected in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


@pytest.mark.needs("root")
def test_unreadable_tls_key_is_refused_with_fix_command(
    tmp_path: Path, authority: Authority, capsys: pytest.CaptureFixture[str]
) -> None:
    cert, key = authority.issue(HOST)
    (tmp_path / "data").mkdir()
    os.chown(tmp_path / "data", 65534, 65534)
    args = arguments(tmp_path, "--address", HOST, "--cert", str(cert), "--key", str(key))
    assert main(args) == 1
    assert "install -o nobody" in capsys.readouterr().err


@pytest.mark.needs("root")
def test_root_owned_data_folder_is_reported_with_chown_command(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(machine, "UNITS", (tmp_path,))
    monkeypatch.setattr(machine, "SERVICE", "nobody")
    (tmp_path / "nobody.service").touch()
    (tmp_path / "data").mkdir()
    assert main(arguments(tmp_path, "--address", HOST, "--proxy", "127.0.0.1")) == 1
    assert f"sudo chown -hR nobody: {tmp_path}/data" in capsys.readouterr().out


def test_setup_resolves_relative_paths_from_working_directory(
    admin: Administrator, root_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(root_folder)
    for file in Authority(root_folder).issue("localhost", file="a"):
        file.chmod(0o644)
    args = ("--address", "localhost", "--cert", "a.pem", "--key", "a.key")
    status, output = admin.types("setup", *args, "CHIBO_BACKUP_DIR=data/backups")
    assert status == 0, output
    saved = read(admin.file)
    assert saved["CHIBO_TLS_KEY"] == f"{root_folder}/a.key"
    assert saved["CHIBO_BACKUP_DIR"] == f"{root_folder}/data/backups"


def test_check_command_prints_dns_certificate_clock_and_disk_problems(
    tmp_path: Path,
    authority: Authority,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    cert, key = authority.issue("cu.example.vn", file="short", days=5, chain=False)
    monkeypatch.setattr(machine, "is_clock_synchronised", lambda: False)
    monkeypatch.setattr(machine, "media_buffer", lambda: 208 << 10)
    monkeypatch.setattr(machine, "free_bytes", lambda _: 100 << 20)
    monkeypatch.delenv("CHIBO_SETTINGS")
    file = tmp_path / "chibo.env"
    file.write_text(
        f"CHIBO_PUBLIC_URL=https://cu.example.vn\nCHIBO_DATA={tmp_path}/data\n"
        f"CHIBO_TLS_CERT={cert}\nCHIBO_TLS_KEY={key}\nCHIBO_PORT={free_port()}\n"
    )
    assert main(["check", "--settings", str(file)]) == 1
    output = capsys.readouterr().out
    for part in (
        "✗ Tên cu.example.vn chưa trỏ tới địa chỉ nào",
        "! Chứng thư chỉ còn 4 ngày",
        "chỉ có một chứng thư",
        "timedatectl set-ntp true",
        "! Khi bận, máy này chỉ giữ được 208 kB tiếng và hình",
        "✗ Đĩa ở",
        "✗ Máy chủ không chạy",
    ):
        assert part in output, part
    assert not (tmp_path / "data").exists()


def test_check_estimates_how_much_recording_time_fits_on_free_disk(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    for minutes, duration in ((95, "95 phút"), (600, "10 giờ")):
        session = PlannedSession("s", datetime.min, people=25, minutes=minutes)
        needed = estimate_bytes([session], moved=False)
        monkeypatch.setattr(machine, "free_bytes", lambda _, free=needed: free)
        assert f"khoảng {duration} họp với 25 máy ảnh" in admin.types("check")[1]
    admin.writes("CHIBO_KIND=committee")
    assert "máy ảnh" not in admin.types("check")[1]


def test_check_warns_if_disk_is_too_small_for_convened_sessions() -> None:
    readiness = {"checks": {}, "warnings": ["disk_short", "disk_low"]}
    (warning,) = check_components(Config.load({}, at_work=False), readiness)
    assert "không đủ cho các buổi họp đã triệu tập" in warning.text


@pytest.mark.parametrize("year", [2020, 2090])
def test_certificate_expiry_date_is_shown_in_vietnam_time(
    admin: Administrator, tmp_path: Path, year: int
) -> None:
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=localhost")
    life = datetime(2019, 1, 1), datetime(year, 3, 9, 23, 59)  # UTC
    cert = x509.CertificateBuilder(name, name, key.public_key(), 1, *life).sign(key, None)
    (tmp_path / "a.pem").write_bytes(cert.public_bytes(Encoding.PEM))
    admin.writes(f"CHIBO_PROXY_CERT={tmp_path}/a.pem")
    assert f"10/03/{year}" in admin.types("check")[1]


def test_overriding_environment_variable_is_reported_without_its_value(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "/etc/ssl/cua-may.pem")
    monkeypatch.setenv("CHIBO_MEDIA_WORKERS", "1")  # as in the file
    for _, out in (admin.sets_up("SSL_CERT_FILE=/etc/chibo/goc.pem"), admin.types("check")):
        (warning,) = [line for line in out.splitlines() if "Biến môi trường" in line]
        assert "unset SSL_CERT_FILE" in warning
        assert "cua-may" not in out


def test_setup_warns_while_backups_are_declined(admin: Administrator) -> None:
    assert "! Chưa có bản sao lưu" in admin.sets_up("--backups", "-")[1]
    assert "Chưa có bản sao lưu" not in admin.sets_up("--backups", f"{admin.data}-b")[1]
    assert read(admin.file)["CHIBO_BACKUP_DIR"] == f"{admin.data}-b"


def test_localhost_setup_listens_on_loopback_only(admin: Administrator, authority: Authority):
    def listening(*flags: str) -> tuple[str, str]:
        output = admin.types("setup", *flags)[1]
        saved = read(admin.file)
        assert ("tường lửa" in output) == (saved["CHIBO_HOST"] == "0.0.0.0")
        media = with_public_media(saved).get("CHIBO_MEDIA_HOST", "127.0.0.1")
        return saved["CHIBO_HOST"], media

    cert, key = map(str, authority.issue("localhost", HOST, file="trial"))
    loopback, everywhere = ("127.0.0.1",) * 2, ("0.0.0.0",) * 2
    assert listening("--address", "localhost", "--cert", cert, "--key", key) == loopback
    assert "! Máy này không nhận ra nơi cấp" in admin.types("check")[1]
    assert listening("--address", HOST) == everywhere
    assert listening("--listen", "127.0.0.1") == listening() == loopback
    assert listening("--listen", "0.0.0.0") == everywhere


def test_command_exits_quietly_on_broken_pipe() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "w") as closed:
        command_line = [sys.executable, "-m", "server.cli", "--version"]
        env = os.environ | {"PYTHONUNBUFFERED": ""}
        ended = subprocess.run(command_line, stdout=closed, stderr=subprocess.PIPE, env=env)
    assert (ended.returncode, ended.stderr) == (141, b"")


def test_committee_is_asked_for_its_name_until_it_gives_one() -> None:
    names = ["", "Đảng ủy xã Mường Tha"]

    def ask(question: str, _default: str) -> str:
        return names.pop(0) if question == say("ask.name") else ""

    flags = {"kind": "committee", "address": "http://localhost:8123", "operator": "Văn phòng"}
    assert collect_answers({}, flags, ask)["CHIBO_NAME"] == "Đảng ủy xã Mường Tha"


@pytest.mark.parametrize("kind", ["cell", "committee"])
def test_existing_installation_gets_its_backups_by_accepting_every_default(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    file = tmp_path / "chibo.env"
    address = f"http://localhost:{free_port()}"
    file.write_text(f"CHIBO_KIND={kind}\nCHIBO_PUBLIC_URL={address}\nCHIBO_DATA={tmp_path}/data\n")
    questions: list[str] = []

    def press_enter(question: str) -> str:
        assert question not in questions
        questions.append(question)
        return ""

    monkeypatch.setattr(command.sys, "stdin", type("Terminal", (), {"isatty": lambda _: True})())
    monkeypatch.setattr("builtins.input", press_enter)
    monkeypatch.setattr(command, "offer_speech_model", lambda *_: False)
    main(["setup", "--settings", str(file)])
    assert Config.load(read(file), at_work=False).upkeep.has_backups
