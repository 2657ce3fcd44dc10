"""Importing member lists in real-world layouts, file formats and encodings."""

import csv
import io
import time
import unicodedata
import zipfile
from typing import Any

import pytest

from server.accounts.people.lists.legacy_fonts import from_tcvn3, from_vni
from server.accounts.people.lists.organisation import Organisation, read_organisation
from server.store.accounts.people import grant_role
from tests.support.desk import Desk
from tests.support.member_lists import TODAY, findings, load, read

PEOPLE = [
    ("Lường Văn Hòa", "0900000401", "official"),
    ("Cà Thị Thúy", "0900000402", "official"),
    ("Quàng Văn Đức", "0900000403", "official"),
    ("Đinh Thị Ngọc Ánh", "0900000404", "official"),
    ("Nguyễn Hữu Phước", "0900000405", "official"),
    ("Vừ A Sùng", "0900000406", "probationary"),
    ("Tòng Thị Huệ", "0900000407", "probationary"),
]
TCVN3 = ["L\u00adêng V¨n Hßa", "Cµ ThÞ Thóy", "Quµng V¨n §øc", "§inh ThÞ Ngäc ¸nh"]
TCVN3 += ["NguyÔn H÷u Ph\u00adíc", "Võ A Sïng", "Tßng ThÞ HuÖ"]
VNI = ["Löôøng Vaên Hoøa", "Caø Thò Thuùy", "Quaøng Vaên Ñöùc", "Ñinh Thò Ngoïc AÙnh"]
VNI += ["Nguyeãn Höõu Phöôùc", "Vöø A Suøng", "Toøng Thò Hueä"]
WORDS = {"official": "chính thức", "probationary": "dự bị"}
FORM = ["họ tên", "điện thoại", "loại"]
USUAL = ["STT", "Họ và tên", "Năm sinh", "Ngày vào Đảng", "Ngày chính thức", "Số điện thoại"]


def form(names: list[str] | None = None) -> list[list[str]]:
    names = names or [name for name, _, _ in PEOPLE]
    lines = [
        [name, phone, WORDS[kind]] for name, (_, phone, kind) in zip(names, PEOPLE, strict=True)
    ]
    return [FORM, *lines]


def usual() -> list[list[str]]:
    days = {"official": ("03/02/1994", "03/02/1995"), "probationary": ("26/03/2026", "")}
    lines = [
        [str(n), name, "1971", *days[kind], phone]
        for n, (name, phone, kind) in enumerate(PEOPLE, 1)
    ]
    return [USUAL, *lines]


def written(rows: list[list[str]], separator: str = ";") -> str:
    out = io.StringIO()
    csv.writer(out, delimiter=separator).writerows(rows)
    return out.getvalue()


def html(rows: list[list[str]]) -> str:
    cells = "".join("<tr>" + "".join(f"<td>{v}</td>" for v in row) + "</tr>" for row in rows)
    return f"<html><body><table>{cells}</table></body></html>"


def excel_2003(rows: list[list[str]]) -> str:
    """Builds an XML spreadsheet that leaves out its first column."""
    lines = [
        "".join(
            f'<ss:Cell ss:Index="{n}"><ss:Data>{value}</ss:Data></ss:Cell>'
            for n, value in enumerate(row, 2)
        )
        for row in rows
    ]
    table = "".join(f"<ss:Row>{line}</ss:Row>" for line in lines)
    return f'<?xml version="1.0"?><ss:Workbook><ss:Table>{table}</ss:Table></ss:Workbook>'


def workbook(rows: list[list[str]], name: str = "Danh sách") -> bytes:
    """Builds a minimal XLSX file; all-digit values become numbers, as when typed."""

    def cell(value: str) -> str:
        if value.isdigit():
            return f"<c><v>{int(value)}</v></c>"
        return f'<c t="inlineStr"><is><t>{value}</t></is></c>'

    body = "".join("<row>" + "".join(map(cell, row)) + "</row>" for row in rows)
    return zipped(f"<sheetData>{body}</sheetData>", name)


