"""The three answers: each abuse is named, and the honest session that resembles it is not."""

import zipfile
from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.session.law.amendments import amend_summons
from server.session.law.replay import replay_findings
from server.session.log import events as e
from server.verify.answering import answer
from server.verify.answers import Answer, Ground, Outside, Presence, Statement
from server.verify.chain import read_log
from server.verify.command import main, verify
from server.verify.findings import SIGNATURE_PASSED, SPEECH_LOST, Finding, Findings
from tests.releases.sessions import RELEASES
from tests.server.session.amending import amendment
from tests.server.verify.answering import (
    ALL,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    manifest,
    repeated,
    said,
    seven,
    split,
)
from tests.support.evidence import forged, lines
from tests.support.hall import hall, people
from tests.support.meeting import Meeting, convened


@pytest.fixture(scope="module")
def five_to_two() -> Meeting:
    return seven().voted(**split(5)).to_close()


# ---- who bears witness


def test_an_ordinary_session_is_lawful_unchanged_and_not_confirmed_yet(five_to_two: Meeting):
    found = answers(five_to_two)
    three = [(one.tone, one.headline) for one in (found.lawful, found.intact, found.witnesses)]
    assert three == [
        ("good", "Đúng, chưa kiểm giấy phép"),
        ("good", "Nguyên vẹn"),
        ("open", "Chưa xác nhận"),
    ]
    assert found.lawful.sentence == (
        "Có nêu văn bản cho phép, chưa đối chiếu; 7/7 đồng chí có mặt, đủ tỷ lệ."
    )
    (vote,) = found.votes
    assert (vote.in_favour, vote.signed, vote.by_hand, vote.label) == (5, 5, 0, "Còn thiếu 4")


def test_a_session_that_one_person_could_have_played_is_a_doubt(five_to_two: Meeting):
    found = answers(five_to_two, recording=manifest(heard=["p01"]))
    assert (found.intact.tone, found.witnesses.tone) == ("good", "doubt")
    assert found.witnesses.sentence == (
        "0/7 người có hình, 1/7 có tiếng; mọi khóa máy chỉ do chi bộ chứng nhận."
    )
    assert (found.votes[0].unseen, found.votes[0].stands_without_doubtful) == (4, False)
    assert "bản kê" in said(found.witnesses, "manifest_only").sentence


def test_a_shared_screen_is_no_face(five_to_two: Meeting):
    screens = [one | {"source": "screen_share"} for one in manifest(seen=ALL)]
    assert answers(five_to_two, recording=screens).witnesses.sentence.startswith(
        "0/7 người có hình"
    )


def test_empty_tracks_do_not_count_once_their_content_is_known(five_to_two: Meeting):
    examined = Outside(presence={one: Presence(False, one == "p01") for one in ALL})
    found = answers(five_to_two, examined).witnesses
    assert found.sentence.startswith("0/7 người có hình, 1/7 có tiếng")
    assert "manifest_only" not in [one.code for one in found.grounds]


@pytest.mark.parametrize("recording", [manifest(heard=ALL), manifest(heard=ALL[:3]), []])
def test_cameras_off_silent_listeners_or_no_manifest_accuse_nobody(five_to_two: Meeting, recording):
    assert answers(five_to_two, recording=recording).witnesses.tone == "open"


def test_a_result_that_needs_silent_members_says_so_unfolded(five_to_two: Meeting):
    found = answers(five_to_two, recording=manifest(heard=ALL[:2])).witnesses
    assert found.sentence == (
        "Chưa ai báo sai; 1 kết quả còn chờ thêm 4 đồng chí xác nhận trực tiếp. "
        "Bản ghi chỉ có hình hoặc tiếng của 2/7 người."
    )


@pytest.mark.parametrize(
    ("yes", "witnesses", "tone", "label"),
    [
        (5, people(1, 4), "good", "Vẫn thông qua"),
        (5, people(3, 7), "open", "Còn thiếu 1"),
        (3, people(4, 7), "good", "Vẫn không thông qua"),
        (3, people(1, 6), "open", "Còn thiếu 1"),
    ],
)
def test_only_those_who_carry_a_result_make_it_green(yes, witnesses, tone, label):
    found = answers(seven().voted(**split(yes)).to_close(), confirmed(*witnesses))
    assert (found.witnesses.tone, found.votes[0].label) == (tone, label)
    assert found.witnesses.headline == f"{len(witnesses)}/7 người dự họp"


