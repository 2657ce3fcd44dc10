"""The spreadsheets of onboarding: the template, import findings and pending invitees."""

from collections.abc import Iterable

from server.accounts.messages.queries.invitations import Invitee
from server.accounts.people.lists.organisation import Finding
from server.base.names import name_order, title_order
from server.base.texts import say
from server.base.times import VIETNAM
from server.base.tree import Tree
from server.oversight.desk.sheets import Rows, as_csv, as_xlsx

TEMPLATE_WIDTHS = (26, 30, 26, 20, 22, 15, 24, 16, 12, 14, 14)


def template() -> bytes:
    """Returns the import template: headers only, as an example could be imported by mistake."""
    return as_xlsx(_rows("list.template"), TEMPLATE_WIDTHS)


def findings_sheet(findings: Iterable[Finding]) -> bytes:
    return as_csv([*_rows("list.findings_columns"), *map(_finding_row, findings)])


def _finding_row(finding: Finding) -> list[str | int | None]:
    severity = say(f"list.severity.{finding.severity}")
    source = finding.source
    return [severity, source.sheet, source.line or None, source.name, finding.text]


def by_cell(people: Iterable[Invitee], tree: Tree) -> list[Invitee]:
    """Sorts invitees by Party body, cell and name, with each cell's leaders first."""
    people = list(people)
    body_sort_keys = {
        body_id: [title_order(tree.bodies[id_].name) for id_ in reversed(tree.chain(body_id))]
        for body_id in {person.body_id for person in people}
    }
    cell_sort_keys = {name: title_order(name) for name in {person.cell_name for person in people}}
    name_sort_keys = {name: name_order(name) for name in {person.name for person in people}}
    return sorted(
        people,
        key=lambda p: (
            body_sort_keys[p.body_id],
            cell_sort_keys[p.cell_name],
            p.cell_id,
            not p.leads,
            name_sort_keys[p.name],
        ),
    )


def pending_invitees_sheet(people: Iterable[Invitee], tree: Tree) -> bytes:
    """Returns a CSV of pending invitees. Phone numbers are spaced to keep their leading zero."""
    rows = (
        [
            tree.bodies[row.body_id].name,
            row.cell_name,
            row.name,
            spaced_number(row.phone),
            row.email,
            say(f"invitations.stage.{row.stage}"),
            f"{row.invited_at.astimezone(VIETNAM):%d/%m/%Y}" if row.invited_at else "",
            row.error,
        ]
        for row in by_cell(people, tree)
    )
    return as_csv([*_rows("invitations.columns"), *rows])


def spaced_number(phone: str) -> str:
    return " ".join(filter(None, (phone[:-6], phone[-6:-3], phone[-3:])))


def _rows(code: str) -> Rows:
    return [line.split(";") for line in say(code).splitlines()]
