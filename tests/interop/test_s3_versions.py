"""What is destroyed in a real S3 bucket with versioning leaves no version behind."""

import base64
import hashlib
import json
import re
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from obstore.store import S3Store

from server.base.probe_state import ProbeState
from server.ops.condition import Alarm, evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.ops.remains.old_versions import purge_old_versions
from server.recordings.retention.remains import describe_remains
from server.recordings.storage.upload import SegmentUploader
from server.store import bucket_versions, revocations
from server.store.archive import disposals, retention
from server.store.blobs import BlobMissing, S3Blobs
from tests.interop.minio_rig import PASSWORD, USER, Minio, minio
from tests.server.recordings.retention.destruction import (
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import OFFICER, handed_over
from tests.support.installations import SESSION, Pair
from tests.support.peers import cell_side, committee, pair
from tests.support.retention import LEADER, Taping, leader, reported
from tests.support.site import Site

__all__ = ["cell_side", "committee", "minio", "pair"]


class Bucket:
    """A versioned bucket as curl sees it, independently of chibo's requests."""

    def __init__(self, minio: Minio, name: str) -> None:
        self.url = f"s3://{name}"
        self._address = f"{minio.url}/{name}"
        self._curl("", "-XPUT", "-H", "x-amz-bucket-object-lock-enabled: true")  # and versioning

    def _curl(self, path: str, *options: str) -> str:
        command = ["curl", "-fsS", "--aws-sigv4", "aws:amz:us-east-1:s3"]
        command += ["--user", f"{USER}:{PASSWORD}", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"]
        command += [*options, self._address + path]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout

    def versions(self, part: str = "") -> list[str]:
        """Returns the key of each version and delete marker whose key contains `part`."""
        keys = re.findall("<Key>(.*?)</Key>", self._curl("?versions="))
        return [key for key in keys if part in key]

    def version_id(self, key: str) -> str:
        return re.findall(r"(?i)x-amz-version-id: (\S+)", self._curl(f"/{key}", "-I"))[0]

    def set_hold(self, key: str, version_id: str, status: str) -> None:
        body = f"<LegalHold><Status>{status}</Status></LegalHold>".encode()
        digest = base64.b64encode(hashlib.md5(body).digest()).decode()
        headers = ["-H", f"Content-MD5: {digest}", "-H", "Content-Type: text/xml"]
        path = f"/{key}?legal-hold=&versionId={version_id}"
        self._curl(path, "-XPUT", *headers, "-d", body.decode())


@pytest.fixture
def bucket(minio: Minio, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Bucket:
    for name, value in minio.env.items():
        monkeypatch.setenv(name, value)
    return Bucket(minio, request.node.name[:40].replace("_", "-") + "b")


async def test_destroyed_recording_and_its_keys_leave_no_version(bucket: Bucket, pair: Pair):
    cell, above = pair
    object.__setattr__(cell.config, "recording_url", f"{bucket.url}/cell")
    await above.stop()
    object.__setattr__(above.config, "blob_url", f"{bucket.url}/committee")
    await above.start()
    taping = await Taping.begun(cell)
    await SegmentUploader(cell.services).step()
    await reported(pair, taping)
    await SegmentUploader(cell.services).step()
    await handed_over(pair)
    secrets = [f"cell/{SESSION}/segments/", f"cell/{SESSION}/key", "committee/recording/"]
    secrets.append("committee/key/")
    assert all(map(bucket.versions, secrets))
    async with await leader(cell) as secretary, await above.officer() as officer:
        sides = (cell, secretary, LEADER), (above, officer, OFFICER)
        for side in pair:
            await without_term(side)
        await accepted(pair)
        for side, who, base in sides:
            await do(who, base, "ask")
            await seconded(side)
            await worked(side, who, base)
            await handed_over(pair)
            assert "kho S3" not in await worked(side, who, base)
            row = await side.services.database.write(retention.lock_row, SESSION)
            assert json.loads(row.certificate)["statement"]["remains"]["bucket_versions"]
    assert [bucket.versions(part) for part in secrets] == [[]] * 4
    assert bucket.versions(f"cell/{SESSION}/manifest.jsonl")


async def test_deletion_takes_every_version_and_spares_the_neighbours(
    bucket: Bucket, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    monkeypatch.setattr(bucket_versions, "MAX_KEYS", 2)
    site = Site(tmp_path, CHIBO_BLOB_URL=f"{bucket.url}/hồ sơ")
    async with site.running():
        blobs = site.services.blobs
        for name in ("paper/1/file", "paper/1/pages/1", "paper/12/file", "issued/a", "issued/ab"):
            await blobs.put(name, b"first")
            await blobs.put(name, b"second")
        await blobs.clear("paper/1")
        await blobs.delete("issued/a")
    assert bucket.versions("paper/") == ["hồ sơ/paper/12/file"] * 2
    assert bucket.versions("issued/") == ["hồ sơ/issued/ab"] * 2


async def test_locked_version_is_reported_and_deleted_once_the_lock_ends(
    bucket: Bucket, tmp_path: Path
):
    site = Site(tmp_path, CHIBO_BLOB_URL=bucket.url)
    async with site.running():
        services = site.services

        async def reports() -> tuple[bool, bool]:
            """Returns whether the alarm and the sentences of a destruction name the bucket."""
            health = await check_health(services, ProbeState(), site.clock())
            alarms = evaluate_alarms(health, site.clock())
            sentences = await services.database.read(
                lambda conn: " ".join(describe_remains(conn, site.clock()))
            )
            return Alarm("versions_kept") in alarms, "kho S3" in sentences

        await services.blobs.put("paper/1/file", b"secret")
        version_id = bucket.version_id("paper/1/file")
        bucket.set_hold("paper/1/file", version_id, "ON")
        await services.blobs.clear("paper/1")
        await purge_old_versions(services)
        assert await reports() == (True, True)
        with pytest.raises(BlobMissing):
            await services.blobs.get("paper/1/file")
        bucket.set_hold("paper/1/file", version_id, "OFF")
        await purge_old_versions(services)
        assert await reports() == (False, False)
    assert bucket.versions("paper/") == []


async def test_versions_that_an_earlier_release_left_are_deleted(bucket: Bucket, tmp_path: Path):
    store = S3Blobs(bucket.url)
    for name in ("paper/1/file", "paper/2/file", "derived/s/transcript", "document/d/file"):
        await store.put(name, b"secret")
        await store.delete(name)
    site = Site(tmp_path, CHIBO_BLOB_URL=bucket.url)
    async with site.running():
        wiped = {"wiped_at": site.clock()}
        destroyed = {"destroyed": {"blobs": [], "folders": ["paper/1"]}}
        await site.services.database.write(disposals.change, "s", "papers", destroyed | wiped)
        await site.services.database.write(retention.change, "s", wiped)
        await site.services.database.write(revocations.record, "paper", "d", site.clock())
        await purge_old_versions(site.services)
    assert bucket.versions("derived/") == bucket.versions("document/") == []
    assert bucket.versions("paper/") == ["paper/2/file"] * 2  # not destroyed, so recoverable


async def test_key_that_may_not_list_versions_matters_only_with_versioning(
    bucket: Bucket, monkeypatch: pytest.MonkeyPatch
):
    stores = [S3Blobs("s3://chibo"), S3Blobs(bucket.url)]
    monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "wrong")  # read again only to ask for versions
    assert [await store.purge("paper/1") for store in stores] == [True, False]


class RoleCredentials(BaseHTTPRequestHandler):
    """Hands out credentials as a container's platform does."""

    def do_GET(self) -> None:
        keys = {"AccessKeyId": USER, "SecretAccessKey": PASSWORD, "Token": ""}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(keys | {"Expiration": "2999-01-01T00:00:00Z"}).encode())


async def test_versions_are_deleted_as_a_role_and_never_with_a_profile(
    bucket: Bucket, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    store = S3Store.from_url(bucket.url, client_options={"allow_http": True})  # keeps the keys
    await store.put_async("paper/1/file", b"secret")
    await store.delete_async("paper/1/file")
    profiles = tmp_path / "credentials"
    profiles.write_text("[default]\naws_access_key_id = other\naws_secret_access_key = other\n")
    monkeypatch.setenv("AWS_SHARED_CREDENTIALS_FILE", str(profiles))
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    monkeypatch.delenv("AWS_SECRET_ACCESS_KEY")
    with HTTPServer(("127.0.0.1", 0), RoleCredentials) as platform:
        threading.Thread(target=platform.handle_request, daemon=True).start()
        address = f"http://127.0.0.1:{platform.server_port}/"
        monkeypatch.setenv("AWS_CONTAINER_CREDENTIALS_FULL_URI", address)
        await bucket_versions.delete_old_versions(store, "paper/1", 10)
    assert bucket.versions("paper/") == []
