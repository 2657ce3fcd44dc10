"""A dialog on the real SIP stack without a socket, for timeouts that are too long to wait for."""

import re
from unittest.mock import Mock

import pytest

from server.config import Config
from tests.server.gateway.sip.sipp import AUDIO
from tests.support.settings import GATEWAY_ON, settings

SDP = AUDIO.replace("[media_port]", "4000")


@pytest.mark.needs("kamailio")  # sippy is installed with it, and so is imported late
async def test_offer_whose_ack_never_comes_is_given_up(tmp_path):
    from sippy.Core.EventDispatcher import ED2

    from server.gateway.sip.dialog import SipDialog
    from server.gateway.sip.stack import Stack

    config = Config.load(settings(tmp_path, **GATEWAY_ON))
    stack = Stack(config.gateway, lambda request, transaction: dialog.accept(request, transaction))
    dialog = SipDialog(stack, lambda _: Mock(offer=lambda **_: SDP, answer=lambda _: SDP))
    sent = []
    stack.proxy_link.send_to = lambda text, _: sent.append(text)

    def invite(number, offer):
        lines = [
            "INVITE sip:hop@127.0.0.1 SIP/2.0",
            f"Via: SIP/2.0/UDP 127.0.0.1;branch=z9hG4bK{number}",
            re.search(r"To: [^\r]*", sent[-1])[0] if sent else "To: <sip:hop@127.0.0.1>",
            *("From: <sip:a@127.0.0.1>;tag=1", "Contact: <sip:a@127.0.0.1>", "Call-ID: 1"),
            *(f"CSeq: {number} INVITE", "Chibo-Source: tcp 127.0.0.1 1"),
            *("Content-Type: application/sdp", f"Content-Length: {len(offer)}", "", offer),
        ]
        stack.datagram_received("\r\n".join(lines).encode(), None)
        return int(sent[-1].split()[1])

    assert [invite(1, SDP), invite(2, ""), invite(3, SDP)] == [200, 200, 491]
    for timer in ED2.tlisteners:
        timer.etime.offset(-33)
    ED2.dispatchTimers()
    assert invite(4, SDP) == 200
