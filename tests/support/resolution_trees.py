"""Resolutions written as indented outlines."""

from server.session.log.resolution import DraftCell, Part, PartKind, ResolutionText, table_part
from server.session.log.resolution_labels import split_label

TARGETS = (
    (
        DraftCell("Chỉ tiêu", rows=2),
        DraftCell("Năm 2026", columns=2),
        DraftCell("Năm 2027", rows=2),
    ),
    (DraftCell("Kế hoạch"), DraftCell("Kết quả")),
    (DraftCell("Hộ góp theo điểm 3 phần I"), DraftCell("10"), DraftCell("11"), DraftCell("12")),
)


def tree(outline: str) -> ResolutionText:
    """Reads lines of `id: label words`, indented by two spaces per level. Capitals are headings."""
    parts: list[Part] = []
    path: list[str | None] = [None]
    for line in outline.strip().splitlines():
        name, _, typed = line.strip().partition(": ")
        label, words = split_label(typed)
        path[(len(line) - len(line.lstrip())) // 2 + 1 :] = [name]
        kind: PartKind = "point" if label[:1].isdigit() or "Điều" in label else "paragraph"
        part = Part(name, "section" if words.isupper() else kind, words, path[-2], label)
        parts.append(table_part(name, TARGETS, path[-2]) if name == "table" else part)
    return ResolutionText("Nghị quyết về việc bản", tuple(parts))


VILLAGE = tree("""
economy: I. KINH TẾ
  may: 1. Các hộ được làm:
    wood: a) Lấy củi khô[2].
  not: 2. Các hộ không được làm:
    burn: a) Đốt nương[1].
    graze: b) Thả rông trâu[2].
  levy: 3. Mỗi hộ góp 200 nghìn đồng.
  bridge: 4. Sửa cầu treo.
  poor: 5. Hộ nghèo được miễn khoản góp tại điểm 3.
society: II. XÃ HỘI
  visit: 1. Thăm các hộ:
    fallen: - Hộ liệt sĩ.
    alone: - Hộ neo đơn.
  school: 2. Sửa lớp học.
  targets: 3. Chỉ tiêu:
    table: x
fire: [1] Trừ khi xã cho phép.
forest: [2] Trong rừng của bản.
""")
