"""Tests that the verdict flags each abuse, but not the honest session that resembles it."""

import zipfile
from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.session.law.convened import amend_summons
from server.session.law.replay import replay_findings
from server.session.log.events import RecessBegun
from server.verify.answers import Answer, Ground, Outside, Presence, Statement
from server.verify.chain import read_log
from server.verify.command import main, verify
from server.verify.findings import (
    FILES_SAMPLED,
    SIGNATURE_PASSED,
    SPEECH_LOST,
    Finding,
    Findings,
    finding,
)
from server.verify.verdict.answering import answer
from tests.releases.sessions import RELEASES
from tests.server.session.amending import amendment
from tests.server.verify.answering import (
    ALL,
    FULL_LENGTH,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    ground_of,
    manifest,
    repeated,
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


def test_verdict_on_ordinary_session_is_lawful_intact_but_awaiting_witnesses(five_to_two: Meeting):
    verdict = answers(five_to_two)
    three = [
        (part.tone, part.headline) for part in (verdict.lawful, verdict.intact, verdict.witnesses)
    ]
    assert three == [
        ("good", "Đúng, chưa kiểm giấy phép"),
        ("good", "Nguyên vẹn"),
        ("open", "0/7 đã xác nhận"),
    ]
    assert verdict.lawful.sentence == ("Có nêu giấy phép; 7/7 dự họp.")
    (vote,) = verdict.votes
    assert (vote.in_favour, vote.signed, vote.by_hand, vote.label) == (5, 5, 0, "Còn thiếu 4")


def test_verdict_doubts_session_whose_recording_contains_only_one_person(five_to_two: Meeting):
    verdict = answers(five_to_two, recording=manifest(heard=["p01"]))
    assert (verdict.intact.tone, verdict.witnesses.tone) == ("good", "doubt")
    assert verdict.witnesses.sentence == (
        "0/7 người có hình, 1/7 có tiếng; mọi khóa máy chỉ do chi bộ chứng nhận."
    )
    assert (verdict.votes[0].unseen, verdict.votes[0].stands_without_doubtful) == (4, False)
    assert "bản kê" in ground_of(verdict.witnesses, "manifest_only").sentence


def test_screen_share_does_not_count_as_being_on_camera(five_to_two: Meeting):
    screens = [segment | {"source": "screen_share"} for segment in manifest(seen=ALL)]
    assert answers(five_to_two, recording=screens).witnesses.sentence.startswith(
        "0/7 người có hình"
    )


def test_shared_sound_does_not_count_as_being_heard(five_to_two: Meeting):
    picture, voices = manifest(seen=["p01"]), manifest(heard=ALL)
    clips = [segment | {"source": "screen_share_audio"} for segment in voices]
    silent = answers(five_to_two, recording=picture).witnesses
    assert answers(five_to_two, recording=picture + clips).witnesses == silent
    assert answers(five_to_two, recording=picture + voices).witnesses != silent


def test_tracks_found_to_be_empty_do_not_prove_presence(five_to_two: Meeting):
    examined = Outside(presence={person: Presence(False, person == "p01") for person in ALL})
    witnesses = answers(five_to_two, examined).witnesses
    assert witnesses.sentence.startswith("0/7 người có hình, 1/7 có tiếng")
    assert "manifest_only" not in [ground.code for ground in witnesses.grounds]


@pytest.mark.parametrize("recording", [manifest(heard=ALL), manifest(heard=ALL[:3]), []])
def test_cameras_off_silent_listeners_or_missing_manifest_are_not_flagged(
    five_to_two: Meeting, recording
):
    assert answers(five_to_two, recording=recording).witnesses.tone == "open"


def test_witness_summary_states_confirmations_missing_and_members_recorded(five_to_two: Meeting):
    witnesses = answers(five_to_two, recording=manifest(heard=ALL[:2])).witnesses
    assert witnesses.sentence == (
        "Còn chờ ít nhất 4 đồng chí xác nhận trực tiếp; chưa ai báo sai. "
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
def test_result_is_confirmed_only_by_enough_voters_on_winning_side(yes, witnesses, tone, label):
    verdict = answers(seven().voted(**split(yes)).to_close(), confirmed(*witnesses))
    assert (verdict.witnesses.tone, verdict.votes[0].label) == (tone, label)
    assert verdict.witnesses.headline == f"{len(witnesses)}/7 đã xác nhận"


@pytest.mark.parametrize("way", ["cell_contact", "verified_contact", "call"])
def test_only_confirmation_from_enrolled_device_counts_as_direct(five_to_two: Meeting, way: str):
    verdict = answers(five_to_two, confirmed(*ALL, way=way))
    assert (verdict.witnesses.tone, verdict.votes[0].confirmed) == ("open", 0)
    assert ground_of(verdict.witnesses, f"confirmed_{way}").sentence.startswith("7 đồng chí")


@pytest.mark.parametrize(("upheld", "tone"), [(False, "doubt"), (True, "bad")])
def test_dispute_changes_only_witness_answer(five_to_two: Meeting, upheld: bool, tone: str):
    calm = confirmed(*people(1, 6))
    disputed = calm | Outside(statements={"p07": Statement("disputed", "cell_contact", upheld)})
    before, after = answers(five_to_two, calm), answers(five_to_two, disputed)
    assert (before.witnesses.tone, after.witnesses.tone) == ("good", tone)
    assert (after.lawful, after.intact) == (before.lawful, before.intact)


def test_session_without_votes_needs_confirmation_by_most_attendees():
    m = seven().give("p01", "abandon", reason="Mất điện")
    assert answers(m, confirmed(*people(1, 3))).witnesses.tone == "open"
    verdict = answers(m, confirmed(*people(1, 4)))
    assert (verdict.witnesses.tone, verdict.lawful.headline) == ("good", "Họp chưa xong")


def voted_again(yes: int, choice: str, new_key: bool = True, **settings: Any) -> Meeting:
    m = cast(seven(**settings).open_vote(), split(yes))
    return announced((m.certify("p07") if new_key else m).cast("p07", choice))


def test_decisive_ballot_change_by_new_device_key_is_flagged():
    m = voted_again(3, YES)
    verdict = answers(m)
    assert (verdict.witnesses.tone, verdict.witnesses.headline) == (
        "doubt",
        "Có phiếu bị đảo; 0/7 xác nhận",
    )
    assert "tạo trong lúc biểu quyết đã đảo phiếu của đồng chí Đảng viên 07 và làm đổi kết quả" in (
        verdict.witnesses.sentence
    )
    assert (verdict.votes[0].replaced, verdict.votes[0].stands_without_doubtful) == (1, False)
    assert answers(m, confirmed(*people(1, 6))).witnesses.tone == "doubt"
    assert answers(m, confirmed(*ALL)).witnesses.tone == "good"


def test_changed_ballot_on_admission_is_cleared_only_by_a_member_who_saw_it():
    first, second, third = convened().items
    m = voted_again(4, YES, items=(first, replace(second, decision="admit_member"), third))
    unseen = Outside(statements={"p07": Statement("confirmed", "device", other_votes="not_shown")})
    assert answers(m, confirmed(*ALL) | unseen).witnesses.tone == "doubt"
    assert answers(m, confirmed(*ALL)).witnesses.tone == "good"


@pytest.mark.parametrize(
    ("yes", "choice", "new_key", "replaced"),
    [(3, NO, True, 0), (5, YES, True, 1), (3, YES, False, 0)],
    ids=["the same choice", "not deciding", "the same device"],
)
def test_harmless_ballot_change_is_not_flagged(yes, choice, new_key, replaced):
    verdict = answers(voted_again(yes, choice, new_key))
    assert (verdict.witnesses.tone, verdict.votes[0].replaced) == ("open", replaced)
    assert not any("Đảng viên 07" in ground.sentence for ground in verdict.witnesses.grounds)


@pytest.fixture(scope="module")
def five_hands() -> Meeting:
    room = ["p02", *people(4, 7)]
    m = cast(seven(in_room=room).open_vote(), {"p01": YES, "p03": YES})
    for person in room:
        m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)
    return announced(m)


def test_verdict_doubts_vote_decided_by_raised_hands_in_unrecorded_room(five_hands: Meeting):
    verdict = answers(five_hands, recording=manifest(heard=["p01", "p03"]))
    assert verdict.witnesses.tone == "doubt"
    assert verdict.witnesses.sentence.endswith(
        "5/7 ý kiến giơ tay được ghi hộ, phòng họp không được ghi lại; "
        "bỏ số này thì không đủ để thông qua."
    )
    assert (verdict.votes[0].signed, verdict.votes[0].by_hand) == (2, 5)


def test_unseen_ballots_are_counted_as_they_are_weighed(five_hands: Meeting):
    """Without the one unseen signed ballot the motion passes; without the hands too, it fails."""
    grounds = answers(five_hands, recording=manifest(heard=["p01"])).witnesses.grounds
    (sentence,) = (row.sentence for row in grounds if row.code == "unseen")
    assert "6/7" in sentence
    assert sentence.endswith("bỏ số này thì không đủ để thông qua.")


def test_hand_votes_are_trusted_if_room_audio_was_recorded_during_vote(five_hands: Meeting):
    *leaders, room = manifest(heard=["p01", "p03", "room"])
    verdict = answers(five_hands, recording=[*leaders, room])
    assert (verdict.witnesses.tone, verdict.votes[0].stands_without_doubtful) == ("open", True)
    earlier = room | {"start_utc_ms": room["start_utc_ms"] - 1_800_000}
    assert answers(five_hands, recording=[*leaders, earlier]).witnesses.tone == "doubt"


def test_verdict_does_not_doubt_hand_votes_in_fully_in_room_session():
    m = cast(seven(in_room=people(4, 7), mode="in_room").open_vote(), split(3, 3))
    for person in people(4, 7):
        m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)
    verdict = answers(announced(m), recording=[])
    assert (verdict.lawful.tone, verdict.witnesses.tone) == ("good", "open")


