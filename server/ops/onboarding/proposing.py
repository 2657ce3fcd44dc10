"""Collects the roster changes that an import proposes to cells, without duplicates."""

import json
from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass

from server.accounts.people.listed_changes import ListedChange
from server.accounts.people.lists.organisation import Source
from server.base.texts import say
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries.rosters import RosterWrites
from server.store.caller import Actor
from server.store.tables.accounts import ApprovalRow
from server.store.tables.people import CellRow


@dataclass(frozen=True, slots=True)
class EarlierProposals:
    """Roster changes that earlier imports proposed, and a lookup of who may approve one."""

    waiting: list[ApprovalRow]
    lapsed: list[ApprovalRow]
    refused: list[ApprovalRow]
    deciders: Callable[[str, str], set[str]]


class Proposals:
    """Collects an import's proposed changes. `to_decide` counts the new ones per approver."""

    def __init__(
        self,
        earlier_proposals: EarlierProposals,
        actor: Actor,
        outcome: Outcome,
        writes: RosterWrites,
    ) -> None:
        self._earlier_proposals = earlier_proposals
        self._actor = actor
        self._outcome = outcome
        self._writes = writes
        self._waiting_by_key = {
            _key(row.cell_id, row.change): row for row in earlier_proposals.waiting
        }
        self._refused_keys = {_key(row.cell_id, row.change) for row in earlier_proposals.refused}
        self._repeated_ids: set[str] = set()
        self.to_decide = Counter[str]()

    def propose(
        self,
        source: Source,
        cell: CellRow,
        account_id: str,
        change: ListedChange,
        code: str,
        /,
        **words: str,
    ) -> None:
        """Asks the cell to approve a change, unless already asked. `code` selects the wording."""
        stored_change = change.stored()
        actor = self._actor
        outcome = self._outcome
        subject = say(f"list.proposal.{code}", cell=cell.name, **words)
        key = _key(cell.id, stored_change)
        if key in self._waiting_by_key:
            self._repeated_ids.add(self._waiting_by_key[key].id)
            outcome.add("note", source, "still_waits", subject=subject)
        elif key in self._refused_keys:
            outcome.add("note", source, "was_refused", subject=subject)
        elif not (deciders := self._earlier_proposals.deciders(cell.id, account_id)):
            outcome.add("skipped", source, "nobody_decides", subject=subject)
        else:
            asker = actor.required_account_id
            self._writes.proposals.append(
                ApprovalRow(
                    id=actor.new_id(),
                    kind="listed",
                    account_id=account_id,
                    cell_id=cell.id,
                    change=stored_change,
                    subject=subject,
                    asked_by=asker,
                    asked_at=actor.now,
                )
            )
            self.to_decide.update(deciders)
            outcome.add("proposed", source, "proposed", subject=subject)
            outcome.counts["proposals"] += 1

    def withdraw_others(self, accounts: set[str], entrants: Iterable[tuple[str, str]]) -> None:
        """Withdraws earlier proposals about the listed people that this import does not repeat."""
        entrant_keys = set(entrants)
        for row in (*self._earlier_proposals.waiting, *self._earlier_proposals.lapsed):
            name = row.change.get("person", {}).get("name", "")
            is_listed = row.account_id in accounts or (row.cell_id, name) in entrant_keys
            if is_listed and row.id not in self._repeated_ids:
                self._writes.withdrawn.add(row.id)
        waiting_ids = {row.id for row in self._earlier_proposals.waiting}
        self._outcome.counts["withdrawn"] = len(self._writes.withdrawn & waiting_ids)


def _key(cell_id: str, change: object) -> str:
    return json.dumps([cell_id, change], sort_keys=True)
