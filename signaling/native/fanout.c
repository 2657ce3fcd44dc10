/* Fan-out of one incoming stream to its subscribers: renumbering, header extensions,
 * retransmission.
 *
 * signaling/sfu/fanout.py does the same in Python; the two must agree to the byte.
 */

#include <stdlib.h>
#include <string.h>

#include "internal.h"
#include "offsets.h"

#define BLOCK (4 + (PASSED + 3) * 257 + 4)
#define MAX_KEPT 4096
#define PICTURE_CLOCK 90000
#define AHEAD 16 /* outlets whose memory is fetched together */

/* Retransmission ring */

static void kept_drop(kept_t *kept)
{
    free(kept->data);
    kept->data = NULL;
}

/* Forgets packets older than `keep` seconds, so that slow streams hold no more than fast ones. */
static void fanout_trim(fanout_t *fanout, int64_t newest, double now)
{
    int64_t first = newest - fanout->mask;
    if (fanout->oldest < first)
        fanout->oldest = first;
    while (fanout->oldest < newest) {
        kept_t *kept = &fanout->ring[fanout->oldest & fanout->mask];
        if (kept->data && kept->seq == fanout->oldest) {
            if (now - kept->at <= fanout->keep)
                return;
            kept_drop(kept);
        }
        fanout->oldest++;
    }
}

static void fanout_keep(fanout_t *fanout, const packet_t *packet, int64_t seq, double now)
{
    kept_t *kept = &fanout->ring[seq & fanout->mask];
    int extensions = packet_items_size(packet);
    if (kept->data && kept->seq > seq)
        return; /* arrived too late to be asked for */
    kept_drop(kept);
    if (extensions + packet->payload_size > MAX_KEPT)
        return;
    kept->data = malloc((size_t)(extensions + packet->payload_size));
    if (!kept->data)
        return;
    packet_store(packet, kept->data);
    memcpy(kept->data + extensions, packet->payload, (size_t)packet->payload_size);
    kept->seq = seq;
    kept->at = now;
    kept->timestamp = packet->timestamp;
    kept->marker = (uint8_t)packet->marker;
    kept->extension_size = (uint16_t)extensions;
    kept->payload_size = (uint16_t)packet->payload_size;
    fanout_trim(fanout, seq, now);
}

/* The stream begins anew under fresh numbers: what is kept can no longer be asked for. */
void fanout_restart(fanout_t *fanout)
{
    uint32_t index;
    for (index = 0; fanout->ring && index <= fanout->mask; index++)
        kept_drop(&fanout->ring[index]);
    fanout->generation++;
    fanout->oldest = 0;
}

/* Header */

/* What the header of one outgoing packet says beyond the incoming one. */
typedef struct {
    uint32_t ssrc, timestamp, send_time;
    int payload_type;
    int64_t seq; /* SRTP's index */
    uint16_t number, picture;
    uint8_t tl0;
    int original; /* the number of the packet repeated by RTX, or -1 */
} header_t;

static int item_put(uint8_t *at, int wide, int number, const uint8_t *value, int size)
{
    if (wide) {
        at[0] = (uint8_t)number;
        at[1] = (uint8_t)size;
        memcpy(at + 2, value, (size_t)size);
        return size + 2;
    }
    at[0] = (uint8_t)(number << 4 | (size - 1));
    memcpy(at + 1, value, (size_t)size);
    return size + 1;
}

