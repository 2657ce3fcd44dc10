package main

import (
	"encoding/binary"
	"time"
)

// payload is that of one packet. Its body may be part of an asset, which is not copied.
type payload struct{ head, body, tail []byte }

func (p payload) appendTo(packet []byte) []byte {
	return append(append(append(packet, p.head...), p.body...), p.tail...)
}

// repeating puts the sound of 20 ms before in front of the new, RFC 2198.
func repeating(before, sound []byte) payload {
	head := binary.BigEndian.AppendUint32(nil, 1<<31|111<<24|960<<10|uint32(len(before)))
	return payload{append(head, 111), before, sound}
}

// putTime writes the time of sending over the end of a payload.
func putTime(payload []byte) {
	end := payload[len(payload)-timeSize:]
	binary.BigEndian.PutUint32(end, stamp)
	binary.BigEndian.PutUint64(end[4:], uint64(time.Now().UnixNano()))
}

// pictures gives the payloads of the next picture.
type pictures func(number uint16, key bool) []payload

// madeUp is of the right size and no more; every packet carries its time.
func madeUp(one layer) pictures {
	left := 0 // pictures until the next keyframe
	return func(number uint16, key bool) (payloads []payload) {
		key = key || left == 0
		if left--; key {
			left = int(keyframeEvery.Seconds())*one.rate - 1
		}
		for n := 0; n < one.packets; n++ {
			body := vp8(number, n == 0, key, one)
			putTime(body)
			payloads = append(payloads, payload{body: body})
		}
		return
	}
}

// periodic has a keyframe once in so many pictures, whether or not one is asked for.
func periodic(next pictures, period int) pictures {
	count := -1
	return func(number uint16, _ bool) []payload {
		count++
		return next(number, count%period == 0)
	}
}

// played gives an asset's pictures over and over, skipping to a keyframe when one is asked for.
// The time of sending follows the picture's end, where no decoder looks.
func played(pictures *asset) pictures {
	index := 0
	var payloads []payload // good until the next call
	return func(number uint16, key bool) []payload {
		if key {
			index = pictures.after(index)
		}
		data, sentAt := pictures.frames[index].data, make([]byte, timeSize)
		index = (index + 1) % len(pictures.frames)
		putTime(sentAt)
		high, low := byte(number>>8)|0x80, byte(number)
		heads := []byte{0x90, 0x80, high, low, 0x80, 0x80, high, low}
		head := heads[:4]
		payloads = payloads[:0]
		// All but equal parts, so that the time is never torn.
		for parts := (len(data) + timeSize + maxPart - 1) / maxPart; parts > 1; parts-- {
			size := (len(data) + timeSize + parts - 1) / parts
			payloads = append(payloads, payload{head: head, body: data[:size]})
			head, data = heads[4:], data[size:]
		}
		payloads = append(payloads, payload{head, data, sentAt})
		return payloads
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
