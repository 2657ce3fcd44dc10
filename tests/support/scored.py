"""Ends a session in which members 1 to 6 are present, before any item or after the first vote."""

from server.session.law.scoring import score_sheet
from tests.support.hall import people
from tests.support.meeting import Meeting

MINUTE = 60


def concluded(m: Meeting) -> Meeting:
    if not any(motion.result for motion in m.state.motions.values()):
        m.wait(MINUTE).to_vote().voted(**dict.fromkeys(people(1, 6), "approve"))
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Để sau")
    return m.give("p01", "conclude", text="Xong.")


def approved(m: Meeting) -> Meeting:
    sheet = score_sheet(concluded(m).state, m.now, {})
    m.give("p01", "claim-score", points={line.key: line.most for line in sheet if not line.whole})
    m.give("p01", "agree-score", total=m.state.work.score.total).give("p01", "read-minutes")
    return m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)


def closed(m: Meeting) -> Meeting:
    return approved(m).give("p01", "close")
