"""`chibo import-list` and `chibo invite`. Both do a dry run unless given `--apply`."""

import asyncio
from argparse import Namespace
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

from server.accounts.messages.queries import invitations
from server.accounts.people.lists.organisation import MAX_FILE
from server.accounts.people.lists.places import body_key, normalise_code
from server.base.errors import BadInput
from server.base.names import sign_in_number
from server.base.terminal import for_operator, show, show_error
from server.base.texts import say
from server.base.user_text import one_line
from server.config import Config
from server.ops.onboarding import cards, inviting, sheets
from server.ops.onboarding.importing import ListFile, check_list, describe_counts, import_list
from server.ops.onboarding.models import InvitationProgress, InvitationsBody
from server.ops.onboarding.outcome import Outcome
from server.store.accounts import accounts, people
from server.store.bodies.administration import Managed, managed_by
from server.store.caller import Actor
from server.store.composition import existing_core
from server.store.core import CoreServices
from server.store.database import Connection
from voting.translatable import join


def import_command(config: Config, options: Namespace) -> int:
    with options.file.open("rb") as source:
        file = ListFile(options.file.name, source.read(MAX_FILE + 1), options.kind)
    with _as_administrator(config, options.phone) as (services, actor):
        if options.findings:
            options.findings.touch()  # before anything is imported
        if options.apply:
            outcome, is_written = import_list(services.database, actor, file)
        else:
            outcome = check_list(services.database, actor, file)
            is_written = False
    _print_outcome(outcome)
    if options.findings:
        options.findings.write_bytes(sheets.findings_sheet(outcome.ordered()))
    if outcome.has_errors:
        show_error(say("list.command.errors", n=outcome.summary().errors))
        return 1
    show(say(f"list.command.{'imported' if is_written else 'checked'}"))
    return 0


def _print_outcome(outcome: Outcome) -> None:
    summary = outcome.summary()
    for line in (*describe_counts(summary.counts), *outcome.notes):
        print(one_line(for_operator(line)))
    for finding in outcome.ordered()[: len(summary.findings)]:
        position = str(finding.source) if finding.source.line else ""
        location = join([position, finding.source.name], ", ")
        parts = say(f"list.severity.{finding.severity}"), location, finding.text
        print(one_line(for_operator(join(parts, ": "))))
    if unprinted_count := summary.total_findings - len(summary.findings):
        show(say("list.command.more", n=unprinted_count))
    if summary.asks_kind:
        show(say("list.command.kind"))
    if summary.unclear_offices:
        show(say("list.command.offices"))


def invite_command(config: Config, options: Namespace) -> int:
    if options.apply and not options.by:
        raise BadInput("invitations_way_needed")
    if options.apply and options.by == "card" and not options.cards:
        raise BadInput("invitations_folder_needed")
    if options.apply and options.cards:
        options.cards.mkdir(parents=True, exist_ok=True)
    with _as_administrator(config, options.phone) as (services, actor):
        asyncio.run(_invite(services, actor, options))
    return 0


async def _invite(services: CoreServices, actor: Actor, options: Namespace) -> None:
    read = services.database.read
    managed_bodies = await read(managed_by, actor.account_id, actor.today)
    body_id = _body_named(managed_bodies, options.body)
    if options.absent:
        bodies = managed_bodies.tree.subtree([body_id])
        pending_invitees = await read(invitations.not_in_yet, bodies, actor.today, actor.now)
        options.absent.write_bytes(
            sheets.pending_invitees_sheet(pending_invitees, managed_bodies.tree)
        )
    if options.apply:
        request = InvitationsBody(
            way=options.by, leaders_only=options.leaders, again=options.again, as_of=actor.now
        )
        invited_count = await _invite_all(services, actor, body_id, request, options.cards)
        show(
            say(
                f"invitations.command.{'printed' if options.by == 'card' else 'queued'}",
                n=invited_count,
            )
        )
    progress = await read(inviting.progress, services.config, actor, body_id)
    _print_progress(progress, options)


async def _invite_all(
    services: CoreServices, actor: Actor, body_id: str, spec: InvitationsBody, folder: Path | None
) -> int:
    write = services.database.write
    invited_count = 0
    batch_number = 0
    has_more = True
    while has_more:
        now = services.clock()
        batch_actor = replace(actor, now=now, stepped_up_at=now)
        batch = await write(
            inviting.invite, services.config, services.keys, batch_actor, body_id, spec
        )
        invited_count += batch.invited
        batch_number += 1
        has_more = batch.more
        if folder and spec.way == "card" and batch.invited:
            file = folder / f"the-moi-{spec.as_of:%Y%m%d-%H%M%S}-{batch_number:03d}.pdf"
            file.write_bytes(await cards.latest_cards(services, batch_actor))
            print(file)
    return invited_count


def _print_progress(progress: InvitationProgress, options: Namespace) -> None:
    for count in progress.stages:
        show(join([say(f"invitations.stage.{count.stage}"), str(count.n)], ": "))
    for failure in progress.failures:
        print(f"{failure.n}: {one_line(for_operator(failure.cause))}")
    if progress.awaiting_approval:
        show(say("invitations.command.awaiting", n=progress.awaiting_approval))
    reach_by_way = {
        reach.way: reach.n
        for reach in progress.reach
        if reach.leaders_only == options.leaders and reach.again == options.again
    }
    if options.by in reach_by_way and (
        unreachable_count := reach_by_way["card"] - reach_by_way[options.by]
    ):
        show(say(f"invitations.command.not_by_{options.by}", n=unreachable_count))
    if options.apply:
        return
    for flag, people_count in reach_by_way.items():
        if options.by in (None, flag):
            way = say(f"invitations.way.{flag}")
            show(say("invitations.command.would", n=people_count, way=way, flag=flag))
    if options.by and options.by not in progress.ways:
        raise BadInput(f"invitations_no_{options.by}")


def _body_named(managed_bodies: Managed, name: str | None) -> str:
    """Returns the id of the one managed Party body with this name, code or id, or raises."""
    bodies = [managed_bodies.tree.bodies[body_id] for body_id in managed_bodies.bodies]
    matches = managed_bodies.tops
    if name is not None:
        key = body_key(name)
        code = normalise_code(name)
        matches = [
            body.id
            for body in bodies
            if name == body.id or code == body.code or key == body_key(body.name)
        ]
    if len(matches) != 1:
        raise BadInput("invitations_body_unclear", n=len(matches))
    return matches[0]


@contextmanager
def _as_administrator(config: Config, phone: str | None) -> Iterator[tuple[CoreServices, Actor]]:
    """Yields the services and the administrator on whose behalf a CLI command runs.

    Access to the installation's key files counts as the second factor.
    """
    with existing_core(config) as services:
        now = services.clock()
        anonymous_actor = Actor(None, now, services.new_id, stepped_up_at=now, command=True)
        account_id = services.database.write_blocking(_administrator, anonymous_actor, phone)
        yield services, replace(anonymous_actor, account_id=account_id)


def _administrator(conn: Connection, anonymous_actor: Actor, phone: str | None) -> str:
    """Returns the id of the administrator with this phone number, or of the only one.

    A CLI command runs under that account, for its permissions and the audit log.
    """
    if phone is None:
        ids = accounts.administrator_ids(conn)
        if len(ids) != 1:
            raise BadInput("list_administrator_needed", n=len(ids))
        return ids[0]
    account = people.account_by_phone(conn, sign_in_number(phone))
    if (
        account is None
        or account.disabled
        or not managed_by(conn, account.id, anonymous_actor.today).bodies
    ):
        raise BadInput("list_administrator_unknown")
    return account.id
