package main

import (
	"encoding/binary"
	"math/rand"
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

// repeating puts the sound of 20 ms before in front of the new, RFC 2198.
func repeating(before, sound []byte) []byte {
	payload := binary.BigEndian.AppendUint32(nil, 1<<31|111<<24|960<<10|uint32(len(before)))
	return append(append(append(payload, 111), before...), sound...)
}

func (c *client) publish() error {
	sound := webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus}
	var more []webrtc.RTPCodecParameters
	if c.who.Repeats {
		sound, more = redundant.RTPCodecCapability, append(more, redundant)
	}
	// Not through the sink: two connections to one address cannot share a socket.
	api, err := newAPI(nil, false, more...)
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
	pc.OnConnectionStateChange(func(state webrtc.PeerConnectionState) {
		if state == webrtc.PeerConnectionStateConnected {
			for _, one := range start {
				go one()
			}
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

func (c *client) pumpAudio(track *webrtc.TrackLocalStaticRTP, sender *webrtc.RTPSender) {
	packet := &rtp.Packet{Header: rtp.Header{Version: 2, PayloadType: 111,
		SequenceNumber: uint16(rand.Int()), Timestamp: rand.Uint32()}, Payload: make([]byte, 110)}
	packet.Payload[0] = 0xf8
	if id := extensionIDs(sender).level; id != 0 && c.who.Speaks {
		_ = packet.SetExtension(id, []byte{speech})
	}
	sound := c.plan.scenery.sound
	n := 0
	var before []byte
	c.every(20*time.Millisecond, func() {
		packet.SequenceNumber++
		packet.Timestamp += 960
		if sound != nil { // Opus has no room for the time of sending
			packet.Payload = sound.frames[n%len(sound.frames)].data
			n++
		} else {
			putTime(packet.Payload)
		}
		sent := *packet
		if c.who.Repeats {
			sent.Payload, before = repeating(before, packet.Payload), packet.Payload
		}
		c.write(track, &sent)
	})
}

// pumpCamera sends all layers until their publisher is told to stop, a keyframe when asked for.
func (c *client) pumpCamera(tracks []*webrtc.TrackLocalStaticRTP, sender *webrtc.RTPSender) {
	for i, one := range c.plan.layers() {
		wanted := make(chan struct{}, 1)
		go c.listen(sender, one.rid, wanted)
		go c.pumpLayer(tracks[i], one, sender, wanted)
	}
}

func (c *client) listen(sender *webrtc.RTPSender, rid string, wanted chan struct{}) {
	for {
		packets, _, err := sender.ReadSimulcastRTCP(rid)
		if err != nil {
			return
		}
		if asksKeyframe(packets) {
			select {
			case wanted <- struct{}{}:
			default:
			}
		}
	}
}

func (c *client) pumpLayer(track *webrtc.TrackLocalStaticRTP, one layer, sender *webrtc.RTPSender,
	wanted chan struct{}) {
	packet := &rtp.Packet{Header: rtp.Header{Version: 2, PayloadType: 96,
		SequenceNumber: uint16(rand.Int()), Timestamp: rand.Uint32()}}
	picture := uint16(rand.Int()) & 0x7fff
	ids := extensionIDs(sender)
	mid := c.midOf(sender)
	next := madeUp(one)
	if one.pictures != nil {
		next = played(one.pictures)
	}
	if c.who.IgnoresRequests {
		next = periodic(next, (6+int(one.quality))*one.rate)
	}
	paused := false
	c.every(time.Second/time.Duration(one.rate), func() {
		packet.Timestamp += uint32(90000 / one.rate)
		key := paused
		if paused = c.unwanted[one.quality].Load(); paused {
			return
		}
		select {
		case <-wanted:
			key = true
		default:
		}
		picture = (picture + 1) & 0x7fff
		payloads := next(picture, key)
		for n, payload := range payloads {
			packet.SequenceNumber++
			packet.Marker = n == len(payloads)-1
			packet.Payload = payload
			ids.stamp(packet, mid, one.rid)
			c.write(track, packet)
		}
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

func (c *client) write(track *webrtc.TrackLocalStaticRTP, packet *rtp.Packet) {
	if track.WriteRTP(packet) == nil {
		c.counts.sent.Add(1)
	}
}

// putTime writes the time of sending over the end of a payload.
func putTime(payload []byte) {
	end := payload[len(payload)-timeSize:]
	binary.BigEndian.PutUint32(end, stamp)
	binary.BigEndian.PutUint64(end[4:], uint64(time.Now().UnixNano()))
}

// pictures gives the payloads of the next picture.
type pictures func(number uint16, key bool) [][]byte

// madeUp is of the right size and no more; every packet carries its time.
func madeUp(one layer) pictures {
	left := 0 // pictures until the next keyframe
	return func(number uint16, key bool) (payloads [][]byte) {
		key = key || left == 0
		if left--; key {
			left = int(keyframeEvery.Seconds())*one.rate - 1
		}
		for n := 0; n < one.packets; n++ {
			payload := vp8(number, n == 0, key, one)
			putTime(payload)
			payloads = append(payloads, payload)
		}
		return
	}
}

// periodic has a keyframe once in so many pictures, whether or not one is asked for.
func periodic(next pictures, period int) pictures {
	count := -1
	return func(number uint16, _ bool) [][]byte {
		count++
		return next(number, count%period == 0)
	}
}

// played gives an asset's pictures over and over, skipping to a keyframe when one is asked for.
// The time of sending follows the picture's end, where no decoder looks.
func played(pictures *asset) pictures {
	index := 0
	return func(number uint16, key bool) (payloads [][]byte) {
		if key {
			index = pictures.after(index)
		}
		data := append(append([]byte(nil), pictures.frames[index].data...), make([]byte, timeSize)...)
		index = (index + 1) % len(pictures.frames)
		putTime(data)
		// All but equal parts, so that the time is never torn.
		for parts := (len(data) + maxPart - 1) / maxPart; parts > 0; parts-- {
			size := (len(data) + parts - 1) / parts
			head := []byte{0x80, 0x80, byte(number>>8) | 0x80, byte(number)}
			if len(payloads) == 0 {
				head[0] |= 0x10
			}
			payloads = append(payloads, append(head, data[:size]...))
			data = data[size:]
		}
		return
	}
}

// vp8 makes a payload with a 15-bit picture number, RFC 7741 §4.2 and §4.3.
func vp8(picture uint16, first, key bool, one layer) []byte {
	payload := make([]byte, one.octets)
	payload[0], payload[1] = 0x80, 0x80
	binary.BigEndian.PutUint16(payload[2:], picture|0x8000)
	if !first {
		return payload
	}
	payload[0] |= 0x10
	payload[4] = 0x11 // an inter frame, shown
	if key {
		payload[4] = 0x10
		copy(payload[7:], []byte{0x9d, 0x01, 0x2a, byte(one.width), byte(one.width >> 8),
			byte(one.height), byte(one.height >> 8)})
	}
	return payload
}
