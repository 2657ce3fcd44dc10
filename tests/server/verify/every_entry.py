"""Lawful sessions that together contain every type of log entry."""

from dataclasses import replace
from functools import cache

from server.base.times import to_text
from server.session.log import events
from server.session.log.chain import Entry
from tests.server.session.amending import amendment
from tests.support.ballot_box import APPROVE, disciplined
from tests.support.callers import called
from tests.support.drafting import debated
from tests.support.hall import classified
from tests.support.item_texts import at_text
from tests.support.meeting import Meeting, at_vote, convened
from tests.support.sites import at_three_sites
from tests.support.working import BROUGHT, worked

PAPER = events.DocumentLine(
    id="d1", item_id=None, name="Dự thảo", pages=1, size=9, sha256="0" * 64, uploaded_at=""
)
LATER = "2026-12-31T12:00:00.000Z"


def begun() -> Meeting:
    """Returns a rescheduled, amended session after a roll call with vouching and an absence."""
    first = convened(official=7)
    m = Meeting(first)
    moved = events.Rescheduled(
        to_text(m.state.starts_at), "Nhà văn hóa", "Mưa", first.authorisation
    )
    papers = [events.DocumentAdded(PAPER, "p02"), events.DocumentWithdrawn(PAPER, "Nhầm", None)]
    papers.append(events.DocumentAdded(replace(PAPER, id="d2"), "p02"))
    m.append([*papers, moved], "p02")
    m.append([amendment(m.state, {"p04": {"name": "Đảng viên Bốn"}})], "p02")
    m.gather("p01", "p02", "p03", "p04", "p05", "p07").open().give("p01", "start-roll-call")
    for person in ("p01", "p02", "p03", "p04", "p07"):
        m.check_in(person)
    m.give("p01", "vouch", person="p05").give("p03", "vouch", person="p05")
    m.give("p03", "mark-in-room", person="p06").give("p03", "strike-check-in", person="p06")
    m.give("p03", "mark-absent", person="p06", with_reason=True, reason="Ốm")
    return m.give("p01", "finish-roll-call").to_items()


def spoken() -> Meeting:
    m = begun().give("p01", "allow-chat", allowed=True).give("p04", "say", text="Nghe rõ")
    m.append([events.GuestAsked("g", "Hà Thị Mến", "Đảng ủy xã", "d")], events.SYSTEM)
    m.give("p01", "answer-guest", guest="g", admitted=True).append(
        [events.GuestEntered("g"), events.GuestLeft("g")], events.SYSTEM
    )
    m.append([events.GuestInvited("g2", "Vũ Văn Tư", "Trạm y tế", "speaker", "remote", ())], "p01")
    m.append([events.GuestUninvited("g2")], "p01")
    m.give("p01", "recess").give("p01", "resume").item("i1")
    m.give("p01", "show-paper", document="d2").give("p01", "put-paper-away")
    m.give("p04", "ask-floor").drop("p04").give("p01", "lower-hand", person="p04").connect("p04")
    m.give("p04", "ask-floor").give("p04", "withdraw-floor").give("p04", "ask-floor")
    m.give("p01", "give-floor", person="p04").give("p01", "mute", person="p04", source="camera")
    m.give("p01", "mute-all")
    m.give("p01", "end-floor").give("p03", "note", text="Nhất trí", person="p04", item="i1")
    m.give("p02", "reserve-opinion", text="Bảo lưu").give("p07", "leave")
    m.wait(120).give("p04", "keep-open").give("p02", "ask-chair").give("p01", "answer")
    m.give("p01", "remove", person="p05", reason="Gây rối").drop("p01").wait(61)
    m.give("p02", "take-chair").connect("p01").give("p02", "hand-chair", person="p01")
    barred = {"standing": "suspended", "since": "2026-12-01", "document": "15-QĐ/ĐU"}
    m.give("p03", "note-standing", person="p07", **barred)
    recovery = events.AccountRecovered("p05", to_text(m.now), "call", "Bí thư", "Phó bí thư")
    wait = events.RecoveryAwaited("p05", to_text(m.now), to_text(m.now))
    m.append([wait, recovery], events.SYSTEM)
    return m.give("p04", "revoke-device", key_id=m.keys["p04"].key_id)


