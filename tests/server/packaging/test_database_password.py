"""The database of the Compose files, which every account of the machine can reach."""

from pathlib import Path

import psycopg
import pytest

from server.config import Config
from server.ops.setup.finding import FAULT, GOOD
from server.ops.setup.stored_state import check_database
from tests.support.ports import free_port
from tests.support.postgres_image import postgres_service
from tests.support.settings import settings
from tests.support.shipped import COMPOSE_FILES, SECRETS, compose_services

pytestmark = pytest.mark.postgres
PASSWORD = SECRETS["DATABASE_PASSWORD"]


def url(port: int, password: str) -> str:
    return f"postgresql://chibo:{password}@127.0.0.1:{port}/chibo"


def check(folder: Path, port: int) -> dict[str, str]:
    config = Config.load(settings(folder, CHIBO_DATABASE_URL=url(port, PASSWORD)))
    return {result.mark: result.text for result in check_database(config)}


@pytest.mark.parametrize("file", COMPOSE_FILES)
def test_wrong_password_is_refused_on_loopback(tmp_path: Path, file: str) -> None:
    port = free_port()
    with postgres_service(compose_services(file)["postgres"], port):
        with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
            psycopg.connect(url(port, "wrong")).close()
        assert list(check(tmp_path, port)) == [GOOD]


def test_check_finds_database_that_an_earlier_compose_file_made(tmp_path: Path) -> None:
    service = compose_services("compose.yaml")["postgres"]
    service["environment"].pop("POSTGRES_INITDB_ARGS", None)
    port = free_port()
    with postgres_service(service, port):
        psycopg.connect(url(port, "wrong")).close()
        finding = check(tmp_path, port)[FAULT]
    assert "pg_hba.conf" in finding
    assert PASSWORD not in finding


def test_check_finds_a_rule_that_a_repair_by_hand_has_left(tmp_path: Path) -> None:
    port = free_port()
    with postgres_service(compose_services("compose.yaml")["postgres"], port):
        with psycopg.connect(url(port, PASSWORD)) as conn:
            (rules,) = conn.execute("SHOW hba_file").fetchone()
        Path(rules).write_text("host postgres all 127.0.0.1/32 trust\n" + Path(rules).read_text())
        assert "pg_hba.conf" in check(tmp_path, port)[FAULT]
