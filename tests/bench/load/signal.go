package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gorilla/websocket"
	"github.com/livekit/protocol/livekit"
	"github.com/pion/webrtc/v4"
	"google.golang.org/protobuf/proto"
)

// client is one participant's signalling socket and its two connections.
type client struct {
	plan   Plan
	who    Participant
	counts *counts
	socket *websocket.Conn
	writes sync.Mutex
	api    *webrtc.API
	sink   *sink   // for the cheap kind of subscriber
	uplink *uplink // of a thrifty publisher

	unwanted [3]atomic.Bool // layers of its camera, by quality

	left chan struct{} // closed when the participant goes
	once sync.Once     // it goes once, by its own will or the application's

	publisher, subscriber *webrtc.PeerConnection
	heard                 int // receivers whose sender reports the sink hears
	early                 []webrtc.ICECandidateInit
	awaited               map[string]chan struct{}
}

// join connects; the client then serves itself. Returns when the socket is open or has failed.
func join(plan Plan, who Participant, counts *counts) (*client, error) {
	url := fmt.Sprintf("%s/rtc?protocol=16&sdk=go&auto_subscribe=%t", plan.URL, who.Subscribe)
	header := http.Header{"Authorization": {"Bearer " + who.Token}}
	socket, _, err := websocket.DefaultDialer.Dial(url, header)
	if err != nil {
		return nil, err
	}
	// As browsers do, however late: the library's own answer gives up after a second.
	socket.SetPingHandler(func(data string) error {
		return socket.WriteControl(websocket.PongMessage, []byte(data), time.Now().Add(time.Minute))
	})
	c := &client{plan: plan, who: who, counts: counts, socket: socket,
		awaited: map[string]chan struct{}{}, left: make(chan struct{})}
	var sinkSocket net.PacketConn
	if who.Subscribe && !who.Whole {
		if c.sink, err = newSink(counts, plan.Thrifty, who.Timed); err != nil {
			return nil, err
		}
		sinkSocket = c.sink
	}
	if c.api, err = newAPI(sinkSocket, plan.Thrifty && !who.Whole, true); err != nil {
		return nil, err
	}
	go c.read()
	return c, nil
}

func (c *client) leave() {
	c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_Leave{
		Leave: &livekit.LeaveRequest{Reason: livekit.DisconnectReason_CLIENT_INITIATED}}})
	c.once.Do(c.end)
}

// end ends everything this participant began.
func (c *client) end() {
	close(c.left)
	for _, pc := range []*webrtc.PeerConnection{c.publisher, c.subscriber} {
		if pc != nil {
			_ = pc.Close()
		}
	}
	if c.sink != nil {
		c.sink.end()
	}
	if c.uplink != nil {
		_ = c.uplink.Close()
	}
	_ = c.socket.Close()
}

func (c *client) gone() bool {
	select {
	case <-c.left:
		return true
	default:
		return false
	}
}

// newAPI makes connections on `socket`, if there is one. Media do not pass through a `bypassed` one.
func newAPI(socket net.PacketConn, bypassed, takes bool, more ...webrtc.RTPCodecParameters) (*webrtc.API, error) {
	engine := &webrtc.MediaEngine{}
	feedback := []webrtc.RTCPFeedback{{Type: "nack"}, {Type: "nack", Parameter: "pli"}}
	err := engine.RegisterCodec(webrtc.RTPCodecParameters{
		RTPCodecCapability: webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeVP8,
			ClockRate: 90000, RTCPFeedback: feedback},
		PayloadType: 96,
	}, webrtc.RTPCodecTypeVideo)
	if err != nil {
		return nil, err
	}
	err = engine.RegisterCodec(webrtc.RTPCodecParameters{
		RTPCodecCapability: webrtc.RTPCodecCapability{MimeType: webrtc.MimeTypeOpus,
			ClockRate: 48000, Channels: 2, SDPFmtpLine: "minptime=10;useinbandfec=1"},
		PayloadType: 111,
	}, webrtc.RTPCodecTypeAudio)
	if err != nil {
		return nil, err
	}
	for _, sound := range more {
		if err := engine.RegisterCodec(sound, webrtc.RTPCodecTypeAudio); err != nil {
			return nil, err
		}
	}
	registry, err := interceptors(engine, bypassed, takes)
	if err != nil {
		return nil, err
	}
	settings := webrtc.SettingEngine{}
	settings.SetIncludeLoopbackCandidate(true)
	settings.SetNetworkTypes([]webrtc.NetworkType{webrtc.NetworkTypeUDP4})
	if socket != nil {
		settings.SetICEUDPMux(webrtc.NewICEUDPMux(nil, socket))
	}
	settings.SetICETimeouts(10*time.Second, 30*time.Second, 2*time.Second)
	return webrtc.NewAPI(webrtc.WithMediaEngine(engine), webrtc.WithSettingEngine(settings),
		webrtc.WithInterceptorRegistry(registry)), nil
}

