/* The in-order receive path of one stream: statistics, RED splitting, batching for forwarding. */

#include "internal.h"

#define RATE_WINDOW 1.0 /* seconds over which a stream's bitrate is measured */
#define MAX_BLOCKS 8    /* as in signaling/sfu/red.py */

const stream_t *stream_find(const transport_t *transport, uint32_t ssrc)
{
    int index;
    for (index = 0; index < transport->stream_count; index++)
        if (transport->streams[index].ssrc == ssrc)
            return transport->streams[index].fanout->ssrc == ssrc ? &transport->streams[index]
                                                                  : NULL;
    return NULL;
}

/* Whether no stream has started or stopped, and no subscriber waits for a keyframe. */
int streams_steady(transport_t *transport, double silent, double now)
{
    int index;
    for (index = 0; index < transport->stream_count; index++) {
        const fanout_t *fanout = transport->streams[index].fanout;
        int alive = fanout->last_packet >= 0 && now - fanout->last_packet < silent;
        if (alive != fanout->alive || (fanout->intercept && !fanout->muted))
            return 0;
    }
    return 1;
}

/* Sends what has been gathered. */
void run_end(media_t *media)
{
    run_t *run = &media->run;
    if (run->count)
        forward(media, run->fanout, run->packets, run->seqs, run->count, run->now);
    run->count = 0;
}

/* Where to read the next packet; sends what has been gathered if it is of another stream. */
packet_t *run_room(media_t *media, const transport_t *from, uint32_t ssrc)
{
    run_t *run = &media->run;
    if (run->count && (run->from != from || run->fanout->ssrc != ssrc))
        run_end(media);
    run->from = from;
    return &run->packets[run->count];
}

/* Takes over the packet that was read there. */
static void run_add(media_t *media, fanout_t *fanout, int64_t seq, double now)
{
    run_t *run = &media->run;
    run->fanout = fanout;
    run->now = now;
    run->seqs[run->count++] = seq;
    if (run->count == RUN || fanout->join_samples)
        run_end(media);
}

static void fanout_measure(fanout_t *fanout, const packet_t *packet, double now)
{
    double transit = now * fanout->clock_rate - packet->timestamp;
    double difference = transit - fanout->transit;
    if (difference < 0)
        difference = -difference;
    if (fanout->packets > 1 && difference < fanout->clock_rate)
        fanout->jitter += (difference - fanout->jitter) / 16;
    fanout->transit = transit;
    if (fanout->window < 0) {
        fanout->window = now;
    } else if (now - fanout->window >= RATE_WINDOW) {
        fanout->bitrate = (double)fanout->octets * 8 / (now - fanout->window);
        fanout->octets = 0;
        fanout->window = now;
    }
}

/* Whether it begins a keyframe that somebody waits for. */
int awaited(const fanout_t *fanout, const packet_t *packet)
{
    vp8_t vp8;
    return fanout->intercept == KEYFRAMES && packet->payload_size &&
           vp8_parse(&vp8, packet->payload, packet->payload_size) && vp8.start &&
           !(packet->payload[vp8.size] & 1);
}

/* False for gaps and duplicates, and for packets that Python intercepts. */
static int is_next(const fanout_t *fanout, const packet_t *packet)
{
    return fanout->started && fanout->intercept != EVERYTHING &&
           packet->seq == (uint16_t)(fanout->highest + 1);
}

/* Skips the NACKs for packets before `seq` of video without subscribers. Not while a keyframe is
 * awaited: it may be on its way to Python and only seem missing. */
void fanout_give_up(fanout_t *fanout, uint16_t seq)
{
    int16_t missing = (int16_t)(uint16_t)(seq - fanout->highest - 1);
    if (missing > 0 && fanout->codec == VP8 && !fanout->outlet_count && !fanout->intercept)
        fanout->highest += missing;
}

static void fanout_count(fanout_t *fanout, const packet_t *packet, double now)
{
    fanout->highest++;
    fanout->last_packet = now;
    fanout->packets++;
    fanout->octets += (uint64_t)packet->payload_size;
    if (packet->payload_size)
        fanout->timestamp = packet->timestamp;
    fanout_measure(fanout, packet, now);
}

/* Where the primary data of a RED payload begin (RFC 2198); 0 if it is malformed or has none. */
static int red_primary_offset(const uint8_t *payload, int size)
{
    int at = 0, repeated = 0;
    for (; at < size && payload[at] & 0x80; at += 4) {
        if (at + 4 > size || at == 4 * MAX_BLOCKS)
            return 0;
        repeated += get16(payload + at + 2) & 0x3FF;
    }
    at += 1 + repeated;
    return at < size ? at : 0;
}

/* Forwards a RED packet to the subscribers of RED, and leaves only its primary data in `packet`. */
static int split(media_t *media, fanout_t *whole, packet_t *packet, double now)
{
    int at = red_primary_offset(packet->payload, packet->payload_size);
    if (!at || !is_next(whole, packet))
        return 0;
    fanout_count(whole, packet, now);
    if (!whole->muted)
        forward(media, whole, packet, &whole->highest, 1, now);
    packet->payload += at;
    packet->payload_size -= at;
    return 1;
}

/* Takes the next packet of a stream in order. Returns 0 if Python has to. */
int stream_receive(media_t *media, const stream_t *stream, packet_t *packet, double now)
{
    fanout_t *fanout = stream->fanout;
    if (!is_next(fanout, packet) || (stream->whole && !split(media, stream->whole, packet, now)))
        return 0;
    fanout_count(fanout, packet, now);
    if (fanout->muted)
        return 1;
    if (!packet->payload_size) {
        run_end(media);
        media_release(media, fanout, now);
        fanout_skip(fanout, fanout->highest);
    } else {
        run_add(media, fanout, fanout->highest, now);
    }
    return 1;
}
