package main

import (
	"encoding/binary"
	"encoding/json"
	"os"
	"sort"
	"sync"
	"sync/atomic"
	"time"
)

const (
	maxDelays = 1 << 16
	freeze    = time.Second
	lateAfter = 20 * time.Millisecond
)

// counts is shared by all participants. Delays are sampled into a ring.
type counts struct {
	joined, errors  atomic.Int64
	packets, octets atomic.Uint64
	frames          atomic.Uint64
	sent, lost      atomic.Uint64
	timed, late     atomic.Uint64 // packets whose delay is known; those over lateAfter
	gap, freezes    atomic.Int64  // nanoseconds, this second's longest; how many since the start
	behind          atomic.Int64  // nanoseconds, the most that a timer was late in this second

	mutex   sync.Mutex
	delays  []int64 // microseconds
	seen    uint64
	streams map[*stream]struct{}
}

// stream is one that flows to one subscriber: when its last packet came.
type stream struct {
	counts *counts
	last   atomic.Int64 // nanoseconds since the epoch
}

func newCounts() *counts { return &counts{streams: map[*stream]struct{}{}} }

func (c *counts) failed() { c.errors.Add(1) }

// frame counts one of which so many packets were sent, of so many.
func (c *counts) frame(sent, packets int) {
	c.sent.Add(uint64(sent))
	if sent == packets {
		c.frames.Add(1)
	}
}

// opened begins a stream with its first packet.
func (c *counts) opened() *stream {
	s := &stream{counts: c}
	s.last.Store(time.Now().UnixNano())
	c.mutex.Lock()
	c.streams[s] = struct{}{}
	c.mutex.Unlock()
	return s
}

// ended forgets a stream that its publisher or its subscriber has closed.
func (c *counts) ended(s *stream) {
	c.mutex.Lock()
	delete(c.streams, s)
	c.mutex.Unlock()
}

// arrived notes a packet; the silence before it is this second's gap if none was longer.
func (s *stream) arrived(came time.Time) {
	now := came.UnixNano()
	silent := now - s.last.Swap(now)
	keepLargest(&s.counts.gap, silent)
	if silent > int64(freeze) {
		s.counts.freezes.Add(1)
	}
}

func keepLargest(largest *atomic.Int64, value int64) {
	for known := largest.Load(); value > known; known = largest.Load() {
		if largest.CompareAndSwap(known, value) {
			return
		}
	}
}

// takeGap returns the longest silence of the last second, that of streams still silent included,
// and how many streams there are, and how many of them do not stand still.
func (c *counts) takeGap() (float64, int, int) {
	now := time.Now().UnixNano()
	c.mutex.Lock()
	flowing, moving := len(c.streams), 0
	for s := range c.streams {
		silent := now - s.last.Load()
		keepLargest(&c.gap, silent)
		if silent <= int64(freeze) {
			moving++
		}
	}
	c.mutex.Unlock()
	return time.Duration(c.gap.Swap(0)).Seconds(), flowing, moving
}

// delay notes how long a decrypted packet took, if it carries its time of sending.
func (c *counts) delay(packet []byte, came time.Time) {
	// The mark stands at the end of the payload, where no rewriting reaches.
	tail := packet[len(packet)-timeSize:]
	if binary.BigEndian.Uint32(tail) != stamp {
		return
	}
	d := came.Sub(time.Unix(0, int64(binary.BigEndian.Uint64(tail[4:]))))
	c.timed.Add(1)
	if d > lateAfter {
		c.late.Add(1)
	}
	c.mutex.Lock()
	if len(c.delays) < maxDelays {
		c.delays = append(c.delays, d.Microseconds())
	} else {
		c.delays[c.seen%maxDelays] = d.Microseconds()
	}
	c.seen++
	c.mutex.Unlock()
}

// takeDelays returns the percentiles since the last call, and forgets.
func (c *counts) takeDelays() (count uint64, p50, p99, most int64) {
	c.mutex.Lock()
	taken, seen := c.delays, c.seen
	c.delays, c.seen = make([]int64, 0, maxDelays), 0
	c.mutex.Unlock()
	if len(taken) == 0 {
		return
	}
	sort.Slice(taken, func(i, j int) bool { return taken[i] < taken[j] })
	at := func(part float64) int64 { return taken[int(part*float64(len(taken)-1))] }
	return seen, at(0.5), at(0.99), taken[len(taken)-1]
}

func (c *counts) print() {
	out := json.NewEncoder(os.Stdout)
	for range time.Tick(time.Second) {
		count, p50, p99, most := c.takeDelays()
		gap, flowing, moving := c.takeGap()
		_ = out.Encode(Report{
			Joined: int(c.joined.Load()), Flowing: flowing, Moving: moving, Speakers: movingSpeakers(),
			At: time.Since(began).Seconds(), Frames: c.frames.Load(),
			Gap: gap, Freezes: c.freezes.Load(),
			Packets: c.packets.Load(), Octets: c.octets.Load(), Lost: c.lost.Load(),
			Sent: c.sent.Load(), Timed: c.timed.Load(), Late: c.late.Load(),
			DelayCount: count, DelayP50: p50, DelayP99: p99, DelayMax: most,
			Errors: int(c.errors.Load()), Behind: time.Duration(c.behind.Swap(0)).Seconds(),
		})
	}
}
