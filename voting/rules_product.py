"""Rule entries for the product's own choices, where no document says anything."""

from datetime import date

from voting.rules_archive import ARCHIVE
from voting.ruleset import Confidence, Rule, dated

_SOURCE = "thiết kế của hệ thống"
_SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds


def _choice(key: str, value: int | bool, note_vi: str, adjustable: bool = True) -> Rule:
    return dated(key, value, _SOURCE, Confidence.DEFAULT, _SINCE, note_vi, adjustable)


# These values were hard-coded before they became rules, so they also apply to older logs.
ONCE_FIXED: tuple[Rule, ...] = (
    _choice(
        "waiting.opens_minutes",
        120,
        "Thời gian mở phòng chờ trước giờ triệu tập, đủ để thử máy.",
    ),
    _choice(
        "floor.seconds",
        300,
        "Thời gian mỗi lượt phát biểu; màn hình chỉ nhắc giờ, không ngắt lời ai.",
    ),
    _choice(
        "absence.short_losses_minutes",
        10,
        "Các lần mất kết nối ngắn của một đảng viên cộng lại đến mức này thì biên bản nêu ra.",
        adjustable=False,
    ),
    _choice(
        "closing.words_minutes",
        15,
        "Sau khi thông qua biên bản, việc làm cách việc trước quá thời gian này không được tính "
        "vào thời gian họp.",
        adjustable=False,
    ),
)

