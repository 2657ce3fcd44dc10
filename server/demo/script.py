"""What the demo's short session is about, and what its people say, in Vietnamese and English."""

from dataclasses import dataclass
from typing import Literal

from server.base.texts import say
from server.demo.people import BY_SLUG, CHAIR, MINUTE_TAKER, FictionalPerson

# A state of the session in which a line is said. See `cues.py`.
Cue = Literal[
    "roll_call",
    "agenda",
    "item",
    "own_turn",
    "amended",
    "returned",
    "vote",
    "eleven_to_three",
    "adopted",
    "rejected",
    "concluding",
    "minutes",
]

SUPPORTER = BY_SLUG["minh"]
OBJECTOR = BY_SLUG["hoan"]
RANGER = BY_SLUG["tua"]  # loses his connection for a while
OPPONENTS = (SUPPORTER, BY_SLUG["loi"], BY_SLUG["binh"])  # vote against the amended draft
EXCUSES = {
    BY_SLUG["thu"]: "Làm ca đêm ở nhà máy",
    BY_SLUG["dung"]: "Lái xe đường dài",
    BY_SLUG["hien"]: "Đang trong giờ làm việc ở nước ngoài",
    BY_SLUG["son"]: "Đưa mẹ đi khám ở bệnh viện tỉnh",
    BY_SLUG["mai"]: "Chăm con ốm",
    BY_SLUG["tam"]: "Trực ở trạm y tế",
    BY_SLUG["lan"]: "Thi học kỳ",
    BY_SLUG["kien"]: "Làm ca đêm ở công trường",
}

TITLE = "Hội nghị bất thường về đường ống nước"
ITEM = "Đóng góp làm đường ống nước"
PAPER = "Dự toán đường ống nước"
MOTION = "Thông qua Nghị quyết về đường ống nước."
RESOLUTION_TITLE = "Nghị quyết về đường ống nước khu Nà Lúa trên"
PIPE_POINT = "Lắp 400 m ống nước cho khu Nà Lúa trên."
MONEY_POINT = "Mỗi đảng viên góp 500.000 đồng."
AMENDED_POINT = "Mỗi đảng viên góp 500.000 đồng, hoặc 2 ngày công thay tiền."


@dataclass(frozen=True, slots=True)
class Line:
    cue: Cue
    speaker: FictionalPerson
    vi: str
    en: str
    is_noted: bool = False  # the session secretary writes it into the minutes