def zipped(sheet: str, name: str = "Danh sách") -> bytes:
    main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"'
    office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    package = "http://schemas.openxmlformats.org/package/2006"
    link = f'<Relationships xmlns="{package}/relationships"><Relationship Id="r1" '
    kind = f'Type="{office}'
    parts = {
        "[Content_Types].xml": f'<Types xmlns="{package}/content-types"/>',
        "_rels/.rels": f'{link}{kind}/officeDocument" Target="xl/workbook.xml"/></Relationships>',
        "xl/workbook.xml": f'<workbook {main} xmlns:r="{office}"><sheets>'
        f'<sheet name="{name}" sheetId="1" r:id="r1"/></sheets></workbook>',
        "xl/_rels/workbook.xml.rels": f'{link}{kind}/worksheet" '
        'Target="worksheets/sheet1.xml"/></Relationships>',
        "xl/worksheets/sheet1.xml": f"<worksheet {main}>{sheet}</worksheet>",
    }
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as file:
        for path, text in parts.items():
            file.writestr(path, text)
    return out.getvalue()


def people(reading: Organisation) -> list[tuple[str, str, object]]:
    assert findings(reading) == []
    current = [person for person in reading.people if not person.has_left]
    return [(person.name, person.phone, person.details["kind"]) for person in current]


def guesses(reading: Organisation) -> list[str]:
    return [note for note in reading.notes if "xem kỹ" in note]


TITLED = [
    ["CHI BỘ BẢN NÀ THỬ"],
    [""],
    ["DANH SÁCH ĐẢNG VIÊN NĂM 2026"],
    *usual(),
    ["", "Tổng cộng: 07 đồng chí (05 chính thức, 02 dự bị)"],
    ["", "", "", "", "T/M CHI ỦY"],
]
TWO_ROWS = [
    ["STT", "Họ và tên", "Năm sinh", "", "Ngày vào Đảng", "", "Số điện thoại"],
    ["", "", "Nam", "Nữ", "Dự bị", "Chính thức", ""],
    *([n, name, "1971", "", *rest] for n, name, _, *rest in usual()[1:]),
]
SECTIONS = [["TT", "Họ tên", "SĐT"], ["I", "Đảng viên chính thức"]]
SECTIONS += [[str(n), name, phone] for n, (name, phone, _) in enumerate(PEOPLE[:5], 1)]
SECTIONS += [["II", "Đảng viên dự bị"]]
SECTIONS += [[str(n), name, phone] for n, (name, phone, _) in enumerate(PEOPLE[5:], 1)]
MERGED_NAME = [["TT", "Họ và tên", "", "Điện thoại", "Loại"]]
MERGED_NAME += [["1", *name.rsplit(" ", 1), p, WORDS[k]] for name, p, k in PEOPLE]
TWO_COLUMNS = [["TT", "Họ và tên đệm", "Tên", "Điện thoại", "Loại"], *MERGED_NAME[1:]]
TCVN3_WHOLE = written([["hä tªn", "®iÖn tho¹i", "lo¹i"], *form(TCVN3)[1:]])
TCVN3_WHOLE = TCVN3_WHOLE.replace("chính thức", "chÝnh thøc").replace("dự bị", "dù bÞ")
MISREAD = written(form()).encode().decode("latin-1")  # as a program shows UTF-8 that it knows not


