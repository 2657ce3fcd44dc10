/* Offset tables for rewriting sequence numbers (fanout.c) and picture ids (vp8.c). Inline,
 * because they are read for every packet and subscriber. */

#ifndef CHIBO_MEDIA_OFFSETS_H
#define CHIBO_MEDIA_OFFSETS_H

#include <string.h>

#include "internal.h"

static inline void shifts_begin(shifts_t *shifts, int64_t start, int64_t offset)
{
    shifts->count = 1;
    shifts->list[0] = (shift_t){start, offset};
}

static inline void shifts_add(shifts_t *shifts, int64_t start, int64_t offset)
{
    if (shifts->count == OFFSETS) {
        memmove(shifts->list, shifts->list + 1, (OFFSETS - 1) * sizeof *shifts->list);
        shifts->count--;
    }
    shifts->list[shifts->count++] = (shift_t){start, offset};
}

/* Returns 0 if `number` is older than all that is remembered. */
static inline int shifts_find(const shifts_t *shifts, int64_t number, int64_t *offset)
{
    int index;
    for (index = shifts->count - 1; index >= 0; index--)
        if (number >= shifts->list[index].start) {
            *offset = shifts->list[index].offset;
            return 1;
        }
    return 0;
}

#endif
