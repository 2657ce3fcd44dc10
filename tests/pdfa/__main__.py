"""`make pdfa`: validates every kind of document, signed and unsigned, with veraPDF.

The files are kept for inspection.
"""

import asyncio
import logging
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from server.base.keys import Keyring
from server.documents.render.docx import render_docx
from server.documents.render.pdf import render_pdf
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import SignatureExpectations
from server.documents.signatures.signing import add_signature
from tests.server.documents.issuing.samples import documents, large

FOLDER = Path("artifacts/documents")
VERAPDF = ("java", "-cp", "build/verapdf/*", "org.verapdf.apps.GreenfieldCliWrapper")


async def write(authority: CertificateAuthority, now: datetime) -> None:
    for document, signers in documents(large()):
        pdf = render_pdf(document, now)
        (FOLDER / f"{document.kind}.pdf").write_bytes(pdf)
        (FOLDER / f"{document.kind}.docx").write_bytes(render_docx(document, now))
        expected = SignatureExpectations(len(pdf), signers, now, None, (authority.certificate,))
        for turn, signer in enumerate(signers):
            key = authority.issue_personal_key(signer.name, now)
            pdf = (
                await add_signature(pdf, expected, authority.timestamp_source("", now), turn, key)
            ).pdf
        (FOLDER / f"{document.kind}-signed.pdf").write_bytes(pdf)


logging.disable()  # pyHanko tells of each path that it tries
FOLDER.mkdir(parents=True, exist_ok=True)
with TemporaryDirectory() as keys:
    asyncio.run(write(CertificateAuthority(Keyring.open(Path(keys))), datetime.now(UTC)))
files = sorted(FOLDER.glob("*.pdf"))
command = [*VERAPDF, "--flavour", "2b", "--format", "text", "--verbose", *files]
output = subprocess.run(command, stdout=subprocess.PIPE, text=True).stdout
print(output)
sys.exit(sum(line.startswith("PASS") for line in output.splitlines()) != len(files))