func (c *client) send(message *livekit.SignalRequest) {
	data, err := proto.Marshal(message)
	if err != nil {
		panic(err)
	}
	c.writes.Lock()
	defer c.writes.Unlock()
	_ = c.socket.WriteMessage(websocket.BinaryMessage, data)
}

func (c *client) read() {
	for {
		_, data, err := c.socket.ReadMessage()
		if err != nil {
			c.failed(err)
			return
		}
		message := &livekit.SignalResponse{}
		if proto.Unmarshal(data, message) == nil {
			if err := c.handle(message); err != nil {
				c.failed(err)
			}
		}
	}
}

// failed counts what went wrong, unless the participant was leaving. Media may end before the word
// that says why.
func (c *client) failed(err error) {
	if !c.gone() && !errors.Is(err, webrtc.ErrConnectionClosed) {
		fmt.Fprintln(os.Stderr, c.who.Name, err)
		c.counts.failed()
	}
}

func (c *client) handle(message *livekit.SignalResponse) error {
	switch body := message.Message.(type) {
	case *livekit.SignalResponse_Join:
		c.counts.joined.Add(1)
		if c.who.Speaks {
			speakers.sids.Store(body.Join.Participant.GetSid(), true)
		}
		go c.ping()
		c.ask(body.Join.OtherParticipants)
		return c.publish()
	case *livekit.SignalResponse_Offer:
		return c.answer(body.Offer)
	case *livekit.SignalResponse_Answer:
		return c.publisher.SetRemoteDescription(webrtc.SessionDescription{
			Type: webrtc.SDPTypeAnswer, SDP: body.Answer.Sdp})
	case *livekit.SignalResponse_Trickle:
		return c.trickle(body.Trickle)
	case *livekit.SignalResponse_Leave:
		switch body.Leave.Reason {
		case livekit.DisconnectReason_PARTICIPANT_REMOVED, livekit.DisconnectReason_ROOM_DELETED:
			c.once.Do(c.end) // the application's session is over
		default:
			c.failed(fmt.Errorf("sent away: %v", body.Leave.Reason))
		}
	case *livekit.SignalResponse_SubscribedQualityUpdate:
		for _, codec := range body.SubscribedQualityUpdate.SubscribedCodecs {
			for _, one := range codec.Qualities {
				c.unwanted[one.Quality].Store(c.who.Dynacast && !one.Enabled)
			}
		}
	case *livekit.SignalResponse_Update:
		c.ask(body.Update.Participants)
	case *livekit.SignalResponse_TrackPublished:
		if waiting, found := c.awaited[body.TrackPublished.Cid]; found {
			close(waiting)
			delete(c.awaited, body.TrackPublished.Cid)
		}
	}
	return nil
}

// ask sets the wished layer of every camera in the room.
func (c *client) ask(participants []*livekit.ParticipantInfo) {
	if !c.who.Subscribe {
		return
	}
	var sids []string
	for _, participant := range participants {
		for _, track := range participant.Tracks {
			if track.Type == livekit.TrackType_VIDEO {
				sids = append(sids, track.Sid)
			}
		}
	}
	if len(sids) > 0 {
		c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_TrackSetting{
			TrackSetting: &livekit.UpdateTrackSettings{TrackSids: sids,
				Quality: livekit.VideoQuality(c.plan.Quality)}}})
	}
}

func (c *client) ping() {
	c.every(5*time.Second, func() {
		c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_PingReq{
			PingReq: &livekit.Ping{Timestamp: time.Now().UnixMilli()}}})
	})
}

func (c *client) trickle(message *livekit.TrickleRequest) error {
	var candidate webrtc.ICECandidateInit
	if err := json.Unmarshal([]byte(message.CandidateInit), &candidate); err != nil {
		return err
	}
	if message.Target == livekit.SignalTarget_PUBLISHER {
		if c.publisher == nil || c.publisher.RemoteDescription() == nil {
			return nil // it stands in the answer again
		}
		return c.publisher.AddICECandidate(candidate)
	}
	if c.subscriber == nil || c.subscriber.RemoteDescription() == nil {
		c.early = append(c.early, candidate)
		return nil
	}
	return c.subscriber.AddICECandidate(candidate)
}

func (c *client) sendCandidates(pc *webrtc.PeerConnection, target livekit.SignalTarget) {
	pc.OnICECandidate(func(candidate *webrtc.ICECandidate) {
		if candidate == nil {
			return
		}
		text, err := json.Marshal(candidate.ToJSON())
		if err == nil {
			c.send(&livekit.SignalRequest{Message: &livekit.SignalRequest_Trickle{
				Trickle: &livekit.TrickleRequest{CandidateInit: string(text), Target: target}}})
		}
	})
}
