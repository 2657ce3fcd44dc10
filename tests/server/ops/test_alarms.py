"""Alarms: when they are raised, and how operators are notified without repeats."""

import asyncio
import datetime as dt
import json
import os
import shutil
import ssl
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from email.utils import formatdate
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import httpx
import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from server.base.errors import Unavailable
from server.base.probe_state import ProbeState
from server.base.texts import catalogue
from server.ops.alarm_texts import describe_alarm
from server.ops.condition import Alarm, BackupStatus, HealthStatus, evaluate_alarms
from server.ops.monitoring.alert_receivers import WebhookReceiver, format_alert
from server.ops.monitoring.alerting import (
    AlertNotification,
    AlertState,
    due_notifications,
    state_after_failed_send,
)
from server.ops.monitoring.health_checks import check_health
from server.ops.monitoring.monitor import Monitor
from server.ops.setup.checks import check_machine
from server.store import key_values
from server.store.archive import gate
from server.store.database import Connection
from server.store.tables import federation
from server.store.tables import people as people_tables
from server.store.tables.meeting import session
from signaling.shared import overload
from tests.server.ops.answering import answering
from tests.server.ops.setup.names import know
from tests.support import post_office
from tests.support.authority import Authority
from tests.support.manual import LANGUAGES, page
from tests.support.post_office import PostOffice
from tests.support.settings import SCRAPER
from tests.support.site import Site

NOW = dt.datetime(2027, 3, 1, 8, tzinfo=dt.UTC)
GB = 1024**3
CERTIFICATE = [
    f"certificate_{why}"
    for why in ("expired", "other_name", "not_yet", "unknown_issuer", "unusable")
]
KEY = {"Authorization": f"Bearer {'r' * 40}"}


def after(**more: float) -> dt.datetime:
    return NOW + dt.timedelta(**more)


# ---- the pure part


