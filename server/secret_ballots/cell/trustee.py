"""The cell server's steps in an encrypted vote: key generation, decryption and counting."""

import os
from dataclasses import dataclass
from typing import NoReturn

from server.base.errors import Conflict
from server.base.threads import in_thread_pool
from server.federation.cell.app_client import AppClient
from server.secret_ballots.cell.committee_client import CommitteeTrustee
from server.secret_ballots.cell.current_box import CurrentBox
from server.secret_ballots.cell.rounds import (
    CELL_KEY,
    COMMITTEE_KEY,
    ELECTION,
    PART,
    TRUSTEES,
    KeyRounds,
)
from server.secret_ballots.protocol import BoxCount, TrusteeSignature
from server.secret_ballots.queries import ballots, secrets
from server.session.law.system import system_events
from server.session.log.box_state import BoxStage
from server.session.log.events import BoxCounted, BoxKeyed, BoxShare
from server.session.log.events_box import CELL_TRUSTEE, COMMITTEE_TRUSTEE, KeySignature
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peer_keys, restores, routing
from voting import belenios
from voting.signing import PublicKey


@dataclass(frozen=True, slots=True)
class CellTrustee:
    """The cell's server as a ballot box's trustee. Each step may be repeated or interrupted."""

    services: CoreServices
    app: AppClient
    committee: CommitteeTrustee
    current: CurrentBox

    async def step(self) -> None:
        """Performs the box's next step: make the key, forward ballots, decrypt or count.

        Raises PeerUnavailable, AppUnavailable, BoxRefused, BoxInvalid or Refused.
        """
        box = self.current.box
        if box.stage is BoxStage.KEYING:
            await self._make_key()
        elif CELL_TRUSTEE not in box.shares:
            part = await self._part()
            if box.stage is BoxStage.CLOSED:
                await self._give_share(part)
            elif box.ballots:
                await self.committee.send_ballots()
        else:
            await secrets.erase(self.services.database, box.id)
            if box.stage is BoxStage.COUNTING:
                await self._count()
            else:
                await self.committee.send_ballots()

    async def _part(self) -> str:
        services = self.services
        part = await services.database.read(secrets.get, services.keys, self.current.box.id, PART)
        if part is None:  # restored from a backup, which never has it
            await self._refuse_lost_key()
        return part

    async def _refuse_lost_key(self) -> NoReturn:
        """Raises Conflict for a lost key, after checking that the committee has the same log."""
        await self.committee.require_same_log()
        unopened = self.current.box.stage in (BoxStage.KEYING, BoxStage.READY)
        raise Conflict("box_key_lost_unopened" if unopened else "box_key_lost")

    async def _rounds(self, new: dict[str, str] | None = None) -> KeyRounds:
        """Stores any `new` key-generation messages and returns all that are stored."""
        services = self.services
        session = self.current.state.session
        box = self.current.box.id

        def store(conn: Connection, texts: dict[str, str]) -> None:
            for name, text in texts.items():
                secrets.put(conn, services.keys, session, box, name, text, services.clock())

        if new:
            await services.database.write(store, new)
        stored = await services.database.read(secrets.of_box, services.keys, box)
        return KeyRounds(self.current, stored)

    async def _make_key(self) -> None:
        rounds = await self._rounds()
        if PART not in rounds.stored:
            # The committee may have countersigned this request and entries that a restore lost.
            # It would make the key and refuse the count. A new request shows the fork at once.
            done = await self.services.database.read(restores.own)
            if any(restore.restored_at >= self.current.box.requested_at for restore in done):
                await self._refuse_lost_key()
            part, key = belenios.make_key(os.urandom)
            rounds = await self._rounds({PART: part, CELL_KEY: key})
        if COMMITTEE_KEY not in rounds.stored:
            key = await self.committee.key()
            belenios.check_key(key)
            rounds = await self._rounds({COMMITTEE_KEY: key})
        if ELECTION not in rounds.stored and not rounds.missing("verification_key"):
            rounds = await self._rounds(await in_thread_pool(rounds.assemble))
        if ELECTION in rounds.stored and not rounds.missing("signature"):
            await self._log_key(rounds)

    async def _log_key(self, rounds: KeyRounds) -> None:
        at = self.current.address
        seal = self.services.keys.seal
        texts = rounds.stored[ELECTION], rounds.stored[TRUSTEES]
        signature = seal.sign(at.key_statement(*texts, CELL_TRUSTEE, seal.key_id))
        by_cell = KeySignature(CELL_TRUSTEE, seal.key_id, signature)
        board = rounds.board_signatures
        trustee_signatures = [TrusteeSignature.from_row(signed) for signed in (by_cell, *board)]
        answer = await self.committee.sign(*texts, trustee_signatures)
        statement = at.key_statement(*texts, COMMITTEE_TRUSTEE, answer.device)
        await self._verify_committee(statement, answer.device, answer.signature)
        by_committee = KeySignature(COMMITTEE_TRUSTEE, answer.device, answer.signature)
        await self._log(BoxKeyed(at.motion, at.box, *texts, (by_cell, by_committee, *board)))

    async def _add_up(self) -> str:
        stored = await self.services.database.read(ballots.of_box, self.current.box.id)
        return await in_thread_pool(self.current.add_up, stored)

    async def _give_share(self, part: str) -> None:
        """Logs the cell's decryption share and erases its key. A retry decrypts the same sum."""
        at = self.current.address
        seal = self.services.keys.seal
        tally = await self._add_up()
        share = await in_thread_pool(
            lambda: belenios.make_share(self.current.read(), tally, part, os.urandom)
        )
        digest = belenios.digest(tally)
        signature = seal.sign(at.share_statement(digest, share, CELL_TRUSTEE, seal.key_id))
        await self._log(
            BoxShare(
                motion=at.motion,
                box=at.box,
                trustee=CELL_TRUSTEE,
                device=seal.key_id,
                tally=digest,
                share=share,
                signature=signature,
            )
        )
        await secrets.erase(self.services.database, at.box)

    async def _count(self) -> None:
        """Fetches the committee's decryption share, computes the result locally and logs both."""
        current = self.current
        at = self.current.address
        tally = await self._add_up()
        answer = await self.committee.count()
        counted_hashes = [digest for _, digest in current.box.counted]
        form = current.box.slip.form
        await self.services.database.write(ballots.keep_counted, at.box, counted_hashes, form)
        digest = belenios.digest(tally)
        trustee = COMMITTEE_TRUSTEE
        statement = at.share_statement(digest, answer.share, trustee, answer.device)
        await self._verify_committee(statement, answer.device, answer.signature)
        result = await in_thread_pool(self._result, tally, answer)
        await self._log(
            BoxShare(
                motion=at.motion,
                box=at.box,
                trustee=trustee,
                device=answer.device,
                tally=digest,
                share=answer.share,
                signature=answer.signature,
            )
        )
        await self.app.append_event(at.session, result)

    def _result(self, tally: str, answer: BoxCount) -> BoxCounted:
        current = self.current
        box = self.current.box
        shares = {current.owner(trustee): logged.share for trustee, logged in box.shares.items()}
        shares.setdefault(belenios.COMMITTEE, answer.share)
        result = belenios.result(current.read(), tally, shares, len(box.ballots))
        issued_count = len(current.motion.counting.voters)
        sheet = belenios.sheet(box.slip, result, issued_count, len(box.ballots))
        return BoxCounted(current.motion.id, box.id, tally, result, sheet)

    async def _verify_committee(self, statement: object, device: str, signature: str) -> None:
        """Verifies the committee's signature, which log validation skips for lack of the key."""

        def keys(conn: Connection) -> list[PublicKey]:
            committee = routing.bound_committee(conn, self.current.state.session)
            known_keys = peer_keys.keys_of(conn, committee.id) if committee else []
            return [PublicKey.from_text(spki) for spki in known_keys]

        known_keys = await self.services.database.read(keys)
        if not any(key.key_id == device and key.verify(statement, signature) for key in known_keys):
            raise Conflict("box_committee_unsigned")

    async def _log(self, event: BoxKeyed | BoxShare) -> None:
        """Validates an event, then has the app server log it, since that reports no refusal."""
        if system_events(self.current.state, event, self.services.clock()):
            await self.app.append_event(self.current.state.session, event)
