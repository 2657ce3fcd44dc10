"""HTTP handlers by which a cell continues the numbering of its paper documents."""

from typing import Literal, get_args

from server.base.errors import BadInput, Conflict
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.texts import say
from server.documents.issuing.queries import register
from server.http.call import Call
from server.session.minutes.numbers import SYMBOLS, format_document_number, register_years
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.database import Connection

NumberedKind = Literal["minutes", "resolution", "report", "conclusion", "decision", "notice"]
MAX_NUMBER = 9999


class NumberSeries(Model):
    kind: NumberedKind
    name: InterfaceText
    last: int  # used on paper or here; 0: none
    next: str  # as it will be printed


class DocumentNumbers(Model):
    since_year: int  # in which the current series began
    series: list[NumberSeries]


class LastNumbersBody(Model):
    last: dict[NumberedKind, int]  # the other kinds stay as they are


async def show_numbers(call: Call) -> DocumentNumbers:
    return await call.services.database.read(_numbers, call)


async def enter_numbers(call: Call[LastNumbersBody]) -> DocumentNumbers:
    """Sets the last numbers used. One can be lowered again, but not below a number given here."""
    cell_id = call.path["cell_id"]
    if not all(0 <= number <= MAX_NUMBER for number in call.body.last.values()):
        raise BadInput("last_number_unfit", most=MAX_NUMBER)

    def write(conn: Connection) -> DocumentNumbers:
        years = _years(conn, call)
        cell = people.cell_by_id(conn, cell_id)
        assert cell is not None
        for kind, number in call.body.last.items():
            before = register.last_number(conn, cell_id, years, kind)
            last = register.continue_after(conn, cell_id, years, kind, number)
            if last != number:
                raise Conflict("last_number_used", name=say(f"numbering.{kind}"), last=last)
            if last != before:
                subject = f"{cell.name}, {SYMBOLS[kind]}/CB: {before} → {last}"
                call.actor.audit(conn, "cell.numbers", subject)
        return _numbers(conn, call)

    return await call.services.database.write(write)


def _years(conn: Connection, call: Call) -> range:
    return register_years(rules_of_cell(conn, call.path["cell_id"], call.actor.today), call.now)


def _numbers(conn: Connection, call: Call) -> DocumentNumbers:
    years = _years(conn, call)
    series = []
    for kind in get_args(NumberedKind):
        last = register.last_number(conn, call.path["cell_id"], years, kind)
        following = format_document_number(kind, [(kind, last + 1)])
        series.append(
            NumberSeries(kind=kind, name=say(f"numbering.{kind}"), last=last, next=following)
        )
    return DocumentNumbers(since_year=years[0], series=series)