def test_every_alarm_can_be_triggered_and_has_message_and_documentation() -> None:
    hour, day = dt.timedelta(hours=1), dt.timedelta(days=1)
    worst = [
        HealthStatus(app="away", database="away", media="away", recorder="refused", worker="away"),
        HealthStatus(database="old schema", recorder="away", recorder_silent=hour, storage="full"),
        HealthStatus(gateway="away"),
        HealthStatus(disks={"data": GB // 8}, certificate_faults=dict.fromkeys(CERTIFICATE, "")),
        HealthStatus(disks={"data": 2 * GB}, certificate_ends=NOW + day, waiting_since=NOW - day),
        HealthStatus(
            clock_jumped=(NOW - hour, -61.2), committee_away=NOW - hour, backups=BackupStatus()
        ),
        HealthStatus(backups=BackupStatus(NOW - hour, "Không đọc được.")),
        HealthStatus(disks={"recordings": 20 * GB}, disk_needed=30 * GB),
        HealthStatus(scribe_silent=hour, overloaded_at=NOW - hour, media_clock_offset=-75),
        HealthStatus(scribe_problem="status 500", unsendable=1, bad_trust_files=("ca.crl",)),
        HealthStatus(
            failing_channels={"email": "Sai mật khẩu.", "sms": "Hết tiền.", "push": "Lỗi."}
        ),
        HealthStatus(upload_waits=NOW - hour, damaged=1, history_differs=True),
        HealthStatus(security_log_changed=True, report_folder_problem="Hết chỗ."),
        HealthStatus(gate_reasons=dict.fromkeys(gate.REASONS, "")),
        HealthStatus(ruling_missing=True, sms_unchecked=True, versions_kept=True),
        HealthStatus(unclear_cells=3, silent_peers=("Xã Thử",)),
        HealthStatus(moved_peers=("Chi bộ Thử",)),
        HealthStatus(older_committees=("Đảng ủy (0.1.0)",), newer_cells=("Chi bộ (9.0.0)",)),
        HealthStatus(older_cells=("Chi bộ (0.5.0)",)),
        HealthStatus(backups=BackupStatus(NOW - 3 * day), unsent={"an@example.vn": NOW - hour}),
    ]
    alarms = [alarm for health in worst for alarm in evaluate_alarms(health, NOW)]
    codes = {alarm.code for alarm in alarms}
    assert codes | {"test"} == {
        name.split(".")[1] for name in catalogue() if name.startswith("alarm.")
    }
    for language in LANGUAGES:
        table = page(language, "monitoring.md")
        assert [code for code in codes if f"| `{code}` |" not in table] == []
    for alarm in alarms:
        assert "{" not in describe_alarm(alarm).title + describe_alarm(alarm).todo


def test_healthy_or_briefly_restarting_installation_raises_no_alarm() -> None:
    restarting = dt.timedelta(seconds=12)
    healthy = HealthStatus(
        recorder="away",
        recorder_silent=restarting,
        disks={"data": 40 * GB},
        certificate_ends=after(days=60),
        backups=BackupStatus(after(hours=-20)),
        waiting_since=after(minutes=-5),
    )
    assert evaluate_alarms(healthy, NOW) == []


def test_alarm_notifies_when_it_begins_then_daily_then_on_recovery() -> None:
    alarm, state, sent = Alarm("worker_away"), dict[str, AlertState](), []
    active = range(5, 60 * 50)  # minutes: a little more than two days
    for minute in range(60 * 52):
        due, state = due_notifications(
            state, [alarm] if minute in active else [], after(minutes=minute)
        )
        sent += [(alert.what, minute) for alert in due]
    day = 24 * 60
    assert sent == [("began", 6), ("stands", 6 + day), ("stands", 6 + 2 * day), ("over", 3001)]
    assert state == {}


def test_future_timestamps_do_not_suppress_alarm_notifications() -> None:
    ahead = after(days=365)
    state = {"disk_low": AlertState(ahead), "backup_bad": AlertState(ahead, ahead)}
    state["media_away"] = AlertState(ahead, ahead, ahead)
    due, _ = due_notifications(state, [Alarm("disk_low"), Alarm("backup_bad")], NOW)
    assert [alert.what for alert in due] == ["began", "stands", "over"]


def test_short_lived_alarm_sends_no_notification() -> None:
    state: dict[str, AlertState] = {}
    for second in range(0, 3600, 10):
        active = [Alarm("media_away")] if second % 60 < 30 else []
        due, state = due_notifications(state, active, after(seconds=second))
        assert not due


def test_failed_alarm_notification_is_retried() -> None:
    _, state = due_notifications({}, [Alarm("disk_low")], NOW)
    due, then = due_notifications(state, [Alarm("disk_low")], after(minutes=2))
    assert [alert.what for alert in due] == ["began"]
    due, _ = due_notifications(
        state_after_failed_send(state, then), [Alarm("disk_low")], after(minutes=3)
    )
    assert [(alert.what, alert.since) for alert in due] == [("began", NOW)]


@pytest.mark.parametrize(
    ("before", "worse"),
    [
        (HealthStatus(disks={"data": 2 * GB}), HealthStatus(disks={"data": 0})),
        (HealthStatus(worker="away"), HealthStatus(worker="away", database="full")),
        (HealthStatus(backups=BackupStatus()), HealthStatus(backups=BackupStatus(problem="hỏng"))),
        (HealthStatus(backups=BackupStatus()), HealthStatus(database="away")),
        (
            HealthStatus(certificate_ends=after(days=1)),
            HealthStatus(certificate_faults={"certificate_expired": ""}),
        ),
    ],
)
def test_alarm_replaced_by_worse_one_is_not_announced_resolved_until_healthy(before, worse) -> None:
    state, sent = {}, []
    for minute, health in enumerate([before] * 2 + [worse] * 5 + [HealthStatus()] * 2):
        due, state = due_notifications(state, evaluate_alarms(health, NOW), after(minutes=minute))
        sent += [(minute, alert.what) for alert in due]
    assert sent == [(1, "began"), (3, "began"), (8, "over"), (8, "over")]


def test_recovery_message_mentions_remaining_alarms(tmp_path: Path) -> None:
    config, over = Site(tmp_path).config, [AlertNotification("committee_away", "over", NOW)]
    assert "bình thường" in format_alert(config, over, [])[0]
    subject, text = format_alert(config, over, [Alarm("disk_full", urgent=True)])
    assert "vẫn chưa xong" in subject
    assert "Vẫn còn: Ổ đĩa đầy" in text


def test_alarm_message_shows_start_time_only_once(tmp_path: Path) -> None:
    alarm = Alarm("committee_away", params={"since": NOW})
    _, text = format_alert(
        Site(tmp_path).config, [AlertNotification(alarm.code, "began", NOW, alarm)], [alarm]
    )
    assert text.count("ngày") == 1


def test_backup_dated_in_future_counts_as_late() -> None:
    seen = HealthStatus(backups=BackupStatus(after(days=365)))
    assert [alarm.code for alarm in evaluate_alarms(seen, NOW)] == ["backup_late"]


# ---- the real thing


@asynccontextmanager
async def installation(folder: Path, **env: str) -> AsyncIterator[Site]:
    async with answering() as address:
        site = Site(folder, LIVEKIT_INTERNAL_URL=address, **env)
        async with site.running():
            await site.browser().ok("GET", "/api/recorder/jobs", headers=KEY)
            yield site


async def readiness(site: Site) -> tuple[int, dict[str, Any]]:
    answer = await site.browser()("GET", "/readyz")
    return answer.status_code, answer.json()


async def gauge(site: Site, name: str) -> float:
    page = (await site.browser()("GET", "/metrics", headers=SCRAPER)).text
    return float(next(li.split()[1] for li in page.splitlines() if li.startswith(f"chibo_{name} ")))


@pytest.fixture
def hook() -> Iterator[tuple[str, list[Any]]]:
    with listening() as webhook:
        yield webhook


@contextmanager
def listening(tls: ssl.SSLContext | None = None) -> Iterator[tuple[str, list[Any]]]:
    """Runs a webhook server; yields its URL and the list of payloads received."""
    received: list[Any] = []

    class Hook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            received.append(json.loads(self.rfile.read(int(self.headers["content-length"]))))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_: Any) -> None:
            pass

    server = HTTPServer(("127.0.0.1", 0), Hook)
    if tls:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    Thread(target=server.serve_forever, daemon=True).start()
    yield f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}/alarms", received
    server.shutdown()
    server.server_close()


