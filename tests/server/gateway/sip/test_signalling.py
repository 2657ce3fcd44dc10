"""SIPp calls the real gateway and its Kamailio. A stand-in takes the application's place."""

import asyncio
import os
import signal
import socket
import ssl
import struct
import subprocess
from base64 import b64decode
from collections import Counter
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import pytest_asyncio
from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256
from pylibsrtp import Policy, Session

from server.base.gateway_protocol import CONTROL_PATH, Admission, Dial, Directory, HangUp
from server.demo.lan import prepare_certificate
from server.gateway.sip.info import KEYFRAME_REQUEST
from server.ops.gateway import port_faults
from server.ops.supervisor import bind_errno
from tests.server.gateway.sip.sipp import (
    AUDIO,
    BYE,
    CALL,
    CALLER,
    CRYPTO,
    HUNG_UP,
    SECURE,
    SESSION,
    SRTP_KEY,
    accepted,
    credentials,
    expect,
    invite,
    keys,
    pause,
    refused,
    reply,
    request,
    sipp,
    sipp_on,
    tls_relay,
)
from tests.support import media_engine
from tests.support.gateway import USER, gateway_with_stand_in, room_system
from tests.support.ports import free_port
from tests.support.stack import children
from tests.support.waiting import until

pytestmark = [pytest.mark.needs("kamailio", "sipp"), pytest.mark.asyncio(loop_scope="module")]
G729 = SESSION + "m=audio [media_port] RTP/AVP 18\n"
TIMER = "Supported: timer"
CHALLENGED = invite(body=SECURE) + refused(401)
DECLINES = expect("INVITE") + reply(603, tag=True) + expect("ACK")
ROOM_CALL = CHALLENGED + invite(credentials(), body=SECURE) + accepted("a=crypto", "transport=tls")


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def running(tmp_path_factory):
    folder = tmp_path_factory.mktemp("cổng sip")
    more = {"CHIBO_SIP_TELEPHONES": "1", "CHIBO_SIP_EXCHANGE": "127.0.0.1,127.68.0.0/16"}
    async with gateway_with_stand_in(folder, **more) as pair:
        yield pair


@pytest_asyncio.fixture(loop_scope="module")
async def app(running):
    running[1].reports.clear()
    yield running[1]
    await until(lambda: not calls(running[1]))


@pytest.fixture
def gateway(running, app):
    yield running[0]
    log = running[0].log.read_text()
    assert "job_failed" not in log
    assert not [text for text in (CALLER, SRTP_KEY, "Signal", "SIP/2", "Traceback") if text in log]


@pytest.fixture
def port(gateway):
    return gateway.settings.port


def calls(app):
    return [path for path in app.sockets if path != CONTROL_PATH]


def refusals(app):
    return sum((Counter(status["refused"]) for status in app.reported("status")), Counter())


async def fresh_status(app):
    """Makes the gateway reconnect, after which it reports at once."""
    await app.sockets[CONTROL_PATH].close()
    app.reports.clear()
    return (await until(lambda: app.reported("status")))[0]


async def hang_up(app):
    (path,) = await until(lambda: calls(app))
    await app.order(HangUp(), path)
    return path


async def over_tls(gateway, *steps, user=USER):
    trust = ssl.create_default_context(cafile=gateway.settings.trusted_ca)
    async with tls_relay(gateway.settings.tls_port, trust) as port:
        await sipp(port, *steps, tcp=True, user=user)


def multipart(parts):
    request = invite(body=f"{parts}--b\nContent-Type: application/gtd\n\nIAM,\n--b--")
    return request.replace("application/sdp", "multipart/mixed;boundary=b", 1)