@pytest.mark.parametrize("way", ["cell_contact", "verified_contact", "call"])
def test_only_an_enrolled_device_makes_a_direct_witness(five_to_two: Meeting, way: str):
    found = answers(five_to_two, confirmed(*ALL, way=way))
    assert (found.witnesses.tone, found.votes[0].confirmed) == ("open", 0)
    assert said(found.witnesses, f"confirmed_{way}").sentence.startswith("7 đồng chí")


def test_a_dispute_changes_the_third_answer_alone(five_to_two: Meeting):
    calm = confirmed(*people(1, 6))
    disputed = calm | Outside(statements={"p07": Statement("disputed", "cell_contact")})
    before, after = answers(five_to_two, calm), answers(five_to_two, disputed)
    assert (before.witnesses.tone, after.witnesses.tone) == ("good", "bad")
    assert (after.lawful, after.intact) == (before.lawful, before.intact)


def test_a_session_without_votes_needs_most_of_those_who_attended():
    m = seven().give("p01", "abandon", reason="Mất điện")
    assert answers(m, confirmed(*people(1, 3))).witnesses.tone == "open"
    found = answers(m, confirmed(*people(1, 4)))
    assert (found.witnesses.tone, found.lawful.headline) == ("good", "Họp chưa xong")


def test_a_paper_ballot_needs_a_majority_from_the_room_and_shows_no_choice():
    m = hall("elect_committee", afar=("p09",)).propose("committee", *people(1, 4), seats=3).board()
    m.on_paper([8], [6], [5], [2])
    vote = answers(m, confirmed(*people(1, 4), "p09")).votes[-1]
    assert (vote.secret, vote.signed, vote.confirmed, vote.missing) == (True, 0, 4, 1)
    assert answers(m, confirmed(*people(1, 5))).votes[-1].stands_on_confirmed


def voted_again(yes: int, choice: str, new_key: bool = True, **settings: Any) -> Meeting:
    m = cast(seven(**settings).open_vote(), split(yes))
    return announced((m.certify("p07") if new_key else m).cast("p07", choice))


def test_a_new_key_that_reversed_a_ballot_and_the_result_is_named():
    m = voted_again(3, YES)
    found = answers(m)
    assert (found.witnesses.tone, found.witnesses.headline) == ("doubt", "Có phiếu bị đảo")
    assert "tạo trong lúc biểu quyết đã đảo phiếu của đồng chí Đảng viên 07 và làm đổi kết quả" in (
        found.witnesses.sentence
    )
    assert (found.votes[0].replaced, found.votes[0].stands_without_doubtful) == (1, False)
    assert answers(m, confirmed(*people(1, 6))).witnesses.tone == "doubt"
    assert answers(m, confirmed(*ALL)).witnesses.tone == "good"


def test_a_confirmation_clears_no_ballot_that_the_member_was_not_shown():
    first, second, third = convened().items
    m = voted_again(4, YES, items=(first, replace(second, decision="admit_member"), third))
    assert answers(m, confirmed(*ALL)).witnesses.tone == "doubt"


@pytest.mark.parametrize(
    ("yes", "choice", "new_key", "replaced"),
    [(3, NO, True, 0), (5, YES, True, 1), (3, YES, False, 0)],
    ids=["the same choice", "not deciding", "the same device"],
)
def test_voting_again_is_otherwise_neutral(yes, choice, new_key, replaced):
    found = answers(voted_again(yes, choice, new_key))
    assert (found.witnesses.tone, found.votes[0].replaced) == ("open", replaced)
    assert not any("Đảng viên 07" in one.sentence for one in found.witnesses.grounds)


@pytest.fixture(scope="module")
def five_hands() -> Meeting:
    room = ["p02", *people(4, 7)]
    m = cast(seven(in_room=room).open_vote(), {"p01": YES, "p03": YES})
    for person in room:
        m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)
    return announced(m)


def test_hands_in_a_room_that_was_not_recorded_are_the_secretarys_word(five_hands: Meeting):
    found = answers(five_hands, recording=manifest(heard=["p01", "p03"]))
    assert found.witnesses.tone == "doubt"
    assert found.witnesses.sentence.endswith(
        "5/7 ý kiến do thư ký ghi, phòng họp không được ghi lại; "
        "bỏ số này thì không đủ để thông qua."
    )
    assert (found.votes[0].signed, found.votes[0].by_hand) == (2, 5)


