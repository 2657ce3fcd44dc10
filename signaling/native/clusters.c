/* Writes a journal's frames as the blocks of WebM clusters. Agrees with recording/clusters.py. */

#include <string.h>

#include "recorder_internal.h"

#define CLUSTER_MS 5000
#define MAX_TICKS ((int64_t)1 << 40)
#define MAX_BLOCK (1 << 27)
#define BLOCK_HEAD 9 /* at most */

typedef struct {
    clusters_t *clusters;
    int video;
    int64_t ms;
    uint8_t *out;
    size_t size, room;
} writer_t;

/* Returns 0 if the block does not fit. */
static int write_block(writer_t *to, int64_t ticks, int key, const uint8_t *data, size_t size)
{
    clusters_t *clusters = to->clusters;
    cluster_t *cluster = clusters->count ? &clusters->list[clusters->count - 1] : NULL;
    int64_t rate = clock_rate(to->video), ms = (ticks * 1000 + rate / 2) / rate;
    uint8_t *at = to->out + to->size, longer[2] = {data[0] | 3, data[0] & 3 ? 2 : 1};
    int width = 1;
    if (!to->video && size == 1) {
        data = longer;
        size = 2;
    }
    if (size > MAX_BLOCK || to->room - to->size < BLOCK_HEAD + size)
        return 0;
    if (ms > to->ms)
        to->ms = ms;
    if (!cluster || (to->video && key) || to->ms - cluster->ms >= CLUSTER_MS) {
        if (clusters->count == CLUSTERS)
            return 0;
        cluster = &clusters->list[clusters->count++];
        *cluster = (cluster_t){.ms = to->ms, .key = key};
    }
    *at++ = 0xA3;
    while ((size + 5) >> 7 * width)
        width++;
    for (int n = width - 1; n >= 0; n--)
        *at++ = (uint8_t)(((size + 4) | 1u << 7 * width) >> 8 * n);
    at[0] = 0x81;
    put16(at + 1, (uint32_t)(to->ms - cluster->ms));
    at[3] = key ? 0x80 : 0;
    memcpy(at + 4, data, size);
    cluster->end = to->size = (size_t)(at - to->out) + 4 + size;
    return 1;
}

/* Returns 0 for a journal beyond the limits here, which is then left to Python. */
int webm_clusters(const uint8_t *records, size_t size, int video, int32_t last_ticks,
                  clusters_t *clusters, uint8_t *out, size_t room)
{
    writer_t to = {.clusters = clusters, .video = video, .out = out, .room = room};
    size_t at = 0;
    unit_t next = {0};
    int more = journal_read(records, size, &at, &next);
    int64_t start = next.ticks, heard = 0;
    clusters->ticks = clusters->count = clusters->stereo = 0;
    while (more) {
        unit_t unit = next;
        int64_t ticks = clusters->ticks = minus(unit.ticks, start), end;
        more = journal_read(records, size, &at, &next);
        end = more ? minus(next.ticks, start) : ticks + last_ticks;
        if (!unit.size || next.ticks < start || end < 0 || end > MAX_TICKS)
            return 0;
        if (!write_block(&to, ticks, unit.key, unit.data, unit.size))
            return 0;
        if (video)
            continue;
        clusters->stereo |= unit.data[0] >> 2 & 1;
        for (heard += opus_duration(unit.data, unit.size); end - heard >= 480;) {
            uint8_t empty = opus_concealed(unit.data[0], end - heard >= 960);
            if (!write_block(&to, heard, unit.key, &empty, 1))
                return 0;
            heard += opus_duration(&empty, 1);
        }
    }
    return 1;
}
