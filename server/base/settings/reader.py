"""The shared settings reader, with the application's messages for invalid values."""

from collections.abc import Mapping
from functools import partial

from server.base.texts import say
from signaling.shared.settings import SettingsReader

NOT_A_PORT = partial(say, "config.port")
NOT_A_NUMBER = partial(say, "config.number")


def settings_reader(env: Mapping[str, str]) -> SettingsReader:
    return SettingsReader(env, unreadable=partial(say, "config.secret_file"))
