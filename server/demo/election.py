"""The demo's ruling that allows secret ballots on devices, and the election that it shows."""

from datetime import datetime, timedelta
from typing import Any

from server.base.times import VIETNAM
from server.demo.headless import Account

# Elections and the yearly classification. Discipline stays barred online.
RULING = {
    "online.secret_ballot_allowed": "true",
    "online.barred_contents": "congress,discipline,personnel",
    "online.paper_only": "",
}
TITLE = "Bầu đại biểu dự hội nghị đảng bộ xã"
ELECTION: dict[str, Any] = {
    "kind": "vote",
    "title": TITLE,
    "minutes": 15,
    "motion": f"{TITLE}.",
    "decision": "elect_committee",
}


async def enter_ruling(administrator: Account, issuer: str) -> None:
    """Enters the ruling that allows online secret ballots; both installations need it."""
    today = datetime.now(VIETNAM).date()
    since = (today - timedelta(days=1)).isoformat()
    await administrator.post(
        "/api/admin/rulings",
        settings=[{"key": key, "value": value} for key, value in RULING.items()],
        effective_from=since,
        issuer=issuer,
        number=f"{today.year % 100}-QĐ/ĐU",
        date=since,
    )
