"""Word's Symbol and Wingdings characters, which are pasted as private-use codes without a font.

Both fonts use U+F021 to U+F0FE. A code is converted where one font has a sign that offices write
and the other a picture that they do not: U+F0B3 is ≥ in Symbol and a star ornament in Wingdings.
A code with two likely readings, such as U+F0AB (↔ or ★), is not converted.
"""

UNREADABLE = "\ufffd"
_BASE = 0xF000
# The first code of a run, and the signs from there on.
_SYMBOL = {
    0x25: "%", 0x2B: "+", 0x2D: "−", 0x3C: "<=>", 0x57: "Ω", 0x61: "αβ", 0x64: "δε", 0x67: "γ",
    0xA2: "′≤", 0xA5: "∞", 0xAC: "←↑→↓°±″≥×", 0xB7: "•÷≠≡≈…", 0xC6: "∅", 0xCE: "∈∉",
    0xD6: "√", 0xDB: "⇔", 0xDE: "⇒",
}  # fmt: skip
_WINGDINGS = {
    0x4A: "☺", 0x81: "①②③④⑤⑥⑦⑧⑨⑩", 0x8C: "❶❷❸❹❺❻❼❽❾❿", 0x9F: "•", 0xA7: "▪", 0xD8: "➢",
    0xE0: "→", 0xE7: "←→", 0xEF: "⇦⇨", 0xFB: "✗✓☒☑",
}  # fmt: skip
SIGNS = {
    chr(_BASE + first + n): sign
    for first, signs in (_SYMBOL | _WINGDINGS).items()
    for n, sign in enumerate(signs)
}
# At the start of a line and before a space, these are a list's bullets in either font.
BULLETS = "".join(
    chr(_BASE + code)
    for code in (0x2A, 0x2D, 0x6C, 0x6E, 0x75, 0x76, 0x77, 0x9F, 0xA7, 0xA8, 0xB7, 0xD8)
)
# An empty box to tick, in Wingdings; in Symbol these are other signs.
_BOXES = (0x6F, 0x70, 0x71, 0x72, 0xA8)


def symbol(code: int, font: str) -> str:
    """Converts a Wingdings checkbox to ☐; other character codes are left for `SIGNS`."""
    return "☐" if font == "Wingdings" and code - _BASE in _BOXES else chr(code)