async def test_alarm_webhook_trusts_private_ca_from_ssl_cert_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with listening(post_office.certificate(tmp_path)) as (url, heard):
        webhook = WebhookReceiver(Site(tmp_path / "data", CHIBO_ALARM_WEBHOOK=url).config)
        with pytest.raises(httpx.ConnectError, match="CERTIFICATE_VERIFY_FAILED"):
            await webhook.send([AlertNotification("disk_low", "over", NOW)])
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "authority.pem"))
        await webhook.send([AlertNotification("disk_low", "over", NOW)])
    assert len(heard) == 1


async def test_full_disk_fails_readiness_and_sends_one_urgent_alarm(
    small_disk: Path, hook: tuple[str, list[Any]]
) -> None:
    async with installation(small_disk / "data", CHIBO_ALARM_WEBHOOK=hook[0]) as site:
        assert (await readiness(site))[0] == 200
        monitor = Monitor(site.services, site.services.probes, in_application=True)
        with (small_disk / "filler").open("wb") as file:
            os.posix_fallocate(file.fileno(), 0, 100 * 1024**2)
        status, health = await readiness(site)
        assert (status, health["why"]) == (503, ["disk_full"])
        assert await gauge(site, "ready") == 0
        assert await gauge(site, "data_disk_free_bytes") < 256 * 1024**2
        with (small_disk / "more").open("wb") as file:
            os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(small_disk).free)
        for _ in range(2):  # to the last byte; then the database and the store have met it too
            site.clock.forward(seconds=20)
            await site.browser().ok("GET", "/api/recorder/jobs", headers=KEY)
            await monitor.run_once(site.clock())
            health = (await readiness(site))[1]
            assert (health["why"], health["checks"]["storage"]) == (["disk_full"], "full")
            assert not {"storage_away", "worker_away"} & set(health["warnings"])
        for minutes in (0, 2, 2):
            await monitor.run_once(site.clock() + dt.timedelta(minutes=minutes))
        (alert,) = hook[1]
        first = alert["alarms"][0]
        assert (first["code"], first["state"], first["urgent"]) == ("disk_full", "began", True)
        assert "Ổ đĩa đầy" in alert["text"]


