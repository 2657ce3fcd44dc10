"""Rule entries for retention periods of session records.

24-HD/VPTW and 06-HD/VPTW were read only in a third party's scan, so their entries are unconfirmed.
They have keys of their own, because renewing the defaults would end the rulings on those.
"""

from datetime import date

from voting.ruleset import Confidence, Rule, dated

_06HD_VPTW = date(2026, 5, 29)
_24HD_VPTW = date(2026, 10, 3)


def _cautious_default(key: str, value: int | bool, note_vi: str) -> Rule:
    source = "chưa thấy quy định; mặc định thận trọng"
    since = date(2022, 12, 27)
    return dated(f"archive.{key}", value, source, Confidence.DEFAULT, since, note_vi, True)


def _retention_rules(kind: str, years: int, what_vi: str) -> tuple[Rule, Rule]:
    return (
        _cautious_default(f"{kind}_permanent", True, f"Có lưu vĩnh viễn {what_vi} không?"),
        _cautious_default(
            f"{kind}_years", years, f"Thời hạn lưu {what_vi}, nếu không lưu vĩnh viễn."
        ),
    )


ARCHIVE: tuple[Rule, ...] = (
    *_retention_rules("record", 70, "nhật ký, biên bản, báo cáo, nghị quyết và quyết định"),
    *_retention_rules("documents", 20, "kết luận, thông báo và các văn bản khác của buổi họp"),
    *_retention_rules("papers", 10, "tài liệu họp"),
    _cautious_default(
        "papers_handed_over",
        True,
        "Tài liệu họp có gửi lên cấp trên sau báo cáo không? Tài liệu về nhân sự, kỷ luật, bầu cử "
        "luôn chỉ lưu ở chi bộ.",
    ),
    _cautious_default(
        "ballots_months",
        12,
        "Phiếu kín bỏ trên máy được giữ ít nhất bấy nhiêu tháng để kiểm lại. Sau đó phiếu xếp loại "
        "tự hủy; phiếu khác chỉ hủy khi có người đề nghị và người thứ hai duyệt.",
    ),
    _cautious_default(
        "check_days", 30, "Cứ bấy nhiêu ngày máy chủ đọc lại mọi hồ sơ để tìm tệp hỏng."
    ),
    dated(
        "archive.election_ballots_years",
        10,
        "24-HD/VPTW phụ lục 2, mục 30, 184; chưa thấy bản gốc",
        Confidence.INFERENCE,
        _24HD_VPTW,
        "Thời hạn lưu phiếu bầu cử. Cấp ủy xác nhận rồi thì không hủy sớm hơn được.",
        adjustable=True,
    ),
    dated(
        "archive.discipline_ballots_years",
        5,
        "24-HD/VPTW phụ lục 2, mục 236; chưa thấy bản gốc",
        Confidence.INFERENCE,
        _24HD_VPTW,
        "Thời hạn lưu phiếu kỷ luật, phiếu tín nhiệm và phiếu biểu quyết kín khác. Cấp ủy xác nhận "
        "rồi thì không hủy sớm hơn được.",
        adjustable=True,
    ),
    dated(
        "archive.dossiers_permanent",
        True,
        "24-HD/VPTW phụ lục 2, mục 185, 186; chưa thấy bản gốc",
        Confidence.INFERENCE,
        _24HD_VPTW,
        "Trung ương có hướng dẫn lưu vĩnh viễn hồ sơ hội nghị và văn bản do chi bộ ban hành không?",
    ),
    dated(
        "archive.recording_in_dossier",
        True,
        "06-HD/VPTW mục VI.2; chưa thấy bản gốc",
        Confidence.INFERENCE,
        _06HD_VPTW,
        "Bản ghi âm, ghi hình có thuộc hồ sơ điện tử của buổi họp không?",
    ),
)
