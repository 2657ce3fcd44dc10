package main

import (
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

// speakers holds the sids of those who speak, and their video to each sink by its SSRC.
var speakers struct{ sids, videos sync.Map }

var sourceLine = regexp.MustCompile(`a=ssrc:(\d+) msid:([\w-]+)`)

// expectSpeakers finds the speakers' video in the server's offer.
func (s *sink) expectSpeakers(sdp string) {
	for _, section := range strings.Split(sdp, "\nm=") {
		if found := sourceLine.FindStringSubmatch(section); found != nil {
			if _, speaks := speakers.sids.Load(found[2]); speaks && strings.HasPrefix(section, "video") {
				ssrc, _ := strconv.ParseUint(found[1], 10, 32)
				speakers.videos.Store(uint32(ssrc), s)
			}
		}
	}
}

// movingSpeakers counts the speakers' video streams that had a packet within the last second.
func movingSpeakers() (count int) {
	since := time.Now().Add(-freeze).UnixNano()
	speakers.videos.Range(func(ssrc, to any) bool {
		s := to.(*sink)
		s.mutex.Lock()
		defer s.mutex.Unlock()
		if one := s.streams[ssrc.(uint32)]; one != nil && one.stream.last.Load() >= since {
			count++
		}
		return true
	})
	return count
}