# ---- was it lawful


def voided(choices: Mapping[str, str], dropped: Iterable[str] = ()) -> Meeting:
    m = cast(seven().open_vote(), choices).drop(*dropped)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền").connect(*ALL)


def test_vote_on_another_text_after_a_void_vote_is_named():
    m = voided(split(3))
    m.give("p01", "propose-motion", item="i2", text="Mua loa 15 triệu", decision="resolution")
    m.open_vote("m2").give("p01", "close-vote", motion="m2").give("p01", "announce", motion="m2")
    sentence = ground_of(answers(m.to_close()).lawful, "repeated").sentence
    assert sentence.endswith("không thông qua, nhưng về nội dung khác: “Mua loa 15 triệu”.")


def test_repeat_reversing_lost_vote_is_flagged_with_both_counts():
    m = voided(split(3))
    for person in ("p06", "p07"):
        noted = {"standing": "suspended", "since": "2026-12-01", "document": "05-QĐ/ĐU"}
        m.give("p01", "note-standing", person=person, **noted)
    lawful = answers(repeated(m, split(3, 5))).lawful
    assert (lawful.tone, lawful.headline) == ("doubt", "Kết quả bị đảo khi làm lại")
    assert "(3/7 tán thành, 4 không tán thành, cần 4)" in lawful.sentence
    assert "đảo ngược: 3/5, cần 3: thông qua" in lawful.sentence
    assert ground_of(lawful, "put_out").sentence.endswith("có thể làm đổi kết quả.")


