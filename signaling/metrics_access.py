"""Access control for the engine's /metrics: scrapers, and its own control process. Pure."""

import hashlib
import hmac
from collections.abc import Mapping

from signaling.config import MediaConfig
from signaling.shared.metrics_auth import has_token, may_scrape


def worker_key(config: MediaConfig) -> str:
    """The control process's bearer token for its workers, which outsiders can reach too."""
    return hmac.new(config.api_secret.encode(), b"worker-metrics", hashlib.sha256).hexdigest()


def may_read_metrics(config: MediaConfig, headers: Mapping[str, str], address: str) -> bool:
    """Admits what `may_scrape` admits, and the control process of the same engine."""
    ours = has_token(worker_key(config), headers)
    return ours or may_scrape(config.metrics_token, headers, address)
