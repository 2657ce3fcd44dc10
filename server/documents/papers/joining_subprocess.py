"""The sandboxed subprocess that makes a PDF of an attachment's page images."""

import io
import sys

from PIL import Image

from server.base.confined.frames import unpack

PAGE_IMAGE_DPI = 94  # at which a page image is as wide as A4


def main() -> None:
    file = io.BytesIO()
    for index, page in enumerate(unpack(sys.stdin.buffer.read())):  # one at a time, to save memory
        image = Image.open(io.BytesIO(page)).convert("RGB")
        image.save(file, "PDF", append=index > 0, resolution=PAGE_IMAGE_DPI)
    sys.stdout.buffer.write(file.getvalue())