@pytest.mark.parametrize(
    "source",
    [
        written(form()),
        written(form(), ","),
        written(form(), "|"),
        written(form(), "\t"),  # as cells are pasted
        "sep=,\r\n" + written(form(), ","),
        written(form()).encode("utf-8-sig"),
        written(form(), "\t").encode("utf-16"),
        written(form(), "\t").encode("utf-16-le"),
        html(form()).encode(),
        html(form()).replace("</td>", "").replace("<tr>", '<tr><td colspan="2">'),
        html(form()).replace("<body>", '<meta charset="windows-1252">'),
        html(form()[:4]) + html([FORM, *form()[4:]]),
        excel_2003(form()),
        workbook(form()),
        workbook(usual()),
        written(usual()),
        written(TITLED),
        written(TWO_ROWS),
        written(SECTIONS),
        written(MERGED_NAME),
        unicodedata.normalize("NFD", written(MERGED_NAME)),
        written(TWO_COLUMNS),
    ],
)
def test_common_list_formats_parse_to_same_members(source: str | bytes) -> None:
    reading = read(source)
    assert people(reading) == PEOPLE
    assert guesses(reading) == []


def windows_1258(text: str) -> bytes:
    """Encodes text as Windows-1258, with tone marks as separate characters."""
    out = b""
    for char in text:
        try:
            out += char.encode("cp1258")
        except UnicodeEncodeError:
            base, tone = (
                unicodedata.normalize("NFD", char)[:-1],
                unicodedata.normalize("NFD", char)[-1],
            )
            if tone in "\u0306\u0302":  # ặ, ậ: the dot below comes first in Unicode's order
                base, tone = base[0] + tone, base[1:]
            out += (unicodedata.normalize("NFC", base) + tone).encode("cp1258")
    return out


@pytest.mark.parametrize(
    ("source", "shown"),
    [
        (windows_1258(written(form())), "bảng mã cũ"),
        (MISREAD, "bảng mã cũ"),
        (workbook([line.split(";") for line in MISREAD.split("\r\n")]), "bảng mã cũ"),
        (written(form(TCVN3)), "“Cµ ThÞ Thóy” → “Cà Thị Thúy”"),
        (written(form(TCVN3)).encode(), "TCVN3"),
        (TCVN3_WHOLE.encode("latin-1"), "TCVN3"),
        (written(form(VNI)), "“Caø Thò Thuùy” → “Cà Thị Thúy”"),
        (workbook(form(VNI)), "VNI"),
    ],
)
def test_legacy_encoding_is_converted_with_warning(source: str | bytes, shown: str) -> None:
    reading = read(source)
    assert people(reading) == PEOPLE
    (guess,) = guesses(reading)
    assert shown in guess


def test_tcvn3_gets_capitals_only_in_names_of_people() -> None:
    rows = [[*FORM, "chi bộ"], ["cµ thÞ thóy", "0900000402", "ct", "Chi bé b¶n Nµ Lóa"]]
    reading = read_organisation(written(rows).encode(), TODAY, None)
    assert "Chi bộ bản Nà Lúa" in repr(reading.places)
    assert people(reading) == [PEOPLE[1]]


def test_vni_and_tcvn3_conversion_covers_all_vietnamese_letters() -> None:
    vowels = "aàảãáạăằẳẵắặâầẩẫấậeèẻẽéẹêềểễếệiìỉĩíịoòỏõóọôồổỗốộơờởỡớợuùủũúụưừửữứựyỳỷỹýỵđ"
    vni = (
        "a aø aû aõ aù aï aê aè aú aü aé aë aâ aà aå aã aá aä e eø eû eõ eù eï eâ eà eå eã eá eä "
        "i ì æ ó í ò o oø oû oõ où oï oâ oà oå oã oá oä ô ôø ôû ôõ ôù ôï u uø uû uõ uù uï "
        "ö öø öû öõ öù öï y yø yû yõ yù î ñ"
    )
    tcvn3 = (
        "a µ ¶ · ¸ ¹ ¨ » ¼ ½ ¾ Æ © Ç È É Ê Ë e Ì Î Ï Ð Ñ ª Ò Ó Ô Õ Ö i × Ø Ü Ý Þ o ß á â ã ä "
        "« å æ ç è é ¬ ê ë ì í î u ï ñ ò ó ô \u00ad õ ö ÷ ø ù y ú û ü ý þ ®"
    )
    assert "".join(map(from_vni, vni.split())) == vowels
    assert "".join(map(from_vni, vni.upper().split())) == vowels.upper()
    assert "".join(map(from_tcvn3, tcvn3.split(" "))) == vowels


