"""Background jobs for recordings."""

from datetime import datetime, timedelta

from server.federation.protocol.client import PeerClient
from server.jobs.scheduler import Job
from server.recordings.committee.evidence import ManifestCollector
from server.recordings.retention.destruction import RecordingDestroyer
from server.recordings.storage.packing import SegmentPacker
from server.recordings.storage.upload import SegmentUploader
from server.store.core import CoreServices

STORAGE_INTERVAL = timedelta(seconds=5)  # while recordings are still to be uploaded or destroyed


def jobs(services: CoreServices, client: PeerClient) -> list[Job]:
    destroyer = RecordingDestroyer(services, client)
    uploader = SegmentUploader(services)

    async def store_recordings() -> datetime | None:
        """Destroys recordings that are due, then uploads others, so the two never overlap."""
        unfinished = [await destroyer.step(), await uploader.step()]
        return services.clock() + STORAGE_INTERVAL if any(unfinished) else None

    return [
        Job("manifests", ManifestCollector(services, client).poll, max_interval=30),
        Job("recordings", store_recordings, ["recording", "kept_recording"], 300, 2),
        Job("recording_packs", SegmentPacker(services).run, max_interval=600),
    ]
