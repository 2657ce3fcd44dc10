package main

import (
	"encoding/binary"
	"time"

	"github.com/pion/rtcp"
	"github.com/pion/rtp"
)

const keptPackets = 1024 // for retransmission, as in pion

// uplink does for a thrifty publisher what pion's interceptors do for the others: transport-wide
// numbers, sender reports and retransmissions.
type uplink struct {
	*link
	number  uint16
	streams map[uint32]*outgoing
}

// outgoing is one stream of an uplink.
type outgoing struct {
	up              *uplink
	ssrc            uint32
	payloadType     uint8
	wide            uint8 // the id of the transport-wide extension
	clock           float64
	wantKeyframe    func()
	header          rtp.Header
	number          [2]byte
	packets, octets uint32
	timestamp       uint32
	sentAt          time.Time
	kept            [keptPackets]keptPacket
}

type keptPacket struct {
	payload
	timestamp uint32
	seq       uint16
	marker    bool
}

func newUplink() (u *uplink, err error) {
	u = &uplink{streams: map[uint32]*outgoing{}}
	u.link, err = newLink(func([]byte, time.Time) {}, u.onRTCP)
	return u, err
}

func (u *uplink) add(stream *outgoing) {
	sending.Lock()
	defer sending.Unlock()
	stream.up, u.streams[stream.ssrc] = u, stream
}

// write is a frameWriter.
func (o *outgoing) write(header *rtp.Header, payloads []payload, marks bool) int {
	sending.Lock()
	defer sending.Unlock()
	if o.packets == 0 {
		o.header = header.Clone()
		o.header.SSRC, o.header.PayloadType = o.ssrc, o.payloadType
		if o.wide != 0 {
			_ = o.header.SetExtension(o.wide, o.number[:])
		}
	}
	for n, one := range payloads {
		header.SequenceNumber++
		kept := &o.kept[header.SequenceNumber%keptPackets]
		*kept = keptPacket{one, header.Timestamp, header.SequenceNumber, marks && n == len(payloads)-1}
		o.packets++
		o.octets += uint32(o.queue(kept))
	}
	o.timestamp, o.sentAt = header.Timestamp, time.Now()
	return o.up.flush()
}

var parsedHeader rtp.Header // guarded by `sending`

// queue returns the size of the payload.
func (o *outgoing) queue(packet *keptPacket) int {
	binary.BigEndian.PutUint16(o.number[:], o.up.number)
	o.up.number++
	o.header.SequenceNumber, o.header.Timestamp, o.header.Marker = packet.seq, packet.timestamp, packet.marker
	size, _ := o.header.MarshalTo(sending.plain[:])
	plain := packet.appendTo(sending.plain[:size])
	queue(func(room []byte) ([]byte, error) { return o.up.out.EncryptRTP(room, plain, &parsedHeader) })
	return len(plain) - size
}

func (u *uplink) onRTCP(packets []rtcp.Packet) {
	sending.Lock()
	defer sending.Unlock()
	for _, packet := range packets {
		switch one := packet.(type) {
		case *rtcp.PictureLossIndication:
			if stream := u.streams[one.MediaSSRC]; stream != nil && stream.wantKeyframe != nil {
				stream.wantKeyframe()
			}
		case *rtcp.TransportLayerNack:
			// As with pion, only video is retransmitted.
			if stream := u.streams[one.MediaSSRC]; stream != nil && stream.wantKeyframe != nil {
				stream.resend(one.Nacks)
			}
		}
	}
	u.flush()
}

func (o *outgoing) resend(nacks []rtcp.NackPair) {
	for _, pair := range nacks {
		for _, seq := range pair.PacketList() {
			if kept := &o.kept[seq%keptPackets]; kept.seq == seq && kept.body != nil {
				o.queue(kept)
			}
		}
	}
}

// report sends a sender report for each stream; call once a second.
func (u *uplink) report() {
	const secondsBefore1970 = 2208988800
	var reports [][]rtcp.Packet
	now := time.Now()
	ntp := uint64(now.Unix()+secondsBefore1970)<<32 | uint64(now.Nanosecond())<<32/1e9
	sending.Lock()
	for _, o := range u.streams {
		if o.packets > 0 {
			reports = append(reports, []rtcp.Packet{&rtcp.SenderReport{SSRC: o.ssrc, NTPTime: ntp,
				RTPTime:     o.timestamp + uint32(now.Sub(o.sentAt).Seconds()*o.clock),
				PacketCount: o.packets, OctetCount: o.octets}})
		}
	}
	sending.Unlock()
	u.sendRTCP(reports...)
}