OPENING = Line(
    "roll_call",
    CHAIR,
    "Hội nghị bắt đầu. Mời các đồng chí điểm danh.",
    "The session is open. Comrades, please answer the roll call.",
)
ANSWERS = (
    Line("roll_call", BY_SLUG["ngoc"], "Tôi có mặt, nghe rõ.", "Present. I hear you."),
    Line(
        "roll_call",
        RANGER,
        "Có mặt. Ở trạm kiểm lâm sóng hơi yếu.",
        "Present. The signal is weak at the ranger station.",
    ),
    Line(
        "roll_call",
        BY_SLUG["duyen"],
        "Tôi cũng có mặt, thưa đồng chí chủ trì.",
        "I am here too, comrade chair.",
    ),
)
REPORT = Line(
    "item",
    MINUTE_TAKER,
    "Khu trên chưa có nước sạch. Đường ống hết mười một triệu đồng. "
    "Dự thảo đề nghị mỗi đảng viên góp năm trăm nghìn.",
    "The upper hamlet has no clean water. A pipe costs 11 million đồng. "
    "The draft asks every member to pay 500,000.",
    is_noted=True,
)
SUPPORT = Line(
    "own_turn",
    SUPPORTER,
    "Tôi ủng hộ dự thảo. Không có tiền thì không mua được ống. Ai cũng phải góp như nhau.",
    "I support the draft. Without money we cannot buy the pipe. Everybody must pay the same.",
    is_noted=True,
)
OBJECTION = Line(
    "own_turn",
    OBJECTOR,
    "Tôi không đồng ý. Nhiều đồng chí còn nghèo, không có năm trăm nghìn. "
    "Tôi đề nghị cho góp hai ngày công thay tiền.",
    "I disagree. Many of us are poor and do not have 500,000. "
    "I propose that we may give two days' work instead.",
    is_noted=True,
)
CALL_TO_VOTE = Line(
    "vote",
    CHAIR,
    "Mời các đồng chí biểu quyết nghị quyết về đường ống nước.",
    "Comrades, please vote on the resolution about the water pipe.",
)
CONCLUSION = Line(
    "concluding",
    CHAIR,
    "Chi bộ thực hiện đúng kết quả biểu quyết và báo cáo Đảng ủy xã.",
    "The cell will follow this vote and report to the commune's committee.",
)
LINES = (
    OPENING,
    *ANSWERS,
    Line(
        "agenda",
        CHAIR,
        "Hôm nay ta bàn một việc: đường ống nước.",
        "We have one matter today: the water pipe.",
    ),
    REPORT,
    SUPPORT,
    OBJECTION,
    Line(
        "amended",
        CHAIR,
        "Dự thảo đã sửa: góp tiền hoặc góp ngày công.",
        "The draft is amended: members give money or work.",
    ),
    Line(
        "returned",
        RANGER,
        "Tôi vừa mất sóng, nay đã vào lại.",
        "I lost the signal, but I am back.",
    ),
    CALL_TO_VOTE,
    Line(
        "eleven_to_three",
        CHAIR,
        "Mười một phiếu tán thành, ba phiếu không tán thành.",
        "Eleven votes for, three against.",
    ),
    Line("adopted", CHAIR, "Nghị quyết được thông qua.", "The resolution is adopted."),
    Line(
        "rejected",
        CHAIR,
        "Không đủ phiếu. Nghị quyết không được thông qua.",
        "There are too few votes. The resolution is rejected.",
    ),
    CONCLUSION,
    Line(
        "minutes",
        MINUTE_TAKER,
        "Tôi đọc biên bản: chi bộ đã họp về đường ống nước. Có đồng chí nào đề nghị sửa không?",
        "I read the minutes: the cell has met about the water pipe. Does anybody want a change?",
    ),
)

# The deputy says these for a visitor who chairs. That visitor writes their own conclusion.
READ_OUT_LINES = tuple(line for line in LINES if line.speaker == CHAIR and line is not CONCLUSION)

# In any other session, this member asks for the floor in each discussion.
COMMENTER = BY_SLUG["thinh"]
OPINIONS = (
    "Tôi nhất trí và đề nghị làm ngay trong tháng.",
    "Nên đào rãnh trước mùa mưa, và nhờ thanh niên giúp.",
    "Mọi khoản thu chi cần công khai với bà con.",
)

GLOSSES = {
    TITLE: "Special session on the water pipe",
    ITEM: "Paying for the water pipe",
    MOTION: "Adopt the resolution on the water pipe.",
    RESOLUTION_TITLE: "Resolution on the water pipe for upper Nà Lúa",
    PIPE_POINT: "Lay 400 m of water pipe to upper Nà Lúa.",
    MONEY_POINT: "Every member pays 500,000 đồng.",
    AMENDED_POINT: "Every member pays 500,000 đồng, or gives 2 days' work instead.",
    PAPER: "Cost estimate for the water pipe",
    "Dự toán đường ống nước khu Nà Lúa trên": "Cost estimate for the pipe to upper Nà Lúa",
    "Tài liệu hư cấu, chỉ để chạy thử.": "A fictional paper, only for the demo.",
    "Ống nhựa, 400 m: 8.000.000 đồng.": "Plastic pipe, 400 m: 8,000,000 đồng.",
    "Van, khớp nối và bể lắng: 3.000.000 đồng.": "Valves, joints and tank: 3,000,000 đồng.",
    "Đào và lấp rãnh: 40 ngày công.": "Digging and filling the trench: 40 days' work.",
    **{
        say("drafts.motion.whole", title=RESOLUTION_TITLE, version=version): (
            f"Adopt the resolution on the water pipe, {wording}."
        )
        for version, wording in ((1, "as circulated"), (2, "as amended"))
    },
    **{line.vi: line.en for line in LINES if line.is_noted or line is CONCLUSION},
}
