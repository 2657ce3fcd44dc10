"""Each reader gets the interface in their language, and the record depends on none."""

import re
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from server.base.interface_text import translate_model
from server.config import Config
from server.documents.issuing.stored_findings import stored_finding
from server.documents.reports.bundle import report_contents
from server.notebook.notices.wording import notice_text
from server.oversight.portal.leaders_api import FirstAnswers
from server.oversight.portal.received_answers import translatable_answer
from server.session.log.resolution import Position
from server.session.minutes.current.sentences import vote_turn
from server.session.minutes.phrases import place_at
from server.verify.answers import Answer, Fact, Ground
from tests.server.session.reader import Reader, Showing, still
from tests.support.installations import ok
from tests.support.live_session import heard, inhabited
from tests.support.meeting import AGENDA, Meeting, meeting
from tests.support.settings import settings
from tests.support.working import concluded, worked
from voting.translatable import Language, translate

VIETNAMESE = re.compile("[À-ÖØ-öø-ưẠ-ỹ]")


def is_english(text: str) -> bool:
    return bool(text) and not VIETNAMESE.search(text.replace("Đảng viên 01", ""))  # a name


def play(m: Meeting, languages: Sequence[Language], ballots: dict[str, Any]) -> list[Reader]:
    """Closes a session with the commands that the chair's screens offer, using each in turn.

    `ballots` keeps signed ballots by the log's head, because signatures are random.
    """
    showing, readers = Showing(m), [Reader("p01", language) for language in languages]
    for turn in range(30):
        edition = showing.edition()
        for reader in readers:
            reader.follow(edition, m)
            assert still(reader.view) == still(showing.edition().view(reader.viewer))
        if m.state.stage == "closed":
            return readers
        first = readers[turn % len(readers)].view["next"]["act"]
        for act in (first, *first["then"]):
            typed = {"text": "Nhất trí."} if act["command"] == "conclude" else {}
            m.give("p01", act["command"], **act["body"] | typed)
        if first["code"] == "open_vote":
            for person in ("p01", "p02", "p03", "p04"):
                ballot = ballots.setdefault(m.state.head, m.ballot(person, "approve"))
                m.give(person, "cast-ballot", **ballot)
    raise AssertionError("the session did not close")


def test_one_story_gives_the_same_log_and_documents_in_either_language_and_in_both() -> None:
    start = meeting(items=AGENDA[:2], kind="thematic").gather().open().roll_call()
    ballots: dict[str, Any] = {}
    results = {"vi": "4/5, cần 3: thông qua", "en": "4/5, 3 needed: passed"}
    audiences: list[list[Language]] = [["vi"], ["en"], ["en", "vi"]]
    reports = []
    for languages in audiences:
        m = start.copy()
        for reader in play(m, languages, ballots):
            (motion,) = reader.view["motions"]
            assert motion["arithmetic"] == results[reader.viewer.language]
            assert motion["text"] == "Thông qua Nghị quyết tháng 12"
        reports.append(report_contents(m.session_id, m.entries)[1])
    assert {"log.jsonl", "minutes.pdf", "report.html"} <= set(reports[0])
    assert reports[0] == reports[1] == reports[2]


def test_score_criteria_are_english_before_and_after_they_are_logged() -> None:
    sheet = translate_model(concluded().view("p01"), "en").work.sheet
    view = worked().view("p01")
    score = translate_model(view, "en").work.score
    assert score is not None
    assert len(sheet) == len(score.lines) == 16
    assert all(is_english(line.label) for line in (*sheet, *score.lines))
    assert "Kết luận rõ" in view.model_dump_json()


def test_notice_translates_its_generated_parameters_and_no_names() -> None:
    params = {"by": "bí thư", "role": "phó bí thư", "cell": "A"}
    english = translate(notice_text("given_role", params), "en")
    assert english.startswith("bí thư gave you the role of deputy")
    rule = "Tỷ lệ đảng viên không họp tập trung được."
    params = {
        "rule": rule,
        "before": "đại hội; kỷ luật",
        "value": "90 phút",
        "documents": "biên bản, báo cáo",
    }
    params |= dict.fromkeys(("day", "document", "by", "session", "due"), "1")
    for code in ("rule_changed", "to_sign"):
        assert is_english(translate(notice_text(code, params), "en"))


@pytest.mark.parametrize("sentence", ["Lạ. Còn 2 điểm khác.", "Họp tập trung; 4/5 dự họp."])
def test_an_answer_from_the_committee_is_unchanged_and_translatable(sentence: str) -> None:
    values = "Không cần; trước 3 ngày", "Khớp; chưa đủ bản ký", "9 phút 2 giây", "9 phút, cần 90"
    facts = tuple(Fact("Bản ghi", value) for value in values)
    grounds = (Ground("doubt", "new", "Lạ.", english="New."),)
    received = Answer("doubt", "Cần xem lại", sentence, grounds, facts)
    answer = translatable_answer(received)
    assert answer == received
    english = translate_model(FirstAnswers(lawful=answer, intact=answer), "en")
    assert is_english(english.model_dump_json())


def test_a_stored_finding_of_several_sentences_is_translated() -> None:
    stored = "Chữ ký của đồng chí An hợp lệ, ký lúc 19:30. Chứng thư do TP. HCM cấp."
    assert is_english(translate(stored_finding(stored), "en"))


async def test_only_the_cookie_chooses_the_language_of_refusals_and_screens(tmp_path: Path):
    async with inhabited(Config.load(settings(tmp_path))) as (people, _):
        member, secretary = people["p04"], people["p01"]
        member.http.headers["Accept-Language"] = "en"
        tokens, api = (member.token, secretary.token), f"http://{member.address}/api"
        for cookie in ("", "; chibo_language=en", "; chibo_language=fr"):
            member.token, secretary.token = (token + cookie for token in tokens)
            refusals = [
                await member.post("commands/open", {"command_id": "open-0001"}),
                await member.post("commands/open", {}),
                await member.http.get(f"{api}/nothing", headers=member.headers),
            ]
            async with member.live() as socket:
                views = [(await heard(socket, "snapshot"))["view"], await member.view()]
            month = ok(await member.http.get(f"{api}/cells/cell1/month", headers=secretary.headers))
            texts = [
                *(refusal.json()["message"] for refusal in refusals),
                refusals[0].json()["params"]["remedy"],
                *(view["next"]["blocked"]["reason"] for view in views),
                *(f"{task['title']} {task['detail']} {task['status']}" for task in month["tasks"]),
            ]
            assert not [text for text in texts if is_english(text) != cookie.endswith("en")]


def test_places_in_drafts_and_turns_of_votes_are_english_only_on_screens() -> None:
    nested = Position("point", "2", "II", (("point", "2"), ("division", "II")))
    names = [place_at(nested), vote_turn("3", 2)]
    assert names == ["điểm 2 phần II", "3 (lượt 2)"]
    assert [translate(name, "en") for name in names] == ["point 2, part II", "3 (vote 2)"]
