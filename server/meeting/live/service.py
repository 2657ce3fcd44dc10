"""The facade through which the rest of the application uses running sessions."""

import hashlib
import time
from collections.abc import Callable, Collection
from contextlib import AbstractContextManager
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Any, Literal

from server.accounts.identity import throttling
from server.base.errors import Forbidden, NotFound
from server.base.keys import Keyring
from server.base.times import to_text
from server.config import Config
from server.http.authorise import cells_led_by
from server.http.services import Services
from server.meeting.convening.amendments import carry_over_corrections, log_lost_withdrawals
from server.meeting.convening.notifications import notify_session_ending
from server.meeting.convening.queries import item_texts
from server.meeting.convening.resolution.views import comment_facts
from server.meeting.live.context import (
    changes_since_convening,
    last_recorder_facts,
    recorder_facts,
    site_of_room_code,
)
from server.meeting.live.hub import SessionHub, SessionSubscription
from server.meeting.live.media import MediaReconciler, load_authorised_devices, may_join_media_room
from server.meeting.live.recess import running_recess, store_planned_minutes
from server.meeting.live.recoveries import log_recoveries
from server.meeting.live.screens import ViewThrottle
from server.meeting.live.voices import voice_leases
from server.meeting.live.writer import TransactionHook
from server.session.law import requests, system
from server.session.law.checkpoint import Checkpoint
from server.session.law.commands import LAWS, decide_once
from server.session.law.context import CommandContext, Events, ExternalFacts, Lookup, RecorderFacts
from server.session.law.convened import require_convenable
from server.session.law.devices import (
    recovery_wait_events,
    require_below_key_limit,
    require_not_revoked,
    revocations,
)
from server.session.law.opening import require_factor, with_sign_in
from server.session.law.recording import checkpoint_events, statement_events
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.law.timeouts import timeout_events
from server.session.log import events
from server.session.log.item_texts import Parts
from server.session.log.sites import site_name, site_of
from server.session.log.stages import ENDED, GATHERING
from server.session.log.state import State
from server.session.view import models
from server.session.view.context import ViewContext, Viewer
from server.session.view.editions import ViewVersion
from server.session.view.shared_parts import SharedViewParts
from server.session.view.signed import header_of, sign_ack, sign_device_certificate, sign_head
from server.session.view.view import view
from server.store.caller import Actor, Principal
from server.store.database import Connection, Database
from server.store.meeting import cell_boxes, presence
from server.store.meeting import events as event_store
from server.store.meeting import sessions as store
from voting.errors import VotingError
from voting.signing import PublicKey, statement_hash, to_base64url

# Absent members are notified of these commands too.
ENDING_COMMANDS = ("adjourn", "abandon", "end-leaderless")
CROWD = 16  # number of pending requests at which view updates are delayed


