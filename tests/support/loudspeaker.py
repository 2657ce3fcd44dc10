"""A silent PulseAudio output device, without which Firefox plays no audio."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch


@contextmanager
def silent_loudspeaker(folder: Path) -> Iterator[None]:
    """Browsers that are started meanwhile play into it."""
    socket = folder / "loudspeaker"
    modules = (
        "module-null-sink norewinds=1",  # else it begins with a buffer of two seconds
        f"module-native-protocol-unix socket={socket} auth-anonymous=1",
    )
    process = subprocess.Popen(
        [
            *("pulseaudio", "-n", "--daemonize=no", "--use-pid-file=no", "--exit-idle-time=-1"),
            *(f"--load={module}" for module in modules),
        ],
        env=os.environ | {"HOME": str(folder), "XDG_RUNTIME_DIR": str(folder)},
        stderr=subprocess.DEVNULL,
    )
    try:
        with patch.dict(os.environ, PULSE_SERVER=f"unix:{socket}"):
            yield
    finally:
        process.terminate()
        process.wait(10)
