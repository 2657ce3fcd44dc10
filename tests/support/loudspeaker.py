"""A silent PulseAudio output device, without which Firefox plays no audio."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from unittest.mock import patch

from tests.support.waiting import until_blocking

MICROPHONE = "Monitor of voice"


@contextmanager
def silent_loudspeaker(folder: Path, voice: Path | None = None) -> Iterator[None]:
    """Browsers that are started meanwhile play into it. `voice` loops in the input MICROPHONE."""
    socket = folder / "loudspeaker"
    sink = "module-null-sink norewinds=1"  # else it begins with a buffer of two seconds
    modules = [sink]
    if voice:
        modules.append(
            f"{sink} sink_name=voice channels=1 sink_properties=device.description=voice"
        )
    modules.append(f"module-native-protocol-unix socket={socket} auth-anonymous=1")
    server = [
        *("pulseaudio", "-n", "--daemonize=no", "--use-pid-file=no", "--exit-idle-time=-1"),
        *(f"--load={module}" for module in modules),
    ]
    with ExitStack() as leaving:
        leaving.enter_context(_running(server, folder))
        leaving.enter_context(patch.dict(os.environ, PULSE_SERVER=f"unix:{socket}"))
        if voice:
            until_blocking(socket.exists, 10, "PulseAudio did not start")
            player = ["ffmpeg", "-nostdin", "-stream_loop", "-1", "-i", str(voice)]
            player += ["-f", "pulse", "-device", "voice", "speech"]
            leaving.enter_context(_running(player, folder))
        yield


@contextmanager
def _running(command: list[str], folder: Path) -> Iterator[None]:
    environment = os.environ | {"HOME": str(folder), "XDG_RUNTIME_DIR": str(folder)}
    process = subprocess.Popen(command, env=environment, stderr=subprocess.DEVNULL)
    try:
        yield
    finally:
        process.terminate()
        process.wait(10)
