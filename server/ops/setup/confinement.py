"""Says whether the media engine, Kamailio and the calls' processes are kept from the secrets."""

from collections.abc import Iterator
from urllib.parse import unquote

from server.base.confined.servers import confinement_fault
from server.base.texts import say
from server.config import Config
from server.ops.setup.finding import CheckResult, note
from voting.translatable import join


def check_confinement(config: Config) -> Iterator[CheckResult]:
    """Warns if this machine cannot confine them, or if a secret of the engine opens more."""
    if (names := _confined_names(config)) and (reason := confinement_fault()):
        yield note("unconfined", names=names, reason=reason)
    password = unquote(config.database_url.rpartition("@")[0].split(":", 2)[-1])
    others = (password, config.recorder_service_key.value, config.gateway.service_key)
    held = {
        "LIVEKIT_API_SECRET": config.livekit_api_secret,
        "CHIBO_METRICS_TOKEN": config.metrics_token,
    }
    for name, secret in held.items():
        if _has_engine(config) and secret and secret.value in others:
            yield note("engine_secret_reused", name=name)


def describe_confinement(config: Config) -> Iterator[str]:
    if names := _confined_names(config):
        warnings = [result.text for result in check_confinement(config)]
        yield from warnings or [say("description.process.confined", names=names)]
    yield say("description.process.others")


def _has_engine(config: Config) -> bool:
    return config.installation_kind == "cell" and config.own_engine


def _confined_names(config: Config) -> str:
    names = [say("description.process.engine")] if _has_engine(config) else []
    return join(names + ([say("description.process.sip")] if config.gateway.enabled else []), ", ")
