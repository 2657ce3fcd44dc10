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
LEASE_NAME = "watchman"
LEASE_SECONDS = 30
CONTACTS_EVERY = timedelta(minutes=1)
MAX_UNCONFIRMED = 3  # attempts to send an alert whose delivery is uncertain
log = structlog.get_logger()

AlertStates = dict[str, dict[str, AlertState]]  # by receiver, then by alarm code


class Monitor:
    """Runs the health checks and sends the alerts.

    `in_application` is false for the worker's monitor. The application's also records that it is
    running, and sends the alerts until it has learnt who has the lease. `check_others` adds checks
    of other processes.
    """

    def __init__(
        self,
        services: CoreServices,
        probes: ProbeState,
        *,
        in_application: bool,
        check_others: Callable[[HealthStatus], Awaitable[HealthStatus]] | None = None,
    ) -> None:
        self.services = services
        self.probes = probes
        self.receivers = receivers(services.config)
        self._in_application = in_application
        self._check_others = check_others
        self._lease_holder = f"{services.config.seat}/{services.config.instance}"
        self._sends_alerts = in_application
        self._states: AlertStates | None = None  # None until they are read from the database
        self._has_unsaved_states = False
        self._failing_since: dict[str, datetime] = {}  # by receiver that alerts did not reach
        self._unconfirmed_sends: Counter[str] = Counter()  # by receiver; they may have arrived
        self._contacts_saved_at = services.clock()
        self._task: asyncio.Task[None] | None = None

    def start(self) -> None:
        self._task = spawn(self._run())

    async def stop(self) -> None:
        if self._task is None:
            return
        self._task.cancel()
        await asyncio.gather(self._task, return_exceptions=True)
        try:
            await self.services.database.write(leases.release, LEASE_NAME, self._lease_holder)
        except Unavailable:
            log.warning("lease_stays", name=LEASE_NAME)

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
        if not self._sends_alerts or not self.receivers:
            return
        status = await check_health(self.services, self.probes, now)
        if self._check_others:
            status = await self._check_others(status)
        await self.send_alerts(evaluate_alarms(status, now), now)

    async def _acquire_lease(self, now: datetime) -> None:
        """Tries to take the lease that makes this monitor the one that sends alerts.

        The write also tests the database for `/readyz`.
        """
        try:
            has_lease = await self.services.database.write(self._write_heartbeat, now)
        except Unavailable:
            return  # nobody can take over either: the current sender continues
        if has_lease and not self._sends_alerts:
            self._states = None  # another monitor may have sent alerts meanwhile
        self._sends_alerts = has_lease

    def _write_heartbeat(self, conn: Connection, now: datetime) -> bool:
        """Stores what this process has observed, and returns whether it has the lease."""
        config = self.services.config
        heartbeats.beat(conn, "watch", config.instance, now)
        gate.record_clock(conn)
        if self._in_application:
            downtime.note_running(conn, now)
        self._save_recorder_status(conn, now)
        self._save_overload(conn)
        self._save_peer_contacts(conn, now)
        return leases.acquire(conn, LEASE_NAME, self._lease_holder, LEASE_SECONDS, config.seat)

    def _save_recorder_status(self, conn: Connection, now: datetime) -> None:
        seen_at = self.probes.recorder_seen
        if not seen_at:
            return
        _, stored_at = key_values.get(conn, "recorder") or (None, None)
        if stored_at and seen_at < stored_at <= now:
            return  # the recorder has since polled another process, which stored a newer status
        key_values.put(conn, "recorder", {"problem": self.probes.recorder_problem()}, seen_at)

    def _save_overload(self, conn: Connection) -> None:
        if overloaded_at := self.probes.overloaded_at:
            _, stored_at = key_values.get(conn, "overloaded") or (None, None)
            if stored_at is None or stored_at < overloaded_at:
                key_values.put(conn, "overloaded", {}, overloaded_at)

    def _save_peer_contacts(self, conn: Connection, now: datetime) -> None:
        clock_went_back = now < self._contacts_saved_at
        if clock_went_back or now - self._contacts_saved_at >= CONTACTS_EVERY:
            contacts = self.probes.peers_seen
            self.probes.peers_seen = {}
            self._contacts_saved_at = now
            health.record_contacts(conn, dict(contacts))

    async def send_alerts(self, alarms: list[Alarm], now: datetime) -> None:
        """Sends the due alerts to each receiver, and stores what each has been sent."""
        states = await self._load_states()
        for receiver in self.receivers:
            old_states = states.get(receiver.name, {})
            failing_since = self._failing_since.get(receiver.name)
            new_states = await self._alert_receiver(receiver, old_states, alarms, now)
            if new_states != old_states or self._failing_since.get(receiver.name) != failing_since:
                states[receiver.name] = new_states
                self._has_unsaved_states = True
        if self._has_unsaved_states:
            try:
                await self.services.database.write(self._save_states, states, now)
                self._has_unsaved_states = False
            except Unavailable:
                log.warning("alarms_not_kept")  # remembered here until it can be written

    async def _alert_receiver(
        self,
        receiver: AlertReceiver,
        old_states: dict[str, AlertState],
        alarms: list[Alarm],
        now: datetime,
    ) -> dict[str, AlertState]:
        """Sends one receiver its due alerts and returns its new states.

        A failed alert is retried in a later run. One that may have arrived is repeated only a few
        times, and then counts as sent.
        """
        notifications, new_states = due_notifications(old_states, alarms, now)
        if not notifications:
            return new_states
        if await self._try_send(receiver, notifications, alarms):
            self._failing_since.pop(receiver.name, None)
        else:
            self._failing_since.setdefault(receiver.name, now)
            if self._unconfirmed_sends[receiver.name] < MAX_UNCONFIRMED:
                return state_after_failed_send(old_states, new_states)
        del self._unconfirmed_sends[receiver.name]
        return new_states

    def _save_states(self, conn: Connection, states: AlertStates, now: datetime) -> None:
        key_values.put(conn, "alarms", _as_json(states), now)
        alert_receivers.record_failed_receivers(conn, self._failing_since, now)

    async def _try_send(
        self, receiver: AlertReceiver, alerts: list[AlertNotification], alarms: list[Alarm]
    ) -> bool:
        try:
            await receiver.send(alerts, alarms)
        except Exception as error:
            log.warning("alarm_not_sent", receiver=receiver.kind, reason=str(error))
            if isinstance(error, Unconfirmed | httpx.ReadTimeout):
                self._unconfirmed_sends[receiver.name] += 1
            return False
        log.info("alarm_sent", receiver=receiver.kind, alarms=[alert.code for alert in alerts])
        return True

    async def _load_states(self) -> AlertStates:
        if self._states is None:
            try:
                entry = await self.services.database.read(key_values.get, "alarms")
                self._failing_since = await self.services.database.read(
                    alert_receivers.failed_receivers
                )
            except Unavailable:
                self._states = {}  # better to notify twice than not at all
                return self._states
            self._states = _from_json(entry[0]) if entry else {}
        return self._states


def _as_json(states: AlertStates) -> Any:
    def text(value: Any) -> Any:
        return value.isoformat() if isinstance(value, datetime) else value

    return {
        name: {
            code: {field: text(field_value) for field, field_value in asdict(state).items()}
            for code, state in alarms.items()
        }
        for name, alarms in states.items()
    }


def _from_json(data: Any) -> AlertStates:
    def time(text: str | None) -> datetime | None:
        return datetime.fromisoformat(text) if text else None

    return {
        name: {
            code: AlertState(
                datetime.fromisoformat(fields["since"]),
                time(fields["told_at"]),
                time(fields["gone_at"]),
            )
            for code, fields in alarms.items()
        }
        for name, alarms in data.items()
    }
