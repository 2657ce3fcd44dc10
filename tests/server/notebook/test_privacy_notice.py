"""The privacy notice follows the rules and settings, and its showings are stored."""

import re
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import Conflict, NotFound
from server.base.interface_text import translate_model
from server.base.settings.transcription import ModelServer, TranscriptionSettings
from server.http.routing import Who
from server.notebook.privacy.notice import notice_points, text_of, version_of
from server.routes import ROUTES
from tests.server.meeting.convening.sessions import convened
from tests.support import convening
from tests.support.convening import SESSION, Cell
from tests.support.desk import NOW, Desk
from voting.rules import rules_at

cell = convening.cell


def test_each_rule_and_setting_that_the_notice_states_changes_its_version(desk: Desk) -> None:
    def notice(ruled: Any = None, words: Any = None, **upkeep: Any) -> tuple[str, str]:
        rules = rules_at(NOW.date()).adjusted(ruled or {}, "Công văn 1", NOW.date())
        config = replace(
            desk.services.config,
            words=words or TranscriptionSettings(),
            upkeep=replace(desk.services.config.upkeep, **upkeep),
        )
        points = notice_points(rules, config, guest=False)
        return text_of(points), version_of(points)

    usual, scribe = notice(), TranscriptionSettings(recognises=True)
    assert "ít nhất 5 năm (hạn mặc định)" in usual[0]
    assert notice({"floor.seconds": 60}) == notice({"words.recognised": False}, scribe) == usual
    for words, (text, version) in {
        "ít nhất 2 năm.": notice({"recording.kept_months": 24}),
        "chấp nhận báo cáo": notice({"recording.kept_for_term": False}),
        "sau 6 tháng nếu": notice({"archive.ballots_months": 6}),
        "chép thành chữ": notice(words=scribe),
        "thư ký nghe lại": notice(words=scribe),
        "tóm tắt": notice(words=replace(scribe, language_model=ModelServer("http://a", "m"))),
        "giữ 90 ngày": notice(security_log_days=90),
        "không tự xóa": notice(security_log_days=0),
        "thêm một bản": notice(security_log_output=True),
    }.items():
        assert (words in text, words in usual[0], version == usual[1]) == (True, False, False)


def test_only_those_whom_the_notice_names_can_play_a_recording() -> None:
    media = re.compile(r"/(recording|films|export|dossier|package|sound)(/|$)")
    routes = [r for r in ROUTES if media.search(r.path) and "{session_id}" in r.path]
    programs = (Who.PEER, Who.OWN_COMMITTEE, Who.WORKER)
    others = [r for r in routes if r.who not in (Who.SESSION_LEADER, Who.READER, *programs)]
    assert len(routes) > 15
    assert [route.handler.__name__ for route in others] == ["play_utterance_at_the_desk"]


async def test_notice_is_due_until_shown_and_again_after_each_change(cell: Cell) -> None:
    desk, usual = cell.desk, cell.desk.services
    shorter = replace(usual.config, upkeep=replace(usual.config.upkeep, security_log_days=90))
    cell.become(3)

    async def state() -> tuple[Any, bool]:
        (notice,) = (await desk("GET", "/api/me/privacy")).notices
        waiting = await desk("GET", "/api/cells/{cell_id}/privacy/not-shown", cell_id=cell.id)
        assert "Lò Văn A" in waiting.names
        return notice, "Lò Văn D" in waiting.names

    earlier = ""
    for services in (usual, replace(usual, config=shorter), usual):
        desk.services = services
        with pytest.raises(Conflict, match="privacy_notice_changed"):
            await desk("POST", "/api/me/privacy/shown", {"version": earlier})
        notice, listed = await state()
        assert (notice.shown_at, listed) == (None, True)
        first, earlier = desk.now, notice.version
        for _ in range(2):
            await desk("POST", "/api/me/privacy/shown", {"version": notice.version})
            desk.now += timedelta(hours=1)
        notice, listed = await state()
        assert (notice.shown_at, listed) == (first, False)


async def test_english_notice_acknowledges_the_vietnamese_one(cell: Cell) -> None:
    cell.become(3)
    (english,) = translate_model(await cell.desk("GET", "/api/me/privacy"), "en").notices
    assert text_of(english.points).isascii()
    await cell.desk("POST", "/api/me/privacy/shown", {"version": english.version})
    (notice,) = (await cell.desk("GET", "/api/me/privacy")).notices
    assert (notice.shown_at, notice.points[0].title) == (NOW, "Ghi gì?")


async def test_each_guest_is_shown_the_notice_by_their_own_link(cell: Cell) -> None:
    desk, path = cell.desk, "/api/guest/privacy"
    await cell.authorise()
    state, keys = await convened(cell, mode="online"), []
    for name in ("Vũ Thị Thanh", "Hà Thị Mến"):
        guest = {"name": name, "organisation": "Trạm y tế", "kind": "speaker", "place": "remote"}
        body = {**guest, "items": list(state.items)}
        invited = await desk("POST", f"{SESSION}/guests", body, session_id=state.session)
        keys.append(invited.link.partition("#")[2])
    notice = await desk("POST", path, {"key": keys[0]})
    assert "của khách" in text_of(notice.points)
    await desk("POST", path, {"key": keys[0], "shown": notice.version})
    assert [(await desk("POST", path, {"key": key})).shown_at for key in keys] == [NOW, None]
    with pytest.raises(NotFound):
        await desk("POST", path, {"key": "wrong"})
