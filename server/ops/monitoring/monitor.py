"""Monitor: checks health periodically and alerts operators before users notice.

One runs in the application and one in the worker, so that each detects the other's
failure. A lease decides which of them sends alerts.
"""

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any

import httpx
import structlog

from server.accounts.messages.failures import Unconfirmed
from server.base.errors import Unavailable
from server.base.probe_state import ProbeState
from server.ops.condition import Alarm, HealthStatus, evaluate_alarms
from server.ops.monitoring import alert_receivers
from server.ops.monitoring.alert_receivers import AlertReceiver, receivers
from server.ops.monitoring.alerting import (
    AlertNotification,
    AlertState,
    due_notifications,
    state_after_failed_send,
)
from server.ops.monitoring.health_checks import check_health
from server.ops.queries import health, heartbeats
from server.store import downtime, key_values, leases
from server.store.archive import gate
from server.store.core import CoreServices
from server.store.database import Connection
from signaling.shared.tasks import spawn

EVERY = 10.0  # seconds
LEASE = 30
CONTACTS_EVERY = timedelta(minutes=1)
MAX_UNCONFIRMED = 3  # attempts to send an alert whose delivery is uncertain
log = structlog.get_logger()


class Monitor:
    """Runs the health checks and sends the alerts.

    `others` adds checks of other processes. `speaks` is true only for the application's monitor,
    which sends the alerts while the lease is unavailable, and records that it is running.
    """

    def __init__(
        self,
        services: CoreServices,
        probes: ProbeState,
        *,
        speaks: bool,
        others: Callable[[HealthStatus], Awaitable[HealthStatus]] | None = None,
    ) -> None:
        self.services = services
        self.probes = probes
        self.receivers = receivers(services.config)
        self._speaks = self._in_application = speaks
        self._others = others
        self._holder = f"{services.config.seat}/{services.config.instance}"
        self._told: dict[str, dict[str, AlertState]] | None = (
            None  # by receiver; None: not read yet
        )
        self._unsent: dict[str, datetime] = {}  # receivers that alerts did not reach, since when
        self._unconfirmed: Counter[str] = Counter()  # sends that may have arrived, by receiver
        self._unkept = False
        self._contacts_kept = services.clock()
        self._task: asyncio.Task[None] | None = None

    def start(self) -> None:
        self._task = spawn(self._run())

    async def stop(self) -> None:
        if self._task is None:
            return
        self._task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)
        try:
            await self.services.database.write(leases.release, "watchman", self._holder)
        except Unavailable:
            log.warning("lease_stays", name="watchman")

    async def _run(self) -> None:
        while True:
            await asyncio.sleep(EVERY)
            try:
                await self.run_once(self.services.clock())
            except Exception:
                log.exception("watchman_failed")

    async def run_once(self, now: datetime) -> None:
        """Runs one health check and sends the due alerts, if this monitor has the lease."""
        await self._acquire_lease(now)
        if not self._speaks or not self.receivers:
            return
        seen = await check_health(self.services, self.probes, now)
        if self._others:
            seen = await self._others(seen)
        await self.send_alerts(evaluate_alarms(seen, now), now)

    async def _acquire_lease(self, now: datetime) -> None:
        """Tries to take the lease that makes this monitor the one that sends alerts.

        The write also tests the database for `/readyz`.
        """
        try:
            has_lease = await self.services.database.write(self._beat, now)
        except Unavailable:
            return  # nobody can take over either: the current sender continues
        if has_lease and not self._speaks:
            self._told = None  # another monitor may have sent alerts meanwhile
        self._speaks = has_lease

    def _beat(self, conn: Connection, now: datetime) -> bool:
        heartbeats.beat(conn, "watch", self.services.config.instance, now)
        gate.record_clock(conn)
        if self._in_application:
            downtime.note_running(conn, now)
        if seen := self.probes.recorder_seen:
            stored = key_values.get(conn, "recorder")
            if stored is None or not seen < stored[1] <= now:  # it may poll another process now
                key_values.put(conn, "recorder", {"problem": self.probes.recorder_problem()}, seen)
        if overloaded := self.probes.overloaded_at:
            stored = key_values.get(conn, "overloaded")
            if stored is None or stored[1] < overloaded:
                key_values.put(conn, "overloaded", {}, overloaded)
        if now - self._contacts_kept >= CONTACTS_EVERY or now < self._contacts_kept:
            contacts = self.probes.peers_seen
            self.probes.peers_seen = {}
            self._contacts_kept = now
            health.record_contacts(conn, dict(contacts))
        config = self.services.config
        return leases.acquire(conn, "watchman", self._holder, LEASE, config.seat)

    async def send_alerts(self, alarms: list[Alarm], now: datetime) -> None:
        """Sends the due alerts to each receiver. A failed one is retried in a later run.

        One that may have arrived is repeated only a few times, and then counts as sent.
        """
        states = await self._load_states()
        for receiver in self.receivers:
            before = states.get(receiver.name, {})
            due, after = due_notifications(before, alarms, now)
            missed = self._unsent.get(receiver.name)
            if due and await self._try_send(receiver, due, alarms):
                self._unsent.pop(receiver.name, None)
                del self._unconfirmed[receiver.name]
            elif due:
                self._unsent.setdefault(receiver.name, now)
                if self._unconfirmed[receiver.name] < MAX_UNCONFIRMED:
                    after = state_after_failed_send(before, after)
                else:
                    del self._unconfirmed[receiver.name]
            if after != before or self._unsent.get(receiver.name) != missed:
                states[receiver.name] = after
                self._unkept = True
        if self._unkept:
            try:
                await self.services.database.write(self._save_states, states, now)
                self._unkept = False
            except Unavailable:
                log.warning("alarms_not_kept")  # remembered here until it can be written

    def _save_states(
        self, conn: Connection, states: dict[str, dict[str, AlertState]], now: datetime
    ) -> None:
        key_values.put(conn, "alarms", _as_json(states), now)
        alert_receivers.record_failed_receivers(conn, self._unsent, now)

    async def _try_send(
        self, receiver: AlertReceiver, alerts: list[AlertNotification], alarms: list[Alarm]
    ) -> bool:
        try:
            await receiver.send(alerts, alarms)
        except Exception as error:
            log.warning("alarm_not_sent", receiver=receiver.kind, reason=str(error))
            if isinstance(error, Unconfirmed | httpx.ReadTimeout):
                self._unconfirmed[receiver.name] += 1
            return False
        log.info("alarm_sent", receiver=receiver.kind, alarms=[alert.code for alert in alerts])
        return True

    async def _load_states(self) -> dict[str, dict[str, AlertState]]:
        if self._told is None:
            try:
                stored = await self.services.database.read(key_values.get, "alarms")
                self._unsent = await self.services.database.read(alert_receivers.failed_receivers)
            except Unavailable:
                self._told = {}  # better to notify twice than not at all
                return self._told
            self._told = _from_json(stored[0]) if stored else {}
        return self._told


def _as_json(states: dict[str, dict[str, AlertState]]) -> Any:
    def text(value: Any) -> Any:
        return value.isoformat() if isinstance(value, datetime) else value

    return {
        name: {
            code: {k: text(v) for k, v in asdict(state).items()} for code, state in alarms.items()
        }
        for name, alarms in states.items()
    }


def _from_json(stored: Any) -> dict[str, dict[str, AlertState]]:
    def time(text: str | None) -> datetime | None:
        return datetime.fromisoformat(text) if text else None

    return {
        name: {
            code: AlertState(
                datetime.fromisoformat(raw["since"]), time(raw["told_at"]), time(raw["gone_at"])
            )
            for code, raw in alarms.items()
        }
        for name, alarms in stored.items()
    }
