"""Real SIP clients on loopback: baresip as a room system, and Linphone as a telephone."""

import asyncio
import json
import os
import socket
import subprocess
from contextlib import contextmanager

import numpy as np
from PIL import Image

from recording.audio import RATE, wav
from tests.support.call_signals import LOOP, share_of, tone
from tests.support.ports import free_port
from tests.support.waiting import until, until_blocking

HALL_HERTZ, TELEPHONE_HERTZ = 440, 2200
CODEC_NOISE = 10  # of 32,768. G.722 decodes silence to about 1, in which any tone has a share


class Softphone:
    """A client that sends a tone for `minutes`, and writes what it hears to a WAV file."""

    HEARD = ENDED = ""

    def __init__(self, folder, hertz, minutes):
        self.folder, self.port, self.log = folder, free_port(), folder / "log"
        folder.mkdir()
        (folder / "tone.wav").write_bytes(wav(tone(hertz, RATE).tobytes() * (minutes * 60 // LOOP)))

    @contextmanager
    def _running(self, *command):
        env = {"HOME": str(self.folder), "PATH": os.environ["PATH"]}
        with (
            self.log.open("wb") as log,
            subprocess.Popen(
                command,
                cwd=self.folder,
                env=env,
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                bufsize=0,
            ) as self.process,
        ):
            try:
                yield self
            finally:
                self.process.kill()

    @property
    def call_ended(self):
        return self.ENDED.encode() in self.log.read_bytes()

    def share_heard(self, hertz, rate):
        """Returns a tone's share of the last two seconds."""
        files = sorted(self.folder.glob(self.HEARD))
        if not files or (size := files[-1].stat().st_size) < 4 * rate + 100:
            return 0.0
        samples = np.fromfile(files[-1], "h", 2 * rate, offset=size - 4 * rate & ~1)
        return share_of(hertz, samples, rate) if samples.std() > CODEC_NOISE else 0.0


class RoomSystem(Softphone):
    """baresip with G.722 and H.264 over TLS and SRTP. Its camera is blue, with a moving part."""

    HEARD, ENDED = "dump-*-dec.wav", "terminated"

    def __init__(self, folder, minutes=10):
        super().__init__(folder, HALL_HERTZ, minutes)
        scene = "color=blue:640x360:15:d=4[a];testsrc=160x90:15:d=4,[a]overlay,format=yuv420p"
        # baresip repeats a file only in bursts, so it must last for the whole call.
        for arguments in (
            f"-filter_complex {scene} -c mpeg4 loop.mkv",
            f"-stream_loop {15 * minutes} -i loop.mkv -c copy camera.mkv",
        ):
            subprocess.run(["ffmpeg", "-v", "error", *arguments.split()], cwd=folder, check=True)
        self.address = f"sip:hall@127.0.0.1:{self.port + 1};transport=tls"

    @contextmanager
    def running(self, certificates, user, password):
        folder, self._user = self.folder, user
        own = [(certificates / name).read_text() for name in ("server.pem", "server.key")]
        (folder / "own.pem").write_text("".join(own))
        account = "@127.0.0.1;transport=tls>;regint=0;mediaenc=srtp-mand;answermode=auto"
        (folder / "accounts").write_text(
            f"<sip:{user}{account};auth_pass={password}\n<sip:hall{account}\n"
        )
        (folder / "contacts").touch()
        modules = "g722 aufile aubridge sndfile avcodec avformat fakevideo snapshot srtp"
        lines = [
            *(f"sip_listen 127.0.0.1:{self.port}", "net_interface 127.0.0.1"),
            *("sip_certificate own.pem", f"sip_cafile {certificates}/authority.pem"),
            *("audio_source aufile,tone.wav", "audio_player aubridge,a", "audio_alert aubridge,b"),
            *("video_source avformat,camera.mkv", "video_display fakevideo,nil"),
            *("video_size 640x360", "video_fps 15", f"ctrl_tcp_listen 127.0.0.1:{self.port + 2}"),
            "module_path /usr/lib/baresip/modules",
            *(f"module {name}.so" for name in modules.split()),
            *(f"module_app {name}.so" for name in ("account", "menu", "ctrl_tcp")),
        ]
        (folder / "config").write_text("\n".join([*lines, ""]))
        with self._running("baresip", "-4", "-f", str(folder)):
            until_blocking(lambda: b"baresip is ready" in self.log.read_bytes())
            self.command("uafind", "sip:hall@127.0.0.1")  # the account that is called
            yield self

    def dial(self, address):
        self.command("uafind", f"sip:{self._user}@127.0.0.1")
        self.command("dial", address)

    def command(self, name, params=""):
        request = json.dumps({"command": name, "params": params}).encode()
        with socket.create_connection(("127.0.0.1", self.port + 2), 10) as control:
            control.sendall(b"%d:%s," % (len(request), request))
            return control.recv(65536).decode()

    def hears(self, hertz):
        return self.share_heard(hertz, 16_000) > 0.02

    async def display(self):
        """Returns the picture that it receives."""
        for old in self.folder.glob("snapshot-*"):
            old.unlink()
        async with asyncio.timeout(40):
            while not (file := next(self.folder.glob("snapshot-recv*"), None)):
                self.command("snapshot")  # ignored while the last one is being taken
                await asyncio.sleep(1)
        await until(lambda: b"IEND" in file.read_bytes()[-12:])
        return Image.open(file).convert("RGB").resize((1280, 720))


class Telephone(Softphone):
    """Linphone with G.711 over UDP, as an exchange would send it."""

    HEARD, ENDED = "heard.wav", "ended"

    def __init__(self, folder, minutes=10):
        super().__init__(folder, TELEPHONE_HERTZ, minutes)

    @contextmanager
    def running(self):
        (self.folder / ".local/share/linphone").mkdir(parents=True)
        (self.folder / "config").write_text(
            f"[sip]\nbind_address=127.0.0.1\nsip_port={self.port}\nsip_tcp_port=0\nsip_tls_port=0\n"
            "use_ipv6=0\nipv6_migration_done=1\nuse_rfc2833=1\nuse_info=0\nguess_hostname=0\n"
            "contact=sip:0900000199@127.0.0.1\n"
            f"[rtp]\nbind_address=127.0.0.1\naudio_rtp_port={self.port + 2}\n"
            "[sound]\nechocancellation=0\n[misc]\nadd_missing_audio_codecs=0\n"
            "[audio_codec_0]\nmime=PCMA\nrate=8000\nchannels=1\nenabled=1\n"
        )
        with self._running("linphonec", "-c", str(self.folder / "config")):
            for line in ("soundcard use files", "play tone.wav", f"record {self.HEARD}"):
                self.type(line)
            yield self

    async def call(self, address):
        self.type(f"call {address}")
        await until(lambda: b"Media streams established" in self.log.read_bytes())

    def type(self, line):
        """Types a command, or keys, of which it presses one each second."""
        self.process.stdin.write(f"{line}\n".encode())

    def hears(self, hertz):
        return self.share_heard(hertz, 8000) > 0.02
