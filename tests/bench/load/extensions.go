package main

import (
	"github.com/pion/rtcp"
	"github.com/pion/rtp"
	"github.com/pion/webrtc/v4"
)

const (
	levelURI = "urn:ietf:params:rtp-hdrext:ssrc-audio-level"
	wideURI  = "http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01"
	speech   = 0x80 | 25 // voice, 25 dB below the loudest (RFC 6464)
)

// extensionNumbers are those negotiated for simulcast, loudness and feedback, 0 if not.
type extensionNumbers struct{ mid, rid, level, wide uint8 }

func extensionIDs(sender *webrtc.RTPSender) (ids extensionNumbers) {
	for _, one := range sender.GetParameters().HeaderExtensions {
		switch one.URI {
		case "urn:ietf:params:rtp-hdrext:sdes:mid":
			ids.mid = uint8(one.ID)
		case "urn:ietf:params:rtp-hdrext:sdes:rtp-stream-id":
			ids.rid = uint8(one.ID)
		case wideURI:
			ids.wide = uint8(one.ID)
		case levelURI:
			ids.level = uint8(one.ID)
		}
	}
	return
}

func (ids extensionNumbers) stamp(header *rtp.Header, mid, rid string) {
	if ids.mid != 0 {
		_ = header.SetExtension(ids.mid, []byte(mid))
	}
	if ids.rid != 0 {
		_ = header.SetExtension(ids.rid, []byte(rid))
	}
}

func asksKeyframe(packets []rtcp.Packet) bool {
	for _, one := range packets {
		switch one.(type) {
		case *rtcp.PictureLossIndication, *rtcp.FullIntraRequest:
			return true
		}
	}
	return false
}
