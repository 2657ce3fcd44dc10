"""A member is told of every enrolment code, also if the officer has entered another contact."""

import pytest

from server.accounts.messages import direct, mail
from server.store.tables.messages import message
from tests.support.enrolment import CELL, Committee


@pytest.fixture
def settings() -> dict[str, str]:
    return {"CHIBO_SMTP_URL": "smtp://127.0.0.1:1", "CHIBO_MAIL_FROM": "a@example.vn"}


@pytest.mark.logs(
    "confirmations.set_contact",
    "enrolment.invite",
    "enrolment.print_cards",
    "enrolment.revoke_cards",
    "enrolment.revoke_invitation",
    "enrolment.send_link",
)
async def test_every_code_is_announced(above: Committee, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(mail, "send", lambda *_: {})
    await above.officer.ok("POST", f"{CELL}/members/m0/contact", {"contact": "other@example.vn"})
    await above.officer.ok("POST", f"{CELL}/members/m0/link")
    await above.officer.ok("DELETE", f"{CELL}/members/m0/invitation")
    codes = [await above.invite(n, "card" if n else "officer") for n in range(4)]
    await above.officer.ok("POST", f"{CELL}/cards")
    await above.officer.ok("DELETE", f"{CELL}/cards")
    rows = await above.services.database.read(lambda conn: conn.execute(message.select()).all())
    told = sorted(row.recipient.partition("@")[0] for row in rows)
    assert told == ["cell0", "cell0", "cell1", "cell2", "cell3", "cell4", "other"]
    texts = " ".join(direct.sms_text(above.services, row) for row in rows)
    assert "Dang uy xa Muong Tha da cap ma" in texts
    assert not any(secret in texts for secret in (*codes, "http"))
