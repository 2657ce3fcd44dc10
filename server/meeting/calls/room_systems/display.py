"""Loads what a room system's screen needs: the audience's view, the paper and the room's code."""

import base64
from contextlib import suppress
from datetime import datetime

from server.base.errors import NotFound, Unavailable
from server.base.gateway_protocol import Screen
from server.documents.papers.stored_text import paper_text
from server.http.services import Services
from server.meeting.calls.room_systems.content import Hall, Paper, passage, session_screen
from server.meeting.live.context import code_scope, room_code
from server.meeting.live.hall import check_in_link
from server.meeting.live.service import session_service
from server.session.log.sites import site_of_device
from server.session.log.stages import COUNTED
from server.session.log.state import State
from server.session.view.agenda_models import ShownPlace
from server.session.view.context import Viewer
from server.session.view.models import SessionView
from server.session.view.projection import for_audience
from server.store.attachment_blobs import page_blob
from server.store.blobs import BlobMissing

PAGE_SECONDS = 20  # to read one screen of a long text


class Display:
    """Keeps one call's view and paper until the log changes."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._view: SessionView | None = None
        self._paper = Paper()
        self._subject: object = None
        self._subject_since = services.clock()

    async def screen(
        self, state: State, device: str, muted: bool, camera_off: bool, now: datetime
    ) -> Screen:
        services = self._services
        view = self._view
        if view is None or view.head.seq != state.seq:
            full_view = await session_service(services).view(state.session, Viewer(None), now)
            view = self._view = for_audience(full_view)
        motion = (view.motion.id, view.motion.state) if view.motion else None
        if (subject := (view.current_item, view.shown, motion)) != self._subject:
            self._paper = await self._load(view.shown) if view.shown else Paper()
            self._subject = subject
            self._subject_since = now
        scope = code_scope(state, site_of_device(state, device))
        code = room_code(services.keys, scope, now) if view.stage in COUNTED else ""
        hall = Hall(muted, code, check_in_link(services.config, state.session, code), camera_off)
        turns = int((now - self._subject_since).total_seconds() / PAGE_SECONDS)
        return session_screen(view, hall, self._paper, turns)

    async def _load(self, place: ShownPlace) -> Paper:
        with suppress(NotFound, BlobMissing, Unavailable):
            text = await paper_text(self._services, place.document)
            if lines := passage(text.blocks, place):
                return Paper(lines=lines)
            picture = await self._services.blobs.get(page_blob(place.document, place.page))
            return Paper(page=base64.b64encode(picture).decode())
        return Paper()