SCENARIOS = {
    "invitation without offer": (invite(body=""), accepted("PCMA", answer=AUDIO), keys("1"), BYE),
    "unusable answer": (invite(body=""), accepted(answer=G729), HUNG_UP),
    "hold and resume": (
        CALL,
        request("INVITE", body=AUDIO + "a=sendonly") + accepted("a=recvonly"),
        request("INVITE") + accepted("a=sendrecv", answer=AUDIO),
        request("UPDATE", body=AUDIO + "a=inactive") + expect(200, "a=inactive"),
        BYE,
    ),
    "first ACK overtaken by a second INVITE": (
        invite() + expect(200) + request("INVITE") + expect(200),
        request("ACK").replace("[cseq]", "1") + request("ACK", body=AUDIO),
        keys("1") + BYE,
    ),
    "new Contact behind a proxy": (
        invite("Record-Route: <sip:proxy@[local_ip]:[local_port];lr>") + accepted("Record-Route"),
        request("INVITE").replace("sip:sipp@", "sip:moved@") + accepted(answer=G729),
        expect("BYE", "BYE sip:moved@", "Route: .sip:proxy@") + reply(200),
    ),
    "multipart offer": (
        multipart(f"--b\nContent-Type: application/sdp\n\n{AUDIO}\n"),
        accepted(),
        BYE,
    ),
    "multipart without offer": (multipart(""), accepted("PCMA", answer=AUDIO), BYE),
    "unusable second offer": (CALL, request("INVITE", body=G729), refused(488), keys("1"), BYE),
    "large offer": (invite(body=AUDIO + f"a=x-long:{'x' * 90}\n" * 120), accepted(), BYE),
    "Vietnamese session name": (
        invite(body=AUDIO.replace("s=-", "s=" + "Tổng đài " * 9)),
        accepted(),
        BYE,
    ),
    "caller refreshes, then stops": (
        invite(TIMER, "Session-Expires: 3") + accepted("3;refresher=uac", "Require: timer"),
        (pause(0.8) + request("UPDATE", TIMER, "x: 3;refresher=uac") + expect(200)) * 3,
        HUNG_UP,
    ),
    "gateway refreshes by UPDATE": (
        invite(TIMER, "Allow: UPDATE", "Session-Expires: 2;refresher=uas") + accepted("=uas"),
        expect("UPDATE", "2;refresher=uac") + reply(200),
        expect("UPDATE") + reply(481),
        HUNG_UP,
    ),
    "gateway refreshes by INVITE": (
        invite("Session-Expires: 2") + accepted("refresher=uas"),
        expect("INVITE", "m=audio") + reply(200, "x: 90", body=AUDIO) + expect("ACK"),
        BYE,
    ),
    "late CANCEL": (
        invite(TIMER, "x: 2") + accepted(),
        request("CANCEL", new=True, via="[last_Via:]") + expect(200),
        HUNG_UP,
    ),
    "no transfer": (CALL, request("REFER", "Refer-To: <sip:a@127.0.0.1>"), expect(405), BYE),
    "unsupported codec": (invite(body=G729), refused(488)),
    "malformed offer": (invite(body="Signal=1"), refused(488)),
    "unknown extension": (invite("Require: precondition"), refused(420)),
    "interval too small": (invite("Session-Expires: 0"), refused(422)),
    "malformed request": (invite().replace("[len]", "9999"), expect(400)),
    "malformed credentials": (invite(f"Authorization: {CALLER}"), refused(400)),
    "malformed Contact": (invite().replace("<sip:sipp@", "<x:"), refused(400), CALL, BYE),
    "malformed Expires": (invite("Expires: x"), refused(400)),
    "unknown method": (request("MESSAGE", new=True), expect(405)),
}


@pytest.mark.parametrize("name", SCENARIOS)
async def test_telephone(port, name):
    await sipp(port, *SCENARIOS[name])


@pytest.mark.parametrize("tcp", [False, True])
async def test_repeated_keys_arrive_once_each_and_application_ends_the_call(port, app, tcp):
    call = asyncio.create_task(sipp(port, CALL, keys("1100*A##"), HUNG_UP, tcp=tcp))
    await until(lambda: len(app.reported("key")) >= 7)
    assert "/telephones/" in await hang_up(app)
    await call
    assert "".join(report["key"] for report in app.reported("key")) == "1100*##"


@pytest.mark.parametrize("tcp", [False, True])
async def test_unknown_sender_is_refused(port, tcp):
    await sipp(port, invite(), refused(403), source="127.0.0.9", tcp=tcp)


@pytest.mark.parametrize(
    "sender", ["<tel:0900000199;npdi;phone-context=x>", "tel:0900000199", "sips:a@b.test"]
)
async def test_from_and_to_are_repeated_as_they_came(port, sender):
    def steps(text):
        text = text.replace("<sip:[service]@[local_ip]>", sender)
        return text.replace("<sip:hop@[remote_ip]>", "<tel:100;npdi>")

    caller, called = sender.replace("<", ".").replace(">", ".") + ";tag", ".tel:100;npdi.;tag"
    await sipp(
        port,
        steps(request("INVITE", new=True, uri="tel:100;npdi")),
        steps(accepted(f"From: {caller}", f"To: {called}", answer=G729)),
        expect("BYE", f"To: {caller}", f"From: {called}") + reply(200),
    )


