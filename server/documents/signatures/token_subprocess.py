"""The process that uses a PKCS#11 token, so that its library cannot crash the server.

It is not confined, because the library needs devices and sockets, and it never sees a PDF. It
answers as `subprocess_main` does, with the signature of the data or else with the certificate.
"""

import asyncio
import json
import os
import pickle

from server.base.confined.frames import pack, receive
from server.documents.signatures.keys import open_signer
from server.documents.signatures.messages import SignatureFault


def main() -> None:
    token, name, data = pickle.loads(receive())  # written by the server
    with os.fdopen(os.dup(1), "wb") as output:
        os.dup2(2, 1)  # the library may print
        answer: dict[str, object] = {}
        try:
            with open_signer(token, name) as signer:
                assert signer.signing_cert is not None
                if data is None:
                    payload = signer.signing_cert.dump()
                else:
                    payload = asyncio.run(signer.async_sign_raw(data, "sha256"))
        except SignatureFault as fault:
            answer = {"fault": fault.code, "params": fault.params}
            payload = b""
        output.write(pack([b"", json.dumps(answer).encode(), payload]))
