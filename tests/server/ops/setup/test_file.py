"""Parsing the settings file as systemd does, whatever editor saved it."""

import codecs
from pathlib import Path

import pytest

from server.cli import main
from server.ops.settings_file import BadSettings, apply, apply_changes, quote_value, read

GOOD = """\
# who
CHIBO_NAME="Chi bộ bản Nà Lúa"
CHIBO_PORT=443

; where
CHIBO_PUBLIC_URL=https://hop.example.vn
"""
EXPECTED = {
    "CHIBO_NAME": "Chi bộ bản Nà Lúa",
    "CHIBO_PORT": "443",
    "CHIBO_PUBLIC_URL": "https://hop.example.vn",
}


def saved(folder: Path, data: str | bytes) -> Path:
    file = folder / "chibo.env"
    file.write_bytes(data.encode() if isinstance(data, str) else data)
    return file


@pytest.mark.parametrize(
    "data",
    [
        GOOD.encode(),
        codecs.BOM_UTF8 + GOOD.encode(),
        GOOD.encode("utf-16"),
        codecs.BOM_UTF16_BE + GOOD.encode("utf-16-be"),
        GOOD.replace("\n", "\r\n").encode(),
        GOOD.replace("\n", "\r").encode(),
        GOOD.rstrip("\n").encode(),
        GOOD.replace("CHIBO_P", "  export\tCHIBO_P").replace("=", " = ").encode(),
        GOOD.replace("443", "'443'  ").replace("https", "\u00a0https").encode(),
    ],
)
def test_settings_file_tolerates_bom_utf16_and_line_endings(tmp_path: Path, data: bytes) -> None:
    assert read(saved(tmp_path, data)) == EXPECTED


# The right column is what systemd 252 makes of it (src/basic/env-file.c).
@pytest.mark.parametrize(
    ("text", "value"),
    [
        ("a b  ", "a b"),
        ("'a b  '", "a b  "),
        ('"a"b', "ab"),
        ('"a" b', "ab"),
        ("it's", "it's"),
        (r"a\ b", "a b"),
        (r'"say \"so\" \x \$1"', r'say "so" \x $1'),
        (r"'\x'", r"\x"),
        ("a#b", "a#b"),
        ("", ""),
        ("a=b", "a=b"),
    ],
)
def test_setting_values_are_unquoted_like_systemd(tmp_path: Path, text: str, value: str) -> None:
    assert read(saved(tmp_path, f"CHIBO_NAME={text}\n")) == {"CHIBO_NAME": value}


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("CHIBO_PORT 443", "không phải một thiết đặt"),
        ("set CHIBO_PORT=443", "không phải một thiết đặt"),
        ("CHIBO_PUBLIC_ULR=https://x", "CHIBO_PUBLIC_URL?"),
        ("chibo_port=443", "CHIBO_PORT?"),
        ("CHIBO_COFFEE_MACHINE=on", "CHIBO_COFFEE_MACHINE"),
        ("CHIBO_PORT=443 # cổng", "chú thích"),
        ('CHIBO_NAME="Chi bộ" # tên', "chú thích"),
        ('CHIBO_NAME="Chi bộ', "dấu nháy"),
        ("CHIBO_NAME=“Chi bộ”", "dấu nháy cong"),
    ],
)
def test_malformed_setting_is_refused_with_line_number(tmp_path: Path, line: str, message: str):
    file = saved(tmp_path, GOOD + line + "\n")
    with pytest.raises(BadSettings, match="dòng 7") as caught:
        read(file)
    assert message in str(caught.value)


def test_settings_file_in_legacy_encoding_is_refused(tmp_path: Path) -> None:
    with pytest.raises(BadSettings, match=r"dòng 2: .*UTF-8"):
        read(saved(tmp_path, "# x\nCHIBO_OPERATOR=Đảng ủy xã\n".encode("cp1258", "replace")))


def test_environment_overrides_settings_file_which_is_loaded_only_once(tmp_path: Path) -> None:
    env = {"CHIBO_PORT": "8443"}
    file = saved(tmp_path, GOOD)
    assert apply(env, str(file), by_default=False) == file
    assert env == EXPECTED | {"CHIBO_PORT": "8443", "CHIBO_SETTINGS": ""}
    assert apply(env, None, by_default=True) is None
    demo: dict[str, str] = {}
    assert apply(demo, None, by_default=False) is None
    assert apply(demo, None, by_default=True) is None
    assert demo == {"CHIBO_SETTINGS": ""}


@pytest.mark.parametrize("value", ["x", "Chi bộ số 1", ' "$HOME" \\ `a` # ', "it's", "", "“a"])
def test_quoted_setting_value_round_trips(tmp_path: Path, value: str) -> None:
    assert read(saved(tmp_path, f"CHIBO_NAME={quote_value(value)}")) == {"CHIBO_NAME": value}


def test_editing_settings_preserves_other_lines_and_comments(tmp_path: Path) -> None:
    changes = {"CHIBO_PORT": "8443", "CHIBO_NAME": None, "CHIBO_PLACE": "Trụ sở xã"}
    assert apply_changes(GOOD, changes, tmp_path) == (
        "# who\nCHIBO_PORT=8443\n\n; where\n"
        'CHIBO_PUBLIC_URL=https://hop.example.vn\nCHIBO_PLACE="Trụ sở xã"\n'
    )


def test_commands_accept_settings_file_option(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    for name in ("CHIBO_DATA", "CHIBO_KIND", "CHIBO_SETTINGS"):  # restored after the test
        monkeypatch.setenv(name, "x")
        monkeypatch.delenv(name)
    file = saved(tmp_path, f"CHIBO_DATA={tmp_path}/data\nCHIBO_KIND=committee\n")
    assert main(["migrate", "--settings", str(file)]) == 0
    assert (tmp_path / "data/chibo.db").exists()
    monkeypatch.delenv("CHIBO_SETTINGS")
    assert main(["--settings", str(tmp_path / "none.env"), "migrate"]) == 1
    assert "none.env" in capsys.readouterr().err
