/* Routine RTCP (RFC 3550 section 6.4): sender reports, and receiver reports without loss.
 *
 * tracks.py and downtrack.py in signaling/sfu do the same in Python, on the same state.
 */

#include <math.h>

#include "internal.h"

#define RR 201
#define SDES 202
#define RTPFB 205
#define XR 207
#define TWCC 15
#define RR_SIZE 8
#define BLOCK 24

static int part_size(const uint8_t *part) { return 4 + 4 * get16(part + 2); }

/* Where the blocks of a sender or receiver report begin. */
static int blocks_at(const uint8_t *part) { return part[1] == SR ? SR_SIZE : RR_SIZE; }

/* The stream of a sender report; NULL if it is unknown or has subscribers in Python. */
static const stream_t *reported_stream(const transport_t *transport, const uint8_t *part)
{
    const stream_t *stream = stream_find(transport, get32(part + 4));
    if (!stream || stream->fanout->intercept == EVERYTHING)
        return NULL;
    return stream->whole && stream->whole->intercept == EVERYTHING ? NULL : stream;
}

static int is_routine_report(const transport_t *transport, const uint8_t *part)
{
    int count = part[0] & 31, index;
    if (blocks_at(part) + count * BLOCK > part_size(part) || (count && !transport->stable))
        return 0;
    for (index = 0; index < count; index++)
        if (part[blocks_at(part) + index * BLOCK + 4]) /* the fraction lost */
            return 0;
    return part[1] == RR || reported_stream(transport, part);
}

static void take_clock(fanout_t *fanout, const uint8_t *part, double now)
{
    int index;
    fanout->clock_ntp = (uint64_t)get32(part + 8) << 32 | get32(part + 12);
    fanout->clock_rtp = get32(part + 16);
    fanout->clock_at = now;
    for (index = 0; index < fanout->outlet_count; index++) {
        outlet_t *outlet = fanout->outlets[index];
        outlet->reports.pending = 1;
        outlet->reports.ntp = fanout->clock_ntp;
        outlet->reports.rtp = fanout->clock_rtp + outlet->time_offset;
    }
}

static void take_block(const stable_t *stable, const uint8_t *block, double now)
{
    reports_t *reports = NULL;
    int index;
    for (index = 0; !reports && index < stable->outlet_count; index++)
        if (stable->ssrcs[index] == get32(block))
            reports = &stable->outlets[index]->reports;
    if (!reports)
        return;
    reports->loss = 0;
    for (index = 0; index < KEPT_REPORTS; index++)
        if (reports->sent_at[index] && reports->sent_ids[index] == get32(block + 16))
            reports->round_trip =
                fmax(0, now - reports->sent_at[index] - get32(block + 20) / 65536.0);
}

static void take_report(const transport_t *transport, const uint8_t *part, double now)
{
    int index;
    if (part[1] == SR) {
        const stream_t *stream = reported_stream(transport, part);
        take_clock(stream->fanout, part, now);
        if (stream->whole)
            take_clock(stream->whole, part, now);
    }
    for (index = 0; index < (part[0] & 31); index++)
        take_block(transport->stable, part + blocks_at(part) + index * BLOCK, now);
}

/* Handles a compound packet if all its parts are routine. Otherwise changes nothing, returns 0. */
int reports_absorb(transport_t *transport, const uint8_t *data, int size, double now)
{
    const uint8_t *part, *end = data + size, *feedback = NULL;
    for (part = data; part < end; part += part_size(part)) {
        if (end - part < 4 || part[0] >> 6 != 2 || part_size(part) > end - part)
            return 0;
        if (part[1] == SR || part[1] == RR) {
            if (!is_routine_report(transport, part))
                return 0;
        } else if (part[1] == RTPFB && (part[0] & 31) == TWCC) {
            if (feedback || !transport->stable || part_size(part) < 12)
                return 0;
            feedback = part;
        } else if (part[1] != SDES && part[1] != XR) { /* Python ignores these two as well */
            return 0;
        }
    }
    if (feedback &&
        !stable_feedback(transport->stable, feedback + 12, part_size(feedback) - 12, now))
        return 0;
    for (part = data; part < end; part += part_size(part))
        if (part[1] == SR || part[1] == RR)
            take_report(transport, part, now);
    return 1;
}

/* Writes a subscriber's pending sender reports, as many as fit. Returns their size. */
int reports_write(stable_t *stable, uint8_t *out, int room, double now)
{
    int index, older, size = 0;
    for (index = 0; index < stable->outlet_count && size + SR_SIZE <= room; index++) {
        outlet_t *outlet = stable->outlets[index];
        reports_t *reports = &outlet->reports;
        int due = reports->pending && outlet->packets;
        reports->pending = 0;
        if (!due)
            continue;
        for (older = 0; older < KEPT_REPORTS - 1; older++) {
            reports->sent_ids[older] = reports->sent_ids[older + 1];
            reports->sent_at[older] = reports->sent_at[older + 1];
        }
        reports->sent_ids[KEPT_REPORTS - 1] = (uint32_t)(reports->ntp >> 16);
        reports->sent_at[KEPT_REPORTS - 1] = now;
        put32(out + size, 0x80u << 24 | SR << 16 | (SR_SIZE / 4 - 1));
        put32(out + size + 4, outlet->ssrc);
        put32(out + size + 8, (uint32_t)(reports->ntp >> 32));
        put32(out + size + 12, (uint32_t)reports->ntp);
        put32(out + size + 16, reports->rtp);
        put32(out + size + 20, (uint32_t)outlet->packets);
        put32(out + size + 24, (uint32_t)outlet->octets);
        size += SR_SIZE;
    }
    return size;
}
