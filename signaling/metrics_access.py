"""Access control for the engine's /metrics: scrapers, and its own control process. Pure."""

import hashlib
import hmac
from collections.abc import Mapping

from signaling.config import MediaConfig
from signaling.shared.metrics_auth import has_token, may_scrape


def worker_key(config: MediaConfig) -> str:
    """Derives the bearer token with which the control process reads its workers' metrics."""
    return hmac.new(config.api_secret.encode(), b"worker-metrics", hashlib.sha256).hexdigest()


def may_read_metrics(config: MediaConfig, headers: Mapping[str, str], address: str) -> bool:
    """Returns whether a request is from an allowed scraper or this engine's control process."""
    from_control = has_token(worker_key(config), headers)
    return from_control or may_scrape(config.metrics_token, headers, address)
