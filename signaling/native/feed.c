/* The direct feed to a recorder: records as in signaling/wire/feed.py. */

#define _GNU_SOURCE
#include <string.h>
#include <time.h>

#include "internal.h"

#define RECORD 10
#define MAX_AUDIO 500 /* as in signaling/sfu/ingress_filter.py */

/* Returns 0 if the buffer is full. Its last quarter is kept for audio. */
int feed_append(transport_t *to, const uint8_t *packet, int size)
{
    uint8_t *at = to->feed + to->feed_size;
    struct timespec now;
    uint64_t nanoseconds;
    int room = size > MAX_AUDIO ? to->feed_room / 4 * 3 : to->feed_room;
    if (room - to->feed_size < RECORD + size)
        return 0;
    clock_gettime(CLOCK_MONOTONIC, &now);
    nanoseconds = (uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec;
    put16(at, (uint32_t)size);
    put32(at + 2, (uint32_t)(nanoseconds >> 32));
    put32(at + 6, (uint32_t)nanoseconds);
    memcpy(at + RECORD, packet, (size_t)size);
    to->feed_size += RECORD + size;
    return 1;
}
