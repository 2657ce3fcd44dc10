"""Which reports of the recorder refresh the screens."""

from datetime import UTC, datetime

from server.meeting.live.hub import _ObservedContext, _visible_context
from server.session.law.context import RecorderFacts, TrackFact
from server.session.view.context import ViewContext


def visible(second, *, camera_on):
    camera = TrackFact("p01", "camera", not camera_on, camera_on)
    at = datetime.fromtimestamp(second, UTC)
    report = RecorderFacts(at, "recording", (camera,), 10**10 - second, "")
    return _visible_context(_ObservedContext(ViewContext(recorder=report), ()))


def test_screens_refresh_when_a_camera_is_recorded_again_but_not_at_every_report():
    """The engine lists the camera first, which locks the chair's step until this refresh."""
    assert visible(1, camera_on=False) != visible(2, camera_on=True)
    assert visible(2, camera_on=True) == visible(3, camera_on=True)
