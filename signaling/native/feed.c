/* The direct feed to a recorder: records as in signaling/wire/feed.py. */

#define _GNU_SOURCE
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "recorder_internal.h"

#define RTP_HEAD 12
#define MAX_AUDIO 500 /* as in signaling/sfu/ingress_filter.py */

/* Returns 0 if the buffer is full. Its last quarter is kept for audio. */
int feed_append(transport_t *to, const uint8_t *packet, int size)
{
    uint8_t *at = to->feed + to->feed_size;
    struct timespec now;
    uint64_t nanoseconds;
    int room = size > MAX_AUDIO ? to->feed_room / 4 * 3 : to->feed_room;
    if (room - to->feed_size < FEED_RECORD + size)
        return 0;
    clock_gettime(CLOCK_MONOTONIC, &now);
    nanoseconds = (uint64_t)now.tv_sec * 1000000000 + (uint64_t)now.tv_nsec;
    put16(at, (uint32_t)size);
    put64(at + 2, nanoseconds);
    memcpy(at + FEED_RECORD, packet, (size_t)size);
    to->feed_size += FEED_RECORD + size;
    return 1;
}

static int compare_keys(const void *first, const void *second)
{
    uint64_t a = *(const uint64_t *)first, b = *(const uint64_t *)second;
    return (a > b) - (a < b);
}

/* Writes a key for each record from offset `at` on, in ascending order: its SSRC in the upper half
 * and its offset in the lower. Returns their number, or -1 if a record is cut short. */
int feed_index(const uint8_t *message, size_t size, size_t at, uint64_t *keys, int room)
{
    int count = 0;
    for (; at < size; at += FEED_RECORD + get16(message + at)) {
        if (size - at < FEED_RECORD + RTP_HEAD || at > UINT32_MAX || count >= room)
            return -1;
        keys[count++] = (uint64_t)get32(message + at + FEED_RECORD + 8) << 32 | at;
    }
    qsort(keys, (size_t)count, sizeof *keys, compare_keys);
    return at == size ? count : -1;
}