class SessionService:
    """Runs live sessions: executes commands, appends to their logs and serves their views.

    It starts and stops with the application; another process may use it without starting it.
    """

    def __init__(
        self,
        *,
        config: Config,
        database: Database,
        keys: Keyring,
        clock: Callable[[], datetime],
        new_id: Callable[[], str],
    ) -> None:
        self.config = config
        self.keys = keys
        self.hub = SessionHub(database, keys, config.instance, clock)
        self.log = self.hub.log
        self.media = MediaReconciler(
            config=config,
            database=database,
            log=self.log,
            clock=clock,
            changed=self.hub.notify_one_or_all,
            wait_while_idle=self.hub.wait_while_idle,
        )
        self.screens = ViewThrottle(self.hub.version, self._edition, self._is_crowded)
        self.hub.unwatched = self._forget_session
        self.hub.lapsed = self._end_after_timeout
        self._database = database
        self._clock = clock
        self._new_id = new_id
        self._heads: dict[str, models.Head] = {}  # the last one signed of each session
        self._said: dict[str, RecorderFacts] = {}  # latest recorder status, even if unstored

    async def start(self) -> None:
        await self.hub.record_outages()
        self.hub.start()
        self.media.start()

    async def stop(self) -> None:
        await self.media.stop()
        await self.hub.stop()

    def _is_crowded(self) -> bool:
        return self._database.batched_readers + self.log.appending >= CROWD

    def _forget_session(self, session_id: str) -> None:
        self.screens.forget(session_id)
        self._said.pop(session_id, None)

    # ---- reading

    async def state(self, session_id: str) -> State:
        """Returns the session's current state. Raises NotFound if it has no log."""
        return await self.log.state(session_id)

    async def roster_changes(self, session_id: str) -> tuple[str, ...]:
        """Names of those whose standing in the cell's roster has changed since the convening."""
        state = await self.state(session_id)
        names, _ = await self._database.read(changes_since_convening, state)
        return names

    async def view(self, session_id: str, viewer: Viewer, now: datetime) -> models.SessionView:
        state = await self.log.state(session_id)
        context = await self._view_context(state)
        return view(state, context, viewer, now, self.head(state))

    async def _edition(self, session_id: str, number: int) -> ViewVersion:
        state = self.log.cached(session_id) or await self.log.state(session_id)
        context = await self._view_context(state)
        started_at = time.perf_counter()
        parts = SharedViewParts(state, context, self._clock(), self.head(state))
        read_entries = partial(self.log.cached_entries, session_id)
        return ViewVersion(number, parts, read_entries, time.perf_counter() - started_at)

    async def _view_context(self, state: State) -> ViewContext:
        session_id = state.session
        context = await self.hub.view_context(session_id)
        sending = self.media.unmuted_sources(session_id)
        live_reports = [
            report for report in (context.recorder, self._said.get(session_id)) if report
        ]
        return replace(
            context,
            recorder=max(live_reports, key=lambda report: report.at, default=None),
            switched_on=sending,
            connected_guests=self.media.connected_guests(session_id),
            media_down=self.media.down,
            trouble=self._database.trouble,
            recess=await running_recess(self._database, state),
            current_text=await self._current_text(state),
        )

    async def _current_text(self, state: State) -> Parts:
        if state.current is None or state.current not in state.texts:
            return ()
        return await self._database.read(item_texts.logged_text, state, state.current)

    def head(self, state: State) -> models.Head:
        """Returns the signed log head, cached so that all members get the same signature."""
        head = self._heads.get(state.session)
        if head is None or head.seq != state.seq:
            head = self._heads[state.session] = sign_head(self.keys, state)
        return head

    async def headers(self, session_id: str, after_seq: int = 0) -> list[models.EventHeader]:
        return [header_of(entry) for entry in await self.log.entries(session_id, after_seq)]

    def subscribe(self, session_id: str) -> AbstractContextManager[SessionSubscription]:
        """Returns a subscription whose `dirty` event is set whenever the views may have changed."""
        return self.hub.subscribe(session_id)

    async def viewer(self, session_id: str, caller: Principal) -> Viewer:
        state = await self.log.state(session_id)
        person = state.person_of(caller.member_id) if caller.member_id else None
        return Viewer(person, caller.sign_in_id, caller.factor_at, led_cells=cells_led_by(caller))

    # ---- commanding

    async def execute_command(
        self, session_id: str, command: str, body: Command, caller: Principal, now: datetime
    ) -> models.Ack:
        """Executes one session command and acknowledges it once its events are durable."""
        known_state = self.log.cached(session_id) or await self.log.state(session_id)
        actor = self._person_in(known_state, caller)
        key = (actor, body.command_id)
        if (seq := known_state.commands.get(key)) is not None:
            return self._ack(session_id, seq, body)
        if command == "open" and actor == known_state.chair and known_state.stage in GATHERING:
            author = Actor(caller.account_id, now, self._new_id)
            await log_lost_withdrawals(self, self._database, author, known_state)
            await carry_over_corrections(self, self._database, author, known_state)
            known_state = await self.log.state(session_id)
        if command in ("open", "close", *ENDING_COMMANDS):
            await self.record_recoveries(session_id, now)
        facts = await self._facts(command, body, caller, known_state, now)

        def decided(fresh: State, time: datetime) -> Events:
            return decide_once(command, CommandContext(fresh, body, actor, time, facts))

        def notify(conn: Connection, state: State) -> None:
            notify_session_ending(conn, Actor(caller.account_id, now, self._new_id), state)

        beside: TransactionHook | None = None  # a hook prevents batching
        if command in ENDING_COMMANDS:
            beside = notify
        elif isinstance(body, requests.BeginRecess):
            beside = partial(store_planned_minutes, body.minutes)
        elif command == "resume":
            beside = partial(store_planned_minutes, None)
        result = await self.log.append(session_id, actor, body.command_id, now, decided, beside)
        self.media.apply_entries(session_id, result.entries)
        if isinstance(body, requests.RemovePerson | requests.NoteStanding):
            await self.hub.drop_leases(session_id, body.person)
        seq = result.state.commands.get(key) or _standing_seq(result.state, actor, body)
        return self._ack(session_id, seq, body)

    async def person(self, session_id: str, caller: Principal) -> str:
        """Returns the caller's pseudonym in a session.

        Raises NotFound if the caller is not on its roster, Forbidden if they were removed.
        """
        return self._person_in(await self.log.state(session_id), caller)

    @staticmethod
    def _person_in(state: State, caller: Principal) -> str:
        person = state.person_of(caller.member_id) if caller.member_id else None
        if person is None:
            raise NotFound
        if state.members[person].is_excluded:
            barred = state.members[person].barred is not None
            raise Forbidden("barred_from_session" if barred else "removed_from_session")
        return person

    async def _facts(
        self, command: str, body: Command, caller: Principal, known: State, now: datetime
    ) -> ExternalFacts:
        is_valid = False
        if isinstance(body, requests.CheckInByCode):
            is_valid = await self._room_code_good(known, body.code, caller, now)
        facts = ExternalFacts()
        asks = LAWS[command].asks
        if asks:
            facts = await self._database.read(_external_facts, asks, known)
        return replace(
            facts,
            factor_at=caller.factor_at,
            sso=_single_sign_on(caller),
            passkey_alone=caller.passkey_alone,
            code_good=is_valid,
            switched_on=self.media.unmuted_sources(known.session),
        )

    async def _room_code_good(
        self, state: State, code: str, caller: Principal, now: datetime
    ) -> bool:
        """Whether `code` is the current check-in code of the caller's site. Rate limited.

        Raises Unlawful if it is that of another site.
        """
        tries = [
            throttling.key(self.keys, throttling.SIGN_IN, caller.required_sign_in_id, "room-code")
        ]
        await self._database.write(throttling.count_attempt, tries, now)
        site = site_of_room_code(self.keys, state, code, now)
        if site is None:
            return False
        await self._database.write(throttling.record_success, tries, now)
        if site != site_of(state, self._person_in(state, caller)):
            raise Unlawful("code_of_other_site", site=site_name(state, site))
        return True

    def _ack(self, session_id: str, seq: int, body: Command) -> models.Ack:
        entry = self.log.cached_entries(session_id, seq - 1, seq)[0]
        subject = body.command_id
        if isinstance(body, requests.CastBallot):
            subject = statement_hash(body.ballot.model_dump())
        return sign_ack(self.keys, entry, subject)

    async def certify_device_key(
        self, session_id: str, body: models.DeviceKeyBody, caller: Principal, now: datetime
    ) -> models.DeviceCertificate:
        """Certifies the public key with which the caller's device signs in this session.

        The caller needs a recent second-factor check, or two members who vouch for their identity.
        """
        person = await self.person(session_id, caller)
        try:
            key = PublicKey.from_text(body.spki)
        except VotingError:
            raise Unlawful("device_key_unusable") from None
        facts = ExternalFacts(
            factor_at=caller.factor_at,
            sso=_single_sign_on(caller),
            passkey_alone=caller.passkey_alone,
        )

        def decided(state: State, time: datetime) -> Events:
            member = state.members[person]
            known = member.certificate(key.key_id)
            require_not_revoked(known)
            if known is not None:
                return []
            if state.stage in ENDED:
                raise Unlawful("media_not_open")
            require_below_key_limit(member.certificates)
            context = CommandContext(state, None, person, time, facts)
            require_factor(context, member)
            vouched = len(set(member.vouched_by)) >= 2
            factor_at = None if caller.factor_at is None else to_text(caller.factor_at)
            spki = to_base64url(key.spki)
            by: Literal["factor", "vouch"] = "vouch" if vouched else "factor"
            event = events.DeviceCertified(
                person=person,
                key_id=key.key_id,
                spki=spki,
                label=body.label,
                by=by,
                factor_at=factor_at,
            )
            return [with_sign_in(context, event)]

        await self.record_recoveries(session_id, now)
        result = await self.log.append(session_id, person, None, now, decided)
        certificate = result.state.members[person].certificate(key.key_id)
        assert certificate is not None
        values = {
            "key_id": key.key_id,
            "session_id": session_id,
            "member_id": caller.member_id,
            "sign_in_id": caller.sign_in_id,
            "spki": body.spki,
            "label": body.label,
            "certified_at": certificate.at,
        }
        await self._database.write_batched(store.add_device_key, values)
        await self.hub.gather_now(session_id)
        return sign_device_certificate(self.keys, result.state, person, certificate)

    # ---- input from other parts of the application

    async def _end_after_timeout(self, session_id: str) -> None:
        """Ends an idle or leaderless session, unless somebody has acted or arrived meanwhile."""
        now = self._clock()

        def decided(state: State, time: datetime) -> Events:
            return timeout_events(state, self.hub.serving_since, time)

        def notify(conn: Connection, state: State) -> None:
            if state.stage in ENDED:
                notify_session_ending(conn, Actor(None, now, self._new_id), state)

        result = await self.log.append(session_id, events.SYSTEM, None, now, decided, notify)
        self.media.apply_entries(session_id, result.entries)

    async def record_recoveries(self, session_id: str, now: datetime) -> None:
        await log_recoveries(self.log, self._database, session_id, now)

    async def record_recovery_wait(
        self, session_id: str, person: str, since: datetime, until: datetime, now: datetime
    ) -> None:
        wait = events.RecoveryAwaited(person, to_text(since), to_text(until))
        await self.log.append(
            session_id, events.SYSTEM, None, now, lambda state, _: recovery_wait_events(state, wait)
        )

    async def revoke_keys(
        self,
        session_id: str,
        person: str,
        keys: Collection[str],
        by: Literal["member", "reset"],
        now: datetime,
    ) -> None:
        """Revokes these device keys of a person, skipping those already revoked."""

        def decided(state: State, _now: datetime) -> Events:
            if state.stage in ENDED:
                return []
            return revocations(state, person, keys, by)

        actor = person if by == "member" else events.SYSTEM
        await self.log.append(session_id, actor, None, now, decided)
        await self.hub.gather_now(session_id)

    async def convene(
        self,
        session_id: str,
        convened: events.Convened,
        actor: str,
        now: datetime,
        beside: Callable[[Connection, State], None] | None = None,
        then: Callable[[State], Events] = lambda _: [],
    ) -> State:
        """Creates a session's log with the Convened event, and returns the session's state.

        The same transaction holds the events that `then` returns and the writes of `beside`. Raises
        Conflict if the log exists, Unlawful if the session may not be convened.
        """
        require_convenable(convened, now)
        return (await self.log.begin(session_id, convened, actor, now, beside, then)).state

    async def change_convened(
        self,
        session_id: str,
        member_id: str | None,
        now: datetime,
        decided: Callable[[State, str], Events],
        beside: Callable[[Connection, State], None],
        joins_as: str | None = None,
    ) -> State:
        """Logs a leader's change to a convened session, other than by a command.

        `beside` writes in the same transaction. `joins_as` is the pseudonym of a leader whom this
        change adds to the roster. Raises NotFound for others off the roster, Unlawful if forbidden.
        """
        before = await self.log.state(session_id)
        outside = events.CONVENER if before.convened.kind == "group" else None
        on_roster = before.person_of(member_id) if member_id else None
        actor = on_roster or joins_as or outside
        if actor is None:
            raise NotFound
        result = await self.log.append(
            session_id, actor, None, now, lambda state, _: decided(state, actor), beside
        )
        self.media.apply_entries(session_id, result.entries)
        await self.hub.gather_now(session_id)
        return result.state

    async def record_checkpoint(
        self,
        session_id: str,
        checkpoint: Checkpoint,
        key_id: str,
        now: datetime,
        body: bytes = b"",
        signature: str = "",
    ) -> None:
        """Stores the recorder's status report (`body`: its signed bytes) and logs any changes."""
        posted = body or checkpoint.model_dump_json().encode()
        values = {
            "session_id": session_id,
            "received_at": now,
            "seq": checkpoint.seq,
            "head": checkpoint.head,
            "body": posted.decode(),
            "key_id": key_id,
            "signature": signature,
        }
        facts = recorder_facts(posted.decode(), now)
        self._said[session_id] = facts
        await self._database.write_batched(store.add_checkpoint, values)
        point, gaps = checkpoint_events(checkpoint, hashlib.sha256(posted).hexdigest(), key_id)

        def decided(state: State, _now: datetime) -> Events:
            return statement_events(state, facts, checkpoint.problem, point, gaps)

        result = await self.log.append(session_id, events.RECORDER, None, now, decided)
        await self._renew_voices(result.state, checkpoint, now)

    async def _renew_voices(self, state: State, checkpoint: Checkpoint, now: datetime) -> None:
        """Keeps those members connected whose sound arrives, unless they must leave the call."""
        leases = voice_leases(state, checkpoint)
        if not leases:
            return
        known = await self._database.read_batched(load_authorised_devices, (state.session, now))
        admitted = [
            lease
            for identity, lease in leases.items()
            if may_join_media_room(state, identity, known)
        ]
        await self._database.write_batched(presence.renew, self.config.instance, admitted)

    async def append_system_event(
        self, session_id: str, event_type: str, payload: dict[str, Any], now: datetime
    ) -> bool:
        """Logs an event of the server or the upper committee, such as report-sealed.

        Returns False if it is a duplicate or too frequent. Raises Unlawful if it contradicts the
        log, ValueError for a malformed payload.
        """
        event = events.from_data(event_type, payload)
        by_upper = isinstance(
            event, events.HeadWitnessed | events.ReportReceived | events.ReportReviewed
        )
        actor = events.UPPER if by_upper else events.SYSTEM

        def decided(state: State, time: datetime) -> Events:
            return system.system_events(state, event, time)

        result = await self.log.append(session_id, actor, None, now, decided)
        if isinstance(event, events.HeadWitnessed):
            await self._database.write(event_store.set_countersigned, session_id, event.seq)
        return bool(result.entries)


