/* Opus packets without decoding (RFC 6716 section 3). Agrees with signaling/wire/opus.py. */

#include "recorder_internal.h"

#define MAX_FRAME 1275
#define MAX_SAMPLES 5760

int opus_frame_samples(int config)
{
    if (config < 12)
        return config % 4 ? 960 * (config % 4) : 480;
    return config < 16 ? 480 << config % 2 : 120 << config % 4;
}

/* Returns a packet's duration in samples, or 0 if it is invalid. */
int opus_duration(const uint8_t *packet, size_t size)
{
    size_t at = 1, used = 0; /* by padding, and by frames with a stated length */
    int code, count, varying, padded = 0, samples;
    if (!size)
        return 0;
    code = packet[0] & 3;
    count = code ? 2 : 1;
    varying = code == 2;
    if (code == 3) {
        if (size < 2)
            return 0;
        count = packet[1] & 0x3F;
        padded = packet[1] & 0x40;
        varying = packet[1] & 0x80;
        at = 2;
    }
    samples = count * opus_frame_samples(packet[0] >> 3);
    if (!count || samples > MAX_SAMPLES)
        return 0;
    for (; padded; at++) {
        if (at >= size)
            return 0;
        padded = packet[at] == 255;
        used += packet[at] - padded;
    }
    for (; varying && count > 1; count--) {
        if (at >= size || (packet[at] >= 252 && at + 1 >= size))
            return 0;
        used += packet[at];
        if (packet[at++] >= 252)
            used += 4 * packet[at++];
    }
    if (used > size - at)
        return 0;
    size -= at + used;
    return size % count == 0 && size / count <= MAX_FRAME ? samples : 0;
}

/* An empty packet of 20 or 10 ms, in the mode of the packet that begins with `first`. */
uint8_t opus_concealed(uint8_t first, int is_long)
{
    int config = first >> 3;
    config = config < 12 ? config & ~3 : config < 16 ? config & ~1 : (config & ~3) | 2;
    return (uint8_t)((config | is_long) << 3 | (first & 4));
}