def test_vote_repeated_after_disconnection_stays_lawful_with_first_count_shown():
    lawful = answers(repeated(voided(split(3, 5), dropped=("p06", "p07")), split(5))).lawful
    assert lawful.tone == "good"
    assert "(3/7 tán thành, 2 không tán thành, cần 4)" in ground_of(lawful, "repeated").sentence


def test_passed_vote_voided_without_repeat_is_flagged():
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
        (people(5, 7), 4, "good", "không đủ làm đổi"),
        (["p07"], 3, "doubt", "có thể làm đổi"),
        (["p07"], 5, "good", "không đủ làm đổi"),
    ],
)
def test_verdict_names_members_removed_before_vote_and_effect(out, yes, tone, effect):
    lawful = without(out, yes)
    sentence = ground_of(lawful, "put_out").sentence
    assert lawful.tone == tone
    assert effect in sentence
    assert all(f"Đảng viên {person[1:]}" in sentence for person in out)


@pytest.mark.parametrize(
    ("before", "during", "words"),
    [
        (["p07"], [], "bị mời ra trước khi biểu quyết"),
        ([], ["p07"], "bị mời ra trong lúc biểu quyết"),
        (["p06"], ["p07"], "bị mời ra trước hoặc trong lúc biểu quyết"),
    ],
)
def test_verdict_says_whether_a_removal_preceded_the_vote(before, during, words):
    m = seven()
    for person in before:
        m.give("p01", "remove", person=person, reason="Gây mất trật tự")
    cast(m.open_vote(), split(3, 5))
    for person in during:
        m.give("p01", "remove", person=person, reason="Gây mất trật tự")
    m.wait(60).give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    assert words in ground_of(answers(m.to_close()).lawful, "put_out").sentence


