"""Says what a column of a table of tasks holds, by its heading.

A heading is known only if all of it matches: "Thời hạn báo cáo" is not "Thời hạn".
"""

import re
from typing import Literal

from server.base.names import fold_for_matching

Role = Literal["ordinal", "text", "person", "due", "result", "other", "unknown"]

_WHO = "nguoi|ho (va )?ten|dang vien|dong chi|d c|can bo|don vi|co quan|to chuc|ca nhan|bo phan"
_DOES = (
    "thuc hien|phu trach|chu tri|dam nhiem|lam|(chiu )?trach nhiem|(duoc )?phan cong|duoc giao"
    "|giao cho"
)
_OVERSEES = "chi dao|kiem tra|giam sat|theo doi|don doc|phoi hop|ho tro|(phe )?duyet|giao( viec)?"
_WHEN = "thoi (han|gian|diem)|tien do"
_ENDS = "hoan thanh|ket thuc|xong|den( ngay)?|han( chot| cuoi)?|cham nhat"
_BEGINS = "bat dau|khoi cong|tu( ngay)?|giao( viec)?"
_ANY_DAY = f"(({_WHEN}|ngay|thuc hien|du kien) )*"

# For folded text in which a space follows each word, in the order in which they are tried.
_HEADINGS: dict[Role, str] = {
    "ordinal": "(s?tt|so tt|(so )?thu tu) ",
    "result": "(ket qua (thuc hien|dat duoc)|tinh trang|danh gia) .*",
    "due": f"({_WHEN}) (thuc hien )?|{_ANY_DAY}(({_ENDS}) )+",
    "person": f"(({_WHO}|{_DOES}) )+",
    "other": (
        f"(({_WHO}|{_DOES}|lanh dao) )*(?<!chu tri )(({_OVERSEES}) )+(thuc hien )?"
        f"|{_ANY_DAY}({_BEGINS}) (thuc hien )?|ghi chu "
    ),
    "text": "(ten |cac )?(noi dung|nhiem vu|(cong |phan |dau )?viec) .*",
}


def column_role(heading: str) -> Role:
    folded_heading = f"{fold_for_matching(heading)} "
    matching_roles = (
        role for role, pattern in _HEADINGS.items() if re.fullmatch(pattern, folded_heading)
    )
    return next(matching_roles, "unknown") if len(folded_heading) <= 100 else "unknown"
