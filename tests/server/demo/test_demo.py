import os
import socket
from contextlib import nullcontext
from datetime import date
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

from server.cli import main
from server.config import Config
from server.demo import seed
from server.demo.headless import ServerRefused
from server.demo.lan import prepare_lan
from server.demo.people import PEOPLE, other_installation_url
from server.demo.run import check_settings, make_plans, require_free_ports
from server.demo.seed import seed_accounts
from server.ops.launch import CannotStart, check_ports, prepare_database, programs, with_secrets
from server.store.accounts.people import account_by_phone
from server.store.database import Database
from tests.support.databases import with_schema
from voting.eligibility import Circumstance

PORTS = {"CHIBO_PORT": "0", "CHIBO_COMMITTEE_PORT": "0", "CHIBO_MEDIA_PORT": "0"}
PORTS |= {"CHIBO_MEDIA_UDP_PORT": "0", "CHIBO_MEDIA_TCP_PORT": "0"}


def test_demo_roster_has_22_members_with_fake_phones_and_most_are_away() -> None:
    members = [person for person in PEOPLE if person.kind != "outside"]
    assert [person.kind for person in members].count("official") == 20
    assert [person.kind for person in members].count("probationary") == 2
    away = [p for p in members if Circumstance(p.circumstance) is not Circumstance.NONE]
    assert len(away) * 2 > len(members)
    phones = {person.phone for person in PEOPLE}
    assert len(phones) == len(PEOPLE)
    assert all(phone.startswith("09000001") for phone in phones)


def test_demo_officer_is_redirected_to_committee_installation() -> None:
    other = "http://localhost:8001"
    assert (
        other_installation_url("quyet.localhost", "cell", other) == "http://quyet.localhost:8001/"
    )
    assert other_installation_url("chung.localhost", "cell", other) is None
    assert other_installation_url("localhost", "cell", other) is None
    assert other_installation_url("quyet.localhost", "committee", other) is None


def test_demo_installations_share_no_keys_or_data(tmp_path: Path) -> None:
    cell, committee = (plan.config for plan in make_plans(tmp_path, PORTS, None))
    assert cell.demo
    assert committee.demo
    assert (cell.installation_kind, committee.installation_kind) == ("cell", "committee")
    assert cell.data_dir != committee.data_dir
    assert cell.database_url != committee.database_url
    assert {file.read_bytes() for file in cell.keys_dir.iterdir()}.isdisjoint(
        {file.read_bytes() for file in committee.keys_dir.iterdir()}
    )
    assert not committee.livekit_api_key  # it holds no sessions


def test_secrets_are_generated_once_with_owner_only_permissions(tmp_path: Path) -> None:
    env = {"CHIBO_DATA": str(tmp_path)}
    first, second = with_secrets(env), with_secrets(env)
    assert first == second
    config = Config.load(first)
    assert len(config.livekit_api_secret.value) >= 32
    for file in config.keys_dir.iterdir():
        if file.suffix != ".spki":
            assert file.stat().st_mode & 0o077 == 0, file.name


def test_first_start_gives_administrator_link_except_in_demo(tmp_path: Path) -> None:
    config = Config.load(with_secrets({"CHIBO_DATA": str(tmp_path / "real")}))
    demo = make_plans(tmp_path / "demo", PORTS, None)[0].config
    with_schema(demo.database_url)
    link = prepare_database(config)
    assert link is not None
    assert link.startswith("http://localhost:8000/mot-lan?dau-tien#")
    assert prepare_database(demo) is None


def test_port_in_use_error_names_port_and_environment_variable(tmp_path: Path) -> None:
    with socket.socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        taken = str(other.getsockname()[1])
        plans = make_plans(tmp_path, PORTS | {"CHIBO_PORT": taken}, None)
        for check in (check_ports, require_free_ports):
            with pytest.raises(CannotStart, match=rf"{taken} \(CHIBO_PORT\)"):
                check(plans)
        plans = make_plans(tmp_path, PORTS | {"CHIBO_COMMITTEE_PORT": taken}, None)
        with pytest.raises(CannotStart, match=rf"{taken} \(CHIBO_COMMITTEE_PORT\)"):
            require_free_ports(plans)


