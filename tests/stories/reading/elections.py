"""Reads the count of each election, which the minutes and the report both print."""

from tests.stories.reading.patterns import every

VERDICTS = {"Trúng cử": "elected", "Bằng phiếu, chưa trúng cử": "tied", "Không trúng cử": ""}
COUNT = (
    r"(?:bỏ phiếu kín(?: trên máy)? ở mục (.*?): .*|^Ở mục (.*), hội nghị bỏ phiếu kín[^.]*\.)\n"
    r"Ban kiểm phiếu.* (?:Phát ra|Nhận được) (\d+) phiếu.* (\d+) phiếu hợp lệ.*\n"
    r"Họ và tên · .*\n((?:.* · .*\n)+)"
    r"Kết quả: (\d+) đồng chí trúng cử \(số cần bầu: (\d+)\), cần (\d+)/(\d+) phiếu(.*)"
)


def elections_in(text: str) -> list[tuple[object, ...]]:
    found = []
    for in_minutes, in_report, issued, valid, table, *figures, rest in every(COUNT, text):
        rows = (line.split(" · ") for line in table.splitlines())
        candidates = sorted((row[0], int(row[1]), VERDICTS[row[-1]]) for row in rows)
        numbers = map(int, (issued, valid, *figures))
        found.append((in_minutes or in_report, *numbers, "chuẩn y" in rest, *candidates))
    return found
