"""Reports who checked in after single sign-on, and who checked their second factor."""

from collections.abc import Sequence

from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings
from server.verify.log.amendments import names_of

LONGEST_ISSUER = 200  # characters shown; the cell wrote it
_FACTORS = {
    "local": "bước thứ hai do máy chủ của chi bộ kiểm tra",
    "provider": "bước thứ hai do nơi đó kiểm tra",
}


def report_single_sign_on(log: Sequence[VerifiedEntry], findings: Findings) -> None:
    """Reports who checked in after single sign-on, and who checked their second factor."""
    ways: dict[tuple[str, str], dict[str, None]] = {}
    for line in log:
        data = line.data or {}
        if line.type != "checked-in" or (sso := data.get("sso")) is None:
            continue
        allowed = (log[0].data or {}).get("law", 2) >= 2 and data["how"] in ("device", "code")
        if allowed and isinstance(sso, dict) and str(sso.get("factor")) in _FACTORS:
            issuer = str(sso.get("issuer"))[:LONGEST_ISSUER]
            ways.setdefault((issuer, sso["factor"]), {})[str(data["person"])] = None
        else:
            findings.broken(f"Điểm danh ở dòng {line.seq} ghi cách đăng nhập không hợp lệ.")
    names = names_of(log) if ways else {}
    for (issuer, factor), people in ways.items():
        listed = ", ".join(names.get(person, person) for person in people)
        findings.ok(f"Nhật ký ghi đã đăng nhập qua {issuer}, {_FACTORS[factor]}: {listed}.")
        if factor == "provider":
            findings.note(
                f"{len(people)} đồng chí điểm danh sau khi đăng nhập qua {issuer}, không nhập mã "
                "đăng nhập ở máy chủ của chi bộ.",
                "witnesses",
            )
