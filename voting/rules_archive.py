"""Rule entries for retention periods of session records. No document that we have seen gives
one."""

from datetime import date

from voting.ruleset import Confidence, Rule, dated


def _cautious(key: str, value: int | bool, note_vi: str) -> Rule:
    source, since = "chưa thấy quy định; mặc định thận trọng", date(2022, 12, 27)
    return dated(f"archive.{key}", value, source, Confidence.DEFAULT, since, note_vi, True)


def _kept(kind: str, years: int, what_vi: str) -> tuple[Rule, Rule]:
    return (
        _cautious(f"{kind}_permanent", True, f"Có lưu vĩnh viễn {what_vi} không?"),
        _cautious(f"{kind}_years", years, f"Thời hạn lưu {what_vi}, nếu không lưu vĩnh viễn."),
    )


ARCHIVE: tuple[Rule, ...] = (
    *_kept("record", 70, "nhật ký, biên bản, báo cáo, nghị quyết và quyết định"),
    *_kept("documents", 20, "kết luận, thông báo và các văn bản khác của buổi họp"),
    *_kept("papers", 10, "tài liệu họp"),
    _cautious(
        "papers_handed_over",
        True,
        "Tài liệu họp có gửi lên cấp trên sau báo cáo không? Tài liệu về nhân sự, kỷ luật, bầu cử "
        "luôn chỉ lưu ở chi bộ.",
    ),
    _cautious(
        "ballots_months",
        12,
        "Phiếu kín bỏ trên máy được giữ bấy nhiêu tháng để kiểm lại, rồi tự hủy. Kết quả vẫn lưu.",
    ),
    _cautious("check_days", 30, "Cứ bấy nhiêu ngày máy chủ đọc lại mọi hồ sơ để tìm tệp hỏng."),
)