# These govern administration and storage, not what a session may do. A log may lack them.
OUTSIDE_SESSIONS: tuple[Rule, ...] = (
    *ARCHIVE,
    _choice(
        "record.answer_days",
        2,
        "Thời hạn trả lời đề nghị sửa hồ sơ của đảng viên. Chưa thấy quy định của Đảng; mặc định "
        "thận trọng là hạn ngắn.",
    ),
    _choice(
        "hearing.recent_seconds",
        180,
        "Trước khi biểu quyết, máy xét ai không nhận được tiếng trong bấy nhiêu giây vừa qua.",
        adjustable=False,
    ),
    _choice(
        "hearing.missed_seconds",
        10,
        "Đảng viên không nhận được lời nói của người khác cộng lại đến mức này thì máy báo chủ "
        "trì trước khi biểu quyết.",
        adjustable=False,
    ),
    _choice(
        "recording.handed_over_whole",
        False,
        "Máy chủ của cấp trên có nhận về toàn bộ hình của bản ghi không? Nếu không thì chỉ nhận "
        "tiếng, màn hình trình chiếu, hình của người chủ trì, người phát biểu trong lúc đó, và "
        "hình của mọi người lúc điểm danh, biểu quyết.",
    ),
    _choice(
        "recording.listeners_small",
        False,
        "Có chỉ ghi hình nhỏ của người nghe để đỡ tốn chỗ lưu không? Người chủ trì, người đang "
        "nói, phòng họp, màn hình trình chiếu và mọi người lúc biểu quyết vẫn được ghi cỡ lớn.",
    ),
    _choice(
        "recording.kept_months",
        60,
        "Thời hạn lưu bản ghi. Hết thời hạn, một người đề nghị và người thứ hai duyệt thì mới hủy.",
    ),
    _choice(
        "recording.kept_for_term",
        True,
        "Cấp trên đã chấp nhận báo cáo thì có còn phải giữ bản ghi đến hết thời hạn lưu không?",
    ),
    _choice(
        "numbers.by_term",
        True,
        "Số của từng loại văn bản có ghi liên tục trong nhiệm kỳ cấp ủy không? Nếu không thì mỗi "
        "năm ghi lại từ đầu.",
    ),
    _choice("numbers.term_year", 2025, "Năm bắt đầu nhiệm kỳ cấp ủy, để ghi số văn bản."),
    _choice("numbers.term_month", 1, "Tháng bắt đầu nhiệm kỳ cấp ủy, để ghi số văn bản."),
    _choice("numbers.term_months", 60, "Độ dài nhiệm kỳ cấp ủy; sau đó số văn bản ghi lại từ đầu."),
    _choice(
        "signature.server_key",
        True,
        "Có được ký văn bản bằng khóa cá nhân giữ trên máy chủ không? Nếu không thì chỉ ký bằng "
        "chứng thư do tổ chức chứng thực cấp.",
    ),
    _choice(
        "factor.passkey_alone",
        False,
        "Có được đăng nhập chỉ bằng cách mở khóa máy đã ghi (vân tay, khuôn mặt, mã khóa máy), "
        "không cần mật khẩu không? Chưa thấy quy định; mặc định thận trọng là không, vì người nhà "
        "mở được máy thì cũng vào được.",
    ),
    _choice(
        "signature.remind_hours", 12, "Văn bản chưa ký thì cứ bấy nhiêu giờ lại nhắc người ký."
    ),
    _choice(
        "reading.grant_days",
        30,
        "Cán bộ cấp trên không theo dõi chi bộ được cho xem hồ sơ nhiều nhất bấy nhiêu ngày.",
    ),
    _choice(
        "guest.officer_allowed",
        True,
        "Cán bộ cấp trên theo dõi chi bộ có được xin dự họp trực tuyến không? Nếu được thì vẫn do "
        "chủ trì mời vào, và cả chi bộ thấy tên.",
    ),
    _choice(
        "desk.attendance_percent",
        85,
        "Tỷ lệ có mặt dưới mức này thì lưu ý cán bộ cấp trên.",
    ),
    _choice(
        "desk.fall_percent",
        15,
        "Tỷ lệ có mặt giảm quá mức này so với nửa năm trước đó thì lưu ý cán bộ cấp trên.",
    ),
    _choice(
        "desk.speakers_percent",
        20,
        "Tỷ lệ người dự có phát biểu dưới mức này thì lưu ý cán bộ cấp trên.",
    ),
    _choice(
        "desk.left_percent",
        20,
        "Tỷ lệ người dự rời họp trước khi kết thúc trên mức này thì lưu ý cán bộ cấp trên.",
    ),
    _choice(
        "desk.length_percent",
        33,
        "Buổi họp ngắn hơn tỷ lệ này của thời gian ít nhất thì cán bộ cấp trên cần hỏi lại.",
    ),
    _choice(
        "register.recent_days",
        7,
        "Danh sách đảng viên thay đổi trong khoảng này trước buổi họp thì lưu ý cán bộ cấp trên.",
    ),
    _choice(
        "reading.many_dossiers",
        20,
        "Một người xem từ bấy nhiêu hồ sơ trở lên trong thời gian ngắn thì báo người quản trị.",
    ),
    _choice(
        "reading.many_minutes",
        60,
        "Thời gian ngắn để tính số hồ sơ một người đã xem.",
    ),
    _choice(
        "reading.night_from",
        23,
        "Xem hồ sơ ban đêm thì báo người quản trị: ban đêm tính từ giờ này.",
    ),
    _choice(
        "reading.night_to",
        5,
        "Xem hồ sơ ban đêm thì báo người quản trị: ban đêm tính đến giờ này.",
    ),
)

# These came with law 5. An older log lacks them, and that is no fault.
FROM_LAW_5: tuple[Rule, ...] = (
    _choice(
        "vote.fair_seconds",
        20,
        "Chỉ ghi là không biểu quyết khi đảng viên có kết nối liên tục trong thời gian này, tính "
        "đến lúc kết thúc biểu quyết.",
        adjustable=False,
    ),
    _choice(
        "vote.drop_noticed_seconds",
        20,
        "Máy chủ nhận biết mất kết nối trong thời gian này sau khi kết thúc biểu quyết thì coi "
        "như có thể đã mất từ trước.",
        adjustable=False,
    ),
    _choice(
        "opening.roll_call_minutes",
        10,
        "Khi chưa ghi nhận đủ số lượng có mặt, việc chờ điểm danh hoặc việc điểm danh kéo dài quá "
        "mức này thì không được tính vào thời lượng.",
        adjustable=False,
    ),
    _choice(
        "closing.idle_minutes",
        30,
        "Biên bản đã thông qua mà không ai thao tác trong thời gian này thì hệ thống tự bế mạc và "
        "gửi báo cáo.",
    ),
    _choice(
        "recording.near_seconds",
        60,
        "Tiếng ghi được trong thời gian này trước hoặc sau khi điểm danh, biểu quyết thì được tính "
        "là tiếng của việc đó.",
    ),
    _choice(
        "recording.pause_seconds",
        30,
        "Khi thảo luận, khoảng không có tiếng đến mức này chỉ là quãng nghỉ giữa hai người nói.",
    ),
    _choice(
        "recording.silent_percent",
        50,
        "Thời gian thảo luận không có tiếng trên tỷ lệ này thì cán bộ cấp trên cần hỏi lại.",
    ),
)