def certificate(file: Path, ends: dt.datetime) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "hop.example.vn")])
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1)
    builder = builder.not_valid_before(ends - dt.timedelta(days=90)).not_valid_after(ends)
    pem = builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)
    file.write_bytes(pem)


async def test_expiring_certificate_warns_and_expired_one_fails_readiness(tmp_path: Path) -> None:
    file = tmp_path / "cert.pem"
    async with installation(tmp_path / "data", CHIBO_PROXY_CERT=str(file)) as site:
        certificate(file, site.clock() + dt.timedelta(days=10))
        status, health = await readiness(site)
        assert status == 200
        assert "certificate_soon" in health["warnings"]
        certificate(file, site.clock() - dt.timedelta(days=1))
        assert (await readiness(site))[1]["why"] == ["certificate_expired"]
        assert await gauge(site, "certificate_seconds_left") == -86400


async def test_readyz_and_check_both_report_unusable_certificates(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    host, authority = "hop.example.vn", Authority(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(authority.root))
    know(monkeypatch, hop="127.0.0.1")
    files = {"CHIBO_TLS_CERT": tmp_path / "cert.pem", "CHIBO_TLS_KEY": tmp_path / "cert.key"}
    authority.issue(host)
    env = {name: str(file) for name, file in files.items()}
    env |= {"CHIBO_PUBLIC_URL": f"https://{host}", "LIVEKIT_URL": f"wss://{host}"}
    async with installation(tmp_path / "data", **env) as site:

        async def problems() -> tuple[list[str], bool]:
            status, ready = await readiness(site)
            assert (status == 503) == bool(ready["why"])
            wrong = [code for code in ready["why"] + ready["warnings"] if "certificate" in code]
            return wrong, any("✗ " in str(line) for line in check_machine(site.config))

        assert await problems() == ([], False)
        authority.issue("khac.example.vn")
        assert await problems() == (["certificate_other_name"], True)
        authority.issue(host, begins=2)
        assert await problems() == (["certificate_not_yet"], True)
        authority.issue(host, chain=False)
        assert await problems() == (["certificate_unknown_issuer"], True)
        authority.issue(host)
        files["CHIBO_TLS_KEY"].write_bytes(authority.issue(host, file="other")[1].read_bytes())
        assert await problems() == (["certificate_unusable"], True)
        files["CHIBO_TLS_KEY"].unlink()
        assert await problems() == (["certificate_unusable"], True)


async def test_downtime_does_not_count_as_the_recorders_silence(tmp_path: Path) -> None:
    async with Site(tmp_path).running() as site:
        last_report = site.clock() - dt.timedelta(hours=1)
        await site.services.database.write(key_values.put, "recorder", {"problem": ""}, last_report)
        probes = ProbeState()
        for seconds, expected in ((0, False), (31, True)):
            site.clock.forward(seconds=seconds)
            health = await check_health(site.services, probes, site.clock())
            alarms = {alarm.code for alarm in evaluate_alarms(health, site.clock())}
            assert ("recorder_away" in alarms) == expected


async def test_dead_or_read_only_recorder_fails_readiness(tmp_path: Path) -> None:
    async with installation(tmp_path) as site:
        assert await gauge(site, "recorder_up") == 1
        site.clock.forward(seconds=12)
        status, ready = await readiness(site)
        assert (status, ready["checks"]["recorder"]) == (200, "away"), "it may be starting again"
        site.clock.forward(seconds=30)
        assert (await readiness(site))[0] == 503
        assert await gauge(site, "recorder_up") == 0
        ask = "/api/recorder/jobs?recorder=/22222222&problem=Read-only+file+system"
        await site.browser().ok("GET", ask, headers=KEY)
        await site.browser().ok("GET", "/api/recorder/jobs?recorder=/11111111", headers=KEY)
        status, ready = await readiness(site)
        assert (status, ready["why"]) == (503, ["recorder_refused"])


async def test_report_undelivered_for_90_minutes_adds_readiness_warning(tmp_path: Path) -> None:
    async with installation(tmp_path) as site:

        def wait(conn: Connection) -> None:
            now = site.clock()
            upper = {"id": "upper", "kind": "committee", "spki": "", "key_id": "", "url": ""}
            conn.execute(federation.peer.insert().values(**upper, enrolled_at=now))
            cell = {"id": "a", "name": "Chi bộ", "committee": "", "created_at": now}
            conn.execute(people_tables.cell.insert().values(**cell))
            row = {"id": "s", "cell_id": "a", "title": "", "mode": "online", "stage": "closed"}
            conn.execute(session.insert().values(**row, starts_at=now, created_at=now))
            report = {"id": "m", "peer_id": "upper", "kind": "report", "session_id": "s"}
            times = {"created_at": now, "next_try_at": now}
            conn.execute(
                federation.outbox.insert().values(**report, **times, sha256="", state="waiting")
            )

        await site.services.database.write(wait)
        assert "report_waiting" not in (await readiness(site))[1]["warnings"]
        site.clock.forward(minutes=90)
        await site.browser().ok("GET", "/api/recorder/jobs", headers=KEY)
        status, health = await readiness(site)
        assert status == 200
        assert "report_waiting" in health["warnings"]
        assert await gauge(site, "delivery_waiting_seconds") == 90 * 60


async def test_alarm_list_tells_administrator_the_remedy(tmp_path: Path) -> None:
    async with installation(tmp_path) as site:
        await site.person("0900000101", "Đinh Thị Vân", "administrator")
        browser = await site.signed_in("0900000101")
        listed = (await browser.ok("GET", "/api/admin/alarms"))["alarms"]
        assert "chibo setup" in next(a["todo"] for a in listed if a["code"] == "backup_none")


async def test_only_one_process_sends_alarm_notifications(
    tmp_path: Path, hook: tuple[str, list[Any]]
) -> None:
    async with installation(tmp_path, CHIBO_ALARM_WEBHOOK=hook[0]) as site:
        app = Monitor(site.services, site.services.probes, in_application=True)
        worker = Monitor(site.services, site.services.probes, in_application=False)
        worker._lease_holder = "another"
        for minutes in (0, 2):
            for monitor in (app, worker):
                await monitor.run_once(site.clock() + dt.timedelta(minutes=minutes))
        assert len(hook[1]) == 1
        assert not worker._sends_alerts


async def test_alarm_email_is_retried_only_for_failed_recipients(tmp_path: Path) -> None:
    office = PostOffice()
    office.refused = {"an@example.vn": "450 later"}
    env = {
        "CHIBO_SMTP_URL": f"smtp://127.0.0.1:{office.port}",
        "CHIBO_MAIL_FROM": "chibo@example.vn",
        "CHIBO_ALARM_EMAIL": "an@example.vn, binh@example.vn",
    }
    with office.open():
        async with installation(tmp_path, **env) as site:
            monitor = Monitor(site.services, site.services.probes, in_application=True)
            alarms = [Alarm("worker_away")]
            for minutes in (0, 2):
                await monitor.send_alerts(alarms, after(minutes=minutes))
            assert "alarm_unsent" in (await readiness(site))[1]["warnings"]
            await site.person("0900000101", "Đinh Thị Vân", "administrator")
            browser = await site.signed_in("0900000101")
            listed = (await browser.ok("GET", "/api/admin/alarms"))["alarms"]
            (unsent,) = (row for row in listed if row["code"] == "alarm_unsent")
            assert "an@example.vn" in unsent["title"]
            office.refused = {}
            await monitor.send_alerts(alarms, after(minutes=3))
            assert "alarm_unsent" not in (await readiness(site))[1]["warnings"]
    assert [letter["To"] for letter in office.taken] == ["binh@example.vn", "an@example.vn"]
    assert "Việc nền không chạy" in office.taken[1].get_content()


async def test_alarm_email_unacknowledged_by_mail_server_is_sent_three_times(tmp_path: Path):
    office = PostOffice()
    office.unanswered = {"an@example.vn"}
    env = {
        "CHIBO_SMTP_URL": f"smtp://127.0.0.1:{office.port}",
        "CHIBO_MAIL_FROM": "chibo@example.vn",
        "CHIBO_ALARM_EMAIL": "an@example.vn",
    }
    with office.open():
        async with installation(tmp_path, **env) as site:
            monitor = Monitor(site.services, site.services.probes, in_application=True)
            for minutes in range(8):
                await monitor.send_alerts([Alarm("worker_away")], after(minutes=minutes))
            assert "alarm_unsent" in (await readiness(site))[1]["warnings"]
    assert len(office.taken) == 3


async def test_clock_jump_raises_warning(tmp_path: Path) -> None:
    async with installation(tmp_path) as site:
        await readiness(site)
        site.clock.forward(minutes=20)
        await asyncio.sleep(0)
        assert "clock_jumped" in (await readiness(site))[1]["warnings"]


@pytest.mark.parametrize(("seconds_ahead", "warns"), [(0, False), (90, True), (-90, True)])
async def test_media_engine_with_another_time_raises_an_alarm(
    tmp_path: Path, seconds_ahead: int, warns: bool
):
    async def answer(_: web.Request) -> web.Response:
        return web.Response(headers={"Date": formatdate(time.time() + seconds_ahead, usegmt=True)})

    engine = web.Application()
    engine.router.add_get("/healthz", answer)
    async with TestServer(engine) as server, installation(tmp_path) as site:
        object.__setattr__(site.services.config, "livekit_internal_url", str(server.make_url("")))
        assert ("media_clock" in (await readiness(site))[1]["warnings"]) == warns


async def test_recorder_overload_warning_is_stored_and_lasts_overnight(tmp_path: Path):
    async with installation(tmp_path) as site:
        for nonsense in ("-1", "x", "²", "9" * 5000):
            await site.browser().ok("GET", f"/api/recorder/jobs?overloaded={nonsense}", headers=KEY)
        assert "overloaded" not in (await readiness(site))[1]["warnings"]
        await site.browser().ok("GET", "/api/recorder/jobs?overloaded=600", headers=KEY)
        status, health = await readiness(site)
        assert (status, "overloaded" in health["warnings"]) == (200, True)
        now = site.clock()
        await Monitor(site.services, site.services.probes, in_application=True).run_once(now)
        seen = await check_health(site.services, ProbeState(), now)
        assert abs(now - seen.overloaded_at - dt.timedelta(minutes=10)).total_seconds() < 5
        for hours, active in ((12, True), (20, False)):
            codes = [alarm.code for alarm in evaluate_alarms(seen, now + dt.timedelta(hours=hours))]
            assert ("overloaded" in codes) == active


async def test_readiness_shows_recorder_write_failure_although_database_is_full(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def full(*_: Any) -> None:
        raise Unavailable("disk_full")

    async with installation(tmp_path) as site:
        monkeypatch.setattr("server.recordings.api.assign_sessions", full)
        url = "/api/recorder/jobs?recorder=one/0123abcd&problem=full"
        assert (await site.browser()("GET", url, headers=KEY)).status_code == 503
        assert (await readiness(site))[1]["checks"]["recorder"] == "refused"


async def test_media_engine_overload_raises_warning(tmp_path: Path) -> None:
    async with answering(200, overload.headers(30)) as address:
        site = Site(tmp_path, LIVEKIT_INTERNAL_URL=address)
        async with site.running():
            assert "overloaded" in (await readiness(site))[1]["warnings"]
