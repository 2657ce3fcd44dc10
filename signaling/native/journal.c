/* The records of the recorder's journal. Agrees with recording/journal.py. */

#include <string.h>

#include "recorder_internal.h"

#define RECORD_HEAD 9
#define UNIT_HEAD 17
#define CLOCK_SIZE 16
#define UNIT 1
#define CLOCK 2
#define STRIDE 16

/* crc_table[n][byte] is the remainder of `byte` followed by n zero bytes. */
static uint32_t crc_table[STRIDE][256];

__attribute__((constructor)) static void fill_crc_table(void)
{
    for (uint32_t byte = 0; byte < 256; byte++) {
        uint32_t crc = byte;
        for (int n = 0; n < STRIDE; n++) {
            for (int bit = 0; bit < 8; bit++)
                crc = crc >> 1 ^ (crc & 1 ? 0xEDB88320 : 0);
            crc_table[n][byte] = crc;
        }
    }
}

/* CRC-32 as in zlib, whose headers the build does not require. */
static uint32_t checksum(const uint8_t *data, size_t size)
{
    uint32_t crc = 0xFFFFFFFF;
    for (; size >= STRIDE; data += STRIDE, size -= STRIDE) {
        uint32_t next = 0;
#pragma GCC unroll 16
        for (int n = STRIDE - 1; n >= 0; n--)
            next ^= crc_table[STRIDE - 1 - n][data[n] ^ (n < 4 ? crc >> 8 * n & 0xFF : 0)];
        crc = next;
    }
    while (size--)
        crc = crc >> 8 ^ crc_table[0][(crc ^ *data++) & 0xFF];
    return ~crc;
}

/* Returns the size of the record, or 0 if it does not fit. */
size_t journal_write(const unit_t *unit, uint8_t *out, size_t room)
{
    size_t length = UNIT_HEAD + unit->size;
    uint8_t *body;
    if (room < RECORD_HEAD + length)
        return 0;
    body = out + RECORD_HEAD;
    put64(body, (uint64_t)unit->ticks);
    put64(body + 8, (uint64_t)unit->arrival_ns);
    body[16] = (uint8_t)unit->key;
    memcpy(body + UNIT_HEAD, unit->data, unit->size);
    put32(out, (uint32_t)length);
    put32(out + 4, checksum(body, length));
    out[8] = UNIT;
    return RECORD_HEAD + length;
}

/* Reads the next unit from offset `at` on. Returns 0 at the end and at a damaged record. */
int journal_read(const uint8_t *records, size_t size, size_t *at, unit_t *unit)
{
    while (size - *at >= RECORD_HEAD) {
        const uint8_t *head = records + *at, *body = head + RECORD_HEAD;
        size_t length = get32(head);
        if (length > size - *at - RECORD_HEAD || checksum(body, length) != get32(head + 4))
            return 0;
        if ((head[8] == UNIT && length < UNIT_HEAD) || (head[8] == CLOCK && length != CLOCK_SIZE))
            return 0;
        *at += RECORD_HEAD + length;
        if (head[8] == UNIT) {
            *unit = (unit_t){(int64_t)get64(body), (int64_t)get64(body + 8), body[16] != 0,
                             length - UNIT_HEAD, body + UNIT_HEAD};
            return 1;
        }
    }
    return 0;
}
