"""Replays a log through the session law."""

from server.session.law.replay import replay_findings
from tests.support.evidence import lines
from tests.support.meeting import Meeting


def judged(m: Meeting) -> list[tuple[str, str]]:
    return [(finding.level, finding.sentence) for finding in replay_findings(lines(m.entries))]