@pytest.mark.parametrize(
    "name",
    ["Y Brô̆ Êban", "H' Kơ̆ng Niê", "Krông Mlô", "Lò Thanh Hà", "Vì Văn Pâng", "Hồ Ý", "Siu Hê"],
)
def test_unicode_names_are_not_mistaken_for_legacy_encoding(name: str) -> None:
    reading = read(written([FORM, [name, "0900000401", "ct"]]))
    assert people(reading) == [(name, "0900000401", "official")]
    assert guesses(reading) == []


def test_short_utf8_list_in_legacy_font_is_not_taken_for_a_code_page() -> None:
    reading = read("Hä Vµ T£N;S§T;LO¹I\r\nMïa Thanh HuÖ;0912000000;ct")
    assert people(reading) == [("Mùa Thanh Huệ", "0912000000", "official")]


@pytest.mark.parametrize("page", ["cp1252", "cp1258"])
def test_one_misread_name_is_never_silently_wrong(page: str) -> None:
    for vowel in "àảãáạăằẳẵắặâầẩẫấậèẻẽéẹêềểễếệìỉĩíịòỏõóọôồổỗốộơờởỡớợùủũúụưừửữứựỳỷỹýỵ":
        for name in (f"Mai Th{vowel}n", f"Th{vowel} An", f"MAI TH{vowel.upper()}N"):
            misread = "".join(bytes([n]).decode(page, "ignore") or chr(n) for n in name.encode())
            reading = read(written([FORM, [misread, "0900000401", "ct"]]))
            is_shown = findings(reading) or any("phông chữ cũ" in note for note in reading.notes)
            assert is_shown or reading.people[0].name.lower() == name.lower(), name


def test_only_legacy_encoded_names_are_converted_in_mixed_list() -> None:
    names = ["Cµ ThÞ Thóy", "Lò Minh Hùng", "Vàng Hữu Thịnh", "Đỗ Minh Dũng", "Tòng Văn Thảo"]
    rows = [[name, f"090000040{n}", "ct"] for n, name in enumerate(names)]
    assert [row[0] for row in people(read(written([FORM, *rows])))] == ["Cà Thị Thúy", *names[1:]]


def test_import_infers_official_or_probationary_from_dates_and_skips_departed() -> None:
    titles = ["Số TT", "HỌ VÀ TÊN\nHọ và tên khai sinh", "Ngày vào Đảng, ngày chính thức"]
    titles += ["Ngày chuyển đi, đến đảng bộ cơ sở", "Ngày từ trần, lý do"]
    rows = [
        titles,
        ["1", "2", "3", "4", "5"],
        ["1", "LƯỜNG VĂN HÒA\nLường Văn Hòa", "03/02/1994\n03/02/1995", "", ""],
        ["2", "VỪ A SÙNG\nVừ A Sùng", "26/03/2026\n", "", ""],
        ["3", "HÀ THỊ MẾN\nHà Thị Mến", "03/02/1994\n03/02/1995", "01/02/2020, Đảng bộ B", ""],
        ["4", "CẦM VĂN ƠN\nCầm Văn Ơn", "03/02/1954\n03/02/1955", "", "2/9/2021"],
    ]
    reading = read(written(rows))
    assert people(reading) == [("Lường Văn Hòa", "", "official"), ("Vừ A Sùng", "", "probationary")]
    assert [row.name for row in reading.people if row.has_left] == ["Hà Thị Mến", "Cầm Văn Ơn"]


