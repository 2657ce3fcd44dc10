package main

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"regexp"
	"strconv"
	"sync"
	"time"

	"github.com/pion/interceptor/pkg/twcc"
	"github.com/pion/rtcp"
	"github.com/pion/webrtc/v4"
)

// sink is a socket that counts media by its clear header and keeps it from the slow stack above,
// which gets STUN, DTLS and RTCP. Feedback for what was kept is written from here.
type sink struct {
	net.PacketConn
	counts *counts
	link   *link // of a thrifty one

	mutex   sync.Mutex
	number  uint8 // of the transport-wide extension, 0 until negotiated
	streams map[uint32]*flow
	twcc    *twcc.Recorder
	begun   time.Time
}

// flow is one stream by its SSRC.
type flow struct {
	window
	stream     *stream
	reported   uint32 // the middle of the last sender report's time
	reportedAt time.Time
	before     struct{ expected, arrived int } // as of our last report
}

func newSink(counts *counts, thrifty, timed bool) (s *sink, err error) {
	s = &sink{counts: counts, streams: map[uint32]*flow{}, twcc: twcc.NewRecorder(1), begun: time.Now()}
	if thrifty {
		s.link, err = newLink(func(packet []byte, came time.Time) {
			s.count(packet, came)
			if timed {
				s.time(packet, came)
			}
		}, s.noteReports)
		s.PacketConn = s.link
		return s, err
	}
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		return nil, err
	}
	_ = conn.SetReadBuffer(4 << 20)
	s.PacketConn = conn
	return s, nil
}

// ReadFrom returns what is not RTP.
func (s *sink) ReadFrom(buffer []byte) (size int, address net.Addr, err error) {
	for {
		size, address, err = s.PacketConn.ReadFrom(buffer)
		if errors.Is(err, net.ErrClosed) {
			err = io.EOF // the stack above says nothing about that one
		}
		if err != nil || !isRTP(buffer[:size]) {
			return size, address, err
		}
		s.count(buffer[:size], time.Now())
	}
}

func isRTP(data []byte) bool {
	return len(data) >= 12 && data[0]>>6 == 2 && (data[1]&0x7f < 64 || data[1]&0x7f >= 96)
}

func (s *sink) count(packet []byte, came time.Time) {
	s.counts.packets.Add(1)
	s.counts.octets.Add(uint64(len(packet)))
	ssrc := binary.BigEndian.Uint32(packet[8:])
	s.mutex.Lock()
	defer s.mutex.Unlock()
	stream := s.streams[ssrc]
	if stream == nil {
		stream = &flow{stream: s.counts.opened()}
		s.streams[ssrc] = stream
	}
	if packet[0]&0x20 == 0 { // padding shows nothing
		stream.stream.arrived(came)
	}
	s.counts.lost.Add(stream.add(binary.BigEndian.Uint16(packet[2:])))
	if number, found := wideNumber(packet, s.number); found {
		s.twcc.Record(ssrc, number, came.Sub(s.begun).Microseconds())
	}
}

// time measures a packet's delay until the kernel received it, however late it is read.
func (s *sink) time(packet []byte, came time.Time) {
	sending.Lock()
	defer sending.Unlock()
	if s.link.in != nil {
		if plain, err := s.link.in.DecryptRTP(packet, packet, &parsedHeader); err == nil {
			s.counts.delay(plain, came)
		}
	}
}

// wideNumber is the transport-wide number among one-byte extensions, RFC 8285 §4.2.
func wideNumber(packet []byte, id uint8) (uint16, bool) {
	if id == 0 || packet[0]&0x10 == 0 {
		return 0, false
	}
	at := 12 + 4*int(packet[0]&0x0f)
	if len(packet) < at+4 || binary.BigEndian.Uint16(packet[at:]) != 0xbede {
		return 0, false
	}
	end := at + 4 + 4*int(binary.BigEndian.Uint16(packet[at+2:]))
	for at += 4; at < end && at+2 < len(packet); {
		size := int(packet[at]&0x0f) + 1
		switch packet[at] >> 4 {
		case 0:
			at++
			continue
		case id:
			return binary.BigEndian.Uint16(packet[at+1:]), true
		}
		at += 1 + size
	}
	return 0, false
}

var wideLine = regexp.MustCompile(`a=extmap:(\d+) http://www.ietf.org/id/draft-holmer-rmcat-transport-wide`)

// negotiated looks for the extension's number in the server's offer.
func (s *sink) negotiated(sdp string) {
	if found := wideLine.FindStringSubmatch(sdp); found != nil {
		id, _ := strconv.Atoi(found[1])
		s.mutex.Lock()
		s.number = uint8(id)
		s.mutex.Unlock()
	}
}

// end forgets all streams and closes the socket.
func (s *sink) end() {
	s.mutex.Lock()
	for _, one := range s.streams {
		s.counts.ended(one.stream)
	}
	s.mutex.Unlock()
	_ = s.Close()
}

// listen notes the server's reports: receivers answer with how long ago the last one came.
func (s *sink) listen(receiver *webrtc.RTPReceiver) {
	for {
		packets, _, err := receiver.ReadRTCP()
		if err != nil {
			return
		}
		s.noteReports(packets)
	}
}

func (s *sink) noteReports(packets []rtcp.Packet) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, one := range packets {
		if report, is := one.(*rtcp.SenderReport); is && s.streams[report.SSRC] != nil {
			stream := s.streams[report.SSRC]
			stream.reported, stream.reportedAt = uint32(report.NTPTime>>16), time.Now()
		}
	}
}

// reporter, called ten times a second, sends what clients on pion send: transport-wide feedback and
// requests for what is missing, and once a second a report of each stream, each in its own packet.
func (s *sink) reporter(pc *webrtc.PeerConnection) func() {
	round := 0
	return func() {
		s.mutex.Lock()
		said := [][]rtcp.Packet{s.twcc.BuildFeedbackPacket()}
		for ssrc, stream := range s.streams {
			if missing := stream.missing(); len(missing) > 0 {
				said = append(said, []rtcp.Packet{&rtcp.TransportLayerNack{SenderSSRC: 1,
					MediaSSRC: ssrc, Nacks: rtcp.NackPairsFromSequenceNumbers(missing)}})
			}
			if round%10 == 0 {
				said = append(said, []rtcp.Packet{&rtcp.ReceiverReport{SSRC: 1,
					Reports: []rtcp.ReceptionReport{stream.report(ssrc)}}})
			}
		}
		s.mutex.Unlock()
		round++
		if s.link != nil {
			s.link.sendRTCP(said...)
			return
		}
		for _, packets := range said {
			if len(packets) > 0 {
				_ = pc.WriteRTCP(packets)
			}
		}
	}
}

// report is what arrived since the last one.
func (f *flow) report(ssrc uint32) rtcp.ReceptionReport {
	found := rtcp.ReceptionReport{SSRC: ssrc, LastSequenceNumber: f.cycles<<16 | uint32(f.highest),
		TotalLost: uint32(f.expected - f.arrived), LastSenderReport: f.reported}
	if expected := f.expected - f.before.expected; expected > 0 {
		lost := max(0, expected-(f.arrived-f.before.arrived))
		found.FractionLost = uint8(min(255, 256*lost/expected))
	}
	f.before.expected, f.before.arrived = f.expected, f.arrived
	if f.reported != 0 {
		found.Delay = uint32(time.Since(f.reportedAt).Seconds() * 65536)
	}
	return found
}
