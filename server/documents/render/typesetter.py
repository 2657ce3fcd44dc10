"""The call to typst. Run as a script, it typesets the documents that its parent sends.

The first document waits for the script's imports, so it uses only built-in modules and typst.
"""

import marshal
import sys

Arguments = tuple[bytes, str, str, dict[str, str], int]  # of `compile_pdf`


def compile_pdf(
    source: bytes, root: str, fonts_folder: str, inputs: dict[str, str], timestamp: int
) -> bytes:
    """Compiles a template to PDF/A. Raises RuntimeError if typst refuses it or its inputs."""
    import typst  # large, and quick to load

    # Only the bundled fonts: system fonts would give other bytes for the same document.
    fonts = typst.Fonts(
        include_system_fonts=False, include_embedded_fonts=False, font_paths=[fonts_folder]
    )
    compiler = typst.Compiler(input=source, root=root, font_paths=fonts)
    pdf = compiler.compile(
        format="pdf",
        sys_inputs=inputs,
        pdf_standards="a-2b",  # PDF/A-2b: what an archive can still open
        timestamp=timestamp,
    )
    assert isinstance(pdf, bytes)
    return pdf


def _answer_requests() -> None:
    """Reads arguments until the input ends. Answers each with a PDF, or with typst's error text."""
    while True:
        try:
            arguments = marshal.load(sys.stdin.buffer)
        except EOFError:
            return
        try:
            marshal.dump(compile_pdf(*arguments), sys.stdout.buffer)
        except RuntimeError as error:
            marshal.dump(str(error), sys.stdout.buffer)
        sys.stdout.buffer.flush()


if __name__ == "__main__":
    sys.path[:] = sys.argv[1:]  # the parent's
    _answer_requests()
