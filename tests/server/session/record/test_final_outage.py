"""Outages that took no working time are still stated, and as ours."""

from datetime import timedelta

from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from tests.server.session.law.scripted import Scripted, summons, timed_out
from tests.server.verify.answering import answers
from tests.support.sealed import sealed_texts


def in_session():
    return Scripted(summons()).play("items, at 20:10")


def verdict_text(meeting):
    return " ".join(ground.sentence for ground in answers(meeting).lawful.grounds)


def test_session_to_which_no_chair_returns_stopped_when_the_server_did():
    meeting = in_session().server_down(170 * 60)
    back_at = meeting.now
    meeting.now += timedelta(minutes=125)
    meeting.append(timeout_events(meeting.state, back_at, meeting.now), SYSTEM)
    minutes, report = sealed_texts(meeting)
    assert "Hội nghị dừng lúc 20 giờ 10 vì máy chủ ngừng hoạt động" in minutes
    assert "máy chủ chạy lại lúc 23 giờ 00" in minutes
    assert "đến 20 giờ 10 (" in report
    assert "vì máy chủ của chi bộ ngừng hoạt động" in verdict_text(meeting)


def test_chair_who_came_back_and_then_left_is_not_put_down_to_the_outage():
    meeting = in_session().server_down(300).play("connect p01 p02 p03 p04, at 20:30")
    timed_out(meeting)
    assert "vì máy chủ ngừng" not in sealed_texts(meeting)[0]
    assert "vì máy chủ" not in verdict_text(meeting)


def test_outage_in_a_recess_is_in_the_annex():
    meeting = in_session().play("recess, at 20:15").server_down(900)
    meeting.play("connect p01 p02 p03 p04, resume, abandon")
    annex = sealed_texts(meeting)[0].partition("PHỤ LỤC")[2]
    assert "Trong giờ giải lao, máy chủ không chạy từ 20 giờ 15 đến 20 giờ 30." in annex