/* Writes the extension block, two-byte form only when one item needs it. Returns its size. */
static int block_put(uint8_t *block, const outlet_t *outlet, const packet_t *packet,
                     const header_t *header)
{
    int count = 0, wide = 0, at = 4, index, numbers[PASSED + 3], sizes[PASSED + 3];
    const uint8_t *values[PASSED + 3];
    uint8_t transport[2], stamp[3], playout[4];
    if (outlet->transport_cc) {
        put16(transport, header->number);
        numbers[count] = outlet->transport_cc;
        sizes[count] = 2;
        values[count++] = transport;
    }
    for (index = 0; index < outlet->passed_count && index < PASSED; index++) {
        int own = outlet->passed[index].own;
        if (packet->sizes[own]) {
            numbers[count] = outlet->passed[index].number;
            sizes[count] = packet->sizes[own];
            values[count++] = packet->values[own];
        }
    }
    if (outlet->abs_send_time) {
        stamp[0] = (uint8_t)(header->send_time >> 16);
        stamp[1] = (uint8_t)(header->send_time >> 8);
        stamp[2] = (uint8_t)header->send_time;
        numbers[count] = outlet->abs_send_time;
        sizes[count] = 3;
        values[count++] = stamp;
    }
    if (outlet->playout_id) {
        put32(playout, (uint32_t)outlet->playout_delay);
        numbers[count] = outlet->playout_id;
        sizes[count] = 3;
        values[count++] = playout + 1;
    }
    if (!count)
        return 0;
    for (index = 0; index < count; index++)
        wide |= numbers[index] >= 15 || sizes[index] > 16;
    for (index = 0; index < count; index++)
        at += item_put(block + at, wide, numbers[index], values[index], sizes[index]);
    while (at & 3)
        block[at++] = 0;
    put16(block, wide ? 0x1000 : 0xBEDE);
    put16(block + 2, (uint32_t)(at - 4) / 4);
    return at;
}

/* Builds and queues one packet; one that exceeds MAX_PACKET is dropped. */
static void send_packet(media_t *media, outlet_t *outlet, const packet_t *packet,
                        const vp8_t *vp8, const header_t *header)
{
    uint8_t block[BLOCK], *out;
    int size = block_put(block, outlet, packet, header), at = 12 + size;
    int total = at + packet->payload_size + (header->original >= 0 ? 2 : 0);
    if (total > MAX_PACKET || !(out = slot_next(media)))
        return;
    out[0] = size ? 0x90 : 0x80;
    out[1] = (uint8_t)(packet->marker | header->payload_type);
    put16(out + 2, (uint16_t)header->seq);
    put32(out + 4, header->timestamp);
    put32(out + 8, header->ssrc);
    memcpy(out + 12, block, (size_t)size);
    if (header->original >= 0) {
        put16(out + at, (uint32_t)header->original);
        at += 2;
    }
    memcpy(out + at, packet->payload, (size_t)packet->payload_size);
    if (vp8)
        vp8_put(out + at, vp8, header->picture, header->tl0);
    slot_send(media, outlet->to, 12 + size, total, (uint32_t)(header->seq >> 16));
}

/* The time of sending in 6.18 fixed point, and the transport-wide number where negotiated. */
static void header_time(header_t *header, const outlet_t *outlet, int payload_size, double now)
{
    header->send_time = (uint32_t)(uint64_t)(now * 262144.0) & 0xFFFFFF;
    header->number = 0;
    if (outlet->transport_cc) {
        uint64_t number = (*outlet->log_counter)++;
        outlet->log_times[number & outlet->log_mask] = now;
        outlet->log_sizes[number & outlet->log_mask] =
            (uint32_t)payload_size + outlet->log_overhead;
        header->number = (uint16_t)number;
    }
}

/* Outlets */

/* The outlet takes `fanout` from packet `seq` on, continuing its own numbers. */
void outlet_enter(outlet_t *outlet, fanout_t *fanout, int64_t seq, uint32_t time_offset,
                  const uint8_t *payload, int payload_size)
{
    segment_t *segment;
    vp8_t vp8;
    shifts_begin(&outlet->shifts, seq, outlet->last_seq + 1 - seq);
    outlet->highest = seq - 1;
    outlet->time_offset = time_offset;
    if (fanout->codec == VP8 && vp8_parse(&vp8, payload, payload_size)) {
        pictures_enter(outlet, &vp8);
        outlet->temporal.now = outlet->temporal.wanted; /* at a keyframe every level may begin */
    }
    outlet->segment++;
    segment = &outlet->segments[outlet->segment % SEGMENTS];
    segment->fanout = fanout;
    segment->generation = fanout->generation;
    segment->id = outlet->segment;
    segment->time_offset = time_offset;
}

/* Nothing sent so far is to be repeated. */
void outlet_forget(outlet_t *outlet)
{
    memset(outlet->ring, 0, ((size_t)outlet->mask + 1) * sizeof *outlet->ring);
    outlet->mid_frame = 0;
}