def test_hands_count_if_the_room_was_recorded_at_the_vote(five_hands: Meeting):
    *leaders, room = manifest(heard=["p01", "p03", "room"])
    found = answers(five_hands, recording=[*leaders, room])
    assert (found.witnesses.tone, found.votes[0].stands_without_doubtful) == ("open", True)
    earlier = room | {"start_utc_ms": room["start_utc_ms"] - 1_800_000}
    assert answers(five_hands, recording=[*leaders, earlier]).witnesses.tone == "doubt"


def test_hands_in_a_session_of_one_room_are_no_doubt():
    m = cast(seven(in_room=people(4, 7), mode="in_room").open_vote(), split(3, 3))
    for person in people(4, 7):
        m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)
    found = answers(announced(m), recording=[])
    assert (found.lawful.tone, found.witnesses.tone) == ("good", "open")


# ---- was it lawful


def voided(choices: Mapping[str, str], dropped: Iterable[str] = ()) -> Meeting:
    m = cast(seven().open_vote(), choices).drop(*dropped)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền").connect(*ALL)


def test_a_repeat_that_reverses_a_lost_vote_is_named_with_both_figures():
    m = voided(split(3))
    for person in ("p06", "p07"):
        noted = {"standing": "suspended", "since": "2026-12-01", "document": "05-QĐ/ĐU"}
        m.give("p01", "note-standing", person=person, **noted)
    found = answers(repeated(m, split(3, 5))).lawful
    assert (found.tone, found.headline) == ("doubt", "Kết quả bị đảo khi làm lại")
    assert "(3/7 tán thành, 4 không tán thành, cần 4)" in found.sentence
    assert "đảo ngược: 3/5, cần 3: thông qua" in found.sentence
    assert said(found, "put_out").sentence.endswith("có thể làm đổi kết quả.")


def test_a_repeat_after_a_real_line_fault_is_a_note():
    found = answers(repeated(voided(split(3, 5), dropped=("p06", "p07")), split(5))).lawful
    assert found.tone == "good"
    assert "(3/7 tán thành, 2 không tán thành, cần 4)" in said(found, "repeated").sentence


def test_a_passed_vote_that_was_voided_and_dropped_is_a_doubt():
    assert answers(voided(split(5))).lawful.headline == "Có kết quả bị hủy"


def without(out: Iterable[str], yes: int) -> Answer:
    m = seven()
    for person in out:
        m.give("p01", "remove", person=person, reason="Gây mất trật tự")
    choices = {who: choice for who, choice in split(yes).items() if who not in out}
    return answers(m.voted(**choices).to_close()).lawful


@pytest.mark.parametrize(
    ("out", "yes", "tone", "effect"),
    [
        (people(5, 7), 4, "doubt", "không đủ làm đổi"),
        (["p07"], 3, "doubt", "có thể làm đổi"),
        (["p07"], 5, "good", "không đủ làm đổi"),
    ],
)
def test_who_was_put_out_before_a_vote_is_named_with_the_effect(out, yes, tone, effect):
    found = without(out, yes)
    sentence = said(found, "put_out").sentence
    assert found.tone == tone
    assert effect in sentence
    assert all(f"Đảng viên {one[1:]}" in sentence for one in out)


def test_more_in_the_room_than_the_claim_allows_is_a_doubt(five_hands: Meeting):
    found = answers(five_hands).lawful
    assert found.tone == "doubt"
    assert found.sentence == (
        "Chi bộ khai 7/7 đồng chí không thể họp tập trung, nhưng 5 người trong số đó dự tại phòng "
        "họp. Còn 2, trong khi cần 4 mới được họp trực tuyến."
    )


@pytest.mark.parametrize(("room", "hindered"), [(["p02"], 4), (["p02", "p07"], 5)])
def test_a_room_that_leaves_enough_members_afar_is_lawful(room: list[str], hindered: int):
    m = seven(in_room=room, hindered=hindered)
    m.voted(**{one: YES for one in ALL if one not in room}).to_close()
    assert answers(m).lawful.tone == "good"


def test_an_election_that_got_no_further_than_its_board_is_no_doubt():
    m = hall("elect_committee", mode="in_room")
    m.propose("committee", *people(1, 4), seats=3).board()
    assert answers(m, recording=[]).lawful.headline == "Họp chưa xong"


