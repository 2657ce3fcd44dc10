/* Transport-wide congestion control (TWCC) feedback: sums up a subscriber's, writes a
 * publisher's.
 *
 * Source: draft-holmer-rmcat-transport-wide-cc-extensions-01 §3.1. twcc.py, send_history.py and
 * link_stats.py in signaling/sfu do the same in Python; the two must agree.
 */

#include <math.h>

#include "internal.h"

#define TICK 0.000250           /* seconds per unit of a receive delta */
#define REFERENCE 0.064         /* seconds per unit of the reference time */
#define WRAP (16777216 * 0.064) /* seconds after which arrival times begin anew */
#define JUMP 60                 /* seconds; a larger change of delay is a clock jump */
#define MAX_STATUSES 4096

/* As in signaling/sfu/send_history.py. */
#define REPORTED (1u << 29)
#define MISSED (1u << 30)
#define REPEATED (1u << 31)
#define BYTES (REPORTED - 1)

/* The statuses of one chunk into `symbols`; returns how many, at most `left`. */
static int chunk_read(uint8_t *symbols, int chunk, int left)
{
    int count, index;
    if (!(chunk & 0x8000)) {
        count = chunk & 0x1FFF;
        if (count > left)
            count = left;
        for (index = 0; index < count; index++)
            symbols[index] = (uint8_t)(chunk >> 13);
        return count;
    }
    count = chunk & 0x4000 ? 7 : 14;
    for (index = 0; index < count && index < left; index++)
        symbols[index] = (uint8_t)(chunk & 0x4000 ? chunk >> (12 - 2 * index) & 3
                                                  : chunk >> (13 - index) & 1);
    return index;
}

/* Arrival times of consecutive packets, NAN for a lost one. Returns how many, 0 if malformed. */
static int arrivals_read(double *arrivals, const uint8_t *body, int size)
{
    uint8_t symbols[MAX_STATUSES];
    int total, count = 0, at = 8, index, ticks;
    double clock;
    if (size < 10)
        return 0;
    total = get16(body + 2);
    if (!total || total > MAX_STATUSES)
        return 0;
    while (count < total) {
        if (at + 2 > size)
            return 0;
        count += chunk_read(symbols + count, get16(body + at), total - count);
        at += 2;
    }
    clock = (get32(body + 4) >> 8) * REFERENCE;
    for (index = 0; index < total; index++) {
        if (symbols[index] == 0 || symbols[index] == 3) {
            arrivals[index] = NAN;
            continue;
        }
        if (at + symbols[index] > size)
            return 0;
        ticks = symbols[index] == 1 ? body[at] : (int16_t)get16(body + at);
        at += symbols[index];
        clock += ticks * TICK;
        arrivals[index] = clock;
    }
    return total;
}

/* The stored size of a packet if the feedback reports something new about it, else 0. */
static uint32_t unreported(const summary_t *summary, int64_t number, int64_t following,
                           double arrived)
{
    uint32_t size;
    if (number < following - ((int64_t)summary->mask + 1) || number >= following)
        return 0;
    size = summary->sizes[number & summary->mask];
    return size & REPORTED || (isnan(arrived) && size & MISSED) ? 0 : size;
}

/* Adds one packet's result to the summary. Returns 0 if the receiver's clock has jumped. */
static int add(summary_t *summary, uint32_t size, double sent, double arrived)
{
    int late = !!(size & MISSED);
    summary->known++;
    summary->packets++;
    if (isnan(arrived)) {
        summary->lost++;
        return 1;
    }
    summary->octets += size & BYTES;
    summary->packets -= late; /* was counted before */
    if (size & REPEATED) {
        summary->lost += !late;
        return 1;
    }
    if (summary->has_latest) {
        arrived += rint((summary->latest - arrived) / WRAP) * WRAP;
        if (fabs(arrived - summary->latest) > JUMP)
            return 0;
    }
    summary->latest = arrived;
    summary->has_latest = 1;
    summary->lost -= late;
    if (!summary->arrived || arrived - sent < summary->quickest)
        summary->quickest = arrived - sent;
    if (!summary->arrived || arrived > summary->last)
        summary->last = arrived;
    if (sent > summary->sent)
        summary->sent = sent;
    summary->arrived = 1;
    return 1;
}

/* Sums up what is new in the feedback and marks it as reported. Returns 0 and marks nothing if
 * the feedback is malformed, needs Python, or shows that the link is no longer `stable`. */
static int sum_up(summary_t *summary, const uint8_t *body, int size, const stable_t *stable)
{
    double arrivals[MAX_STATUSES];
    int total = arrivals_read(arrivals, body, size), index;
    int64_t following = (int64_t)*summary->counter, first;
    uint32_t found;
    if (!total)
        return 0;
    summary->known = summary->packets = summary->lost = summary->arrived = 0;
    summary->octets = 0;
    summary->sent = 0.0;
    first = following + (int16_t)(get16(body) - (uint16_t)following);
    for (index = 0; index < total; index++) {
        found = unreported(summary, first + index, following, arrivals[index]);
        if (found &&
            !add(summary, found, summary->times[(first + index) & summary->mask], arrivals[index]))
            return 0;
    }
    if (stable && (summary->lost || !summary->arrived || summary->quickest > stable->ceiling))
        return 0;
    for (index = 0; index < total; index++) {
        found = unreported(summary, first + index, following, arrivals[index]);
        if (found)
            summary->sizes[(first + index) & summary->mask] =
                found | (isnan(arrivals[index]) ? MISSED : REPORTED);
    }
    return 1;
}

int feedback_read(summary_t *summary, const uint8_t *body, int size)
{
    return sum_up(summary, body, size, NULL);
}

/* Adds feedback to a stable link's summary. Returns 0 if Python has to handle it. */
int stable_feedback(stable_t *stable, const uint8_t *body, int size, double now)
{
    summary_t sum = stable->summary;
    const summary_t *before = &stable->summary;
    if (!sum_up(&sum, body, size, stable))
        return 0;
    if (before->known) {
        sum.known += before->known;
        sum.packets += before->packets;
        sum.octets += before->octets;
        sum.quickest = fmin(sum.quickest, before->quickest);
        sum.last = fmax(sum.last, before->last);
    }
    stable->summary = sum;
    stable->at = now;
    return 1;
}

/* Takes a transport's arrivals if they are numbered from `first` on and each delta fits a byte.
 * Returns their reference time, else -1. */
int64_t arrivals_run(transport_t *transport, uint16_t first, uint8_t *deltas)
{
    int64_t reference = (int64_t)(transport->arrival_times[0] / REFERENCE);
    int64_t clock = reference * llrint(REFERENCE / TICK), ticks;
    int index;
    if (!transport->arrival_count || reference < 0)
        return -1;
    for (index = 0; index < transport->arrival_count; index++) {
        ticks = llrint(transport->arrival_times[index] / TICK) - clock;
        if (transport->arrival_numbers[index] != first++ || ticks < 0 || ticks > 255)
            return -1;
        deltas[index] = (uint8_t)ticks;
        clock += ticks;
    }
    transport->arrival_count = 0;
    return reference;
}
