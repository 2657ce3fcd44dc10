/* Joins kept Opus frames into one packet (RFC 6716 section 3.2.5), as signaling/sfu/fanout.py. */

#include <string.h>

#include "internal.h"

#define DTX_SIZE 2
#define MAX_JOINED 1000 /* bytes of frames in a packet */

static const kept_t *kept_at(const fanout_t *fanout, uint32_t seq)
{
    const kept_t *kept = &fanout->ring[seq & fanout->mask];
    return kept->data && (uint32_t)kept->seq == seq ? kept : NULL;
}

static int joinable(const packet_t *packet)
{
    return packet->payload_size > DTX_SIZE && !(packet->payload[0] & 3);
}

static int samples(const packet_t *packet) { return opus_frame_samples(packet->payload[0] >> 3); }

/* Whether the packet can follow the held ones in one packet. */
int join_continues(const fanout_t *fanout, const packet_t *packet, int64_t seq)
{
    const kept_t *last = kept_at(fanout, (uint32_t)(seq - 1));
    return last && seq == fanout->held_seq + fanout->held && joinable(packet) &&
           packet->payload[0] == last->data[last->extension_size] &&
           packet->timestamp == last->timestamp + (uint32_t)samples(packet) &&
           fanout->held_size + packet->payload_size <= MAX_JOINED;
}

/* Returns 0 for a packet that has to be sent alone. The numbers after a late one are in use. */
int join_hold(fanout_t *fanout, const packet_t *packet, int64_t seq)
{
    if (!fanout->join_samples || seq != fanout->highest || !joinable(packet))
        return 0;
    if (!fanout->held++) {
        fanout->held_seq = seq;
        fanout->held_size = 0;
    }
    fanout->held_size += packet->payload_size;
    return 1;
}

int join_is_full(const fanout_t *fanout, const packet_t *packet)
{
    return (fanout->held + 1) * samples(packet) > fanout->join_samples;
}

/* Mixers leave out quiet packets, so a joined one states the level of its loudest frame. */
static void raise_level(packet_t *packet, const kept_t *kept, uint8_t id)
{
    packet_t other;
    if (packet->sizes[id] && packet_load(&other, kept->data, kept->extension_size) &&
        other.sizes[id] && (*other.values[id] & 0x7F) < (*packet->values[id] & 0x7F)) {
        packet->sizes[id] = other.sizes[id];
        packet->values[id] = other.values[id];
    }
}

/* Loads the kept packet `seq`, joined with those after it if `frames` is more than 1. Returns 0 if
 * one of them is no longer kept. The payload stays good until the next call. */
int join_load(packet_t *packet, const fanout_t *fanout, uint32_t seq, int frames)
{
    static uint8_t joined[2 + 2 * UINT8_MAX + MAX_JOINED];
    uint8_t body[MAX_JOINED];
    const kept_t *kept = kept_at(fanout, seq);
    int index, head = 2, used = 0;
    if (!kept || frames > UINT8_MAX || !packet_load(packet, kept->data, kept->extension_size))
        return 0;
    packet->marker = kept->marker;
    packet->timestamp = kept->timestamp;
    packet->payload = kept->data + kept->extension_size;
    packet->payload_size = kept->payload_size;
    if (frames == 1)
        return 1;
    for (index = 0; index < frames; index++) {
        int size = (kept = kept_at(fanout, seq + (uint32_t)index)) ? kept->payload_size - 1 : -1;
        if (size < 0 || size > MAX_JOINED - used)
            return 0;
        memcpy(body + used, kept->data + kept->extension_size + 1, (size_t)size);
        used += size;
        raise_level(packet, kept, fanout->level_id);
        if (index == frames - 1)
            break; /* its length is implied */
        joined[head++] = (uint8_t)(size < 252 ? size : 252 + size % 4);
        if (size >= 252)
            joined[head++] = (uint8_t)((size - 252) / 4);
    }
    joined[0] = packet->payload[0] | 3;
    joined[1] = (uint8_t)(0x80 | frames);
    memcpy(joined + head, body, (size_t)used);
    packet->payload = joined;
    packet->payload_size = head + used;
    return 1;
}
