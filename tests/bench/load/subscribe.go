package main

import (
	"encoding/binary"
	"time"

	"github.com/livekit/protocol/livekit"
	"github.com/pion/interceptor"
	"github.com/pion/interceptor/pkg/nack"
	"github.com/pion/interceptor/pkg/report"
	"github.com/pion/interceptor/pkg/twcc"
	"github.com/pion/webrtc/v4"
)

const (
	stamp    = 0x43484942 // marks payloads that carry their time of sending
	timeSize = 12         // octets of the mark and the time
)

// interceptors of an ordinary client: reports, retransmission requests, transport-wide feedback.
// Those for what comes in are left out where it `takes` nothing.
func interceptors(engine *webrtc.MediaEngine, bypassed, takes bool) (*interceptor.Registry, error) {
	registry := &interceptor.Registry{}
	if err := webrtc.ConfigureSimulcastExtensionHeaders(engine); err != nil {
		return nil, err
	}
	level := webrtc.RTPHeaderExtensionCapability{URI: levelURI}
	if err := engine.RegisterHeaderExtension(level, webrtc.RTPCodecTypeAudio); err != nil {
		return nil, err
	}
	for _, kind := range []webrtc.RTPCodecType{webrtc.RTPCodecTypeVideo, webrtc.RTPCodecTypeAudio} {
		engine.RegisterFeedback(webrtc.RTCPFeedback{Type: webrtc.TypeRTCPFBTransportCC}, kind)
		err := engine.RegisterHeaderExtension(webrtc.RTPHeaderExtensionCapability{URI: wideURI}, kind)
		if err != nil {
			return nil, err
		}
	}
	if bypassed {
		return registry, nil
	}
	feedback, err := twcc.NewSenderInterceptor()
	if err != nil {
		return nil, err
	}
	stampNumbers, err := twcc.NewHeaderExtensionInterceptor()
	if err != nil {
		return nil, err
	}
	generator, err := nack.NewGeneratorInterceptor()
	if err != nil {
		return nil, err
	}
	responder, err := nack.NewResponderInterceptor()
	if err != nil {
		return nil, err
	}
	receiver, err := report.NewReceiverInterceptor()
	if err != nil {
		return nil, err
	}
	sender, err := report.NewSenderInterceptor()
	if err != nil {
		return nil, err
	}
	all := []interceptor.Factory{stampNumbers, responder, sender}
	if takes {
		all = []interceptor.Factory{feedback, stampNumbers, generator, responder, receiver, sender}
	}
	for _, one := range all {
		registry.Add(one)
	}
	return registry, nil
}

// answer takes the server's offer for what this participant receives.
func (c *client) answer(offer *livekit.SessionDescription) error {
	if c.subscriber == nil {
		pc, err := c.api.NewPeerConnection(webrtc.Configuration{})
		if err != nil {
			return err
		}
		c.subscriber = pc
		c.sendCandidates(pc, livekit.SignalTarget_SUBSCRIBER)
		if c.sink != nil {
			go c.every(100*time.Millisecond, c.sink.reporter(pc))
		}
		if c.sink != nil && c.sink.link != nil {
			whenConnected(pc, func() {
				if err := c.sink.link.open(pc, pc.CurrentLocalDescription(), true); err != nil {
					c.failed(err)
				}
			})
		}
		pc.OnTrack(func(track *webrtc.TrackRemote, _ *webrtc.RTPReceiver) { c.drain(track) })
	}
	if c.sink != nil {
		c.sink.negotiated(offer.Sdp)
		c.sink.expectSpeakers(offer.Sdp)
	}
	err := c.subscriber.SetRemoteDescription(webrtc.SessionDescription{
		Type: webrtc.SDPTypeOffer, SDP: offer.Sdp})
	if err != nil {
		return err
	}
	for _, candidate := range c.early {
		if err := c.subscriber.AddICECandidate(candidate); err != nil {
			return err
		}
	}
	c.early = nil
	answer, err := c.subscriber.CreateAnswer(nil)
	if err != nil {
		return err
	}
	if err := c.subscriber.SetLocalDescription(answer); err != nil {
		return err
	}
	c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_Answer{
		Answer: &livekit.SessionDescription{Type: "answer", Sdp: answer.SDP, Id: offer.Id}}})
	if c.sink != nil && c.sink.link == nil {
		for _, receiver := range c.subscriber.GetReceivers()[c.heard:] {
			c.heard++
			go c.sink.listen(receiver)
		}
	}
	return nil
}

// drain counts one track's packets; a hole that is never filled counts as lost.
func (c *client) drain(track *webrtc.TrackRemote) {
	buffer := make([]byte, 1600)
	var seen window
	stream := c.counts.opened()
	defer c.counts.ended(stream)
	for {
		size, _, err := track.Read(buffer)
		if err != nil || size < 12 {
			return
		}
		if buffer[0]&0x20 == 0 { // padding shows nothing
			stream.arrived(time.Now())
		}
		c.counts.packets.Add(1)
		c.counts.octets.Add(uint64(size))
		c.counts.lost.Add(seen.add(binary.BigEndian.Uint16(buffer[2:])))
		c.counts.delay(buffer[:size], time.Now())
	}
}

// window follows the last 512 sequence numbers of a stream.
type window struct {
	begun             bool
	highest           uint16
	cycles            uint32
	expected, arrived int
	got               [512]bool
	asked             [512]uint8
}

const maxAsked = 5 // times that one packet is asked for, as the Go SDK does

// add notes a number and returns how many older ones have now left the window without arriving.
func (w *window) add(seq uint16) (lost uint64) {
	if !w.begun {
		w.begun, w.highest = true, seq-1
		for i := range w.got {
			w.got[i] = true
		}
	}
	ahead := int16(seq - w.highest)
	for ; ahead > 0; ahead-- {
		w.highest++
		w.expected++
		if w.highest == 0 {
			w.cycles++
		}
		if !w.got[w.highest%512] {
			lost++
		}
		w.got[w.highest%512], w.asked[w.highest%512] = false, 0
	}
	if !w.got[seq%512] {
		w.arrived++
	}
	w.got[seq%512] = true
	return lost
}

// missing are the numbers of the window that have not arrived and are to be asked for now.
func (w *window) missing() (found []uint16) {
	if w.expected == w.arrived {
		return nil
	}
	for n := uint16(511); n > 0; n-- {
		if at := (w.highest - n) % 512; !w.got[at] && w.asked[at] < maxAsked {
			w.asked[at]++
			found = append(found, w.highest-n)
		}
	}
	return found
}