# A cell in the last row and column of all: a table of 17 thousand million.
FAR = '<row r="1"><c r="A1"><v>1</v></c></row><row r="1048576"><c r="XFD1048576"><v>1</v></c></row>'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "message"),
    [
        (written(form()).replace("ư", "?").replace("ọ", "?"), "Chữ có dấu đã mất"),
        (written(form()).encode().decode("cp1252", "replace"), "Chữ có dấu đã mất"),
        (written(form()).encode().decode("cp1258", "ignore"), "sai bảng mã"),
        (written(form()).encode("utf-8-sig") + b"\xff\x81", "sai bảng mã"),
        (html(form()).replace("<tr>", "<font>" * 400 + "<tr>"), "không phải"),
        (b"%PDF-1.7 x", "không phải bảng tính"),
        (b"PK\x03\x04" + b"x" * 100, "không phải bảng tính"),
        (zipped(f"<sheetData>{FAR}</sheetData>"), "quá lớn"),
    ],
)
def test_unreadable_file_fails_quickly_with_its_cause(source: str | bytes, message: str) -> None:
    began = time.monotonic()
    reading = read(source)
    assert findings(reading)
    assert all(message in error for error in findings(reading))
    assert time.monotonic() - began < 20


@pytest.mark.parametrize(
    ("cell", "phone", "message"),
    [
        ("9,00E+08", None, "định dạng “Text”"),
        ("0900000405 - 0900000415", "0900000405", "bỏ 0900000415"),
        ("0900000405/0900000415", "0900000405", "bỏ 0900000415"),
        ("09000004051", None, "chưa đúng"),
        ("không có", "", ""),
    ],
)
def test_import_takes_first_of_two_phones_and_gives_error_for_corrupted_phone(
    cell: str, phone: str | None, message: str
) -> None:
    reading = read(written([FORM, ["Lò Văn An", cell, "ct"]]))
    assert next((person.phone for person in reading.people), None) == phone
    assert message in " ".join(finding.text for finding in reading.findings)


def test_member_admitted_long_ago_without_full_membership_date_is_import_error() -> None:
    rows = [USUAL, ["1", "Lò Văn An", "1950", "03/02/1975", "", "0912000001"], *usual()[1:]]
    reading = read(written(rows))
    assert "Lò Văn An" not in [person.name for person in reading.people]
    assert "03/02/1975" in findings(reading)[0]


def test_import_without_membership_column_asks_if_official_or_probationary() -> None:
    rows = [FORM[:2], *([name, phone] for name, phone, _ in PEOPLE)]
    assert read(written(rows)).asks_kind
    assert {kind for _, _, kind in people(read(written(rows), kind="official"))} == {"official"}


async def roster(desk: Desk, own_cell: str) -> dict[str, Any]:
    shown = await desk("GET", "/api/cells/{cell_id}/members", cell_id=own_cell)
    return {member.name: member for member in shown.members}


async def test_reimport_with_variant_name_spelling_changes_nothing(desk: Desk, own_cell: str):
    assert (await load(desk, own_cell, workbook(usual()))).counts["members"] == 7
    other = ["Lường Văn Hoà", "Cà Thị Thuý", "Quàng Văn Ðức", *(n for n, _, _ in PEOPLE[3:])]
    again = await load(desk, own_cell, written(form(other)))
    assert +again.counts == {"unchanged": 7}
    assert set(await roster(desk, own_cell)) == {name for name, _, _ in PEOPLE}


