"""A recorder's recovery loses nothing to a failed `stat`, and is complete at its next try."""

from pathlib import Path

from recording import journal, manifest
from recording.app_client import AppClient, Jobs, Signer
from recording.config import RecorderConfig
from recording.disk import SessionDisk
from recording.journal import SegmentHead, Unit
from recording.playback import timeline
from recording.service import Recorder
from recording.track import Append, Begin, Gap
from recording.verify import verify
from signaling.client import assets
from tests.recording.recorder_rig import SERVICE_KEY
from tests.support.disk_errors import each_disk_error


def crashed_recording(root: Path, sound: Path) -> Path:
    disk = SessionDisk(root, "s1", "room")
    disk.open()
    disk.gap(Gap(1, 2, "loss"))
    head = SegmentHead("TR_1", 0, "audio", "an", "microphone", 0, 0)
    frames = assets.read(sound).frames
    data = b"".join(journal.unit_bytes(Unit(f.time, 10**18, True, f.data)) for f in frames)
    disk.apply([Begin(head, b""), Append(head, data, 1)])
    disk.leave()
    return disk.directory


def test_resumed_recording_keeps_its_manifest_and_its_open_segment(
    flash_and_beep: tuple[Path, Path], tmp_path: Path
) -> None:
    root = tmp_path / "recordings"
    directory = crashed_recording(root, flash_and_beep[1])
    acknowledged = (directory / manifest.NAME).read_bytes()
    for error in each_disk_error(root, root):
        disk = SessionDisk(root, "s1", "room")
        try:
            with error.planted():
                disk.open()
        except OSError:
            disk.open()
        assert disk.end(True)["segments"] == 1, error.place
        assert (directory / manifest.NAME).read_bytes().startswith(acknowledged), error.place
        assert verify(directory) is None, error.place


async def test_abandoned_recording_is_ended_by_the_next_poll(
    flash_and_beep: tuple[Path, Path], tmp_path: Path
) -> None:
    root = tmp_path / "recordings"
    directory = crashed_recording(root, flash_and_beep[1])
    config = RecorderConfig("http://127.0.0.1:9", SERVICE_KEY, tmp_path / "key.pem", root)
    application = AppClient(config, Signer.load(config.key_file))
    for error in each_disk_error(root, root):
        recorder = Recorder(config, application)
        with error.planted():
            await recorder._follow(Jobs())
        await recorder._follow(Jobs())
        recorded = timeline(directory)
        assert recorded.ended, error.place
        assert len(recorded.tracks[0].segments) == 1, error.place
    await application.close()
