from pathlib import Path

import pytest

from server.config import Config, ConfigError
from server.ops.launch import runs_engine

GOOD = {
    "LIVEKIT_API_KEY": "key",
    "LIVEKIT_API_SECRET": "s" * 32,
    "CHIBO_SERVICE_KEY": "r" * 32,
}


def problems(**changes: str) -> list[str]:
    with pytest.raises(ConfigError) as caught:
        Config.load(GOOD | changes)
    return caught.value.problems


def test_default_settings_listen_on_localhost_only(tmp_path: Path) -> None:
    config = Config.load(GOOD | {"CHIBO_DATA": str(tmp_path)})
    assert (config.host, config.port) == ("127.0.0.1", 8000)
    assert config.public_url == "http://localhost:8000"
    assert config.livekit_url == "ws://localhost:7880"
    assert config.database_url == f"sqlite:///{tmp_path}/chibo.db"
    assert not config.demo


def test_all_configuration_problems_are_reported_together() -> None:
    reported = problems(
        LIVEKIT_API_SECRET="short",
        CHIBO_PORT="eighty",
        CHIBO_TLS_CERT="/cert.pem",
        CHIBO_DATABASE_URL="mysql://x",
        CHIBO_SERVICE_KEY_FILE="/nowhere",
    )
    for word in ("LIVEKIT_API_SECRET", "CHIBO_PORT", "CHIBO_TLS_KEY", "DATABASE", "/nowhere"):
        assert any(word in problem for problem in reported), word


def test_plain_http_public_url_is_allowed_only_for_localhost() -> None:
    assert "https" in problems(CHIBO_PUBLIC_URL="http://hop.muongtha.example")[0]
    Config.load(
        GOOD | {"CHIBO_PUBLIC_URL": "https://hop.muongtha.example", "LIVEKIT_URL": "wss://x"}
    )


@pytest.mark.parametrize(
    ("written", "named"),
    [
        ("https://hop.example.vn:443/", "https://hop.example.vn"),
        ("https://Hop.Example.vn", "https://hop.example.vn"),
        ("https://họp.vn", "https://xn--hp-68s.vn"),
        ("https://hop.example.vn:8443", "https://hop.example.vn:8443"),
        ("https://[2001:DB8::1]", "https://[2001:db8::1]"),
    ],
)
def test_public_url_is_normalised_like_browser_origin(written: str, named: str) -> None:
    config = Config.load(GOOD | {"CHIBO_PUBLIC_URL": written, "LIVEKIT_URL": "wss://x"})
    assert config.public_url == named


def test_unescaped_at_sign_in_database_password_is_refused_without_echoing_it() -> None:
    (problem,) = problems(CHIBO_DATABASE_URL="postgresql://chibo:Hop@2027@db/chibo")
    assert "%40" in problem
    assert "2027" not in problem
    for url in ("postgresql://chibo:Hop%402027@db/chibo", "postgresql://chibo@xa:Hop@db/chibo"):
        assert Config.load(GOOD | {"CHIBO_DATABASE_URL": url}).database_url == url


def test_public_url_with_path_is_refused() -> None:
    reported = problems(CHIBO_PUBLIC_URL="https://hop.example.vn/chibo", LIVEKIT_URL="wss://x")
    assert any("CHIBO_PUBLIC_URL" in problem for problem in reported)


def test_media_url_defaults_to_public_host() -> None:
    config = Config.load(
        GOOD
        | {
            "CHIBO_PUBLIC_URL": "https://hop.example.vn",
            "CHIBO_HOST": "::",
            "CHIBO_MEDIA_HOST": "0.0.0.0",
            "CHIBO_TLS_CERT": "c.pem",
            "CHIBO_TLS_KEY": "k.pem",
        }
    )
    assert config.livekit_url == "wss://hop.example.vn:7880"
    assert config.livekit_internal_url == "https://127.0.0.1:7880"
    assert config.app_url == "https://[::1]:8000"


@pytest.mark.parametrize(
    ("settings", "ours"),
    [
        ({}, True),
        ({"LIVEKIT_URL": "wss://media.example.vn"}, False),
        ({"LIVEKIT_URL": "wss://hop.example.vn:7880", "CHIBO_MEDIA_HOST": "0.0.0.0"}, True),
        (
            {
                "LIVEKIT_URL": "wss://media.example.vn",
                "LIVEKIT_INTERNAL_URL": "http://10.0.0.9:7880",
                "CHIBO_MEDIA_HOST": "0.0.0.0",
            },
            False,
        ),
        ({"CHIBO_KIND": "committee"}, False),
    ],
)
def test_embedded_media_engine_runs_only_for_cell_without_external_server(
    settings: dict[str, str], ours: bool
) -> None:
    assert runs_engine(settings) is ours


def test_https_public_url_requires_wss_media_url() -> None:
    reported = problems(CHIBO_PUBLIC_URL="https://x.example", LIVEKIT_URL="ws://y.example")
    assert "wss://" in reported[0]


def test_an_upper_committee_needs_no_media_settings() -> None:
    Config.load({"CHIBO_KIND": "committee"})


def test_secret_setting_is_read_from_file_and_hidden_when_printed(tmp_path: Path) -> None:
    file = tmp_path / "secret"
    file.write_text("t" * 40 + "\n")
    config = Config.load(GOOD | {"LIVEKIT_API_SECRET_FILE": str(file)})
    assert config.livekit_api_secret.value == "t" * 40
    for text in (repr(config), f"{config.livekit_api_secret}"):
        assert "ttt" not in text
        assert "rrr" not in text
