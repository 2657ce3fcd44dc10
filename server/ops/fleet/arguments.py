"""The arguments of `chibo pair`. Every command loads this, so it imports nothing of ours."""

import argparse
from pathlib import Path

MAX_HOURS = 7 * 24


def add_actions(pair: argparse.ArgumentParser, common: argparse.ArgumentParser) -> None:
    actions = pair.add_subparsers(required=True, metavar="VIỆC", dest="action")

    def add(name: str, text: str) -> argparse.ArgumentParser:
        action = actions.add_parser(name, help=text, description=text, parents=[common])
        action.add_argument("--json", action="store_true", help="in JSON cho chương trình khác đọc")
        return action

    body = "mã số hoặc tên của đảng bộ"
    code = add("code", "tạo mã ghép; giữa hai cấp ủy, bên tạo mã là cấp trên")
    scope = code.add_mutually_exclusive_group()
    scope.add_argument("--body", action="append", metavar="ĐẢNG_BỘ", help=f"{body}; dùng nhiều lần")
    scope.add_argument("--all", action="store_true", help="mỗi đảng bộ trực thuộc chưa ghép một mã")
    code.add_argument(
        "--hours",
        type=_hours,
        metavar="GIỜ",
        help=f"thời hạn, 1 đến {MAX_HOURS}; mặc định 10 phút",
    )
    join = add("join", "nhập mã ghép của máy chủ bên kia")
    join.add_argument("url", metavar="ĐỊA_CHỈ")
    join.add_argument("code", metavar="MÃ_GHÉP")
    join.add_argument("--fingerprint", metavar="MÃ", help="xác nhận luôn nếu mã đối chiếu này khớp")
    confirm = add("confirm", "xác nhận các máy chủ có mã đối chiếu này: tất cả, hoặc không máy nào")
    confirm.add_argument("fingerprints", nargs="*", metavar="MÃ_ĐỐI_CHIẾU")
    confirm.add_argument("--file", type=Path, metavar="TỆP", help="mỗi dòng một mã đối chiếu")
    for action in (join, confirm):
        scope = action.add_mutually_exclusive_group()
        scope.add_argument("--body", metavar="ĐẢNG_BỘ", help=f"ghép cho đảng bộ này: {body}")
        scope.add_argument(
            "--all", action="store_true", help="ở máy của chi bộ: mọi chi bộ báo cáo lên cấp ủy này"
        )
        action.add_argument(
            "--level",
            choices=["commune", "base"],
            default="commune",
            help="cấp của đảng bộ tạo mới",
        )
    add("fingerprint", "in mã đối chiếu của máy chủ này")
    add("list", "liệt kê các máy chủ đã ghép và đang chờ xác nhận")
    add("health", "tình trạng các máy chủ báo cáo lên đây, xấu nhất trước")


def _hours(text: str) -> int:
    if not (text.isascii() and text.isdigit() and 1 <= int(text) <= MAX_HOURS):
        raise argparse.ArgumentTypeError(f"cần một số từ 1 đến {MAX_HOURS}")
    return int(text)
