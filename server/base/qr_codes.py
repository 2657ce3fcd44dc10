"""QR codes as SVG."""

import io

import segno


def qr_svg(content: str, *, sized: bool = False) -> str:
    """Returns a QR code as SVG, which scales to its container unless `sized`."""
    picture = io.BytesIO()
    code = segno.make(content, error="m")
    code.save(picture, kind="svg", border=2, xmldecl=False, svgns=True, omitsize=not sized)
    return picture.getvalue().decode()
