/* The packets of one stream as they come in order: measured, and gathered for those who take it. */

#include "internal.h"

#define RATE_WINDOW 1.0 /* seconds over which a stream's bitrate is measured */
#define MAX_BLOCKS 8    /* as in signaling/sfu/red.py */

/* Sends what has been gathered. */
void run_end(media_t *media)
{
    run_t *run = &media->run;
    if (run->count)
        forward(media, run->relay, run->packets, run->seqs, run->count, run->now);
    run->count = 0;
}

/* Where to read the next packet; sends what has been gathered if it is of another stream. */
packet_t *run_room(media_t *media, const transport_t *from, uint32_t ssrc)
{
    run_t *run = &media->run;
    if (run->count && (run->from != from || run->relay->ssrc != ssrc))
        run_end(media);
    run->from = from;
    return &run->packets[run->count];
}

/* Takes over the packet that was read there. */
static void run_add(media_t *media, relay_t *relay, int64_t seq, double now)
{
    run_t *run = &media->run;
    run->relay = relay;
    run->now = now;
    run->seqs[run->count++] = seq;
    if (run->count == RUN)
        run_end(media);
}

static void relay_measure(relay_t *relay, const packet_t *packet, double now)
{
    double transit = now * relay->clock_rate - packet->timestamp;
    double difference = transit - relay->transit;
    if (difference < 0)
        difference = -difference;
    if (relay->packets > 1 && difference < relay->clock_rate)
        relay->jitter += (difference - relay->jitter) / 16;
    relay->transit = transit;
    if (relay->window < 0) {
        relay->window = now;
    } else if (now - relay->window >= RATE_WINDOW) {
        relay->bitrate = (double)relay->octets * 8 / (now - relay->window);
        relay->octets = 0;
        relay->window = now;
    }
}

/* Whether it begins a keyframe that somebody waits for. */
int awaited(const relay_t *relay, const packet_t *packet)
{
    vp8_t vp8;
    return relay->attention == KEYFRAMES && packet->payload_size &&
           vp8_parse(&vp8, packet->payload, packet->payload_size) && vp8.start &&
           !(packet->payload[vp8.size] & 1);
}

/* Not gaps and repeats, nor packets that Python wants to see. */
static int is_next(const relay_t *relay, const packet_t *packet)
{
    return relay->started && relay->attention != EVERYTHING &&
           packet->seq == (uint16_t)(relay->highest + 1);
}

/* Of a picture that nobody takes, what is missing before `seq` will not be asked for. Not while
 * a keyframe is awaited: it may be on its way to Python, and only look missing. */
void relay_give_up(relay_t *relay, uint16_t seq)
{
    int16_t missing = (int16_t)(uint16_t)(seq - relay->highest - 1);
    if (missing > 0 && relay->codec == VP8 && !relay->outlet_count && !relay->attention)
        relay->highest += missing;
}

static void relay_count(relay_t *relay, const packet_t *packet, double now)
{
    relay->highest++;
    relay->last_packet = now;
    relay->packets++;
    relay->octets += (uint64_t)packet->payload_size;
    if (packet->payload_size)
        relay->timestamp = packet->timestamp;
    relay_measure(relay, packet, now);
}

/* Where the new data of redundant sound begin (RFC 2198); 0 if it is malformed or has none. */
static int after_repetitions(const uint8_t *payload, int size)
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

/* Sends redundant sound to those who take it whole, and leaves only its new data in `packet`. */
static int split(media_t *media, relay_t *whole, packet_t *packet, double now)
{
    int at = after_repetitions(packet->payload, packet->payload_size);
    if (!at || !is_next(whole, packet))
        return 0;
    relay_count(whole, packet, now);
    if (!whole->muted)
        forward(media, whole, packet, &whole->highest, 1, now);
    packet->payload += at;
    packet->payload_size -= at;
    return 1;
}

/* Takes the next packet of a stream in order. Returns 0 if Python has to. */
int stream_receive(media_t *media, const stream_t *stream, packet_t *packet, double now)
{
    relay_t *relay = stream->relay;
    if (!is_next(relay, packet) || (stream->whole && !split(media, stream->whole, packet, now)))
        return 0;
    relay_count(relay, packet, now);
    if (relay->muted)
        return 1;
    if (!packet->payload_size) {
        run_end(media);
        relay_skip(relay, relay->highest);
    } else {
        run_add(media, relay, relay->highest, now);
    }
    return 1;
}
