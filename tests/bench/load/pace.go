package main

import "time"

// beat is how often a thrifty load wakes up, for all its members at once.
const beat = 10 * time.Millisecond

var began = time.Now()

// onBeat is the first beat from then on.
func onBeat(then time.Time) time.Time {
	return began.Add((then.Sub(began) + beat - 1).Truncate(beat))
}

// every calls in steps until the participant leaves. Late calls are made up for: else a full
// machine would get less to do than its members send.
func (c *client) every(step time.Duration, call func()) {
	for due := time.Now().Add(step); ; due = due.Add(step) {
		at := due
		if c.plan.Thrifty {
			at = onBeat(due)
		}
		if time.Sleep(time.Until(at)); c.gone() {
			return
		}
		keepLargest(&c.counts.behind, int64(time.Since(at)))
		call()
	}
}