/* Moves all numbers after the newest packet. */
static void outlet_shift(outlet_t *outlet, int by)
{
    shifts_t *shifts = &outlet->shifts;
    int last = shifts->count - 1;
    if (shifts->list[last].start > outlet->highest)
        shifts->list[last].offset += by;
    else
        shifts_add(shifts, outlet->highest + 1, shifts->list[last].offset + by);
}

/* Leaves no gap for a packet that is not sent. Those missing before it keep their numbers, which
 * therefore count as used: padding and the next layer must not take them. */
void outlet_skip(outlet_t *outlet, int64_t seq)
{
    if (seq > outlet->highest && outlet->shifts.count) {
        outlet->highest = seq;
        outlet_shift(outlet, -1);
        outlet->last_seq = seq + outlet->shifts.list[outlet->shifts.count - 1].offset;
    }
}

static void remember(outlet_t *outlet, const header_t *header, int kind, uint32_t seq)
{
    sent_t *sent = &outlet->ring[header->seq & outlet->mask];
    sent->seq = seq;
    sent->send_time = header->send_time;
    sent->wire = (uint16_t)header->seq;
    sent->number = header->number;
    sent->rollover = (uint32_t)(header->seq >> 16);
    sent->segment = outlet->segment;
    sent->picture = header->picture;
    sent->tl0 = header->tl0;
    sent->kind = (uint8_t)kind;
    sent->frames = 1;
}

static void outlet_forward(media_t *media, outlet_t *outlet, const packet_t *packet,
                           const vp8_t *vp8, int64_t seq, double now)
{
    header_t header = {.ssrc = outlet->ssrc, .payload_type = outlet->payload_type, .original = -1};
    int size = packet->payload_size - (vp8 ? vp8->size : 0);
    int64_t offset;
    if (vp8 && !temporal_passes(&outlet->temporal, vp8, size, now)) {
        pictures_drop(outlet, vp8);
        outlet_skip(outlet, seq);
        return;
    }
    if (!shifts_find(&outlet->shifts, seq, &offset))
        return;
    header.seq = seq + offset;
    header.timestamp = packet->timestamp + outlet->time_offset;
    if (seq > outlet->highest) {
        outlet->highest = seq;
        outlet->last_seq = seq + offset;
        outlet->last_time = header.timestamp;
        outlet->last_sent = now;
        outlet->mid_frame = !packet->marker;
    }
    header_time(&header, outlet, packet->payload_size, now);
    if (vp8)
        pictures_map(outlet, vp8, &header.picture, &header.tl0);
    remember(outlet, &header, SENT_MEDIA, (uint32_t)seq);
    outlet->packets++;
    outlet->octets += (uint64_t)size;
    send_packet(media, outlet, packet, vp8, &header);
}

static inline __attribute__((always_inline)) void prefetch(const void *from, size_t size)
{
    size_t at;
    for (at = 0; at < size + 63; at += 64)
        __builtin_prefetch((const char *)from + at);
}

/* Prefetches the state of the next outlets, one level of pointers at a time for all of them:
 * parallel memory loads take no longer than one. */
static inline __attribute__((always_inline)) void outlets_prefetch(outlet_t *const *outlets,
                                                                   int left)
{
    outlet_t *const *end = outlets + (left < AHEAD ? left : AHEAD), *const *at;
    for (at = outlets; at < end; at++) {
        prefetch(*at, offsetof(outlet_t, shifts.list[1]));
        __builtin_prefetch(&(*at)->pictures);
        __builtin_prefetch(&(*at)->temporal);
    }
    for (at = outlets; at < end; at++) {
        prefetch((*at)->to, offsetof(transport_t, rejected));
        __builtin_prefetch(&(*at)->ring[((*at)->last_seq + 1) & (*at)->mask]);
        __builtin_prefetch((*at)->log_counter);
    }
    for (at = outlets; at < end; at++) {
        uint64_t number = *(*at)->log_counter & (*at)->log_mask;
        __builtin_prefetch(&(*at)->log_times[number]);
        __builtin_prefetch(&(*at)->log_sizes[number]);
        __builtin_prefetch((*at)->to->cipher.context);
    }
}

