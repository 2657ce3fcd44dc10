"""`chibo setup` tries a bucket with the settings that it writes."""

import pytest

from tests.interop.minio_rig import Minio, minio
from tests.server.ops.setup.administrator import Administrator

__all__ = ["minio"]


@pytest.mark.needs("minio")
def test_setup_uses_the_keys_that_it_is_given(
    admin: Administrator, minio: Minio, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Without keys, the library asks this address for a role. Both stay on this machine.
    monkeypatch.setenv("AWS_METADATA_ENDPOINT", minio.url)
    monkeypatch.setenv("AWS_ENDPOINT_URL", minio.url)
    given = [f"{name}={value}" for name, value in minio.env.items()]

    _, output = admin.sets_up("CHIBO_BLOB_URL=s3://chibo/blobs", *given)
    assert str(admin.file) in output
    assert "ghi thử không thành" not in output
