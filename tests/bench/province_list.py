"""Generates a fictional province's member list from a seed."""

import csv
import io
import random
from collections.abc import Iterator
from datetime import date, timedelta
from typing import Literal

import xlsxwriter

TITLES = (
    *("STT", "Đảng bộ xã, phường", "Đảng bộ cơ sở", "Chi bộ", "Mã chi bộ", "Họ và tên"),
    *("Số điện thoại", "E-mail", "Chức vụ", "Loại", "Ngày vào Đảng", "Ngày chính thức"),
)
_FIRST = [
    "Mường",
    "Nà",
    "Chiềng",
    "Tân",
    "Phú",
    "Thanh",
    "Quang",
    "Sơn",
    "Yên",
    "Bình",
    "Hưng",
    "Long",
    "Vĩnh",
    "An",
    "Kim",
]
_SECOND = [
    "Tha",
    "Lộc",
    "Hòa",
    "Thịnh",
    "Giang",
    "Phong",
    "Xuân",
    "Lâm",
    "Khê",
    "Đức",
    "Minh",
    "Châu",
    "Thủy",
    "Cường",
    "Lợi",
]
_FAMILY = [
    "Nguyễn",
    "Trần",
    "Lê",
    "Phạm",
    "Hoàng",
    "Lò",
    "Quàng",
    "Vàng",
    "Đinh",
    "Hà",
    "Bùi",
    "Đỗ",
    "Tòng",
    "Cà",
    "Lường",
]
_MIDDLE = ["Văn", "Thị", "Đức", "Minh", "Thanh", "Ngọc", "Xuân", "Hữu"]
_GIVEN = [
    "An",
    "Bình",
    "Chung",
    "Dũng",
    "Hà",
    "Hải",
    "Hoa",
    "Hùng",
    "Lan",
    "Mai",
    "Mến",
    "Nam",
    "Phúc",
    "Sơn",
    "Thảo",
    "Thịnh",
    "Yến",
]
IN_BASE = 6  # of a commune's cells, the first so many belong to a base committee


def province_list(
    communes: int,
    form: Literal["csv", "xlsx"] = "csv",
    *,
    cells: int = 30,
    members: int = 30,
    seed: int = 1,
) -> bytes:
    """Returns a member list of up to 225 communes as a CSV or XLSX file.

    Each commune has one officer, one base committee and `cells` cells. A cell's first member is its
    secretary, the second its deputy. Phones count up from 0910000000, and those of officers from
    0980000000.
    """
    rows = _rows(communes, cells, members, random.Random(seed))
    if form == "csv":
        text = io.StringIO()
        csv.writer(text).writerows([TITLES, *rows])
        return text.getvalue().encode("utf-8-sig")
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        sheet = book.add_worksheet("Danh sách")
        for line, row in enumerate([TITLES, *rows]):
            sheet.write_row(line, 0, row)
    return file.getvalue()


def _rows(communes: int, cells: int, members: int, rng: random.Random) -> Iterator[list[str]]:
    def name() -> str:
        return " ".join(rng.choice(words) for words in (_FAMILY, _MIDDLE, _GIVEN))

    n = 0
    for x in range(communes):
        place = f"{_FIRST[x % 15]} {_SECOND[(x + x // 15) % 15]}"
        commune = f"Đảng bộ xã {place}"
        officer = [name(), f"098{x:07d}", f"canbo{x}@example.org", "Cán bộ theo dõi"]
        yield ["", commune, "", "", "", *officer, "", "", ""]
        for y in range(cells):
            base = f"Đảng bộ Các cơ quan {place}" if y < IN_BASE else ""
            cell = [f"Chi bộ thôn {y + 1}", f"14.{x + 1:03d}.{int(bool(base)):03d}.000.{y + 1:03d}"]
            for z in range(members):
                office = ("Bí thư", "Phó bí thư", "")[min(z, 2)]
                email = f"dv{n}@example.org" if office or rng.random() < 0.4 else ""
                admitted = date(1975, 1, 1) + timedelta(days=rng.randrange(48 * 365))
                days = [f"{day:%d/%m/%Y}" for day in (admitted, admitted + timedelta(days=365))]
                probationary = not office and rng.random() < 0.04
                standing = ["Dự bị", "", ""] if probationary else ["Chính thức", *days]
                person = [name(), f"091{n:07d}", email, office]
                n += 1
                yield [str(n), commune, base, *cell, *person, *standing]