async def test_exchange_whose_via_names_no_port_gets_requests_at_5060(port):
    steps = (invite(body="") + accepted(answer=G729)).replace(":[local_port];branch", ";branch")
    own_address = f"127.68.{port // 256}.{port % 256}"  # other runs need port 5060 too
    await sipp(port, steps, HUNG_UP, source=own_address, source_port=5060)


@pytest.mark.slow(slice=8)
async def test_sound_goes_to_the_carrier_when_the_exchange_uses_direct_media(port, app):
    with socket.socket(type=socket.SOCK_DGRAM) as carrier:
        carrier.bind(("127.0.0.9", free_port()))
        carrier.settimeout(20)
        direct = AUDIO.replace("127.0.0.1", "127.0.0.9")
        direct = direct.replace("[media_port]", str(carrier.getsockname()[1]))
        steps = (CALL, request("INVITE", body=direct), accepted(), HUNG_UP)
        call = asyncio.create_task(sipp(port, *steps))
        packet = await asyncio.to_thread(carrier.recv, 2000)
        await asyncio.gather(call, hang_up(app))
    assert packet[1] & 127 == 8  # G.711 A-law


async def test_call_begins_although_its_first_ack_is_lost(port, app):
    again = request("INVITE", body=AUDIO) + accepted()
    await sipp(port, invite(), expect(200), again, keys("1"))
    await until(lambda: app.reported("key"))
    app.reports.clear()
    await hang_up(app)
    await until(lambda: [s for s in app.reported("status") if not s["telephones"]], 45)


async def test_sender_cannot_claim_tls(port):
    await sipp(port, invite("Chibo-Source: tls 127.0.0.1 1", body=SECURE), refused(403), user=USER)


async def test_nothing_is_relayed_to_addresses_in_a_message(port):
    with socket.socket(type=socket.SOCK_DGRAM) as other:
        other.bind(("127.0.0.1", 0))
        place = f"127.0.0.1:{other.getsockname()[1]}"
        routing = (f"Route: <sip:{place};lr>", f"Chibo-Target: sip:{place}")
        vias = f"Via: SIP/2.0/UDP 127.0.0.1:{port};branch=z9hG4bK1\nVia: SIP/2.0/UDP {place}"
        await sipp(
            port,
            request("OPTIONS", *routing, new=True, uri=f"sip:{place}") + expect(200),
            reply(200).replace("[last_Via:]", vias),
            invite(body="").replace("sipp@[local_ip]:[local_port]", place),
            accepted(answer=G729) + HUNG_UP,
        )
        with pytest.raises(BlockingIOError):
            other.recv(1, socket.MSG_DONTWAIT)


async def test_call_beyond_capacity_is_refused(port, app):
    first = asyncio.create_task(sipp(port, CALL, HUNG_UP))
    await until(lambda: calls(app))
    await sipp(port, invite(), refused(486))
    await asyncio.gather(first, hang_up(app))


async def test_calls_are_refused_while_application_is_away(port, app):
    app.away = True
    await app.sockets[CONTROL_PATH].close()
    await sipp(port, pause(0.2), invite(), refused(503))
    app.away, app.reports = False, []
    await until(lambda: app.reported("status"))
    assert refusals(app)["application_away"] == 1
    await sipp(port, CALL, BYE)


def shake_hands(gateway, context):
    address = (gateway.settings.host, gateway.settings.tls_port)
    with socket.create_connection(address, 20) as plain, pytest.raises(ssl.SSLError):
        context.wrap_socket(plain.dup(), server_hostname=address[0])


async def test_refusals_are_counted_once_by_cause(gateway, app, port):
    await fresh_status(app)
    app.reports.clear()
    without_root, old_cipher = (ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT) for _ in range(2))
    old_cipher.maximum_version = ssl.TLSVersion.TLSv1_2
    old_cipher.set_ciphers("AES128-SHA")
    for context in (without_root, old_cipher):
        await asyncio.to_thread(shake_hands, gateway, context)
    for proof, offer, status in (
        (credentials(password="sai"), SECURE, 403),
        (credentials("ai"), SECURE, 403),
        (credentials(), AUDIO, 488),
    ):
        await over_tls(gateway, CHALLENGED, invite(proof, body=offer), refused(status))
    probe = request("OPTIONS", new=True) + expect(403)
    await sipp(port, probe, invite(), refused(403), source="127.0.0.9")
    with_mki = SECURE.replace(SRTP_KEY, f"{SRTP_KEY}|2^31|1:1")
    await sipp(port, invite(body=with_mki), refused(488))
    for name in ("unusable answer", "unsupported codec", "unknown extension", "malformed request"):
        await sipp(port, *SCENARIOS[name])
    await sipp(port, request("INVITE", new=True, uri="sip:hop@127.0.0.1?a"), refused(400))
    await until(lambda: refusals(app)["malformed"] >= 2)
    once = dict.fromkeys(("certificate", "tls", "sender", "extension"), 1)
    assert refusals(app) == once | {"password": 2, "no_srtp": 2, "codec": 2, "malformed": 2}
    assert (await fresh_status(app))["refused"] == {}


