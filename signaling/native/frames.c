/* Turns ordered packets into the recorder's frames. Agrees with recording/frames.py and vp8.py. */

#include <stdlib.h>
#include <string.h>

#include "recorder_internal.h"

#define SMALLEST 16
#define LONGEST_FRAME (4 << 20)
#define MAX_PARTS 8192

node_t *node_new(reader_t *reader, int kind, size_t size)
{
    node_t *node = malloc(sizeof *node + size);
    if (node)
        *node = (node_t){.kind = kind, .size = (int)size, .data = (uint8_t *)(node + 1)};
    else
        reader->out_of_memory = 1;
    return node;
}

static void append(nodes_t *nodes, node_t *node)
{
    *(nodes->first ? &nodes->last->next : &nodes->first) = node;
    nodes->last = node;
    nodes->count++;
    nodes->size += (size_t)node->size;
}

/* Frees the first node. Returns 0 if there is none. */
static int pop(nodes_t *nodes)
{
    node_t *node = nodes->first;
    if (!node)
        return 0;
    nodes->first = node->next;
    nodes->count--;
    nodes->size -= (size_t)node->size;
    free(node);
    return 1;
}

static void emit(reader_t *reader, int kind, int64_t packets)
{
    node_t *event = node_new(reader, kind, 0);
    if (event) {
        event->packets = packets;
        append(&reader->events, event);
    }
}

static void emit_frame(reader_t *reader, node_t *frame)
{
    frame->kind = NODE_FRAME;
    frame->packets = reader->packets;
    reader->packets = 0;
    append(&reader->events, frame);
}

static void break_picture(reader_t *reader)
{
    reader->broken = 1;
    while (pop(&reader->parts)) {}
}

/* RFC 6386 section 9.1. Returns 0 if the header is invalid or the picture too small. */
static int read_header(node_t *frame)
{
    const uint8_t *data = frame->data;
    int tag;
    if (frame->size < 3)
        return 0;
    tag = data[0] | data[1] << 8 | data[2] << 16;
    frame->key = !(tag & 1);
    if ((tag >> 1 & 7) > 3 || (tag >> 5) + (frame->key ? 10 : 3) > frame->size)
        return 0;
    if (!frame->key)
        return 1;
    frame->width = (data[6] | data[7] << 8) & 0x3FFF;
    frame->height = (data[8] | data[9] << 8) & 0x3FFF;
    return !memcmp(data + 3, "\x9d\x01\x2a", 3) && frame->width > SMALLEST &&
           frame->height > SMALLEST;
}

static void finish_picture(reader_t *reader)
{
    nodes_t *parts = &reader->parts;
    node_t *frame = node_new(reader, NODE_FRAME, parts->size);
    if (!frame) {
        break_picture(reader);
        return;
    }
    frame->timestamp = parts->last->timestamp;
    frame->arrival_ns = parts->last->arrival_ns;
    for (uint8_t *at = frame->data; parts->first; pop(parts)) {
        memcpy(at, parts->first->data, (size_t)parts->first->size);
        at += parts->first->size;
    }
    reader->broken = !read_header(frame) || (reader->broken && !frame->key);
    if (reader->broken)
        free(frame);
    else
        emit_frame(reader, frame);
}

static void add_to_picture(reader_t *reader, node_t *packet)
{
    nodes_t *parts = &reader->parts;
    vp8_t vp8;
    int begins = (packet->data[0] & 0x17) == 0x10;
    int continues = parts->first && parts->first->timestamp == packet->timestamp;
    if (!vp8_parse(&vp8, packet->data, packet->size) || !(begins || continues)) {
        free(packet);
        break_picture(reader);
        return;
    }
    if (begins && parts->first)
        finish_picture(reader); /* its last packet had no marker */
    packet->data += vp8.size;
    packet->size -= vp8.size;
    append(parts, packet);
    if (parts->size > LONGEST_FRAME || parts->count > MAX_PARTS)
        break_picture(reader);
    else if (packet->marker)
        finish_picture(reader);
}

/* Takes over the next packet in order. */
void frames_packet(reader_t *reader, node_t *packet)
{
    int was_broken = reader->broken;
    reader->packets++;
    if (reader->video && packet->size) {
        add_to_picture(reader, packet);
        if (reader->broken && !was_broken)
            emit(reader, NODE_BROKEN, 0);
    } else if (opus_duration(packet->data, (size_t)packet->size)) {
        packet->key = 1;
        emit_frame(reader, packet);
    } else {
        free(packet); /* padding, or invalid audio */
    }
}

void frames_lost(reader_t *reader, int64_t packets)
{
    emit(reader, NODE_LOST, packets);
    if (!reader->broken)
        emit(reader, NODE_BROKEN, 0);
    break_picture(reader);
}

void reader_pop(reader_t *reader) { pop(&reader->events); }

void reader_clear(reader_t *reader)
{
    reader_flush(reader);
    while (pop(&reader->parts) || pop(&reader->events)) {}
}

/* Moves the frames that continue a segment to `out`, as journal records. Returns their size. */
size_t reader_run(reader_t *reader, int64_t ticks, int64_t arrival_ns, int64_t cut_at,
                  frame_run_t *run, uint8_t *out, size_t room)
{
    int64_t rate = clock_rate(reader->video), least = INT64_MAX, delay = 0;
    size_t size = 0, written;
    node_t *frame;
    *run = (frame_run_t){.ticks = ticks, .arrival_ns = arrival_ns};
    for (; (frame = reader->events.first) && frame->kind == NODE_FRAME; reader_pop(reader)) {
        int64_t step = (uint32_t)(frame->timestamp - (uint32_t)run->ticks);
        int64_t waited = minus(frame->arrival_ns, run->arrival_ns);
        unit_t unit = {run->ticks + step, frame->arrival_ns, frame->key, (size_t)frame->size,
                       frame->data};
        if (!step || step > rate || waited > SECOND_NS || waited < -SECOND_NS)
            break;
        if (reader->video ? frame->key : unit.ticks >= cut_at)
            break;
        if (!(written = journal_write(&unit, out + size, room - size)))
            break;
        size += written;
        delay += waited * (rate / 1000) - step * (SECOND_NS / 1000); /* exact: nothing is rounded */
        if (delay < least) {
            least = delay;
            run->fastest_ticks = unit.ticks;
            run->fastest_ns = unit.arrival_ns;
        }
        run->packets += frame->packets;
        run->previous_ticks = run->ticks;
        run->ticks = unit.ticks;
        run->arrival_ns = unit.arrival_ns;
        run->last_size = unit.size;
    }
    return size;
}