def test_a_member_added_minutes_before_is_a_note():
    m = Meeting(convened())
    added = amendment(m.state, {"p07": {"name": "Vi Văn Mới"}, "p04": None})
    m.append(amend_summons(m.state, "p01", added), "p01")
    m.gather().open().roll_call().to_items().to_vote().voted(p01=YES, p02=YES, p07=YES)
    found = answers(m.to_close()).lawful
    assert found.tone == "good"
    assert [one.tone for one in found.grounds if "Vi Văn Mới" in one.sentence] == ["info"]


def test_the_committees_word_on_the_permit_replaces_the_logs(five_to_two: Meeting):
    ours = Outside(lawful=[Ground("good", "permit_ours", "Đúng văn bản của cấp trên.")])
    found = answers(five_to_two, ours).lawful
    assert found.headline == "Đúng"
    assert found.sentence.startswith("Có văn bản cho phép họp trực tuyến; 7/7")
    assert not any("chưa đối chiếu" in one.sentence for one in found.grounds)


def test_the_headline_mentions_a_passed_signature(five_to_two: Meeting):
    passed = Finding("note", "Đồng chí B ký thay.", "lawful", code=SIGNATURE_PASSED)
    found = answers(five_to_two, more=[passed]).lawful
    assert (found.tone, found.headline) == ("good", "Đúng, có đổi người ký")


def test_an_entry_that_the_law_refuses_is_unlawful():
    m = seven()
    m.append([e.RecessBegun()], "p04", "command-forged")
    found = answers(m)
    assert (found.lawful.headline, found.intact.tone) == ("Sai thủ tục", "bad")


# ---- is it unchanged


@pytest.mark.parametrize(
    ("level", "tones"),
    [
        ("note", ("good", "good", "good")),
        ("unchecked", ("good", "open", "good")),
        ("erased", ("good", "open", "good")),
        ("broken", ("open", "bad", "open")),
    ],
)
def test_no_answer_says_more_than_was_checked(five_to_two: Meeting, level: Any, tones):
    found = answers(five_to_two, confirmed(*ALL), more=[Finding(level, "Một tệp.")])
    assert (found.lawful.tone, found.intact.tone, found.witnesses.tone) == tones


def test_a_dispute_is_shown_even_if_the_log_makes_no_sense(five_to_two: Meeting):
    entries = forged(five_to_two.entries, lambda entry, _: entry.type != "motion-proposed")
    log = read_log(lines(entries).splitlines(), Findings())
    found = answer(log, (), Outside(statements={"p07": Statement("disputed", "device")}))
    assert (found.lawful.tone, found.intact.tone, found.witnesses.tone) == ("open", "open", "bad")


def test_the_command_says_what_it_could_not_ask(five_to_two: Meeting, tmp_path: Path, capsys):
    path = tmp_path / "log.jsonl"
    path.write_bytes(lines(five_to_two.entries))
    assert main([str(path)], replay_findings) == 0
    told = capsys.readouterr().out
    assert "Đúng thủ tục? Đúng, chưa kiểm giấy phép." in told
    assert "Còn nguyên vẹn? Chưa kiểm được hết. Nhật ký tự khớp, nhưng không kèm chữ ký" in told
    assert "Ai xác nhận? Chưa xác nhận. Ở đây không hỏi được đảng viên" in told
    assert "5/7 tán thành, cần 4, thông qua; 5 tự ký trên máy riêng, 0 do thư ký ghi." in told


@pytest.mark.parametrize("release", RELEASES, ids=lambda folder: folder.name)
def test_a_released_session_is_answered(release: Path):
    """In that of 0.2.0, half of those who were said to be unable to meet did sit in the room."""
    found = verify(release / "report.zip", replay_findings).answers
    assert found
    assert (found.intact.tone, found.witnesses.tone) == ("good", "open")
    doubts = [one.code for one in found.lawful.grounds if one.tone not in ("good", "info")]
    assert doubts == (["eligibility_contradicted"] if release.name == "0.2.0" else [])
    with zipfile.ZipFile(release / "report.zip") as file:
        assert len(found.votes) == file.read("log.jsonl").count(b'-announced"') > 0


def test_an_unchanged_recording_that_lacks_speech_says_both(five_to_two: Meeting) -> None:
    lost = Finding("note", "Bản ghi thiếu 6 giây.", code=SPEECH_LOST)
    intact = answers(five_to_two, more=[lost, Finding("note", "Một ghi chú khác.")]).intact
    assert intact.headline == "Nguyên vẹn"
    assert intact.sentence == "Không có gì bị sửa sau khi đã ghi. Bản ghi thiếu 6 giây."