@pytest.mark.parametrize("place", ["INVITE sip", "Contact: <sip"])
async def test_sips_call_gets_a_sips_contact(gateway, place):
    call = invite(credentials(), body="").replace(place, f"{place}s")
    answered = accepted("Contact: .sips:chibo@", answer=G729)
    await over_tls(gateway, CHALLENGED, call, answered, HUNG_UP)


async def test_picture_is_answered_at_the_callers_level(gateway):
    offer = SECURE.replace("video 0", "video [media_port+2]") + CRYPTO
    offer += "a=rtpmap:96 H264/90000\na=fmtp:96 profile-level-id=428016;max-fs=8160\n"
    answered = accepted("profile-level-id=428016;", "max-fs=3600")
    await over_tls(gateway, CHALLENGED, invite(credentials(), body=offer), answered, BYE)


async def test_room_system_replaces_only_its_own_call(gateway, app):
    first = asyncio.create_task(over_tls(gateway, ROOM_CALL, HUNG_UP))
    assert f"/room-systems/id-{USER}/" in (await until(lambda: calls(app)))[0]
    await over_tls(gateway, CHALLENGED, invite(credentials("phong2"), body=SECURE), refused(486))
    keyframe = request("INFO", body=KEYFRAME_REQUEST, kind="media_control+xml") + expect(200)
    await over_tls(gateway, ROOM_CALL, keyframe, BYE)
    await first


def serving(folder: Path) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem", folder / "server.key")
    return context


async def dial(app, address, fingerprint=""):
    app.reports.clear()
    await app.order(Directory(systems=[room_system(address, USER, fingerprint), app.systems[1]]))
    await app.order(Dial(call_id="c1", system_id=f"id-{USER}"))


async def failure(app):
    return (await until(lambda: app.reported("dial-failed")))[0]["reason"]


async def answer_call(gateway, app, *steps):
    port = free_port()
    async with tls_relay(port, serving(gateway.settings.tls_cert.parent)) as tls_port:
        await dial(app, f"sip:phong@127.0.0.1:{tls_port}")
        ringing = expect("INVITE", "SIP/2.0/TLS", "RTP/SAVP") + reply(180, tag=True)
        await sipp(port, ringing, *steps, tcp=True, listens=True)


async def test_room_system_is_called(gateway, app):
    steps = (reply(200, body=SECURE, tag=True), expect("ACK"), HUNG_UP)
    _, path = await asyncio.gather(answer_call(gateway, app, *steps), hang_up(app))
    assert path.endswith(f"/id-{USER}/c1")


async def test_failed_call_reports_its_reason(gateway, app):
    await answer_call(gateway, app, reply(603, tag=True), expect("ACK"))
    assert await failure(app) == "declined"
    await answer_call(gateway, app, reply(200, body=AUDIO, tag=True), expect("ACK"), HUNG_UP)
    assert await failure(app) == "unsupported"
    await dial(app, "")
    assert await failure(app) == "unreachable"


async def test_certificate_of_another_authority_or_host_is_refused(gateway, app, tmp_path):
    prepare_certificate(tmp_path, "127.0.0.1")
    for folder, host in ((tmp_path, "127.0.0.1"), (gateway.settings.tls_cert.parent, "127.0.0.9")):
        async with tls_relay(free_port(), serving(folder), host) as port:
            await dial(app, f"sip:{host}:{port}")
            assert await failure(app) == "certificate"