def test_member_who_sat_in_the_hall_could_meet_even_after_going_online():
    m = seven(in_room=["p02", "p07"], hindered=4)
    m.give("p01", "mark-absent", person="p07", with_reason=True, reason="Về nhà")
    m.connect("p07").check_in("p07")
    m.voted(**{person: YES for person in ALL if person != "p02"}).to_close()
    assert "nhưng 1 người trong số đó dự tại phòng họp. Còn 3" in answers(m).lawful.sentence


def test_in_room_attendance_contradicting_online_eligibility_is_flagged(five_hands: Meeting):
    lawful = answers(five_hands).lawful
    assert lawful.tone == "doubt"
    assert lawful.sentence == (
        "Chi bộ khai 7/7 đồng chí không thể họp tập trung, nhưng 5 người trong số đó dự tại phòng "
        "họp. Còn 2, trong khi cần 4 mới được họp trực tuyến."
    )


@pytest.mark.parametrize(("room", "hindered"), [(["p02"], 4), (["p02", "p07"], 5)])
def test_hybrid_session_with_enough_remote_members_is_lawful(room: list[str], hindered: int):
    m = seven(in_room=room, hindered=hindered)
    m.voted(**{person: YES for person in ALL if person not in room}).to_close()
    assert answers(m).lawful.tone == "good"


def test_log_ending_after_counting_board_vote_gets_verdict_session_unfinished():
    m = hall("elect_committee", mode="in_room")
    m.propose("committee", *people(1, 4), seats=3).board()
    assert answers(m, recording=[]).lawful.headline == "Họp chưa xong"


def test_member_added_just_before_session_leaves_verdict_lawful_with_remark():
    m = Meeting(convened())
    added = amendment(m.state, {"p07": {"name": "Vi Văn Mới"}, "p04": None})
    m.append(amend_summons(m.state, "p01", added), "p01")
    m.gather().open().in_sound_and_picture().roll_call().to_items().wait(FULL_LENGTH).to_vote()
    m.voted(p01=YES, p02=YES, p07=YES)
    lawful = answers(m.to_close()).lawful
    assert lawful.tone == "good"
    assert [ground.tone for ground in lawful.grounds if "Vi Văn Mới" in ground.sentence] == ["info"]


def test_committees_permit_check_replaces_unverified_permit_caveat(five_to_two: Meeting):
    checked = Outside(grounds=[Ground("good", "permit_ours", "Đúng văn bản.", question="lawful")])
    lawful = answers(five_to_two, checked).lawful
    assert lawful.headline == "Đúng"
    assert lawful.sentence.startswith("Được phép họp trực tuyến; 7/7")
    assert not any("chưa đối chiếu" in ground.sentence for ground in lawful.grounds)


def test_verdict_headline_mentions_substitute_signer(five_to_two: Meeting):
    passed = Finding("note", "Đồng chí B ký thay.", "lawful", code=SIGNATURE_PASSED)
    lawful = answers(five_to_two, more=[passed]).lawful
    assert (lawful.tone, lawful.headline) == ("good", "Đúng, có đổi người ký")


