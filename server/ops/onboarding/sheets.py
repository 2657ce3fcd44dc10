"""The spreadsheets of onboarding: the template, a list's findings, and who has not come in."""

from collections.abc import Iterable

from server.accounts.people.lists.organisation import Finding
from server.base.names import name_order, title_order
from server.base.texts import say
from server.base.times import VIETNAM
from server.base.tree import Tree
from server.oversight.desk.sheets import Rows, as_csv, as_xlsx
from server.store.accounts.invitations import Invitee

TEMPLATE_WIDTHS = (26, 30, 26, 20, 22, 15, 24, 16, 12, 14, 14)


def template() -> bytes:
    """Only the titles: an example could be imported by mistake."""
    return as_xlsx(_rows("list.template"), TEMPLATE_WIDTHS)


def findings_sheet(findings: Iterable[Finding]) -> bytes:
    rows = (
        [say(f"list.severity.{one.severity}"), at.sheet, at.line or None, at.name, one.text]
        for one in findings
        for at in [one.source]
    )
    return as_csv([*_rows("list.findings_columns"), *rows])


def by_cell(people: Iterable[Invitee], tree: Tree) -> list[Invitee]:
    """By body, cell and name; in a cell, its leaders first."""
    people = list(people)
    bodies = {
        body_id: [title_order(tree.bodies[one].name) for one in reversed(tree.chain(body_id))]
        for body_id in {one.body_id for one in people}
    }
    cells = {name: title_order(name) for name in {one.cell_name for one in people}}
    names = {name: name_order(name) for name in {one.name for one in people}}
    return sorted(
        people,
        key=lambda p: (
            bodies[p.body_id],
            cells[p.cell_name],
            p.cell_id,
            not p.leads,
            names[p.name],
        ),
    )


def absent_sheet(people: Iterable[Invitee], tree: Tree) -> bytes:
    """Numbers are spaced, so that a spreadsheet keeps their leading zero."""
    rows = (
        [
            tree.bodies[one.body_id].name,
            one.cell_name,
            one.name,
            spaced_number(one.phone),
            one.email,
            say(f"invitations.stage.{one.stage}"),
            f"{one.invited_at.astimezone(VIETNAM):%d/%m/%Y}" if one.invited_at else "",
            one.error,
        ]
        for one in by_cell(people, tree)
    )
    return as_csv([*_rows("invitations.columns"), *rows])


def spaced_number(phone: str) -> str:
    return " ".join(filter(None, (phone[:-6], phone[-6:-3], phone[-3:])))


def _rows(code: str) -> Rows:
    return [line.split(";") for line in say(code).splitlines()]