/* Sends the held frames as one packet under the first one's number, and skips the others'. */
void media_release(media_t *media, fanout_t *fanout, double now)
{
    packet_t packet;
    int index, frames = fanout->held;
    fanout->held = 0;
    if (!frames || media->sheds_audio ||
        !join_load(&packet, fanout, (uint32_t)fanout->held_seq, frames))
        return;
    for (index = 0; index < fanout->outlet_count; index++) {
        outlet_t *outlet = fanout->outlets[index];
        if (index % AHEAD == 0)
            outlets_prefetch(fanout->outlets + index, fanout->outlet_count - index);
        if (!outlet->joins || !outlet->shifts.count)
            continue;
        outlet_forward(media, outlet, &packet, NULL, fanout->held_seq, now);
        outlet->ring[outlet->last_seq & outlet->mask].frames = (uint8_t)frames;
        outlet->highest += frames - 1;
        outlet_shift(outlet, 1 - frames);
    }
}

/* Sends up to RUN packets to all subscribers, and keeps them for retransmission. A fanout that
 * joins frames takes one at a time. */
void forward(media_t *media, fanout_t *fanout, const packet_t *packets, const int64_t *seqs,
             int count, double now)
{
    vp8_t vp8[RUN];
    int index, at, held, whole[RUN], has_vp8 = fanout->codec == VP8;
    int sheds = fanout->clock_rate == PICTURE_CLOCK ? media->sheds_video : media->sheds_audio;
    if (!(fanout->outlet_count || fanout->paced))
        return;
    if (fanout->held && !join_continues(fanout, packets, *seqs))
        media_release(media, fanout, now);
    held = join_hold(fanout, packets, *seqs);
    for (at = 0; at < count; at++) {
        whole[at] =
            !has_vp8 || vp8_parse(&vp8[at], packets[at].payload, packets[at].payload_size);
        if (whole[at])
            fanout_keep(fanout, &packets[at], seqs[at], now);
    }
    for (index = 0; index < fanout->outlet_count; index++) {
        if (held && fanout->outlets[index]->joins)
            continue;
        if (!held && index % AHEAD == 0)
            outlets_prefetch(fanout->outlets + index, fanout->outlet_count - index);
        if (sheds && !fanout->outlets[index]->to->records)
            continue;
        for (at = 0; at < count; at++)
            if (whole[at])
                outlet_forward(media, fanout->outlets[index], &packets[at],
                               has_vp8 ? &vp8[at] : NULL, seqs[at], now);
    }
    if (held && join_is_full(fanout, packets))
        media_release(media, fanout, now);
}

/* Forwards a packet that Python intercepted; its extensions are (number, size, value) items. */
void media_forward(media_t *media, fanout_t *fanout, outlet_t *outlet, int64_t seq, int marker,
                   uint32_t timestamp, const uint8_t *extensions, int extension_size,
                   const uint8_t *payload, int payload_size, double now)
{
    packet_t packet;
    vp8_t vp8;
    int has_vp8 = fanout->codec == VP8;
    if (!packet_load(&packet, extensions, extension_size))
        return;
    packet.marker = marker & 0x80;
    packet.timestamp = timestamp;
    packet.payload = payload;
    packet.payload_size = payload_size;
    if (!outlet)
        forward(media, fanout, &packet, &seq, 1, now);
    else if (!has_vp8 || vp8_parse(&vp8, payload, payload_size))
        outlet_forward(media, outlet, &packet, has_vp8 ? &vp8 : NULL, seq, now);
}

void fanout_skip(fanout_t *fanout, int64_t seq)
{
    int index;
    for (index = 0; index < fanout->outlet_count; index++)
        outlet_skip(fanout->outlets[index], seq);
}

/* Padding */

static void send_padding(media_t *media, outlet_t *outlet, const header_t *header)
{
    static const packet_t nothing;
    uint8_t block[BLOCK], *out = slot_next(media);
    outlet_t bare = {.transport_cc = outlet->transport_cc};
    int size = block_put(block, &bare, &nothing, header), total = 12 + size + PADDING;
    out[0] = size ? 0xB0 : 0xA0;
    out[1] = (uint8_t)header->payload_type;
    put16(out + 2, (uint16_t)header->seq);
    put32(out + 4, header->timestamp);
    put32(out + 8, header->ssrc);
    memcpy(out + 12, block, (size_t)size);
    memset(out + 12 + size, 0, PADDING - 1);
    out[total - 1] = PADDING;
    slot_send(media, outlet->to, 12 + size, total, (uint32_t)(header->seq >> 16));
}

