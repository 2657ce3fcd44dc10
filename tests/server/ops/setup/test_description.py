"""`chibo check --describe` states the real settings and rules, and no secret."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from server.base.tree import ALWAYS, Body
from server.config import Config
from server.ops.assessment.network import stores
from server.store.accounts import rulings
from server.store.bodies import tree
from server.store.database import Connection
from server.store.tables.federation import peer
from tests.server.ops.setup.administrator import Administrator
from tests.support.village import Village
from tests.support.voting_cell import rule


@pytest.fixture
async def site(admin: Administrator) -> AsyncIterator[Village]:
    admin.data.mkdir()
    site = Village(admin.data)
    async with site.running():
        await site.settle()
        yield site


def described(admin: Administrator, *expected: str) -> str:
    status, text = admin.types("check", "--describe")
    assert (status, [words for words in expected if words not in text]) == (0, []), text
    return text


async def test_ports_and_services_follow_the_settings_without_secrets(admin, site):
    assert "SIP" not in described(admin, "Không dùng: Thư điện tử; Tin nhắn SMS", "không xác nhận")
    admin.writes(
        *("CHIBO_PORT=8123", "CHIBO_MEDIA_WORKERS=3", "CHIBO_MEDIA_UDP_PORT=9000"),
        *("CHIBO_SIP=on", "CHIBO_SIP_EXCHANGE=127.0.0.9", "CHIBO_SIP_PORT=5070"),
        *("CHIBO_SMTP_URL=smtps://marker:marker@127.0.0.2", "CHIBO_MAIL_FROM=hop@example.vn"),
        "CHIBO_SMS_URL=https://127.0.0.3/marker?key=marker&to={number}&text={text}",
        "CHIBO_ALARM_WEBHOOK=https://127.0.0.4/marker",
        "CHIBO_TSA_URL=https://marker:marker@127.0.0.5:8443",
        *("CHIBO_OIDC_ISSUER=https://127.0.0.6", "CHIBO_OIDC_CLIENT_ID=marker"),
        *("CHIBO_OIDC_CLIENT_SECRET=marker", "CHIBO_METRICS_TOKEN=marker"),
        *("CHIBO_LLM_URL=http://127.0.0.7/v1", "CHIBO_LLM_MODEL=m", "CHIBO_LLM_TOKEN=marker"),
        *("CHIBO_MEDIA_TURN_URLS=turn:127.0.0.8:3478", "CHIBO_MEDIA_TURN_SECRET=marker"),
        *("CHIBO_BLOB_URL=s3://kho/marker", "AWS_SECRET_ACCESS_KEY=marker"),
        *("CHIBO_PUSH=on", "CHIBO_FETCH_REVOCATION=1"),
        *(f"CHIBO_BACKUP_DIR={admin.data}-backups", "CHIBO_BACKUP_KEEP=9"),
    )
    text = described(
        admin,
        *("TCP 8123 (HTTP) tại 127.0.0.1", "UDP 9000-9002", "UDP 5070", "UDP 20000-20099"),
        *(f"127.0.0.{n}" for n in range(2, 10)),
        *("127.0.0.2:465, TLS", "s3://kho", "9 bản theo ngày", f": {admin.data}/chibo.db"),
    )
    assert "marker" not in text


@pytest.mark.parametrize("rest", ["u:marker@db/x", "u:marker/1@db/x", "db/x?password=marker"])
def test_database_password_is_left_out(rest):
    config = Config.load({"CHIBO_DATABASE_URL": f"postgresql://{rest}"}, at_work=False)
    assert "marker" not in "".join(stores(config, {}))


async def test_periods_and_peers_follow_the_database(admin, site):
    def change(conn: Connection) -> None:
        rule(conn, {"archive.papers_permanent": False, "archive.papers_years": 15})
        lower = Body("lower", "base", "Đảng bộ Nông trường", "", ALWAYS, None, "", "")
        tree.create_body(conn, lower, tree.own_body(conn))
        months = replace(rulings.standing_rulings(conn)[0], key="recording.kept_months", value=84)
        rulings.create_ruling(conn, replace(months, id="a", body_id="lower"))
        rulings.create_ruling(conn, replace(months, id="b", effective_from=date(2999, 1, 1)))
        now = datetime.now(UTC)
        row = {"kind": "committee", "url": "https://127.0.0.2", "contact": "", "phone": ""}
        for name, column in (("Xã Mới", "confirmed_at"), ("Xã Cũ", "removed_at")):
            names = dict.fromkeys(("id", "name", "spki", "key_id"), name)
            conn.execute(peer.insert().values(row | names | {"enrolled_at": now, column: now}))

    described(admin, "Tài liệu họp: Vĩnh viễn (mặc định", "12 tháng, rồi tự hủy")
    await site.services.database.write(change)
    text = described(
        admin,
        "- Tài liệu họp: 15 năm, tính từ cuối năm họp (7-QĐ ngày 01/01/2023",
        "- Bản ghi âm, ghi hình: Ít nhất 60 tháng",
        "Riêng Đảng bộ Nông trường: Bản ghi âm, ghi hình: Ít nhất 84 tháng",
        "đã ghép Xã Mới (https://127.0.0.2)",
    )
    assert "Xã Cũ" not in text


async def test_committee_has_no_media_ports(admin, site):
    admin.writes("CHIBO_KIND=committee")
    assert "UDP" not in described(admin, "trang web và API")


def test_nothing_is_described_or_created_without_a_database(admin):
    status, text = admin.types("check", "--describe")
    assert (status, admin.data.exists()) == (1, False)
    assert text.startswith("chibo: Chưa đọc được")
