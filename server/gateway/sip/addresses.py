"""Makes sippy repeat a URI as it was received, which a response must (RFC 3261, 8.2.6.2).

sippy turns `tel:` and `sips:` into `sip:`, and reads neither without angle brackets.
"""

from typing import Any

import sippy.SipAddress
import sippy.SipAddressHF
import sippy.SipRequest
from sippy.SipAddress import SipAddress
from sippy.SipConf import SipConf
from sippy.SipURL import SipURL


class VerbatimUrl(SipURL):
    def convertTelURL(self, _url: str, _relaxed: bool) -> None:
        self.host = ""  # the gateway reads no telephone number

    def localStr(self, _local: object = None) -> str:
        return str(self.original_uri)

    def getCopy(self) -> VerbatimUrl:
        return VerbatimUrl(self.original_uri, relaxedparser=True)


def _parse_address(text: str, relaxedparser: bool) -> Any:
    if "<" in text or not text.lower().startswith(("tel:", "sips:")):
        return SipAddress(text, relaxedparser=relaxedparser)
    uri, _, parameters = text.partition(";")
    address = SipAddress(f"<{uri.strip()}>;{parameters}", relaxedparser=relaxedparser)
    address.hadbrace = False
    return address


def keep_uris_verbatim() -> None:
    """Replaces the parsers in sippy's modules, which offer no other way to choose them."""
    SipConf.autoconvert_tel_url = True
    sippy.SipAddress.SipURL = sippy.SipRequest.SipURL = VerbatimUrl
    sippy.SipAddressHF.SipAddress = _parse_address
