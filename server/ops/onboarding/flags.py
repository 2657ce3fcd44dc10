"""The flags of `chibo import-list` and `chibo invite`, kept apart to avoid slow imports."""

from argparse import ArgumentParser
from pathlib import Path


def add_import_flags(command: ArgumentParser) -> None:
    command.add_argument("file", type=Path, metavar="TỆP", help="bảng tính: XLSX, XLS, ODS, CSV")
    command.add_argument(
        "--kind",
        choices=["official", "probationary"],
        help="ai không được ghi chính thức hay dự bị thì coi là loại này",
    )
    command.add_argument("--findings", type=Path, metavar="TỆP", help="ghi mọi nhận xét ra CSV")
    _add_common_flags(command, "nhập thật; không có thì chỉ xem trước")


def add_invite_flags(command: ArgumentParser) -> None:
    command.add_argument("--by", choices=["email", "sms", "card"], help="mời bằng cách nào")
    command.add_argument("--body", metavar="CẤP_ỦY", help="tên hoặc mã; mặc định là tất cả")
    command.add_argument("--leaders", action="store_true", help="chỉ bí thư, phó bí thư, cán bộ")
    command.add_argument("--again", action="store_true", help="cả người đã có lời mời còn hạn")
    command.add_argument("--cards", type=Path, metavar="THƯ_MỤC", help="nơi ghi thẻ mời (PDF)")
    command.add_argument("--absent", type=Path, metavar="TỆP", help="ghi ai chưa vào ra CSV")
    _add_common_flags(command, "mời thật; không có thì chỉ đếm")


def _add_common_flags(command: ArgumentParser, applies: str) -> None:
    command.add_argument("--apply", action="store_true", help=applies)
    command.add_argument(
        "--as", dest="phone", metavar="SỐ", help="số đăng nhập của người quản trị đứng tên"
    )
