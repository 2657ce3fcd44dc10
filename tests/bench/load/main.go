// Command load is the cheap half of the media bench: many publishers and subscribers that speak
// the LiveKit protocol in dual mode, complete DTLS, and count what arrives.
//
// Standard input: one line of JSON for the plan, then one per participant as it comes or goes.
// The load ends with it.
// Standard output: a line of JSON each second with the totals since the start.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"sync"
	"time"
)

// Plan is what all participants share.
type Plan struct {
	URL      string   `json:"url"`
	Quality  int      `json:"quality"`  // the simulcast layer subscribers ask for: 0, 1, 2
	Pictures []string `json:"pictures"` // files of VP8, small to large; without, made-up packets
	Sound    string   `json:"sound"`    // a file of Opus; without, made-up packets
	Thrifty  bool     `json:"thrifty"`  // sockets are polled, and media bypass pion

	scenery scenery
}

// Participant is one connection: its token and what it publishes and takes. With Leave, the
// participant of that name goes.
type Participant struct {
	Name      string `json:"name"`
	Leave     string `json:"leave"`
	Token     string `json:"token"`
	Video     bool   `json:"video"`
	Audio     bool   `json:"audio"`
	Speaks    bool   `json:"speaks"`   // its sound says that it is speech
	Repeats   bool   `json:"repeats"`  // its sound is redundant, as that of browsers
	Dynacast  bool   `json:"dynacast"` // sends only the layers asked for, as our web client
	Subscribe bool   `json:"subscribe"`
	Whole     bool   `json:"whole"` // decrypts, repairs and measures delay; others only count
	Timed     bool   `json:"timed"` // in a thrifty load: decrypts, and measures delay up to its socket

	IgnoresRequests bool `json:"ignores_requests"` // its layers send keyframes every 6, 7 and 8 s only
}

// Report is one line of output. Delays are those of packets that carry their time of sending;
// delays and the gap are of the last second.
type Report struct {
	At         float64 `json:"at"`     // seconds since the start
	Frames     uint64  `json:"frames"` // sent whole, or left out at the server's request
	Joined     int     `json:"joined"`
	Flowing    int     `json:"flowing"`
	Moving     int     `json:"moving"` // of the flowing, those not silent for a second
	Packets    uint64  `json:"packets"`
	Speakers   int     `json:"speakers"` // of the moving, a speaker's video
	Octets     uint64  `json:"octets"`
	Lost       uint64  `json:"lost"`
	Sent       uint64  `json:"sent"`
	Timed      uint64  `json:"timed"`
	Late       uint64  `json:"late"` // of the timed, those that took over 20 ms
	DelayCount uint64  `json:"delay_count"`
	DelayP50   int64   `json:"delay_p50_us"`
	DelayP99   int64   `json:"delay_p99_us"`
	DelayMax   int64   `json:"delay_max_us"`
	Gap        float64 `json:"gap"`     // seconds, the longest that a stream was silent
	Freezes    int64   `json:"freezes"` // gaps over a second since the start
	Behind     float64 `json:"behind"`  // seconds, the most that the load itself was late in the last second
	Errors     int     `json:"errors"`
}

func main() {
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(make([]byte, 1<<16), 1<<20)
	var plan Plan
	if !lines.Scan() || json.Unmarshal(lines.Bytes(), &plan) != nil {
		fail("the first line must be the plan")
	}
	if err := plan.read(); err != nil {
		fail(err)
	}
	if plan.Thrifty {
		reserve()
		go pollSockets()
	}
	counts := newCounts()
	go counts.print()
	crowd := crowd{plan: plan, counts: counts, clients: map[string]*client{}}
	for lines.Scan() {
		var one Participant
		if err := json.Unmarshal(lines.Bytes(), &one); err != nil {
			fail("bad participant:", err)
		}
		if one.Leave != "" {
			crowd.leave(one.Leave)
			continue
		}
		go crowd.join(one)
		time.Sleep(20 * time.Millisecond) // a crowd arrives, but not in one instant
	}
}

// reserve has the kernel hand out now the memory that garbage will fill: page by page during a run
// it is an eighth of the load's work.
func reserve() {
	memory := make([]byte, 2<<30)
	for at := 0; at < len(memory); at += os.Getpagesize() {
		memory[at] = 1
	}
	runtime.GC()
}

func fail(words ...any) {
	fmt.Fprintln(os.Stderr, words...)
	os.Exit(2)
}

// crowd is everybody who came and has not left.
type crowd struct {
	plan    Plan
	counts  *counts
	mutex   sync.Mutex
	clients map[string]*client
}

func (c *crowd) join(one Participant) {
	client, err := join(c.plan, one, c.counts)
	if err != nil {
		fmt.Fprintln(os.Stderr, "join:", err)
		c.counts.failed()
		return
	}
	c.mutex.Lock()
	c.clients[one.Name] = client
	c.mutex.Unlock()
}

func (c *crowd) leave(name string) {
	c.mutex.Lock()
	client := c.clients[name]
	delete(c.clients, name)
	c.mutex.Unlock()
	if client == nil {
		fmt.Fprintln(os.Stderr, "nobody of that name is here:", name)
		c.counts.failed()
		return
	}
	go client.leave()
}