def test_lan_demo_is_configured_for_tls_and_reuses_its_private_ca(tmp_path: Path) -> None:
    network = prepare_lan(tmp_path)
    plans = make_plans(tmp_path, PORTS, network)
    assert [plan.media for plan in plans] == [True, False]  # its own engine, under that name
    cell, committee = (plan.config for plan in plans)
    for config in (cell, committee):
        assert config.tls
        assert config.public_url.startswith(f"https://{network.host}:")
        assert config.host == "0.0.0.0"
    assert cell.livekit_url.startswith(f"wss://{network.host}:")
    authority = (tmp_path / "lan" / "authority.pem").read_bytes()
    prepare_lan(tmp_path)
    assert (tmp_path / "lan" / "authority.pem").read_bytes() == authority
    assert (tmp_path / "lan" / "authority.key").stat().st_mode & 0o077 == 0


async def test_demo_seeding_continues_if_authorising_online_sessions_gets_404(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config = make_plans(tmp_path, PORTS, None)[0].config
    refused = AsyncMock(side_effect=ServerRefused(404, "not_found", ""))
    for step in ("_cell_with_members", "_pair"):
        monkeypatch.setattr(seed, step, AsyncMock())
    monkeypatch.setattr(seed, "acting_as", lambda *_: nullcontext())
    monkeypatch.setattr(seed, "_give_accounts", lambda *_: None)
    monkeypatch.setattr(seed, "authorise", refused)
    await seed.seed_over_http(config, config)
    refused.assert_awaited_once()


@pytest.mark.parametrize("command", ["demo", "serve"])
def test_non_linux_system_is_refused_with_one_line_error(command, monkeypatch, capsys) -> None:
    monkeypatch.setattr("platform.system", lambda: "Darwin")
    assert main([command]) == 1
    (line,) = capsys.readouterr().err.splitlines()
    assert "needs Linux" in line


def own(url: str, other: str) -> dict[str, str]:
    return {"CHIBO_CELL_DATABASE_URL": url, "CHIBO_COMMITTEE_DATABASE_URL": other}


@pytest.mark.parametrize(
    ("env", "fresh", "named"),
    [
        ({"CHIBO_DATABASE_URL": "postgresql://x/chibo"}, False, "CHIBO_CELL_DATABASE_URL"),
        ({"CHIBO_DATABASE_URL_FILE": "/run/url"}, False, "CHIBO_DATABASE_URL_FILE"),
        ({"CHIBO_BLOB_URL": "s3://one"}, False, "CHIBO_COMMITTEE_BLOB_URL"),
        ({"CHIBO_PORT": "$PORT"}, False, "CHIBO_PORT is"),
        ({"CHIBO_COMMITTEE_PORT": "99999"}, False, "CHIBO_COMMITTEE_PORT is"),
        ({"CHIBO_KEYS": "/keys"}, False, "CHIBO_KEYS"),
        ({"CHIBO_CELL_DATABASE_URL": "postgresql://x/a"}, False, "CHIBO_COMMITTEE_DATABASE_URL"),
        (own("postgresql://x/a", "postgresql://x/a"), False, "khác nhau"),
        (own("postgresql://x/a", "postgresql://x/b"), True, "--fresh"),
    ],
)
def test_demo_refuses_settings_that_are_invalid_or_shared_by_installations(
    env: dict[str, str], fresh: bool, named: str
) -> None:
    with pytest.raises(CannotStart, match=named):
        check_settings(env, fresh)


def test_each_demo_installation_uses_own_database(
    tmp_path: Path, postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    env = PORTS | own(postgres_url, f"sqlite:///{tmp_path}/other.db")
    check_settings(env, False)
    cell, committee = make_plans(tmp_path, env, None)
    assert cell.config.database_url == postgres_url
    assert committee.config.database_url == f"sqlite:///{tmp_path}/other.db"
    prepare_database(cell.config)
    seed_accounts(cell.config)
    database = Database(postgres_url)
    with database.engine.connect() as conn:
        assert any(p.installation == "cell" and account_by_phone(conn, p.phone) for p in PEOPLE)
    database.close()
    # What the processes inherit beside their own settings must not win over them.
    monkeypatch.setenv("CHIBO_DATABASE_URL", "postgresql://stray/db")
    for plan in (cell, committee):
        for program in programs(plan):
            assert {**os.environ, **program.env}["CHIBO_DATABASE_URL"] != "postgresql://stray/db"
    assert not (tmp_path / "cell" / "chibo.db").exists()


def test_demo_agenda_has_ordinary_vote_and_resolution():
    votes = [item for item in seed.items(date(2026, 12, 1)) if item["kind"] == "vote"]
    assert [item["decision"] for item in votes] == ["ordinary", "resolution"]