async def test_pinned_certificate_is_the_only_one_accepted(gateway, app, tmp_path):
    prepare_certificate(tmp_path, "127.0.0.1")  # of an unknown authority, for another host
    certificate = x509.load_pem_x509_certificate((tmp_path / "server.pem").read_bytes())
    pinned, port = certificate.fingerprint(SHA256()).hex(), free_port()
    async with tls_relay(port, serving(tmp_path), "127.0.0.9") as tls_port:
        await dial(app, f"sip:127.0.0.9:{tls_port}", pinned)
        await sipp(port, DECLINES, tcp=True, listens=True)
        assert await failure(app) == "declined"
    trusted = serving(gateway.settings.tls_cert.parent)
    async with await asyncio.start_server(
        lambda _, w: w.close(), "127.0.0.1", 0, ssl=trusted
    ) as other:
        await dial(app, f"sip:127.0.0.1:{other.sockets[0].getsockname()[1]}", pinned)
        assert await failure(app) == "certificate"


def register(seconds=3600, proof=None, status=200):
    granted = [f"expires={min(seconds, 120)}"] if seconds and status == 200 else []
    signed = request("REGISTER", proof or credentials(), f"Expires: {seconds}", new=True)
    steps = request("REGISTER", new=True) + expect(401) + signed + expect(status, *granted)
    return steps.replace("sipp@[local_ip]:[local_port]", "hall@equipment.invalid")


@asynccontextmanager
async def equipment(gateway, *steps, own_port=0):
    """Yields the connection of a room system that listens at no port, after these steps."""
    trust = ssl.create_default_context(cafile=gateway.settings.trusted_ca)
    reader, writer = await asyncio.open_connection(
        "127.0.0.1", gateway.settings.tls_port, ssl=trust, local_addr=("127.0.0.1", own_port)
    )
    reset = struct.pack("ii", 1, 0)  # frees the port at once
    writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, reset)
    try:
        await sipp_on((reader, writer), *steps)
        yield reader, writer
    finally:
        writer.transport.abort()
        await asyncio.sleep(0.1)


async def test_room_system_is_called_over_its_registered_connection(gateway, app):
    intruder = register(proof=credentials(password="sai"), status=403)
    async with equipment(gateway, register()) as hall, equipment(gateway, intruder):
        assert (await fresh_status(app))["registered"] == [f"id-{USER}"]
        await dial(app, "")
        await sipp_on(hall, DECLINES, listens=True)
        assert await failure(app) == "declined"

        await dial(app, f"sip:127.0.0.1:{free_port()}")
        rings = expect("INVITE", "INVITE sip:hall@equipment.invalid", "SIP/2.0/TLS", "RTP/SAVP")
        steps = (rings, reply(200, body=SECURE, tag=True), expect("ACK"), HUNG_UP)
        _, path = await asyncio.gather(sipp_on(hall, *steps, listens=True), hang_up(app))
        assert path.endswith(f"/id-{USER}/c1")

        await sipp_on(hall, register(0))
        assert (await fresh_status(app))["registered"] == []
        await sipp_on(hall, register(1), pause(1))
        assert (await fresh_status(app))["registered"] == []


async def test_pinned_system_is_not_called_over_a_registration(gateway, app):
    async with equipment(gateway, register()) as (registered, _):
        await dial(app, f"sip:127.0.0.1:{free_port()}", "ab" * 32)
        assert await failure(app) == "unreachable"
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(registered.read(1), 0.1)


async def test_ringing_over_the_registered_connection_is_cancelled_by_dialling_in(gateway, app):
    async with equipment(gateway, register()) as hall:
        await dial(app, "")
        steps = (expect("INVITE"), reply(180, tag=True), expect("CANCEL"), reply(200))
        await asyncio.gather(sipp_on(hall, *steps, listens=True), over_tls(gateway, ROOM_CALL, BYE))


async def test_later_connection_from_the_registered_port_is_not_called(gateway, app):
    own_port, probe = free_port(), request("OPTIONS", new=True) + expect(200)
    async with equipment(gateway, register(), own_port=own_port):
        pass
    async with equipment(gateway, probe, own_port=own_port) as (stranger, _):
        await answer_call(gateway, app, reply(603, tag=True), expect("ACK"))  # at its address
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(stranger.read(1), 0.1)
    assert (await fresh_status(app))["registered"] == []


@pytest.mark.slow(slice=8)
async def test_silent_registered_connection_is_given_up(gateway, app):
    async with equipment(gateway, register()):
        await dial(app, "")
        assert await failure(app) == "unreachable"