def test_forbidden_log_entry_makes_verdict_unlawful():
    m = seven()
    m.append([RecessBegun()], "p04", "command-forged")
    verdict = answers(m)
    assert (verdict.lawful.headline, verdict.intact.tone) == ("Sai thủ tục", "bad")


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
def test_unchecked_or_broken_findings_downgrade_verdict(five_to_two: Meeting, level: Any, tones):
    verdict = answers(five_to_two, confirmed(*ALL), more=[Finding(level, "Một tệp.")])
    assert (verdict.lawful.tone, verdict.intact.tone, verdict.witnesses.tone) == tones


def test_dispute_is_shown_even_with_inconsistent_log(five_to_two: Meeting):
    entries = forged(five_to_two.entries, lambda entry, _: entry.type != "motion-proposed")
    log = read_log(lines(entries).splitlines(), Findings())
    verdict = answer(log, (), Outside(statements={"p07": Statement("disputed", "device")}))
    assert (verdict.lawful.tone, verdict.intact.tone, verdict.witnesses.tone) == (
        "open",
        "open",
        "doubt",
    )


def test_verify_command_states_what_it_cannot_check_offline(
    five_to_two: Meeting, tmp_path: Path, capsys
):
    path = tmp_path / "log.jsonl"
    path.write_bytes(lines(five_to_two.entries))
    assert main([str(path)], replay_findings) == 0
    output = capsys.readouterr().out
    assert "Đúng thủ tục? Đúng, chưa kiểm giấy phép." in output
    assert "Còn nguyên vẹn? Chưa kiểm được hết. Nhật ký tự khớp, nhưng không kèm chữ ký" in output
    assert "Ai xác nhận? Chưa xác nhận. Ở đây không hỏi được đảng viên" in output
    assert "5/7 tán thành, cần 4, thông qua; 5 tự ký trên máy riêng, 0 giơ tay." in output


@pytest.mark.parametrize("release", RELEASES, ids=lambda folder: folder.name)
def test_reports_from_earlier_releases_verify_as_intact_with_known_doubts_only(release: Path):
    """In the 0.2.0 session, half of those declared unable to meet sat in the meeting room."""
    verdict = verify(release / "report.zip", replay_findings).answers
    assert verdict
    # The 0.3.0 session has a secret vote, whose ballots no report contains.
    intact = "open" if release.name == "0.3.0" else "good"
    assert (verdict.intact.tone, verdict.witnesses.tone) == (intact, "open")
    doubts = [
        ground.code for ground in verdict.lawful.grounds if ground.tone not in ("good", "info")
    ]
    # Later samples are no monthly sessions, so they have no least length.
    known = {name: ["short"] for name in ("0.1.0", "0.3.0", "0.4.0")}
    known["0.2.0"] = ["eligibility_contradicted", "short"]
    assert doubts == known.get(release.name, [])
    with zipfile.ZipFile(release / "report.zip") as file:
        assert len(verdict.votes) == file.read("log.jsonl").count(b'-announced"') > 0


def test_intact_verdict_also_mentions_audio_missing_from_recording(five_to_two: Meeting) -> None:
    lost = Finding("note", "Bản ghi thiếu 6 giây.", code=SPEECH_LOST)
    intact = answers(five_to_two, more=[lost, Finding("note", "Một ghi chú khác.")]).intact
    assert intact.headline == "Nguyên vẹn"
    assert intact.sentence == "Không có gì bị sửa sau khi đã ghi. Bản ghi thiếu 6 giây."


def test_second_answer_says_when_only_a_sample_of_files_was_checked() -> None:
    sampled = Finding("ok", "9/20 tệp đã kiểm.", code=FILES_SAMPLED)
    intact = answers(Meeting(convened()), more=[sampled]).intact
    assert (intact.tone, intact.sentence.endswith("kiểm theo mẫu.")) == ("good", True)


def test_second_answer_says_when_no_recording_file_was_enclosed() -> None:
    absent = finding("manifest.files_absent", count=20)
    intact = answers(Meeting(convened()), more=[absent]).intact
    assert intact.sentence.endswith("các tệp bản ghi không kèm theo nên chưa kiểm.")
