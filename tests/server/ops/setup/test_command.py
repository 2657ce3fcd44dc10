"""`chibo setup` as an administrator types it, and `chibo check` where nothing runs."""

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
from server.store.recordings.rows import PlannedSession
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
    where = ("--data", str(folder / "data"), "--port", str(free_port()))
    return ["setup", "--settings", str(folder / "chibo.env"), *where, *more, *ports]


def test_each_remedy_for_a_missing_certificate_works(authority: Authority) -> None:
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


def test_flags_answer_every_question(
    tmp_path: Path,
    authority: Authority,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    cert, key = map(str, authority.issue(HOST))
    monkeypatch.setenv("SSL_CERT_FILE", "")
    told = (
        "--name",
        "Chi bộ bản Nà Lúa",
        "--place",
        "Trụ sở xã",
        f"SSL_CERT_FILE={authority.root}",
    )
    given = arguments(tmp_path, "--address", HOST, "--cert", cert, "--key", key, *told)
    assert main(given) == 0
    said = capsys.readouterr().out
    assert f"Tên {HOST} trỏ tới máy này" in said
    assert "Chứng thư còn 89 ngày" in said
    assert "TCP " in said
    assert "! Chưa có ai nhận báo động" in said
    assert "✗" not in said
    file = tmp_path / "chibo.env"
    found = read(file)
    assert found["CHIBO_PUBLIC_URL"] == f"https://{HOST}"
    assert found["CHIBO_HOST"] == "0.0.0.0"
    assert (found["CHIBO_NAME"], found["CHIBO_TLS_KEY"]) == ("Chi bộ bản Nà Lúa", key)
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    # Again, with one thing changed: all else stays, also what somebody wrote by hand.
    file.write_text(file.read_text() + "# của tôi\nCHIBO_MEDIA_WORKERS=1\n")
    assert main(["setup", "--settings", str(file), "--place", "Nhà văn hóa"]) == 0
    assert read(file) == found | {"CHIBO_PLACE": "Nhà văn hóa", "CHIBO_MEDIA_WORKERS": "1"}
    assert "# của tôi" in file.read_text()


def test_behind_a_proxy_nothing_of_https_is_asked(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(arguments(tmp_path, "--address", HOST, "--proxy", "127.0.0.1")) == 0
    found = read(tmp_path / "chibo.env")
    assert found["CHIBO_TRUSTED_PROXIES"] == "127.0.0.1"
    assert not {"CHIBO_TLS_CERT", "CHIBO_HOST"} & set(found)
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
def test_an_argument_is_kept_as_it_was_typed(tmp_path: Path, typed: str, kept: str | None) -> None:
    given = ("--address", HOST, "--proxy", "127.0.0.1", f"CHIBO_SMS_ACCEPTED={typed}")
    assert main(arguments(tmp_path, *given)) == 0
    assert read(tmp_path / "chibo.env")["CHIBO_SMS_ACCEPTED"] == (kept or typed)


def test_a_line_that_loses_quotes_or_backslashes_is_named(admin: Administrator) -> None:
    admin.writes('CHIBO_SMS_ACCEPTED="code":100', r"CHIBO_PLACE=a\b", 'CHIBO_NAME="Chi bộ"')
    said = admin.types("check")[1]
    assert f"✗ {admin.file}, dòng 7: giá trị của CHIBO_SMS_ACCEPTED bị mất dấu nháy" in said
    assert f"! {admin.file}, dòng 8" in said
    assert "CHIBO_NAME" not in said
    assert "code" not in said
    assert admin.sets_up()[0] == 1
    assert admin.sets_up('CHIBO_SMS_ACCEPTED="code":100')[0] == 0


def test_a_person_is_asked_again_until_the_answer_will_do(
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
        flag = next(q.flag for q in QUESTIONS if question.startswith(say(f"ask.{q.flag}")))
        return refused[flag].pop(0) if flag in refused else ""

    monkeypatch.setattr(command.sys, "stdin", type("Terminal", (), {"isatty": lambda _: True})())
    monkeypatch.setattr("builtins.input", typed)
    data = f"CHIBO_DATA={tmp_path}/data"
    assert main(["setup", "--settings", str(tmp_path / "chibo.env"), data]) in (0, 1)
    said = capsys.readouterr().out
    for part in (
        "http://hop không phải tên miền",
        "Không có tệp /nowhere.pem",
        "đã hết hạn",
        "cấp cho khac.example.vn, không phải cho hop.example.vn",
        "không phải khóa dạng PEM",
        "không phải của chứng thư",
        "443x không phải số cổng",
        "Trang đăng nhập cho mọi người biết điều này",
    ):
        assert part in said, part
    assert not any(refused.values())
    found = read(tmp_path / "chibo.env")
    assert found["CHIBO_MEDIA_NODE_IP"] == "203.0.113.7"
    assert found["CHIBO_PORT"] == "443"
    assert found["CHIBO_OPERATOR"] == "Văn phòng Đảng ủy xã"
    assert "CHIBO_PLACE" not in found


def test_what_cannot_be_is_refused_and_nothing_is_written(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    for given, said in (
        (["--address", HOST], "--cert"),
        (["--address", HOST, "--cert", "/nowhere.pem"], "/nowhere.pem"),
        (["--address", HOST, "--proxy", "nginx"], "địa chỉ IP"),
        (["--address", HOST, "--proxy", "127.0.0.1", "CHIBO_PROT=1"], "CHIBO_PORT?"),
        (['CHIBO_SMS_BODY={\n"to": 1}'], "trong một dòng"),
        (["CHIBO_NAME=Chi", "bộ"], "thứ 2 của lệnh"),
        (["--kind", "đảng ủy"], "committee"),
    ):
        assert main(arguments(tmp_path, *given)) == 1
        assert said in capsys.readouterr().err
    assert not list(tmp_path.iterdir())


@pytest.mark.needs("root")
def test_a_key_that_the_servers_user_cannot_read_is_refused_with_the_command_that_helps(
    tmp_path: Path, authority: Authority, capsys: pytest.CaptureFixture[str]
) -> None:
    cert, key = authority.issue(HOST)
    (tmp_path / "data").mkdir()
    os.chown(tmp_path / "data", 65534, 65534)
    given = arguments(tmp_path, "--address", HOST, "--cert", str(cert), "--key", str(key))
    assert main(given) == 1
    assert "install -o nobody" in capsys.readouterr().err


@pytest.mark.needs("root")
def test_data_that_root_left_is_named_with_the_command_that_hands_it_over(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(machine, "UNITS", (tmp_path,))
    monkeypatch.setattr(machine, "SERVICE", "nobody")
    (tmp_path / "nobody.service").touch()
    (tmp_path / "data").mkdir()
    assert main(arguments(tmp_path, "--address", HOST, "--proxy", "127.0.0.1")) == 1
    assert f"sudo chown -hR nobody: {tmp_path}/data" in capsys.readouterr().out


def test_paths_count_from_where_the_command_is_typed(
    admin: Administrator, root_folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(root_folder)
    for file in Authority(root_folder).issue("localhost", file="a"):
        file.chmod(0o644)
    given = ("--address", "localhost", "--cert", "a.pem", "--key", "a.key")
    status, said = admin.types("setup", *given, "CHIBO_BACKUP_DIR=data/backups")
    assert status == 0, said
    found = read(admin.file)
    assert found["CHIBO_TLS_KEY"] == f"{root_folder}/a.key"
    assert found["CHIBO_BACKUP_DIR"] == f"{root_folder}/data/backups"


def test_check_names_what_is_to_be_mended(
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
    said = capsys.readouterr().out
    for part in (
        "✗ Tên cu.example.vn chưa trỏ tới địa chỉ nào",
        "! Chứng thư chỉ còn 4 ngày",
        "chỉ có một chứng thư",
        "timedatectl set-ntp true",
        "! Khi bận, máy này chỉ giữ được 208 kB tiếng và hình",
        "✗ Đĩa ở",
        "✗ Máy chủ không chạy",
    ):
        assert part in said, part
    assert not (tmp_path / "data").exists()


def test_the_disk_lasts_as_long_as_the_screens_say(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    for minutes, said in ((95, "95 phút"), (600, "10 giờ")):
        session = PlannedSession("s", datetime.min, people=25, minutes=minutes)
        needed = estimate_bytes([session], moved=False)
        monkeypatch.setattr(machine, "free_bytes", lambda _, free=needed: free)
        assert f"khoảng {said} họp với 25 máy ảnh" in admin.types("check")[1]
    admin.writes("CHIBO_KIND=committee")
    assert "máy ảnh" not in admin.types("check")[1]


def test_a_disk_too_small_for_the_sessions_convened_is_told() -> None:
    said = {"checks": {}, "warnings": ["disk_short", "disk_low"]}
    (found,) = check_components(Config.load({}, at_work=False), said)
    assert "không đủ cho các buổi họp đã triệu tập" in found.text


@pytest.mark.parametrize("year", [2020, 2090])
def test_a_certificates_last_day_is_vietnams(
    admin: Administrator, tmp_path: Path, year: int
) -> None:
    key, name = Ed25519PrivateKey.generate(), x509.Name.from_rfc4514_string("CN=localhost")
    life = datetime(2019, 1, 1), datetime(year, 3, 9, 23, 59)  # UTC
    made = x509.CertificateBuilder(name, name, key.public_key(), 1, *life).sign(key, None)
    (tmp_path / "a.pem").write_bytes(made.public_bytes(Encoding.PEM))
    admin.writes(f"CHIBO_PROXY_CERT={tmp_path}/a.pem")
    assert f"10/03/{year}" in admin.types("check")[1]


def test_a_variable_that_overrides_the_file_is_named_without_its_value(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "/etc/ssl/cua-may.pem")
    monkeypatch.setenv("CHIBO_MEDIA_WORKERS", "1")  # as in the file
    for _, said in (admin.sets_up("SSL_CERT_FILE=/etc/chibo/goc.pem"), admin.types("check")):
        (warning,) = [line for line in said.splitlines() if "Biến môi trường" in line]
        assert "unset SSL_CERT_FILE" in warning
        assert "cua-may" not in said


def test_setup_speaks_of_backups_until_they_have_a_folder(admin: Administrator) -> None:
    assert "! Chưa đặt sao lưu" in admin.sets_up()[1]
    assert "Chưa đặt sao lưu" not in admin.sets_up("--backups", f"{admin.data}-b")[1]
    assert read(admin.file)["CHIBO_BACKUP_DIR"] == f"{admin.data}-b"


def test_a_trial_listens_on_this_machine_only(admin: Administrator, authority: Authority) -> None:
    def listening(*flags: str) -> tuple[str, str]:
        said = admin.types("setup", *flags)[1]
        found = read(admin.file)
        assert ("tường lửa" in said) == (found["CHIBO_HOST"] == "0.0.0.0")
        media = with_public_media(found).get("CHIBO_MEDIA_HOST", "127.0.0.1")
        return found["CHIBO_HOST"], media

    cert, key = map(str, authority.issue("localhost", HOST, file="trial"))
    here, everywhere = ("127.0.0.1",) * 2, ("0.0.0.0",) * 2
    assert listening("--address", "localhost", "--cert", cert, "--key", key) == here
    assert "! Máy này không nhận ra nơi cấp" in admin.types("check")[1]
    assert listening("--address", HOST) == everywhere
    assert listening("--listen", "127.0.0.1") == listening() == here
    assert listening("--listen", "0.0.0.0") == everywhere


def test_output_that_nobody_reads_ends_a_command_quietly() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "w") as closed:
        command_line = [sys.executable, "-m", "server.cli", "--version"]
        env = os.environ | {"PYTHONUNBUFFERED": ""}
        ended = subprocess.run(command_line, stdout=closed, stderr=subprocess.PIPE, env=env)
    assert (ended.returncode, ended.stderr) == (141, b"")