async def test_renewed_certificate_is_served_without_ending_calls(gateway, app):
    settings = gateway.settings
    call = asyncio.create_task(over_tls(gateway, ROOM_CALL, HUNG_UP))
    await until(lambda: calls(app))
    prepare_certificate(settings.tls_cert.parent, "127.0.0.1")
    await until(lambda: "certificate_reloaded" in gateway.log.read_text(), 15)
    served = ssl.get_server_certificate((settings.host, settings.tls_port), timeout=10)
    assert served in settings.tls_cert.read_text()
    await asyncio.gather(call, hang_up(app))


async def test_killed_kamailio_is_restarted(gateway, app, port):
    await over_tls(gateway, register())
    os.kill(children(gateway.process.pid)[0], signal.SIGKILL)
    await until(lambda: "kamailio_ended" in gateway.log.read_text())
    app.reports.clear()
    assert (await until(lambda: app.reported("status")))[-1]["registered"] == []
    await sipp(port, CALL, BYE)


async def test_stopped_gateway_ends_running_and_ringing_calls(tmp_path):
    more = {"CHIBO_SIP_EXCHANGE": "", "CHIBO_SIP_ROOM_SYSTEMS": "2"}
    async with gateway_with_stand_in(tmp_path, **more) as (gateway, app):
        ringing = asyncio.create_task(answer_call(gateway, app, expect("CANCEL"), reply(200)))
        steps = (CHALLENGED, invite(credentials("phong2"), body=SECURE), accepted(), HUNG_UP)
        call = asyncio.create_task(over_tls(gateway, *steps, user=CALLER))
        await until(lambda: [s for s in app.reported("status") if s["room_systems"] == 2])
        gateway.process.terminate()
        await asyncio.gather(ringing, call)
        assert await gateway.process.wait() == 0


@pytest.fixture
def engine_url():
    port = free_port()
    env = os.environ | media_engine.settings(port, CHIBO_MEDIA_HOST="127.0.0.1")
    with subprocess.Popen(media_engine.COMMAND, env=env) as engine:
        yield f"http://127.0.0.1:{port}"
        engine.terminate()


async def test_picture_without_keyframe_makes_gateway_ask_for_one(tmp_path, engine_url):
    first = free_port()
    more = {"CHIBO_SIP_TELEPHONES": "0", "CHIBO_SIP_RTP_PORTS": f"{first}-{first + 3}"}
    more["LIVEKIT_INTERNAL_URL"] = engine_url
    srtp = Session(Policy(b64decode(SRTP_KEY), Policy.SSRC_ANY_OUTBOUND))
    async with gateway_with_stand_in(tmp_path, **more) as (gateway, app):
        with socket.socket(type=socket.SOCK_DGRAM) as camera:
            camera.bind(("127.0.0.1", 0))
            offer = SECURE.replace("video 0", f"video {camera.getsockname()[1]}")
            offer += "a=rtpmap:96 H264/90000\na=sendonly\n" + CRYPTO
            steps = (CHALLENGED, invite(credentials(), body=offer), accepted())
            asked = expect("INFO", "media_control", "picture_fast_update") + reply(200)
            call = asyncio.create_task(over_tls(gateway, *steps, asked))
            (path,) = await until(lambda: calls(app))
            await app.order(Admission(token=media_engine.token("hall", "room")), path)
            for number in range(200):
                p_frame = bytes.fromhex(f"80e0 {number:04x} {number * 9000:08x} 00000007 419a0000")
                camera.sendto(srtp.protect(p_frame), ("127.0.0.1", first + 2))
                if (await asyncio.wait([call], timeout=0.1))[0]:
                    break
            await call


async def test_gateway_names_its_public_address_and_kamailio_ends_when_it_is_killed(tmp_path):
    more = {"CHIBO_SIP_HOST": "127.0.0.2", "CHIBO_SIP_PUBLIC_IP": "127.0.0.3"}
    without_tls = {"CHIBO_SIP_TLS_CERT": "", "CHIBO_SIP_TLS_KEY": ""}
    async with gateway_with_stand_in(tmp_path, **more, **without_tls) as (gateway, _):
        answered = accepted("c=IN IP4 127.0.0.3", "chibo@127.0.0.3", answer=G729)
        steps = (invite(body=""), answered, expect("BYE", "P 127.0.0.3"), reply(200))
        for tcp in (False, True):
            await sipp(gateway.settings.port, *steps, host="127.0.0.2", tcp=tcp)
        assert not bind_errno("127.0.0.1", gateway.settings.port)

        assert list(port_faults(gateway.settings))
        gateway.process.kill()
        await until(lambda: not list(port_faults(gateway.settings)))