async def test_members_with_shared_or_no_phone_get_sign_in_numbers(desk: Desk, own_cell: str):
    couple = [
        ["Hoàng Văn Thử", "0900000421", "ct"],
        ["Lò Thị Nghiệm", "0900000421", "ct"],
        ["Bạc Cầm Khải", "không có", "ct"],
    ]
    shown = await load(desk, own_cell, written([FORM, *couple]), preview=True)
    assert [row.source.line for row in shown.findings if row.severity == "note"] == [3, 4]
    assert (await load(desk, own_cell, written([FORM, *couple]))).counts["members"] == 3
    members = await roster(desk, own_cell)
    assert members["Hoàng Văn Thử"].phone == "0900000421"
    numbers = {members[name].phone for name in ("Lò Thị Nghiệm", "Bạc Cầm Khải")}
    assert len(numbers) == 2
    assert all(len(number) == 6 and number.isdigit() for number in numbers)
    assert (await load(desk, own_cell, written([FORM, *couple]))).counts["unchanged"] == 3
    # In another order, the number would pass to the other person.
    (error,) = findings(await load(desk, own_cell, written([FORM, *reversed(couple)])))
    assert "Hoàng Văn Thử" in error
    assert await roster(desk, own_cell) == members


async def test_reimport_adds_phone_to_member_without_one(desk: Desk, own_cell: str) -> None:
    await load(desk, own_cell, written([FORM, ["Bạc Cầm Khải", "", "ct"]]))
    before = (await roster(desk, own_cell))["Bạc Cầm Khải"]
    # A secretary who is no administrator needs a second person to change a number.
    role = {"id": "role", "account_id": "secretary", "role": "administrator", "cell_id": None}
    await desk.services.database.write(grant_role, {**role, "granted_at": desk.now})
    shown = await load(desk, own_cell, written([FORM, ["Bạc Cầm Khải", "0900000431", "ct"]]))
    assert "đã có trong danh sách" in findings(shown, "note")[0]
    after = (await roster(desk, own_cell))["Bạc Cầm Khải"]
    assert (after.id, after.phone) == (before.id, "0900000431")


def test_import_adds_note_to_lines_that_mention_exemption_or_death() -> None:
    text = (
        "Họ tên;SĐT;Loại;Miễn sinh hoạt;Ghi chú\n"
        "Lò Văn An;0912000001;ct;x;\n"
        "Vi Thị Bình;0912000002;ct;;Miễn SHĐ từ 01/2026\n"
        "Hà Văn Cường;0912000003;ct;;Đã mất 10/2026\n"
        "Lò Thị Dung;0912000004;ct;;thích hát\n"
    )
    an, binh, cuong = findings(read(text), "note")
    assert "miễn công tác và sinh hoạt" in an
    assert "“Miễn SHĐ từ 01/2026”" in binh
    assert "“Đã mất 10/2026”" in cuong


def test_every_sheet_with_a_list_is_read() -> None:
    both = io.BytesIO(workbook(form(), "Chính thức"))
    with zipfile.ZipFile(both) as file:
        parts = {name: file.read(name).decode() for name in file.namelist()}
    book, links = "xl/workbook.xml", "xl/_rels/workbook.xml.rels"
    second = '<sheet name="Dự bị" sheetId="2" r:id="r2"/></sheets>'
    parts[book] = parts[book].replace("</sheets>", second)
    start = parts[links].index("<Relationship Id")
    link = parts[links][start:].replace("r1", "r2").replace("sheet1", "sheet2")
    parts[links] = parts[links].replace("</Relationships>", link)
    xml = parts["xl/worksheets/sheet1.xml"]
    parts["xl/worksheets/sheet2.xml"] = xml[: xml.rindex("<row>")] + "</sheetData></worksheet>"
    with zipfile.ZipFile(both, "w") as file:
        for name, text in parts.items():
            file.writestr(name, text)
    sheets = [person.source.sheet for person in read(both.getvalue()).people]
    assert sheets == ["Chính thức"] * 7 + ["Dự bị"] * 6


def test_workbook_that_declares_gigabytes_is_refused() -> None:
    with zipfile.ZipFile(data := io.BytesIO(workbook(form(), "A")), "a") as file:
        file.writestr("large", "x")
        file.getinfo("large").file_size = 3 << 30
    assert "quá lớn" in findings(read(data.getvalue()))[0]
