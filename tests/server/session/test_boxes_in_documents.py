"""Tests how minutes and report describe a secret ballot on devices."""

import json
import re
from dataclasses import replace

import pytest

from server.documents.issuing.drafting import draft_document
from server.documents.issuing.kinds import fold_history
from server.documents.reports.bundle import build_signed_report
from server.session.log import events
from server.session.minutes.document import plain
from server.session.minutes.earlier.votes import vote_paragraphs
from server.session.minutes.vote_facts import vote_facts
from tests.server.documents.issuing.voted import version_of
from tests.support.ballot_box import APPROVE, DISAPPROVE, BoxHall, disciplined, online

OF_PAPER = re.compile("phiếu giấy|phát ra|thu về|ảnh biên bản|ở phòng họp", re.IGNORECASE)


def voided(m: BoxHall) -> str:
    """Voids the current vote and returns the minutes' text about it."""
    motion = m.motion.id
    m.give("p01", "void-vote", motion=motion, reason="Máy hết pin")
    return " ".join(map(plain, vote_paragraphs(vote_facts(m.state, m.state.motions[motion]))))


@pytest.fixture(scope="module")
def sealed() -> tuple[BoxHall, dict[str, bytes]]:
    """A session and its report files, with a secret vote counted, voided and repeated."""
    m = disciplined()
    m.opened().marked(*[DISAPPROVE] * 5).press()
    voided(m.counted())
    m.press().on_devices(APPROVE, APPROVE, APPROVE, DISAPPROVE)
    return m, build_signed_report("s1", m.closed().entries, m.cell_key).files


@pytest.mark.parametrize("name", ["minutes.html", "report.html"])
def test_documents_describe_device_ballot_without_mentioning_paper(sealed, name):
    m, files = sealed
    page, ruling = files[name].decode(), m.state.rules.rule("online.secret_ballot_allowed").source
    for words in (
        "hội nghị bỏ phiếu kín trên máy",
        f"được cho phép tại văn bản số {ruling}.",
        "Ban kiểm phiếu gồm các đồng chí Đảng viên 03, Đảng viên 04, Đảng viên 05.",
        "4 đã bỏ phiếu; 1 không có phiếu, vẫn tính trong tổng số",
        "Các đồng chí Đảng viên 03, Đảng viên 04 đã mở hòm phiếu",
        "hình và tiếng của 4 đồng chí tạm dừng",
    ):
        assert words in page
    assert not OF_PAPER.search(page)


@pytest.mark.parametrize("name", ["minutes.html", "report.html"])
def test_voided_count_remains_in_documents(sealed, name):
    page = sealed[1][name].decode()
    assert "đã có khi mở hòm phiếu, sau đó bị hủy nên không phải là kết quả" in page
    assert "tán thành 0 phiếu; không tán thành 5 phiếu" in page


def test_vote_annex_says_ballot_was_on_devices(sealed):
    history = fold_history(sealed[0].entries)
    annex = repr(draft_document(history, version_of(history, {}, "tally")).blocks)
    assert "bỏ phiếu kín trên máy lần 2" in annex
    assert not OF_PAPER.search(annex)


def test_vote_cites_both_rulings_that_permit_it():
    m = disciplined().opened()
    rules = m.state.rules.adjusted({"online.secret_ballot_allowed": True}, "12-QĐ/ĐU")
    rules = rules.adjusted({"online.barred_contents": ()}, "15-QĐ/ĐU")
    state = replace(m.state, rules=rules)
    assert vote_facts(state, m.motion).box.ruling == "12-QĐ/ĐU; 15-QĐ/ĐU"


def test_report_json_has_box_only_for_device_votes(sealed):
    votes = json.loads(sealed[1]["report.json"])["items"][0]["votes"]
    assert ["box" in vote for vote in votes] == [False, True, True]
    assert votes[2]["box"]["opened_by"] == ["Đảng viên 03", "Đảng viên 04"]


def test_voided_uncounted_vote_reports_decryption_progress_without_totals():
    m = disciplined()
    early = voided(m.opened().marked(APPROVE))
    assert "khi hủy đã nhận 1 phiếu. Hòm phiếu chưa được mở." in early
    m.press().opened().marked(*[APPROVE] * 3).press()
    late = voided(m.shared(events.CELL_TRUSTEE, "p03", "p05"))
    assert "Đảng viên 03, Đảng viên 05 đã bấm mở hòm phiếu, nhưng" in late
    assert "tán thành" not in early + late


def test_minutes_list_whole_counting_board_and_which_members_held_keys():
    m = disciplined().drop("p05").give("p01", "request-box", motion="m1")
    shown = m.view("p01").motions[0].paper
    assert (shown.elected_board, shown.board) == (["p03", "p04", "p05"], ["p03", "p04"])
    m.on_devices(*[APPROVE] * 3)
    m.board("p01", "p02")  # a later one
    words = " ".join(map(plain, vote_paragraphs(vote_facts(m.state, m.state.motions["m1"]))))
    assert (
        "Ban kiểm phiếu gồm các đồng chí Đảng viên 03, Đảng viên 04, Đảng viên 05. "
        "Trong đó, các đồng chí Đảng viên 03, Đảng viên 04 giữ khóa"
    ) in words


def test_paper_vote_minutes_list_remote_board_member_but_not_as_counter():
    m = online("elect_committee", 7, mode="hybrid", afar=("p05",)).propose("secretary", "p01")
    m.board("p05", "p06", "p07").give("p01", "open-vote", motion="m1", on_devices=False)
    m.press().entered([6, 0]).confirm().press()
    words = " ".join(map(plain, vote_paragraphs(vote_facts(m.state, m.state.motions["m1"]))))
    assert "05, Đảng viên 06, Đảng viên 07. Lần này các đồng chí Đảng viên 06, Đảng" in words


def test_namesakes_on_ballot_are_distinguished_by_roster_number():
    m = online("classify_member", 5, names={4: "Đảng viên 02"})
    m.propose("classify", "p02", "p03", "p04").board("p01", "p05")
    m.on_devices(*[[0, 1, 2]] * 3)
    rows = vote_facts(m.state, m.state.motions["m1"]).paper.rows
    names = ["Đảng viên 02 (số 2)", "Đảng viên 03", "Đảng viên 02 (số 4)"]
    assert [row.name for row in rows] == names
