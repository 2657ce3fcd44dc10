"""How a title that somebody typed stands within a sentence."""

import re

from server.base.texts import wording_before

# Capitals alone do not tell a name from a common word ("Tết trồng cây", "Lan báo cáo"). So only
# these usual openings are lowered: a needless capital is harmless, a lowered name is not.
_OPENINGS = """
    bàn bạc, bàn giao, bàn về, bàn việc, báo cáo, bầu, biểu dương, biểu quyết, bình xét, bổ sung,
    buổi, chi bộ, chi ủy, chỉnh trang, chuẩn bị, chuyên đề, chuyển, chương trình, công nhận,
    công tác, cuộc, đại hội, đảng phí, đánh giá, đề nghị, đề xuất, điều chỉnh, đóng góp, giám sát,
    giao nhiệm vụ, giao việc, giới thiệu, góp ý, học tập, họp, hỗ trợ, hội nghị, hội ý, kế hoạch,
    kết nạp, khen thưởng, kiểm điểm, kiểm tra, kỳ họp, kỷ luật, kỷ niệm, làm, lấy, lễ, miễn, mua,
    nâng cao, nâng cấp, nghị quyết, nhiệm vụ, phát động, phát triển, phân công,
    phương án, phương hướng, quán triệt, quyên góp, quyết định, sinh hoạt, sơ kết, sửa, tăng cường,
    thành lập, thảo luận, thi hành, thông báo, thông qua, thu chi, thực hiện, tổ chức, tổng kết,
    triển khai, trồng, tu sửa, tuyên truyền, ủng hộ, vận động, về, việc, xây, xem xét, xếp loại,
    xét, xóa, xử lý
"""
_OPENING = re.compile(
    "(?:{})(?: |$)".format("|".join(word.strip().capitalize() for word in _OPENINGS.split(",")))
)


def within_sentence(title: str) -> str:
    """Lowercases a title's first letter for use in a sentence, unless it may be a name."""
    if wording_before(2) or _OPENING.match(title):
        return title[:1].lower() + title[1:]
    return title
