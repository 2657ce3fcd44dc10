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
# Where the font is known, more codes have one reading. Ornaments become asterisks.
_BY_FONT = {
    "symbol": _SYMBOL | {
        0x21: "!∀#∃%&∋()*+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_",
        0x61: "αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}~", 0xA4: "/", 0xA7: "♣♦♥♠↔", 0xBE: "—",
        0xC7: "∩∪⊃⊇⊄⊂⊆", 0xD7: "·", 0xDC: "⇐", 0xE5: "∑",
    },
    "wingdings": _WINGDINGS | {
        0x28: "☎☎✉✉", 0x46: "☞", 0x6C: "●○■☐☐☐☐◆◆◆❖◆☒", 0x9E: "·", 0xA1: "○", 0xA8: "☐",
        0x26: "*", 0x96: "********", 0xAB: "★", 0xDF: "←→↑↓",
    },
    "wingdings 2": {0x2A: "☐", 0x4F: "✗✓☒☑☒☒", 0x61: "********", 0x97: "•●○", 0xA3: "☐"},
    "wingdings 3": {0x21: "←→↑↓", 0x75: "►", 0x7D: "►"},
    "webdings": {0x34: "►", 0x61: "✓", 0x63: "☐", 0x72: "✗"},
}  # fmt: skip
_KNOWN = {
    font: {first + n: sign for first, signs in runs.items() for n, sign in enumerate(signs)}
    for font, runs in _BY_FONT.items()
}


def symbol(code: int, font: str) -> str:
    """Returns the sign that a symbol font draws for a code; in other fonts, the code's own."""
    signs = _KNOWN.get(font.casefold())
    if signs is None or code & ~0xFF not in (0, _BASE):
        return chr(code)
    code &= 0xFF
    return chr(code) if chr(code).isspace() else signs.get(code, UNREADABLE)


def symbols(text: str, font: str) -> str:
    """Converts text that is set in a symbol font. Other text is returned as it is."""
    return "".join(symbol(ord(char), font) for char in text) if font.casefold() in _KNOWN else text
