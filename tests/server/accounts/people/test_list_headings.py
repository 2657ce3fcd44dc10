"""A list's headings are judged by the values beneath them; an unclear standing is asked for."""

from datetime import date

import pytest

from server.accounts.people.lists.organisation import Organisation
from tests.support import member_lists


def read(rows: str) -> Organisation:
    text = rows.replace("|", "\n").format(a="Cà Văn Pánh", b="Vừ Thị Mỷ")
    return member_lists.read(text, today=date(2026, 11, 1))


def kinds(listed: Organisation) -> list[object]:
    """Returns the standings of the list's two people; None for one who is refused."""
    by_name = {row.source.name: None for row in listed.findings if row.severity == "error"} | {
        person.name: person.details["kind"] for person in listed.people
    }
    assert by_name.keys() == {"Cà Văn Pánh", "Vừ Thị Mỷ"}
    return [by_name["Cà Văn Pánh"], by_name["Vừ Thị Mỷ"]]


@pytest.mark.parametrize(
    "header",
    [
        "TT;Họ tên;Vào Đảng;;Tuổi;|;;Ngày kết nạp;Ngày chính thức;Dưới 40;Từ 40",
        "TT;Họ tên;Vào Đảng;;Xếp loại;|;;Kết nạp (1);Chính thức (2);2024;2025",
        "TT;Họ tên;Ngày;Ngày;Tuổi;Tuổi|TT;Họ tên;Kết nạp;Chính thức;18-40;41-60",
        "TT;Họ tên;Lý lịch;;;|;;Ngày;;Tuổi;|;;Kết nạp;Chính thức;Dưới 40;Từ 40",
    ],
)
def test_lower_header_rows_give_both_dates(header: str) -> None:
    listed = read(header + "|1;{a};19/05/2001;19/05/2002;;x|2;{b};26/03/2026;;x;")
    assert kinds(listed) == ["official", "probationary"]
    assert [(p.details["admitted_on"], p.details.get("official_on")) for p in listed.people] == [
        (date(2001, 5, 19), date(2002, 5, 19)),
        (date(2026, 3, 26), None),
    ]


@pytest.mark.parametrize(
    "rows",
    [
        "Đảng viên;Họ và tên;SĐT|Chính thức;{a};|Dự bị;{b};",
        "Đảng viên;Họ;Tên|CT;Cà Văn;Pánh|DB;Vừ Thị;Mỷ",
        "Đảng viên;Họ;Tên;Loại|x;Cà Văn;Pánh;CT|x;Vừ Thị;Mỷ;DB",
        "Đảng viên;Họ và tên;Loại|Hưu trí;{a};CT|Đương chức;{b};DB",
        "Đảng viên;Loại|{a};CT|{b};DB",
        "Họ tên;Loại;Đảng tịch|{a};Tốt;Chính thức|{b};Khá;Dự bị",
        "Họ tên;Nơi chính thức;Ngày chính thức|{a};Sơn La;19/05/2002|{b};;",
        "TT;Họ tên|A.;Đảng viên chính thức (01 đ/c)|1;{a}|B.;DỰ BỊ: 1 đồng chí|2;{b}",
        "TT;Họ;Tên|I;Chính thức|1;Cà Văn;Pánh|II;Dự bị|2;Vừ Thị;Mỷ",
    ],
)
def test_values_decide_what_a_heading_means(rows: str) -> None:
    assert kinds(read(rows)) == ["official", "probationary"]


@pytest.mark.parametrize("between", ["Chưa chuyển chính thức", "Dự bị chờ xét chính thức"])
def test_other_mention_of_a_standing_ends_the_section_and_asks(between: str) -> None:
    listed = read("TT;Họ tên|I;Đảng viên chính thức|1;{a}|II;" + between + "|2;{b}")
    assert (kinds(listed), listed.asks_kind) == (["official", None], True)


@pytest.mark.parametrize(
    "rows",
    [
        "Họ tên;Chính thức;Dự bị|{a};x;|{b};x;x",
        "Họ tên;Ngày chính thức;Ghi chú|{a};19/05/2002;|{b};02/09/2026;Dự bị",
        "TT;Họ tên;Ngày chính thức|1;{a};19/05/2002|II;Đảng viên dự bị|2;{b};02/09/2026",
    ],
)
def test_contradictory_standing_is_refused(rows: str) -> None:
    listed = read(rows)
    assert kinds(listed) == ["official", None]
    assert "có chỗ dự bị" in member_lists.findings(listed)[0]


@pytest.mark.parametrize("subtitles", ["Chính thức;Dự bị", "CT;DB", "C.thức;D.bị"])
@pytest.mark.parametrize(
    "heading",
    ["Đảng viên", "Loại đảng viên", "Chính thức/Dự bị", "Đảng tịch", "Chính thức hay dự bị"],
)
def test_two_marked_columns_under_one_heading_give_the_standing(
    heading: str, subtitles: str
) -> None:
    listed = read(f"TT;Họ tên;{heading};|;;{subtitles}" + "|1;{a};x;|2;{b};;x")
    assert kinds(listed) == ["official", "probationary"]


def test_person_with_neither_of_two_marks_is_asked_for() -> None:
    rows = "TT;Họ tên;Đảng viên;|;;CT;DB|1;{a};x;|2;{b};;x|3;Lò Văn An;;"
    listed = read(rows)
    assert (listed.asks_kind, len(listed.people)) == (True, 2)


@pytest.mark.parametrize(
    "remark",
    [
        "Ghi chú:;Số liệu đến cuối năm;",
        "GHI CHÚ;;|1;Số liệu đến cuối năm;|2;Không kể người đã chuyển đi;",
        "(*) Lưu ý: số tạm tính;theo sổ đảng viên;|- Cột ba;ghi theo quyết định;",
        ";Số liệu đến cuối năm;Ghi chú:",
        "*;Đã trừ người chuyển đi;",
    ],
)
def test_remark_below_the_table_is_neither_a_person_nor_a_cell(remark: str) -> None:
    listed = read("Chi bộ;Họ tên;Loại|Nà Lầu;{a};CT|Nà Lầu;{b};DB|;;|" + remark)
    assert kinds(listed) == ["official", "probationary"]
    assert len(listed.places) == 1


def test_person_below_a_remark_is_still_read() -> None:
    listed = read("TT;Họ tên;Loại|1;{a};CT|Ghi chú:;mới chuyển đến;|2;{b};DB")
    assert kinds(listed) == ["official", "probationary"]
