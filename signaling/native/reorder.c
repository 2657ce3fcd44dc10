/* Puts one track's packets in order for the recorder. Agrees with recording/reorder.py. */

#include <stdlib.h>
#include <string.h>

#include "recorder_internal.h"

#define WAIT_NS 1700000000
#define RESTART_AFTER 3000

/* A packet must be held. */
static int64_t first_held(const reader_t *reader)
{
    int64_t number = reader->next;
    while (!reader->held[number % HELD])
        number++;
    return number;
}

static void release_in_order(reader_t *reader)
{
    int64_t from = reader->next;
    node_t **slot;
    while (*(slot = &reader->held[reader->next % HELD])) {
        frames_packet(reader, *slot);
        *slot = NULL;
        reader->held_count--;
        reader->next++;
    }
    if (reader->next > from && reader->held_count)
        reader->since_ns = reader->held[first_held(reader) % HELD]->arrival_ns;
}

static void skip_hole(reader_t *reader)
{
    int64_t from = reader->next;
    reader->next = first_held(reader);
    frames_lost(reader, reader->next - from);
    release_in_order(reader);
}

void reader_expire(reader_t *reader, int64_t now_ns)
{
    while (reader->held_count && minus(now_ns, reader->since_ns) >= WAIT_NS)
        skip_hole(reader);
}

void reader_flush(reader_t *reader)
{
    while (reader->held_count)
        skip_hole(reader);
}

static void push(reader_t *reader, const packet_t *packet, int64_t now_ns)
{
    int64_t number;
    node_t *node, **slot;
    if (!reader->highest)
        reader->highest = reader->next = packet->seq + 0x10000;
    number = reader->highest + (int16_t)(packet->seq - reader->highest);
    if (number > reader->highest)
        reader->highest = number;
    if (number < reader->next)
        return;
    if (!(node = node_new(reader, NODE_PACKET, (size_t)packet->payload_size)))
        return;
    node->marker = packet->marker;
    node->timestamp = packet->timestamp;
    node->arrival_ns = now_ns;
    memcpy(node->data, packet->payload, (size_t)node->size);
    if (number - reader->next > RESTART_AFTER) {
        reader_flush(reader);
        frames_lost(reader, number > reader->next ? number - reader->next : 1);
        reader->next = number;
    }
    if (!reader->held_count) {
        reader->since_ns = now_ns;
        if (number == reader->next) {
            reader->next++;
            frames_packet(reader, node);
            return;
        }
    }
    slot = &reader->held[number % HELD];
    reader->held_count += !*slot;
    free(*slot);
    *slot = node;
    release_in_order(reader);
    reader_expire(reader, now_ns);
}

/* Takes the packets of a feed message that `keys` name; see `feed_index`. */
void reader_push(reader_t *reader, const uint8_t *message, size_t size, const uint64_t *keys,
                 size_t count, int64_t offset_ns)
{
    packet_t packet;
    int id = reader->level_id;
    for (size_t index = 0; index < count; index++) {
        size_t at = (uint32_t)keys[index];
        if (at > size || size - at < FEED_RECORD || size - at - FEED_RECORD < get16(message + at))
            continue;
        if (!packet_parse(&packet, message + at + FEED_RECORD, get16(message + at)))
            continue;
        reader->heard_ns = (int64_t)(get64(message + at + 2) + (uint64_t)offset_ns);
        if (id > 0 && id < 256 && packet.sizes[id] && (*packet.values[id] & 0x7F) < reader->loudest)
            reader->loudest = *packet.values[id] & 0x7F;
        push(reader, &packet, reader->heard_ns);
    }
}
