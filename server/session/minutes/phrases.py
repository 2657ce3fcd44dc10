"""Shared phrasing of minutes and reports: people's names, titles, and parts of a draft."""

import re
from collections.abc import Iterable

from server.base.texts import say, wording_before
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.resolution import Position, ResolutionText, positions
from server.session.log.state import State
from server.session.minutes.origins import TypedText, cite
from voting.kinds import ONE_ROOM
from voting.translatable import join, with_english

# Capitals alone do not tell a name from a common word ("Tết trồng cây", "Lan báo cáo"). So only
# these usual openings are lowered: a needless capital is harmless, a lowered name is not.
_OPENINGS = """
    bàn bạc, bàn giao, bàn về, bàn việc, báo cáo, bầu, biểu dương, biểu quyết, bình xét, bổ sung,
    buổi, chi bộ, chi ủy, chỉnh trang, chuẩn bị, chuyên đề, chuyển, chương trình, công nhận,
    công tác, cuộc, đại hội, đảng phí, đánh giá, đề nghị, đề xuất, điều chỉnh, đóng góp, giám sát,
    giao nhiệm vụ, giao việc, giới thiệu, góp ý, học tập, họp, hỗ trợ, hội nghị, hội ý, kế hoạch,
    kết nạp, khen thưởng, kiểm điểm, kiểm tra, kỳ họp, kỷ luật, kỷ niệm, làm, lấy, lễ, miễn, mua,
    nâng cao, nâng cấp, nghị quyết, nhiệm vụ, phát động, phát triển, phân công,
    phương án, phương hướng, quán triệt, quyên góp, quyết định, sinh hoạt, sơ kết, sửa, tăng cường,
    thành lập, thảo luận, thi hành, thông báo, thông qua, thu chi, thực hiện, tổ chức, tổng kết,
    triển khai, trồng, tu sửa, tuyên truyền, ủng hộ, vận động, về, việc, xây, xem xét, xếp loại,
    xét, xóa, xử lý
"""
_OPENING = re.compile(
    "(?:{})(?: |$)".format("|".join(word.strip().capitalize() for word in _OPENINGS.split(",")))
)


def text(key: str, **params: object) -> str:
    return cite(f"reports.minutes.{key}", **params)


def comrade(name: str, title: str = "") -> str:
    if title:
        return say("reports.comrade_titled", name=name, title=title)
    return say("reports.comrade", name=name)


def names(people: Iterable[str]) -> str:
    return "; ".join(people)


def quoted[Words: (str, TypedText)](words: Words) -> Words:
    """Strips trailing full stops and spaces from text that will stand in quotation marks."""
    if isinstance(words, TypedText):
        return words.map(quoted)
    return words.rstrip(". ")


def without_stop(title: TypedText) -> TypedText:
    return title.map(lambda words: words.rstrip("."))


def place_at(position: Position, whole: bool = False) -> str:
    """Names a part; of a section only the heading, unless `whole`."""
    if position.path:
        names = (say(f"drafts.place.{noun}", number=own) for noun, own in position.path)
        path = join(names, with_english(" ", ", "))
        heading = position.kind == "section" and not whole
        return say("drafts.place.heading", place=path) if heading else path
    place = say(f"drafts.place.{position.kind}", number=position.number)
    if not position.section:
        return place
    return say("drafts.place.within", place=place, section=position.section)


def places(text: ResolutionText) -> dict[str, str]:
    """Returns each part's spoken reference ("điểm 2 phần II", point 2 of part II) by id."""
    return {name: place_at(position) for name, position in positions(text.parts).items()}


def place_of(text: ResolutionText, part_id: str, whole: bool = False) -> str:
    """Returns a part's reference in words, such as "điểm 2 phần II". Raises KeyError."""
    return place_at(positions(text.parts)[part_id], whole)


def amendment_place(draft: Draft, amendment: DraftAmendment) -> str:
    """Names an amendment's part by its present number, or by the version that had it if it is gone.

    A part that is yet to be added gets the number that it would have now.
    """
    whole = amendment.new is None
    is_applicable_wording = not whole and draft.applies(amendment)
    text = draft.amended(amendment) if is_applicable_wording else draft.current.text
    if text.part(amendment.part):
        return place_of(text, amendment.part, whole)
    place = place_at(amendment.position, whole)
    return say("drafts.gone.place", place=place, version=amendment.version)


def listed_name(state: State, person: str) -> str:
    """Returns a member's name, with their roster number if another has the same name."""
    name = state.name(person)
    roster = list(state.members)
    # Wording 2 added the roster number.
    if wording_before(2) or person not in roster or list(map(state.name, roster)).count(name) < 2:
        return name
    return say("ballots.minutes.namesake", name=name, n=roster.index(person) + 1)


def listed_names(state: State, people: Iterable[str]) -> tuple[str, ...]:
    return tuple(listed_name(state, person) for person in people)


def within_sentence(title: str) -> str:
    """Lowercases a title's first letter for use in a sentence, unless it may be a name."""
    # Before wording 2, the first letter was always lowercased.
    if wording_before(2) or _OPENING.match(title):
        return title[:1].lower() + title[1:]
    return title


def group_hex_digits(digits: str) -> str:
    """Splits hex digits into groups of four, for reading aloud."""
    return " ".join(digits[i : i + 4] for i in range(0, len(digits), 4)).upper()


def manner_of(mode: str, place: str) -> str:
    if mode == ONE_ROOM:
        return say("course.minutes.one_room", place=place)
    if mode == "hybrid":
        return say("reports.hybrid", place=place)
    return say("reports.online")


def on_behalf(kind: str) -> str:
    """Returns the "on behalf of" line above the chair's signature for this kind of session."""
    own = kind in ("congress", "committee", "group")
    return say(f"course.minutes.on_behalf.{kind}") if own else say("reports.report.on_behalf")


def footer(state: State) -> str:
    """Returns the footer of a document that covers the log up to this state."""
    cell = state.convened.cell_name
    head = group_hex_digits(state.head[:12])
    return say("reports.footer", cell=cell, session=state.session, seq=state.seq, head=head)
