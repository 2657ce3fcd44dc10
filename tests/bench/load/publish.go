package main

import (
	"math/rand"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/livekit/protocol/livekit"
	"github.com/pion/rtp"
	"github.com/pion/webrtc/v4"
)

// layer is one simulcast encoding: its frames a second, packets a frame, octets a packet.
type layer struct {
	rid                   string
	width, height         uint32
	quality               livekit.VideoQuality
	rate, packets, octets int
	bits                  uint32
	pictures              *asset // nil for made-up ones
}

var layers = []layer{
	{"q", 320, 180, livekit.VideoQuality_LOW, 20, 1, 800, 130_000, nil},
	{"h", 640, 360, livekit.VideoQuality_MEDIUM, 24, 4, 900, 700_000, nil},
	{"f", 1280, 720, livekit.VideoQuality_HIGH, 25, 8, 1050, 1_700_000, nil},
}

const (
	keyframeEvery = 10 * time.Second
	maxPart       = 1100 // octets of a picture in one packet
)

// layers of the plan's pictures, or of made-up ones.
func (p *Plan) layers() []layer {
	found := append([]layer(nil), layers...)
	for i, one := range p.scenery.pictures {
		found[i].pictures, found[i].rate = one, one.rate()
		found[i].width, found[i].height = uint32(one.Width), uint32(one.Height)
	}
	return found
}

var redundant = webrtc.RTPCodecParameters{PayloadType: 63,
	RTPCodecCapability: webrtc.RTPCodecCapability{MimeType: "audio/red", ClockRate: 48000,
		Channels: 2, SDPFmtpLine: "111/111"}}

func (c *client) publish() error {
	sound := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus}
	var more []webrtc.RTPCodecParameters
	if c.who.Repeats {
		sound, more = redundant.RTPCodecCapability, append(more, redundant)
	}
	// Not through the sink: two connections to one address cannot share a socket.
	var socket net.PacketConn
	if c.plan.Thrifty && (c.who.Audio || c.who.Video) {
		up, err := newUplink()
		if err != nil {
			return err
		}
		c.uplink, socket = up, up
	}
	api, err := newAPI(socket, c.plan.Thrifty, false, more...)
	if err != nil {
		return err
	}
	pc, err := api.NewPeerConnection(webrtc.Configuration{})
	if err != nil {
		return err
	}
	c.publisher = pc
	c.sendCandidates(pc, livekit.SignalTarget_PUBLISHER)
	for _, label := range []string{"_reliable", "_lossy"} { // clients have them whatever they send
		if _, err := pc.CreateDataChannel(label, nil); err != nil {
			return err
		}
	}
	var waiting []chan struct{}
	var start []func()
	if c.who.Audio {
		track, err := webrtc.NewTrackLocalStaticRTP(sound, "mic", "mic")
		if err != nil {
			return err
		}
		sender, err := pc.AddTrack(track)
		if err != nil {
			return err
		}
		waiting = append(waiting, c.announce(&livekit.AddTrackRequest{Cid: "mic",
			Type: livekit.TrackType_AUDIO, Source: livekit.TrackSource_MICROPHONE,
			DisableRed: !c.who.Repeats}))
		start = append(start, func() { c.pumpAudio(track, sender) })
	}
	if c.who.Video {
		tracks, sender, err := c.addCamera(pc)
		if err != nil {
			return err
		}
		offered := c.plan.layers()
		largest := offered[len(offered)-1]
		request := &livekit.AddTrackRequest{Cid: "cam", Type: livekit.TrackType_VIDEO,
			Source: livekit.TrackSource_CAMERA, Width: largest.width, Height: largest.height}
		for _, one := range offered {
			request.Layers = append(request.Layers, &livekit.VideoLayer{Quality: one.quality,
				Width: one.width, Height: one.height, Bitrate: one.bits})
		}
		waiting = append(waiting, c.announce(request))
		start = append(start, func() { c.pumpCamera(tracks, sender) })
	}
	whenConnected(pc, func() {
		if c.uplink != nil {
			if err := c.uplink.open(pc, pc.RemoteDescription(), false); err != nil {
				c.failed(err)
				return
			}
			go c.every(time.Second, c.uplink.report)
		}
		for _, one := range start {
			go one()
		}
	})
	go func() {
		for _, one := range waiting {
			select {
			case <-one:
			case <-c.left:
				return
			}
		}
		if err := c.offer(); err != nil {
			c.failed(err)
		}
	}()
	return nil
}

func whenConnected(pc *webrtc.PeerConnection, call func()) {
	var once sync.Once
	pc.OnConnectionStateChange(func(state webrtc.PeerConnectionState) {
		if state == webrtc.PeerConnectionStateConnected {
			once.Do(call)
		}
	})
}

func (c *client) announce(request *livekit.AddTrackRequest) chan struct{} {
	waiting := make(chan struct{})
	c.awaited[request.Cid] = waiting
	c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_AddTrack{AddTrack: request}})
	return waiting
}