_WORDS = (
    "Máy chủ có chép lời phát biểu thành chữ, để làm phụ đề, tìm kiếm và giúp thư ký không? "
    "Bản máy chép không phải là bằng chứng."
)
# For older logs: members summoned before this rule existed were not told of transcription.
NO_WORDS = _choice("words.recognised", False, _WORDS)

PRODUCT: tuple[Rule, ...] = (
    *ONCE_FIXED,
    *FROM_LAW_5,
    *OUTSIDE_SESSIONS,
    _choice("words.recognised", True, _WORDS),
    _choice(
        "opening.early_minutes",
        15,
        "Thời gian được khai mạc sớm hơn giờ triệu tập, để người đến đúng giờ không lỡ việc.",
    ),
    _choice(
        "factor.fresh_minutes",
        60,
        "Sau khi nhập mã đăng nhập, điểm danh được trong thời gian này mà không phải nhập lại.",
    ),
    _choice(
        "factor.step_up_minutes",
        10,
        "Sau khi nhập lại mã đăng nhập, được mở bản ghi, duyệt việc của người khác, nhận khóa mới "
        "và ghi quyết định trong thời gian này.",
    ),
    _choice(
        "recording.watching_minutes",
        240,
        "Bản ghi đã mở thì xem tiếp được trong thời gian này, tính từ lần nhập mã đó.",
    ),
    _choice(
        "chair.takeover_seconds",
        60,
        "Chủ trì mất kết nối quá thời gian này thì phó bí thư được thay.",
    ),
    _choice(
        "chair.answer_seconds",
        120,
        "Chủ trì được hỏi mà quá thời gian này không trả lời thì coi như đã rời máy.",
    ),
    _choice(
        "chair.answer_recess_seconds",
        1800,
        "Trong lúc nghỉ giải lao: thời gian chờ chủ trì trả lời.",
    ),
    _choice(
        "leaderless.secretary_minutes",
        15,
        "Không còn ai được quyền chủ trì trong phòng họp quá thời gian này thì thư ký được kết "
        "thúc buổi họp, không ra nghị quyết.",
    ),
    _choice(
        "leaderless.secretary_recess_minutes",
        120,
        "Trong lúc nghỉ giải lao: thời gian thư ký chờ người được quyền chủ trì.",
    ),
    _choice(
        "leaderless.end_minutes",
        120,
        "Không còn ai được quyền chủ trì trong phòng họp quá thời gian này thì hệ thống tự kết "
        "thúc buổi họp, không ra nghị quyết.",
    ),
    _choice(
        "leaderless.end_waiting_minutes",
        720,
        "Chưa khai mạc: thời gian hệ thống chờ người được quyền chủ trì, tính từ giờ triệu tập; "
        "chi ủy hủy buổi họp sớm hơn được.",
    ),
    _choice(
        "leaderless.end_recess_minutes",
        720,
        "Trong lúc nghỉ giải lao: thời gian hệ thống chờ người được quyền chủ trì.",
    ),
    _choice(
        "recording.confirm_seconds",
        5,
        "Chỉ khai mạc và bắt đầu biểu quyết được khi máy ghi đã xác nhận trong thời gian này.",
        adjustable=False,
    ),
)
