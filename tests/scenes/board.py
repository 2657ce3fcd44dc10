"""The officer's board of 60 cells, on the evening of the fictional session."""

from dataclasses import replace
from datetime import timedelta

from server.federation.protocol.models import CellBoard, DisputeTask
from server.oversight.portal.board import CellInstallation, build_board, with_secret_vote
from server.store.federation.peers import BoardSession
from server.store.federation.verdicts import StoredMarks, summary_of
from tests.scenes.dossiers import verdicts
from tests.support.meeting import START

NAMES = (
    "Suối Trong, Gốc Đa, Trạm Y tế xã, Đồi Chè, Cầu Mây, Tiểu học xã, Đá Bạc, Nà Lúa, Hoa Ban, "
    "Công an xã, Lúa Mới, Nậm Sao, Đầu Suối, Quân sự xã, Ruộng Cao, Vườn Mận, Ngõ Trúc, "
    "Mầm non xã, Sương Mai, Cây Gạo, Hang Đá, Mái Đá, Bến Đò, Ao Sen, Núi Xanh, Thác Nhỏ, "
    "Đồng Mới, Khe Mây, Lưng Đồi, Chợ Cũ, Bờ Suối, Nậm Hoa, Nà Mận, Nà Gừng, Nà Bưởi, Pom Sao, "
    "Pom Mây, Huổi Trúc, Huổi Sim, Huổi Đào, Co Sim, Co Ngọc, Tà Mây, Tà Lanh, Xuân Lúa, "
    "Xuân Sao, Bình Mây, Hợp Sao, Nậm Lanh, Nậm Trúc, Pá Mận, Pá Lúa, Sim Tím, Rẫy Mới, "
    "THCS xã, HTX Chè, Cơ quan Đảng, Cơ quan xã, Chợ xã, Sao Mai"
)
PEER = CellInstallation("peer1", "Máy chủ xã Mường Tha", "Lò Thị Hoa", "0912000111")
NOW = START + timedelta(hours=1)
DAY = timedelta(days=1)
DEADLINE_DAYS = 1
REPORT = {"opened": True, "number": "Số 05-BC/CB"}
RUNNING = {
    "opened": True,
    "item": "Mục 5: biểu quyết Nghị quyết",
    "present": 16,
    "base": 20,
    "needed": 11,
    "recorder": "recording",
    "results": [{"title": "Nước sạch", "arithmetic": "12/20, cần 11: thông qua"}],
}
NO_REPORT = {"review": None, "received_at": None}
# How the session of the cell with this number differs from one whose report was accepted.
DIFFERENCES = {
    **dict.fromkeys(range(4), NO_REPORT | {"starts_at": START - DAY - timedelta(hours=8)}),
    **{number: {"review": "returned"} for number in range(4, 7)},
    **dict.fromkeys(
        range(7, 10), NO_REPORT | {"stage": "items", "status": RUNNING, "starts_at": START}
    ),
    **dict.fromkeys(
        range(10, 19), NO_REPORT | {"stage": "convened", "status": {}, "starts_at": START + DAY}
    ),
    19: {"review": "received", "corrected": True},
    20: {"session_id": "bao-sai"},
    21: {"stage": "abandoned"},
    59: {"review": "received"},
}
VERDICT_NAMES = {"s19": "khong-toan-ven", "bao-sai": "bao-sai"}
WITH_SECRET_VOTE = {(PEER.peer_id, "s7"): True}


def session_of(number: int, name: str) -> BoardSession:
    accepted = BoardSession(
        peer_id=PEER.peer_id,
        peer_name=PEER.name,
        session_id=f"s{number}",
        cell_id=f"c{number}",
        cell_name=name,
        title="Sinh hoạt thường kỳ tháng 12",
        starts_at=START - DAY,
        stage="closed",
        status=REPORT,
        heard_at=NOW,
        for_month=None,
        opened_at=None,
        earlier_sittings=None,
        review="accepted",
        received_at=NOW - timedelta(hours=10),
        corrected=False,
        seq=0,
        head="",
        signatures=None,
        sign_by=None,
    )
    return replace(accepted, **DIFFERENCES.get(number, {}))


def marks_of(row: BoardSession) -> StoredMarks:
    verdict = verdicts()[VERDICT_NAMES.get(row.session_id, "usual")]
    marks = summary_of(verdict.answers)["marks"]
    return StoredMarks(row.peer_id, row.session_id, row.received_at, marks)


def board() -> CellBoard:
    sessions = [session_of(number, name) for number, name in enumerate(NAMES.split(", "))]
    marks = [marks_of(row) for row in sessions if row.review]
    whole = build_board("Đảng ủy xã Mường Tha", [PEER], sessions, DEADLINE_DAYS, NOW, marks)
    tiles = [with_secret_vote(tile, WITH_SECRET_VOTE) for tile in whole.tiles]
    dispute = DisputeTask.from_row(sessions[20], count=1)
    return whole.model_copy(update={"tiles": tiles, "disputes": (dispute,)})