func (c *client) addCamera(pc *webrtc.PeerConnection) ([]*webrtc.TrackLocalStaticRTP, *webrtc.RTPSender, error) {
	var tracks []*webrtc.TrackLocalStaticRTP
	var sender *webrtc.RTPSender
	for _, one := range layers {
		track, err := webrtc.NewTrackLocalStaticRTP(
			webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeVP8}, "cam", "cam",
			webrtc.WithRTPStreamID(one.rid))
		if err != nil {
			return nil, nil, err
		}
		tracks = append(tracks, track)
		if sender == nil {
			sender, err = pc.AddTrack(track)
		} else {
			err = sender.AddEncoding(track)
		}
		if err != nil {
			return nil, nil, err
		}
	}
	return tracks, sender, nil
}

func (c *client) offer() error {
	offer, err := c.publisher.CreateOffer(nil)
	if err != nil {
		return err
	}
	if err := c.publisher.SetLocalDescription(offer); err != nil {
		return err
	}
	c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_Offer{
		Offer: &livekit.SessionDescription{Type: "offer", Sdp: offer.SDP}}})
	return nil
}

// frameWriter sends payloads under the header's next numbers, and with `marks` marks the last one.
// Returns how many were sent.
type frameWriter func(header *rtp.Header, payloads []payload, marks bool) int

// writer is the way out for one stream. Audio has no `wantKeyframe`.
func (c *client) writer(track *webrtc.TrackLocalStaticRTP, sender *webrtc.RTPSender, wantKeyframe func()) frameWriter {
	if c.uplink != nil {
		stream := &outgoing{wide: extensionIDs(sender).wide, wantKeyframe: wantKeyframe}
		for _, encoding := range sender.GetParameters().Encodings {
			if encoding.RID == track.RID() {
				stream.ssrc = uint32(encoding.SSRC)
			}
		}
		for _, codec := range sender.GetParameters().Codecs {
			if strings.EqualFold(codec.MimeType, track.Codec().MimeType) {
				stream.payloadType, stream.clock = uint8(codec.PayloadType), float64(codec.ClockRate)
			}
		}
		c.uplink.add(stream)
		return stream.write
	}
	if wantKeyframe != nil {
		go listen(sender, track.RID(), wantKeyframe)
	}
	return func(header *rtp.Header, payloads []payload, marks bool) (sent int) {
		for n, one := range payloads {
			header.SequenceNumber++
			header.Marker = marks && n == len(payloads)-1
			if track.WriteRTP(&rtp.Packet{Header: *header, Payload: one.appendTo(nil)}) == nil {
				sent++
			}
		}
		return sent
	}
}

func (c *client) pumpAudio(track *webrtc.TrackLocalStaticRTP, sender *webrtc.RTPSender) {
	header := &rtp.Header{Version: 2, SequenceNumber: uint16(rand.Int()), Timestamp: rand.Uint32()}
	if id := extensionIDs(sender).level; id != 0 && c.who.Speaks {
		_ = header.SetExtension(id, []byte{speech})
	}
	write, sound := c.writer(track, sender, nil), c.plan.scenery.sound
	n, data, payloads := 0, make([]byte, 110), make([]payload, 1)
	data[0] = 0xf8
	var before []byte
	c.every(20*time.Millisecond, func() {
		header.Timestamp += 960
		if sound != nil { // Opus has no room for the time of sending
			data = sound.frames[n%len(sound.frames)].data
			n++
		} else {
			putTime(data)
		}
		payloads[0] = payload{body: data}
		if c.who.Repeats {
			payloads[0], before = repeating(before, data), data
		}
		c.counts.frame(write(header, payloads, false), 1)
	})
}

// pumpCamera sends all layers until their publisher is told to stop, a keyframe when asked for.
func (c *client) pumpCamera(tracks []*webrtc.TrackLocalStaticRTP, sender *webrtc.RTPSender) {
	for i, one := range c.plan.layers() {
		go c.pumpLayer(tracks[i], one, sender)
	}
}

func listen(sender *webrtc.RTPSender, rid string, wantKeyframe func()) {
	for {
		packets, _, err := sender.ReadSimulcastRTCP(rid)
		if err != nil {
			return
		}
		if asksKeyframe(packets) {
			wantKeyframe()
		}
	}
}

func (c *client) pumpLayer(track *webrtc.TrackLocalStaticRTP, one layer, sender *webrtc.RTPSender) {
	header := &rtp.Header{Version: 2, SequenceNumber: uint16(rand.Int()), Timestamp: rand.Uint32()}
	extensionIDs(sender).stamp(header, c.midOf(sender), one.rid)
	picture := uint16(rand.Int()) & 0x7fff
	var wanted atomic.Bool
	write := c.writer(track, sender, func() { wanted.Store(true) })
	next := madeUp(one)
	if one.pictures != nil {
		next = played(one.pictures)
	}
	if c.who.IgnoresRequests {
		next = periodic(next, (6+int(one.quality))*one.rate)
	}
	paused := false
	c.every(time.Second/time.Duration(one.rate), func() {
		header.Timestamp += uint32(90000 / one.rate)
		resumes := paused
		if paused = c.unwanted[one.quality].Load(); paused {
			c.counts.frame(0, 0)
			return
		}
		picture = (picture + 1) & 0x7fff
		payloads := next(picture, wanted.Swap(false) || resumes)
		c.counts.frame(write(header, payloads, true), len(payloads))
	})
}

func (c *client) midOf(sender *webrtc.RTPSender) string {
	for _, one := range c.publisher.GetTransceivers() {
		if one.Sender() == sender {
			return one.Mid()
		}
	}
	return ""
}
