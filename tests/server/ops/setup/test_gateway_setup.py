"""The SIP gateway's settings, and what `chibo setup` says and writes for them."""

import pytest

from server.config import Config, ConfigError
from server.gateway.prompts import prepare_prompts
from server.ops.backup.reader import is_empty
from server.ops.launch import plan_from_environment, programs
from server.ops.setup.checks import check_components, check_gateway
from tests.support.gateway import gateway_settings, short_prompts
from tests.support.settings import GATEWAY_ON, settings


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("CHIBO_SIP", "1"),
        ("CHIBO_SIP_HOST", "0.0.0.0"),
        ("CHIBO_SIP_PUBLIC_IP", "hop.example"),
        ("CHIBO_SIP_EXCHANGE", "0.0.0.0/0"),
        ("CHIBO_SIP_EXCHANGE", "127.0.0.1:5060"),
        ("CHIBO_SIP_PORT", "5061"),
        ("CHIBO_SIP_RTP_PORTS", "20000-20010"),
        ("CHIBO_SIP_TLS_CERT", "alone.pem"),
        ("CHIBO_SIP_SERVICE_KEY", "short"),
    ],
)
def test_bad_setting_is_named(tmp_path, name, value):
    with pytest.raises(ConfigError, match=name):
        Config.load(settings(tmp_path, **GATEWAY_ON | {name: value}))


def test_gateway_runs_only_when_turned_on_and_has_its_own_key(tmp_path):
    off = plan_from_environment({"CHIBO_DATA": str(tmp_path)})
    on = plan_from_environment({"CHIBO_DATA": str(tmp_path), "CHIBO_SIP": "on"})
    assert {p.name for p in programs(on)} - {p.name for p in programs(off)} == {"cell/gateway"}
    assert on.config.gateway.service_key not in ("", on.config.recorder_service_key.value)


def with_telephones(folder, **more):
    return Config.load(settings(folder, **GATEWAY_ON | {"CHIBO_SIP_EXCHANGE": "127.0.0.1"} | more))


def printed(results):
    return "\n".join(map(str, results))


@pytest.mark.parametrize(
    ("version", "warnings"),
    [
        *((old, [f"! Kamailio {old} cũ"]) for old in ("5.6.3", "5.7.9", "5.8.7", "6.0.5", "6.1.0")),
        *((fixed, []) for fixed in ("5.8.8", "5.8.10", "6.0.6", "6.1.1", "6.2.0", "10.0.0")),
        ("unknown", ["! Không đọc được"]),
    ],
)
@pytest.mark.needs("kamailio")
def test_check_warns_of_an_outdated_kamailio(tmp_path, monkeypatch, version, warnings):
    program = tmp_path / "kamailio"
    program.write_text(f"#!/bin/sh\necho 'version: kamailio {version} (x86_64/linux) '\n")
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    lines = printed(check_gateway(Config.load(settings(tmp_path, **GATEWAY_ON)))).splitlines()
    assert [" ".join(line.split()[:4]) for line in lines if "5.8.8, 6.0.6" in line] == warnings


@pytest.mark.needs("kamailio")
def test_check_reads_the_version_of_the_real_kamailio(tmp_path):
    assert "Không đọc được số phiên bản" not in printed(check_gateway(with_telephones(tmp_path)))


@pytest.mark.needs("kamailio")
def test_check_names_a_missing_folder_of_recordings(tmp_path):
    config = with_telephones(tmp_path, CHIBO_SIP_PROMPTS_DIR=str(tmp_path / "none"))
    assert "CHIBO_SIP_PROMPTS_DIR" in printed(check_gateway(config))


@pytest.mark.needs("espeak-ng", "kamailio")
def test_check_names_a_prompt_without_recording(tmp_path):
    config = with_telephones(tmp_path, **short_prompts(tmp_path))
    (tmp_path / "help.wav").rename(tmp_path / "help.wav.wav")
    assert ": help.wav." in printed(check_gateway(config))


async def test_check_fails_while_a_running_gateway_has_no_prompts(tmp_path):
    config = with_telephones(tmp_path, **short_prompts(tmp_path))
    readiness = {"checks": {"gateway": "ok"}}
    assert "✗ Điện thoại" in printed(check_components(config, readiness))
    await prepare_prompts(config)
    assert "✗" not in printed(check_components(config, readiness))


@pytest.mark.needs("kamailio")
def test_setup_writes_the_configuration_and_reports_an_unreadable_authority(admin, tmp_path):
    env = gateway_settings(tmp_path / "sip", CHIBO_SIP_CA_FILE=str(tmp_path / "none.pem"))
    admin.writes(f"CHIBO_PUBLIC_URL=http://localhost:{admin.ports['CHIBO_PORT']}")
    _, output = admin.types("setup", *(f"{name}={value}" for name, value in env.items()))
    assert "CHIBO_SIP_CA_FILE" in output
    assert f"UDP {env['CHIBO_SIP_RTP_PORTS']}" in output
    listener = f"listen=tls:127.0.0.1:{env['CHIBO_SIP_TLS_PORT']}"
    assert listener in (admin.data / "kamailio/kamailio.cfg").read_text()
    assert is_empty(admin.data)  # so that a backup can still be restored into it
