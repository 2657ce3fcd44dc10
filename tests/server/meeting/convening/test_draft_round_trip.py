"""Random resolutions, written as DOCX in several authors' styles, come back as the same tree."""

import random
from collections.abc import Iterator
from dataclasses import dataclass

import docx
import pytest
from docx.document import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from docx.text.paragraph import Paragraph

from tests.server.meeting.convening.outlines import add_table, read_word, shown

pytestmark = pytest.mark.slow

NUMERALS = {
    "decimal": "123",
    "upperRoman": ("I", "II", "III"),
    "upperLetter": "ABC",
    "lowerLetter": "abc",
    "bullet": "   ",
}
# For each depth, Word's number format and the label, with # for the number and ^ for its parent's.
SCHEMES = (
    ("upperRoman #.", "decimal #.", "lowerLetter #)", "bullet -", "bullet +"),
    ("upperLetter #-", "upperRoman #-", "decimal #/", "bullet *", "bullet -"),
    ("upperRoman Chương #:", "decimal Điều #.", "decimal #.", "lowerLetter #)"),
    ("upperRoman Phần #.", "upperRoman #.", "decimal #.", "decimal ^.#.", "bullet -"),
    ("decimal Điều #.", "upperRoman #.", "decimal #.", "decimal (#)"),
    ("decimal #.", "decimal #)", "lowerLetter #.", "bullet +"),
)
# Each in Unicode, TCVN3 and VNI.
PHRASES = (
    ("Vận động nhân dân", "VËn ®éng nh©n d©n", "Vaän ñoäng nhaân daân"),
    ("Chi bộ thống nhất", "Chi bé thèng nhÊt", "Chi boä thoáng nhaát"),
    ("Giao đồng chí kiểm tra", "Giao ®ång chÝ kiÓm tra", "Giao ñoàng chí kieåm tra"),
    ("2/3 số hộ góp", "2/3 sè hé gãp", "2/3 soá hoä goùp"),
    ("1.500 hộ góp", "1.500 hé gãp", "1.500 hoä goùp"),
)
FONTS = ("Times New Roman", ".VnTime", "VNI-Times")


@dataclass
class Author:
    document: Document
    chance: random.Random
    scheme: tuple[str, ...]
    habits: str

    def define_numbering(self) -> None:
        levels = ""
        for depth, level in enumerate(self.scheme):
            system, label = level.split(" ", 1)
            label = label.replace("#", f"%{depth + 1}").replace("^", f"%{depth}")
            levels += f'<w:lvl w:ilvl="{depth}"><w:start w:val="1"/><w:numFmt w:val="{system}"/>'
            levels += f'<w:lvlText w:val="{label}"/></w:lvl>'
        numbering = self.document.part.numbering_part.element
        xml = f'<w:abstractNum {nsdecls("w")} w:abstractNumId="90">{levels}</w:abstractNum>'
        numbering.insert(0, parse_xml(xml))
        self.list_id = numbering.add_num(90).numId

    def write_words(self, paragraph: Paragraph, mark: str, stop: str) -> str:
        phrase, end = self.chance.choice(PHRASES), f" {self.chance.randrange(999)} m{stop}"
        font = self.chance.randrange(len(FONTS)) if "fonts" in self.habits else 0
        paragraph.add_run(mark if font else "")
        typed = ("" if font else mark) + phrase[font] + end
        cuts = sorted(self.chance.sample(range(len(typed)), 3 if "split" in self.habits else 0))
        for start, cut in zip([0, *cuts], [*cuts, None], strict=True):
            paragraph.add_run(typed[start:cut]).font.name = FONTS[font]
        return phrase[0] + end

    def write_list(self, depth: int = 0, outer: str = "") -> Iterator[str]:
        """Writes a list with all that it contains, and yields the lines to expect."""
        chance, (system, pattern) = self.chance, self.scheme[depth].split(" ", 1)
        fewest_entries = 1 if depth else 2
        for numeral in NUMERALS[system][: chance.randint(fewest_entries, 3)]:
            label = pattern.replace("#", numeral).replace("^", outer)
            paragraph, mark = self.document.add_paragraph(), label + chance.choice(" \t")
            if "headings" in self.habits and depth < 2:
                paragraph._p.style = f"Heading{depth + 1}"
            if "automatic" in self.habits:
                number, mark = paragraph._p.get_or_add_pPr().get_or_add_numPr(), ""
                number.get_or_add_ilvl().val, number.get_or_add_numId().val = depth, self.list_id
            stop = chance.choice(("", ":", ".", ";"))
            yield f"{' ' * depth}[{label}] {self.write_words(paragraph, mark, stop)}"
            if (depth < 2 or stop == ":") and chance.random() < 0.3:
                yield f"{' ' * depth} [] {self.write_words(self.document.add_paragraph(), '', '.')}"
            if stop == ":" and chance.random() < 0.2:
                add_table(self.document, "Lúa|Ngô", "12|3")
                yield f"{' ' * depth} [] Lúa | Ngô\n12 | 3"
            if depth + 1 < len(self.scheme) and chance.random() < 0.65:
                yield from self.write_list(depth + 1, numeral)


def check_round_trip(seed: int, habits: str) -> None:
    document = docx.Document()
    author = Author(document, random.Random(f"{seed}{habits}"), SCHEMES[seed % 6], habits)
    author.define_numbering()
    add_table(document, "CHI BỘ BẢN NÀ LÚA|ĐẢNG CỘNG SẢN VIỆT NAM")
    for line in ("NGHỊ QUYẾT", "về nước sạch", "Chi bộ quyết nghị:"):
        document.add_paragraph(line)
    expected = ["[] Chi bộ quyết nghị:", *author.write_list()]
    add_table(document, "Nơi nhận:\n- Lưu.|T/M CHI BỘ\nLò Văn Chung")
    outline = read_word(document)
    assert shown(outline) == expected, seed
    notes = [note for note in outline.notes if "nói chung" not in note]  # labels cannot tell
    assert (outline.text.title, notes, outline.doubts) == ("Nghị quyết về nước sạch", [], {})


@pytest.mark.parametrize(
    "habits", ["typed", "automatic", "headings split", "automatic headings fonts", "fonts split"]
)
def test_random_resolution_comes_back_as_same_tree(habits: str) -> None:
    for seed in range(len(SCHEMES)):
        check_round_trip(seed, habits)
