"""Tells the verdict which minuted opinions have no speech in the recording."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime

from recording.playback import Timeline
from server.base.threads import in_thread_pool
from server.recordings.committee.evidence_types import RecordingEvidence
from server.recordings.committee.received import load_recording_index
from server.recordings.minutes_lines import minutes_lines
from server.recordings.models import MinutesLine
from server.session.log.state import State
from server.session.record.people import with_distinct_names
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside, ground
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry


async def unheard_opinions(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
) -> Outside:
    if not recording.copies:
        return Outside()
    index = await load_recording_index(services, row, log, recording.copies)
    if index is None or not index.whole:
        return Outside()
    grounds = await in_thread_pool(lambda: list(_grounds(index.state, index.timeline)))
    return Outside(grounds=grounds)


def _grounds(state: State, timeline: Timeline) -> Iterator[Ground]:
    """Yields one point for each item that has such opinions."""
    lines_by_item = defaultdict[str, list[MinutesLine]](list)
    for line in minutes_lines(with_distinct_names(state), timeline):
        if line.is_unheard:
            lines_by_item[line.item].append(line)
    for item, lines in lines_by_item.items():
        yield ground(
            "committee_recording.opinion_unheard",
            datetime.fromtimestamp((timeline.start_ms + lines[0].at_ms) / 1000, UTC),
            names=", ".join(dict.fromkeys(line.name for line in lines)),
            where=phrase("committee_recording.in_item", item=item) if item else "",
        )
