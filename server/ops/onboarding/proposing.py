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
        self, asked: EarlierProposals, actor: Actor, outcome: Outcome, writes: RosterWrites
    ) -> None:
        self._asked = asked
        self._actor = actor
        self._outcome = outcome
        self._writes = writes
        self._waiting = {_key(row.cell_id, row.change): row for row in asked.waiting}
        self._refused = {_key(row.cell_id, row.change) for row in asked.refused}
        self._upheld: set[str] = set()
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
        stored = change.stored()
        actor = self._actor
        outcome = self._outcome
        subject = say(f"list.proposal.{code}", cell=cell.name, **words)
        key = _key(cell.id, stored)
        if key in self._waiting:
            self._upheld.add(self._waiting[key].id)
            outcome.add("note", source, "still_waits", subject=subject)
        elif key in self._refused:
            outcome.add("note", source, "was_refused", subject=subject)
        elif not (deciders := self._asked.deciders(cell.id, account_id)):
            outcome.add("skipped", source, "nobody_decides", subject=subject)
        else:
            asker = actor.required_account_id
            self._writes.proposals.append(
                ApprovalRow(
                    id=actor.new_id(),
                    kind="listed",
                    account_id=account_id,
                    cell_id=cell.id,
                    change=stored,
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
        for row in (*self._asked.waiting, *self._asked.lapsed):
            name = row.change.get("person", {}).get("name", "")
            listed = row.account_id in accounts or (row.cell_id, name) in entrant_keys
            if listed and row.id not in self._upheld:
                self._writes.withdrawn.add(row.id)
        waiting = {row.id for row in self._asked.waiting}
        self._outcome.counts["withdrawn"] = len(self._writes.withdrawn & waiting)


def _key(cell_id: str, change: object) -> str:
    return json.dumps([cell_id, change], sort_keys=True)
