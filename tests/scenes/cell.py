"""The fictional cell, its agenda, and what its server knows besides the log."""

from dataclasses import replace
from datetime import datetime, time
from typing import Any, Self

from server.base.keys import Keyring
from server.base.times import VIETNAM
from server.session.law.context import ROOM, TrackFact
from server.session.log.events import AgendaLine, Convened, TaskLine
from server.session.view.context import PersonConnection, ViewContext
from server.session.view.models import SessionView
from server.session.view.signed import sign_head
from tests.support.ballot_box import BoxHall
from tests.support.meeting import DUE_NOTICE, convened
from voting.signing import PrivateKey

CHAIR, MEMBER, DEPUTY, MINUTE_TAKER, LATECOMER = "p01", "p03", "p04", "p07", "p15"
NAMES = (
    "Lò Văn Chung",
    "Quàng Văn Thịnh",
    "Lường Thị Sen",
    "Hà Thị Mến",
    "Trần Thị Bích Ngọc",
    "Bạc Cầm Minh",
    "Vi Thị Duyên",
    "Nguyễn Hữu Phúc",
    "Cầm Bá Lợi",
    "Tòng Thị Xuân",
    "Sùng A Tủa",
    "Giàng Thị Mỷ",
    "Lầu A Páo",
    "Mùa Thị Dua",
    "Hoàng Văn Tiến",
    "Đinh Thị Thắm",
    "Vàng A Chớ",
    "Lò Thị Pánh",
    "Điêu Văn Hặc",
    "Cà Văn Pản",
    "Lường Văn Khôi",
    "Quàng Thị Nga",
)
TITLES = {CHAIR: "Bí thư", DEPUTY: "Phó Bí thư"}
HONOURS = {MEMBER: "Huy hiệu 50 năm tuổi Đảng"}
LINES: dict[str, Any] = {"p02": "fair", "p03": "poor", "p09": "poor", "p11": "fair"}
AGENDA = (
    AgendaLine(id="i1", number=1, kind="other", title="Thông tin thời sự", minutes=12),
    AgendaLine(id="i2", number=2, kind="report", title="Kết quả tháng 11", minutes=6),
    AgendaLine(
        id="i3", number=3, kind="discussion", title="Nước sạch cho khu Nà Lúa trên", minutes=14
    ),
    AgendaLine(
        id="i4",
        number=4,
        kind="vote",
        title="Đề nghị kết nạp quần chúng Lò Thị Hoa",
        minutes=15,
        motion="Đề nghị kết nạp quần chúng Lò Thị Hoa",
        decision="admit_member",
    ),
    AgendaLine(
        id="i5",
        number=5,
        kind="vote",
        title="Thông qua Nghị quyết tháng 12",
        minutes=20,
        motion="Thông qua dự thảo Nghị quyết tháng 12 của chi bộ",
        decision="resolution",
    ),
    AgendaLine(
        id="i6", number=6, kind="discussion", title="Giao việc, chấm điểm buổi họp", minutes=20
    ),
    AgendaLine(id="i7", number=7, kind="other", title="Đọc biên bản, bế mạc", minutes=10),
)
EARLIER_TASK = TaskLine(
    id="s0:t1",
    member_id="member3",
    name="Lường Thị Sen",
    text="Vận động các hộ nạo vét mương",
    due="2026-11-30",
    given_on="2026-11-03",
)
SEAL, COMMITTEE_KEY = PrivateKey.generate(), PrivateKey.generate()


def summons(official: int = 20, **settings: Any) -> Convened:
    """Returns the log's first event, for the official and 2 probationary members."""
    names = dict(enumerate(NAMES, 1))
    first = convened(
        official, 2, items=AGENDA, seal=SEAL, names=names, tasks=(EARLIER_TASK,), **settings
    )
    roster = (
        replace(line, title=TITLES.get(line.id, ""), honour=HONOURS.get(line.id, ""))
        for line in first.roster
    )
    return replace(
        first,
        cell_name="Chi bộ bản Nà Lúa",
        committee="Đảng ủy xã Mường Tha",
        place="Nhà văn hóa bản",
        deputy=DEPUTY,
        roster=tuple(roster),
    )


class Cell(BoxHall):
    """The cell's session. `context` is what its views show besides the log."""

    def __init__(self, session_id: str = "s1", **settings: Any) -> None:
        super().__init__(summons(**settings), session_id, DUE_NOTICE)
        self.cell_key, self.committee_key = SEAL, COMMITTEE_KEY
        self.context = ViewContext(upper_connected=True, room_code="482613")

    def at(self, clock: str) -> Self:
        """Waits until this time of the evening."""
        later = datetime.combine(self.now.date(), time.fromisoformat(clock), VIETNAM)
        assert later >= self.now, f"it is past {clock}"
        self.wait((later - self.now).total_seconds())
        return self

    def knowing(self, **facts: Any) -> Self:
        self.context = replace(self.context, **facts)
        return self

    def hear_recorder(self, state: str = "recording", *tracks: TrackFact) -> Self:
        """By default the recorder has sound and picture of the chair and of the hall."""
        people = [CHAIR, ROOM] if self.state.convened.has_room else [CHAIR]
        sources = ("microphone", "camera")
        usual = [TrackFact(person, source, False, True) for person in people for source in sources]
        super().hear_recorder(state, *(tracks or usual))
        return self

    def seen_by(self, person: str) -> SessionView:
        heard = (CHAIR, self.state.floor.person if self.state.floor else None)
        connections = {
            one: PersonConnection(1, LINES.get(one, "good"), microphone=one in heard, camera=True)
            for one in self.connected()
        }
        certified = frozenset(("in1", key.key_id) for key in self.keys.values())
        view = self.view(person, replace(self.context, people=connections, certified=certified))
        keys = Keyring(SEAL, self.state.convened.installation, b"")
        return view.model_copy(update={"head": sign_head(keys, self.state)})