static void header_rtx(header_t *header, outlet_t *outlet)
{
    header->ssrc = outlet->rtx_ssrc;
    header->payload_type = outlet->rtx_payload_type;
    header->seq = outlet->rtx_seq++;
}

/* Sends one packet of padding; by RTX where agreed, else under one of the picture's numbers.
 * Returns 0 in the middle of a picture or before any. */
int media_pad(media_t *media, outlet_t *outlet, double now)
{
    header_t header = {.ssrc = outlet->ssrc, .payload_type = outlet->payload_type};
    if (!outlet->shifts.count || (outlet->mid_frame && !outlet->rtx_payload_type))
        return 0;
    header.timestamp = outlet->last_time;
    header_time(&header, outlet, PADDING, now);
    if (outlet->rtx_payload_type) {
        header_rtx(&header, outlet);
    } else {
        outlet->last_seq++;
        outlet_shift(outlet, 1);
        header.seq = outlet->last_seq;
        remember(outlet, &header, SENT_PADDING, outlet->last_time);
    }
    send_padding(media, outlet, &header);
    return 1;
}

/* Retransmission */

static const sent_t *sent_as(const outlet_t *outlet, uint16_t wire)
{
    const sent_t *sent = &outlet->ring[wire & outlet->mask];
    return sent->kind && sent->wire == wire ? sent : NULL;
}

/* Loads the kept packet behind an outgoing one. Returns 0 if it is gone. */
static int load_sent(packet_t *packet, const outlet_t *outlet, const sent_t *sent)
{
    const segment_t *segment = &outlet->segments[sent->segment % SEGMENTS];
    const fanout_t *fanout = segment->fanout;
    return fanout && segment->id == sent->segment && segment->generation == fanout->generation &&
           join_load(packet, fanout, sent->seq, sent->frames);
}

/* The bytes that repeating `wire` would send, about; -1 if it cannot be repeated. */
int outlet_kept(outlet_t *outlet, uint16_t wire)
{
    const sent_t *sent = sent_as(outlet, wire);
    packet_t packet;
    if (sent && sent->kind == SENT_PADDING)
        return 20 + PADDING;
    return sent && load_sent(&packet, outlet, sent) ? 20 + packet.payload_size : -1;
}

/* Sends `wire` once more: by RTX where agreed, else exactly as before, because SRTP's AEAD ciphers
 * must never see one number with two texts. Returns -2 if it is no longer kept, -1 if it went by
 * RTX, else the transport-wide number it has carried twice. */
int media_resend(media_t *media, outlet_t *outlet, uint16_t wire, double now)
{
    const sent_t *sent = sent_as(outlet, wire);
    const segment_t *segment;
    header_t header = {.ssrc = outlet->ssrc, .payload_type = outlet->payload_type, .original = -1};
    packet_t packet;
    vp8_t vp8;
    int has_vp8;
    if (!sent)
        return -2;
    header.seq = (int64_t)sent->rollover << 16 | wire;
    header.send_time = sent->send_time;
    header.number = sent->number;
    header.picture = sent->picture;
    header.tl0 = sent->tl0;
    if (sent->kind == SENT_PADDING) {
        header.timestamp = sent->seq;
        send_padding(media, outlet, &header);
        return sent->number;
    }
    if (!load_sent(&packet, outlet, sent))
        return -2;
    segment = &outlet->segments[sent->segment % SEGMENTS];
    has_vp8 = segment->fanout->codec == VP8;
    if (has_vp8 && !vp8_parse(&vp8, packet.payload, packet.payload_size))
        return -2;
    header.timestamp = packet.timestamp + segment->time_offset;
    if (outlet->rtx_payload_type) {
        header_rtx(&header, outlet);
        header.original = wire;
        header_time(&header, outlet, packet.payload_size + 2, now);
    }
    send_packet(media, outlet, &packet, has_vp8 ? &vp8 : NULL, &header);
    return header.original >= 0 ? -1 : sent->number;
}
