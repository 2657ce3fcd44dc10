"""Tells the verdict who is seen and heard in a recording. No sentence here names a person."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence

from server.base.threads import in_thread_pool
from server.recordings.committee.evidence_types import Record, RecordingEvidence
from server.recordings.committee.manifest_findings import trusted_manifest
from server.recordings.committee.selection import ROOM
from server.recordings.queries import samples
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside, Presence, ground
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.amendments import names_of
from server.verify.log.guests import is_guest
from server.verify.recording.manifest import person_of
from voting.translatable import join

Found = Mapping[str, Mapping[str, str]]  # the results of `sample.sum_up`
_KNOWN = {"real": True} | dict.fromkeys(("repeated", "silence", "tone", "blank", "still"), False)
SEVERAL = 3  # open microphones
_NAMED = {
    "microphone": ("silence", "tone", "noise", "repeated", "shared", "unread"),
    "camera": ("blank", "still", "dark", "repeated", "shared", "unread"),
}


async def recorded_presence(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
) -> Outside:
    results = await services.database.read(samples.results, row.peer_id, row.session_id)
    return await in_thread_pool(_from_evidence, log, recording, results)


def _from_evidence(
    log: Sequence[VerifiedEntry], recording: RecordingEvidence, results: Found | None
) -> Outside:
    copy = trusted_manifest(log, recording)
    manifest = copy.parsed if copy else 0
    if isinstance(manifest, int):
        return Outside()
    if results is None and recording.destroyed:
        return Outside(presence=presence_of(log, manifest.segments, {}))
    results = results and _without_guests(results)
    grounds = list(sample_grounds(results)) if manifest.segments else []
    cameras = {person_of(row) for row in manifest.segments if row.get("source") == "camera"}
    cameras = {person for person in cameras if not is_guest(person)}
    if results and (unseen := cameras - results.get("camera", {}).keys()):
        grounds.append(ground("committee_sample.sample_left", count=len(unseen)))
    return Outside(grounds=grounds, presence=presence_of(log, manifest.segments, results or {}))


def _without_guests(results: Found) -> Found:
    """A guest's voice or face is no evidence that members attended."""
    return {
        source: {person: result for person, result in found.items() if not is_guest(person)}
        for source, found in results.items()
    }


def presence_of(
    log: Sequence[VerifiedEntry], segments: Sequence[Record], results: Found
) -> dict[str, Presence]:
    """Returns whether each person is seen and heard, from their tracks and the sampled media."""
    sent = {(segment.get("source"), person_of(segment)) for segment in segments}
    check_ins = (entry.data for entry in log if entry.type == "checked-in" and entry.data)
    in_room = {data.get("person") for data in check_ins if data.get("place") == "in_room"}

    def known(source: str, person: str) -> bool | None:
        if (source, person) not in sent:
            return False
        return _KNOWN.get(results.get(source, {}).get(person, ""))

    def of(source: str, person: str) -> bool | None:
        own = known(source, person)
        # The room's device shows that somebody was there, and not who.
        if own is False and person in in_room and known(source, ROOM) is not False:
            return None
        return own

    people = [*names_of(log), ROOM]
    return {person: Presence(of("camera", person), of("microphone", person)) for person in people}


def sample_grounds(sampled: Found | None) -> Iterator[Ground]:
    if not sampled or not any(sampled.values()):
        state = "pending" if sampled is None else "failed"
        yield ground(f"committee_sample.sample_{state}")
        return
    for source, reported in _NAMED.items():
        results: Collection[str] = sampled.get(source, {}).values()
        if not results:
            continue
        counts = Counter(results)
        parts = [
            phrase(f"committee_sample.{source}_{result}", count=counts[result])
            for result in reported
            if counts[result]
        ]
        total = phrase(f"committee_sample.{source}_total", real=counts["real"], total=len(results))
        # One faulty device may repeat itself; several do not. And in a meeting somebody speaks.
        voiceless = source == "microphone" and not counts["real"]
        odd = counts["repeated"] > 1 or (voiceless and len(results) - counts["unread"] >= SEVERAL)
        key = f"committee_sample.sample_{source}"
        yield ground(f"{key}_odd" if odd else key, results=join([total, *parts], "; "))
