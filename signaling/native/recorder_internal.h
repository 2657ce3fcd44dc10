/* Types and functions shared by the recorder's C files. */

#include "internal.h"
#include "recorder.h"

#define FEED_RECORD 10 /* bytes before each packet of the feed: size and time */
#define SECOND_NS 1000000000

/* `Unit` of recording/journal.py. */
typedef struct {
    int64_t ticks, arrival_ns;
    int key;
    size_t size;
    const uint8_t *data;
} unit_t;

node_t *node_new(reader_t *reader, int kind, size_t size);
void frames_packet(reader_t *reader, node_t *packet);
void frames_lost(reader_t *reader, int64_t packets);
size_t journal_write(const unit_t *unit, uint8_t *out, size_t room);
int journal_read(const uint8_t *records, size_t size, size_t *at, unit_t *unit);
int opus_duration(const uint8_t *packet, size_t size);
uint8_t opus_concealed(uint8_t first, int is_long);

static inline int64_t clock_rate(int video) { return video ? 90000 : 48000; }

static inline uint64_t get64(const uint8_t *at) { return (uint64_t)get32(at) << 32 | get32(at + 4); }

static inline void put64(uint8_t *at, uint64_t value)
{
    put32(at, (uint32_t)(value >> 32));
    put32(at + 4, (uint32_t)value);
}

/* A difference of times that wraps around instead of overflowing. */
static inline int64_t minus(int64_t a, int64_t b) { return (int64_t)((uint64_t)a - (uint64_t)b); }