def session_service(services: Services) -> SessionService:
    """Returns `services.session` typed as the full SessionService, not the `Sessions` protocol."""
    assert isinstance(services.session, SessionService)
    return services.session


def _single_sign_on(caller: Principal) -> events.SingleSignOn | None:
    if not caller.sso_issuer:
        return None
    return events.SingleSignOn(caller.sso_issuer, "provider" if caller.provider_factor else "local")


def _external_facts(conn: Connection, asks: frozenset[Lookup], state: State) -> ExternalFacts:
    """Loads from the database the facts outside the log that a command's check needs."""
    facts = ExternalFacts()
    if Lookup.RECORDING in asks:
        recorder_status = last_recorder_facts(conn, state.session)
        facts = replace(facts, recorder=recorder_status)
    if Lookup.ROSTER in asks:
        changed_people, is_revoked = changes_since_convening(conn, state)
        facts = replace(facts, changed=changed_people, permit_revoked=is_revoked)
    if Lookup.EXCUSES in asks:
        facts = replace(facts, excuses=store.excuses(conn, [state.session])[state.session])
        facts = replace(facts, unanswered=store.unanswered_absences(conn, state.session))
    if Lookup.COMMENTS in asks:
        facts = replace(facts, comments=comment_facts(conn, state))
    if Lookup.KEY_PARTS in asks:
        lacking = cell_boxes.without_part(conn, [state.session])[state.session]
        facts = replace(facts, without_part=lacking)
    if Lookup.TEXTS in asks:
        facts = replace(facts, texts=item_texts.logged_item_texts(conn, state))
    return facts


def _standing_seq(state: State, actor: str, body: Any) -> int:
    """Returns the log position to acknowledge for a command that added no entry.

    For a repeated ballot it is that of the original ballot; otherwise that of the last entry.
    """
    if isinstance(body, requests.CastBallot):
        motion = state.motions[body.ballot.motion]
        return motion.ballots[actor].seq
    return state.seq
