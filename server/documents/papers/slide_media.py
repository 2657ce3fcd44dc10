"""Takes films and sounds out of slides, which LibreOffice cannot otherwise save as a flat file."""

import io
import re
import zipfile

_MEDIA = re.compile(
    rb"<(a:(?:video|audio|wavAudio|quickTime)File|p14:media|p:sndAc|draw:plugin)\b"
    rb"(?:[^>]*/>|.*?</\1>)",
    re.DOTALL,
)


def without_media(data: bytes) -> bytes | None:
    """Strips video and audio, which break LibreOffice, from slides; None if there are none."""
    with zipfile.ZipFile(io.BytesIO(data)) as old:
        xml = {name: old.read(name) for name in old.namelist() if name.endswith(".xml")}
        if not any(map(_MEDIA.search, xml.values())):
            return None
        with zipfile.ZipFile(file := io.BytesIO(), "w") as new:
            for name in old.namelist():
                new.writestr(name, _MEDIA.sub(b"", xml[name]) if name in xml else old.read(name))
    return file.getvalue()