def voted() -> Meeting:
    m = spoken().recorder_stops().recorder_returns()
    gap = events.RecordingGap(
        number=1, track="", participant="", from_ms=1, to_ms=2, reason="disconnected"
    )
    m.append([gap], events.RECORDER)
    m.give("p01", "finish-item", item="i1").item("i2").open_vote()
    m.give("p01", "extend-vote", motion="m1", seconds=60).cast("p01", "approve")
    m.give("p02", "object", motion="m1", text="Chưa rõ").give("p01", "close-vote", motion="m1")
    m.give("p01", "void-vote", motion="m1", reason="Nêu sai").give(
        "p01", "repeat-vote", motion="m1"
    )
    m.give("p03", "mark-in-room", person="p06")
    m.give("p03", "enter-hand", motion="m2", person="p06", choice="abstain")
    m.give("p03", "enter-hands", motion="m2", hands=[{"person": "p06", "choice": None}])
    m.give("p03", "enter-hand", motion="m2", person="p06", choice="approve")
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve", on="m2")
    m.give("p01", "close-vote", motion="m2", despite_disconnected=True)
    return m.give("p01", "announce", motion="m2")


def reported() -> Meeting:
    m = voted().to_close()
    head, seal = m.state.head, "a" * 64
    upper = [
        events.HeadWitnessed(m.state.seq, head, LATER, "key", "signature"),
        events.ReportReceived("Đảng ủy xã", "1", LATER, seal, "key", "signature"),
        events.ReportReviewed(seal, "returned", "Bổ sung", LATER, "key", "signature"),
    ]
    m.append([events.RecordingFinished("0" * 64, 1, 1, 1)], events.RECORDER)
    m.append([events.DocumentsNumbered(2026, (("minutes", 1),))], events.SYSTEM)
    m.append([events.ReportSealed(seal, (), "key", "signature")], events.SYSTEM)
    m.append([events.TranscriptMade("b" * 64, 1, "viet-asr")], events.SYSTEM)
    m.append(upper, events.UPPER)
    return m.give("p01", "correct-report", text="Đã bổ sung")


def corrected() -> Meeting:
    m = at_vote(tasks=BROUGHT).give("p01", "show-task", task="s0:t1")
    m.give("p01", "remove", person="p04", reason="Nhầm")
    m.give("p01", "readmit", person="p04").give("p01", "reopen-item", item="i1")
    everybody = m.connected()
    m.server_down(40).alive(*everybody)
    since = m.drop("p05").state.time
    m.give("p03", "explain-absence", person="p05", since=since, cause="permitted")
    return m.give("p01", "add-item", title="Sửa cầu treo", agreed=True)


def presented_twice() -> Meeting:
    m = at_text().give("p03", "present-text", item="i1", person="p04")
    m.give("p03", "strike-presentation", item="i1")
    return m.give("p03", "present-text", item="i1", person="p02")


def voted_secretly() -> Meeting:
    m = disciplined()
    m.on_devices(*[APPROVE] * 4)
    return m


@cache
def sessions() -> tuple[tuple[Entry, ...], ...]:
    """Returns session logs that together contain every type of entry."""
    put_off = begun().give("p01", "adjourn", reason="Mất điện", until=LATER)
    broken_off = begun().give("p01", "abandon", reason="Không còn ai")
    held = (reported(), put_off, broken_off, worked(), classified(), debated(), voted_secretly())
    others = (corrected(), called(), at_three_sites(), presented_twice())
    return tuple(tuple(m.entries) for m in (*held, *others))
