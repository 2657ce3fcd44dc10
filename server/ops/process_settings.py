"""The defaults that let a separately started process run on the settings of `chibo serve`."""

from collections.abc import Mapping

from server.base.settings.key_folder import with_key_folder
from server.config import Config


def recorder_settings(env: Mapping[str, str]) -> dict[str, str]:
    """Like `with_key_folder`, and adds the application's address and the recording folder."""
    full = with_key_folder(env)
    if not (env.get("CHIBO_APP_URL") and env.get("CHIBO_RECORDING_DIR")):
        # Unlike the application, the recorder also accepts ws:// for the engine.
        config = Config.load(full | {"LIVEKIT_INTERNAL_URL": ""}, at_work=False)
        full |= {"CHIBO_APP_URL": config.app_url, "CHIBO_RECORDING_DIR": str(config.recording_dir)}
    return full
