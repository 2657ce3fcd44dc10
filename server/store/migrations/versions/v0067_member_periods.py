"""Members' standing gets dated periods, and a session's figures identify its tasks.

The days come from the audit log, confirmed admissions and the day of entry. Where none of them
says when a value began, it gets no day.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta, timezone
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0067"
down_revision = "0066"

FLAG = {"có": "yes", "không": "no"}
PLACES = {
    "tại chi bộ": "none",
    "tạm thời ở nơi khác": "elsewhere",
    "tạm thời từ nơi khác đến": "here",
}
# Each field's label and values, as the audit log words them.
AUDITED = {
    "kind": ("loại", {"chính thức": "official", "dự bị": "probationary"}),
    "temporary": ("nơi sinh hoạt", PLACES),
    "exempt": ("miễn công tác và sinh hoạt", FLAG),
    "suspended": ("đình chỉ sinh hoạt", FLAG),
    "detained": ("bị khởi tố, truy tố hoặc tạm giam", FLAG),
}
REASONS = {"từ trần": "died", "ra khỏi Đảng": "expelled", "chưa ghi": "unknown"}
Lines = list[tuple[date, str]]  # a member's audit entries, newest first; no text: the entry
Periods = Iterator[tuple[str, date]]  # a value and the day on which it ended, newest first


def upgrade() -> None:
    op.add_column("session_figures", sa.Column("tasks", sa.JSON(), nullable=True))
    periods = op.create_table(
        "member_period",
        sa.Column("member_id", sa.String(length=40), nullable=False),
        sa.Column("field", sa.String(length=20), nullable=False),
        sa.Column("until", sa.Date(), nullable=False),
        sa.Column("value", sa.String(length=20), nullable=False),
        sa.ForeignKeyConstraint(
            ["member_id"], ["member.id"], name=op.f("fk_member_period_member_id_member")
        ),
        sa.PrimaryKeyConstraint("member_id", "field", "until", name=op.f("pk_member_period")),
    )
    op.bulk_insert(periods, list(_rows()))


def _rows() -> Iterator[dict[str, Any]]:
    query = sa.text(
        "SELECT member.*, member.name || ' (' || cell.name || ')' AS subject, member.id IN ("
        " SELECT member_id FROM roster_change"
        " WHERE kind = 'admission' AND roster_change.date IS NOT NULL"
        ") AS admitted_here FROM member JOIN cell ON cell.id = member.cell_id "
        "ORDER BY member.created_at"
    ).columns(created_at=sa.DateTime, admitted_on=sa.Date)
    members = op.get_bind().execute(query).all()
    audit = _audit()
    namesakes = Counter(member.subject for member in members)
    first_months: dict[str, date] = {}
    for member in members:
        first_month = first_months.setdefault(
            member.cell_id, _day(member.created_at).replace(day=1)
        )
        lines = audit.get(member.subject, []) if namesakes[member.subject] == 1 else []
        fields = {"membership": _merged(_membership(member, lines, first_month), "member")}
        for field in AUDITED if lines else ():
            value = getattr(member, field)
            current = value if isinstance(value, str) else "yes" if value else "no"
            fields[field] = _merged(_standing(field, current, lines), current)
        for field, ended in fields.items():
            for value, until in ended:
                yield {"member_id": member.id, "field": field, "value": value, "until": until}


def _day(at: datetime) -> date:
    return at.replace(tzinfo=at.tzinfo or UTC).astimezone(timezone(timedelta(hours=7))).date()


def _audit() -> dict[str, Lines]:
    """Returns the audit entries by "name (cell)", back to the newest entry of that name."""
    query = sa.text(
        "SELECT audit.at, subject FROM audit "
        "WHERE action IN ('member.create', 'member.change') ORDER BY n DESC"
    ).columns(at=sa.DateTime)
    by_member = defaultdict[str, Lines](list)
    for at, subject in op.get_bind().execute(query):
        who, *changes = re.split(r"(?<=\)): ", subject, maxsplit=1)
        if not by_member[who] or by_member[who][-1][1]:
            by_member[who].append((_day(at), "".join(changes)))
    return by_member


def _change(label: str, text: str) -> tuple[str, str]:
    match = re.search(f"(?:^|; ){label} ([^;]+) → ([^;]+)", text)
    return (match[1], match[2]) if match else ("", "")


def _standing(field: str, value: str, lines: Lines) -> Periods:
    """Follows a field's changes back from today's value, as far as they fit together."""
    label, values = AUDITED[field]
    for day, text in lines:
        old, new = _change(label, text)
        if old:
            if old not in values or values.get(new) != value:
                return
            value = values[old]
            yield value, day


def _membership(member: Any, lines: Lines, first_month: date) -> Periods:
    entered: date | None = _day(member.created_at)
    for day, text in lines:
        left, new = _change("ngày thôi sinh hoạt tại chi bộ", text)
        if new == "để trống":
            reason, _ = _change("lý do thôi sinh hoạt tại chi bộ", text)
            yield REASONS.get(reason, "transferred"), day
            yield "member", date(*map(int, reversed(left.split("/"))))
            entered = None  # a return overwrote `created_at`
        elif not text and entered is None:
            entered = day
    if member.admitted_here and member.admitted_on:
        yield "not_yet", min(member.admitted_on, entered or date.max)
    elif entered and entered.replace(day=1) > first_month:
        yield "not_yet", entered


def _merged(periods: Periods, later: str) -> Periods:
    """Drops empty periods, and joins neighbours that have the same value."""
    by_day = dict[date, str]()
    last = date.max
    for value, until in periods:
        last = min(last, until)
        by_day[last] = value
    for until, value in by_day.items():
        if value != later:
            yield value, until
        later = value
