package main

import (
	"errors"
	"net"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/pion/dtls/v3"
	"github.com/pion/rtcp"
	"github.com/pion/srtp/v3"
	"github.com/pion/webrtc/v4"
)

// link carries a thrifty participant's RTP and RTCP past pion's layers, which cost more than the
// cipher and the kernel together. pion still does ICE, DTLS and the data channels.
type link struct {
	*polledSocket
	out, in *srtp.Context // nil until `open`
}

// sending guards all links and senders, which share these buffers.
var sending struct {
	sync.Mutex
	plain   [1500]byte
	buffers [][]byte
	queued  int
}

func newLink(onRTP func([]byte, time.Time), onRTCP func([]rtcp.Packet)) (l *link, err error) {
	l = &link{}
	l.polledSocket, err = newPolledSocket(func(packet []byte, came time.Time) {
		if isRTP(packet) {
			onRTP(packet, came)
		} else if packet[1] != byte(rtcp.TypeTransportSpecificFeedback) || packet[0]&31 != rtcp.FormatTCC {
			onRTCP(l.decrypt(packet)) // cameras here do not adapt to transport-wide feedback
		}
	})
	return l, err
}

// open takes the keys and the address of a connection that stands.
func (l *link) open(pc *webrtc.PeerConnection, answer *webrtc.SessionDescription, ours bool) error {
	transport := pc.SCTP().Transport()
	pair, err := transport.ICETransport().GetSelectedCandidatePair()
	// pion has no public way to the keys.
	conn := (*dtls.Conn)(reflect.ValueOf(transport).Elem().FieldByName("conn").UnsafePointer())
	if err != nil || pair == nil || conn == nil {
		return errors.Join(errors.New("the connection does not stand"), err)
	}
	state, _ := conn.ConnectionState()
	profile, _ := conn.SelectedSRTPProtectionProfile()
	config := srtp.Config{Profile: srtp.ProtectionProfile(profile)}
	client := strings.Contains(answer.SDP, "a=setup:active") == ours
	if err := config.ExtractSessionKeysFromDTLS(&state, client); err != nil {
		return err
	}
	out, outErr := srtp.CreateContext(config.Keys.LocalMasterKey, config.Keys.LocalMasterSalt, config.Profile)
	in, inErr := srtp.CreateContext(config.Keys.RemoteMasterKey, config.Keys.RemoteMasterSalt, config.Profile)
	err = l.connect(net.ParseIP(pair.Remote.Address), int(pair.Remote.Port))
	sending.Lock()
	defer sending.Unlock()
	l.out, l.in = out, in
	return errors.Join(outErr, inErr, err)
}

func (l *link) decrypt(packet []byte) (found []rtcp.Packet) {
	sending.Lock()
	defer sending.Unlock()
	if l.in != nil {
		if plain, err := l.in.DecryptRTCP(nil, packet, nil); err == nil {
			found, _ = rtcp.Unmarshal(plain)
		}
	}
	return found
}

// queue keeps what `encrypt` writes until `flush`. The caller holds `sending`.
func queue(encrypt func(room []byte) ([]byte, error)) {
	if sending.queued == len(sending.buffers) {
		sending.buffers = append(sending.buffers, make([]byte, 1600))
	}
	packet, err := encrypt(sending.buffers[sending.queued])
	if err != nil {
		fail("cannot encrypt:", err)
	}
	sending.buffers[sending.queued] = packet
	sending.queued++
}

func (l *link) flush() int {
	packets := sending.buffers[:sending.queued]
	sending.queued = 0
	return l.send(packets)
}

// sendRTCP sends each compound packet as a datagram.
func (l *link) sendRTCP(compounds ...[]rtcp.Packet) {
	sending.Lock()
	defer sending.Unlock()
	for _, compound := range compounds {
		if plain, _ := rtcp.Marshal(compound); len(plain) > 0 && l.out != nil {
			queue(func(room []byte) ([]byte, error) { return l.out.EncryptRTCP(room, plain, nil) })
		}
	}
	l.flush()
}
