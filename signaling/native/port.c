/* Batched receiving: recvmmsg, lookup by address, SRTP decryption, and hand-off to Python. */

#define _GNU_SOURCE
#include <errno.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include "internal.h"

#define LONGEST_WAIT 30.0 /* seconds; beyond that the clock was set meanwhile */
/* Seconds that a datagram has waited, from which the socket buffer is about to overflow. Every
 * loss there makes work for Python and brings NACKs from all subscribers, which would prolong
 * the overflow. */
#define STALE 0.2
/* Load shedding: at this fill of the socket buffer, packets are forwarded only to recorders.
 * After an overflow the recorder would miss packets too, and no vote could be opened. */
#define SHED_VIDEO 0.5
#define SHED_AUDIO 0.75
#define MAX_VIDEO_BACKLOG (4 << 20) /* bytes, however large the buffer: audio waits behind them */

typedef struct {
    uint8_t bytes[28];
    int size;
    transport_t *transport;
} address_entry_t;

struct port {
    uint64_t seed;
    address_entry_t *entries;
    uint32_t count, room;
};

media_t *media_new(void)
{
    media_t *media = calloc(1, sizeof *media);
    if (media) {
        media->round = 1; /* 0 is that of a new transport */
        media->segmenting = 1;
    }
    return media;
}

void media_use_srtp(media_t *media, void *protect, void *unprotect, void *unprotect_rtcp)
{
    /* POSIX lets a data pointer carry a function. */
    memcpy(&media->protect, &protect, sizeof media->protect);
    memcpy(&media->unprotect, &unprotect, sizeof media->unprotect);
    memcpy(&media->unprotect_rtcp, &unprotect_rtcp, sizeof media->unprotect_rtcp);
}

void media_free(media_t *media)
{
    if (media) {
        free(media->handed_data);
        free(media->handed);
        free(media);
    }
}

uint64_t media_dropped(media_t *media) { return media->dropped; }

/* Addresses: an open hash table, at most half full. Python fills it anew when one goes. */

port_t *port_new(uint64_t seed)
{
    port_t *port = calloc(1, sizeof *port);
    if (port)
        port->seed = seed;
    return port;
}

void port_free(port_t *port)
{
    if (port) {
        free(port->entries);
        free(port);
    }
}

static int address_size(const struct sockaddr_storage *from)
{
    return from->ss_family == AF_INET ? 8 : from->ss_family == AF_INET6 ? 28 : 0;
}

static uint32_t address_hash(const port_t *port, const uint8_t *bytes, int size)
{
    uint64_t hash = port->seed;
    int index;
    for (index = 0; index < size; index++)
        hash = (hash ^ bytes[index]) * 0x100000001B3ULL;
    return (uint32_t)(hash ^ hash >> 32);
}

static address_entry_t *entry_of(port_t *port, const uint8_t *bytes, int size)
{
    uint32_t mask = port->room - 1, at = address_hash(port, bytes, size) & mask;
    while (port->entries[at].transport &&
           (port->entries[at].size != size || memcmp(port->entries[at].bytes, bytes, (size_t)size)))
        at = (at + 1) & mask;
    return &port->entries[at];
}

static int port_grow(port_t *port)
{
    address_entry_t *before = port->entries;
    uint32_t room = port->room, index;
    address_entry_t *entries = calloc(room ? room * 2 : 64, sizeof *entries);
    if (!entries)
        return 0;
    port->entries = entries;
    port->room = room ? room * 2 : 64;
    for (index = 0; index < room; index++)
        if (before[index].transport)
            *entry_of(port, before[index].bytes, before[index].size) = before[index];
    free(before);
    return 1;
}

/* What comes from `address` (the first 8 bytes of sockaddr_in, 28 of sockaddr_in6) is the
 * transport's. Returns 0 if there is no memory. */
int port_listen(port_t *port, const uint8_t *address, int size, transport_t *transport)
{
    address_entry_t *entry;
    if (size < 0 || size > (int)sizeof entry->bytes ||
        (2 * (port->count + 1) > port->room && !port_grow(port)))
        return 0;
    entry = entry_of(port, address, size);
    port->count += !entry->transport;
    memcpy(entry->bytes, address, (size_t)size);
    entry->size = size;
    entry->transport = transport;
    return 1;
}

void port_clear(port_t *port)
{
    if (port->entries)
        memset(port->entries, 0, port->room * sizeof *port->entries);
    port->count = 0;
}

static transport_t *transport_at(port_t *port, const struct sockaddr_storage *from)
{
    int size = address_size(from);
    return port->count && size ? entry_of(port, (const uint8_t *)from, size)->transport : NULL;
}

/* Receiving */

static const stream_t *stream_of(const transport_t *transport, const packet_t *packet)
{
    const stream_t *stream = stream_find(transport, packet->ssrc);
    return stream && stream->payload_type == packet->payload_type ? stream : NULL;
}

/* An awaited keyframe goes to Python, and so does the sender's video after it in this batch.
 * Otherwise the layer being left would overtake the keyframe, by as long as the batch has
 * waited. */
static int is_held(media_t *media, const transport_t *transport, const fanout_t *fanout,
                   const packet_t *packet)
{
    int index;
    if (fanout->codec != VP8)
        return 0;
    for (index = 0; index < media->held_count; index++)
        if (media->held[index] == transport)
            return 1;
    if (!awaited(fanout, packet))
        return 0;
    media->held[media->held_count++] = transport;
    return 1;
}

/* Handles a decrypted packet if it is the next one of a known stream. */
static int take(media_t *media, transport_t *transport, packet_t *packet, double now,
                double waited)
{
    const stream_t *stream = stream_of(transport, packet);
    fanout_t *fanout = stream ? stream->fanout : NULL;
    int reports = transport->transport_cc && packet->sizes[transport->transport_cc] == 2;
    int heard = transport->level && packet->sizes[transport->level];
    if (!fanout || is_held(media, transport, fanout, packet))
        return 0;
    if (waited > STALE)
        fanout_give_up(fanout, packet->seq);
    if ((reports && transport->arrival_count == ARRIVALS) ||
        (heard && fanout->level_count == LEVELS) || !stream_receive(media, stream, packet, now))
        return 0;
    if (reports) {
        transport->arrival_numbers[transport->arrival_count] =
            get16(packet->values[transport->transport_cc]);
        transport->arrival_times[transport->arrival_count++] = now - waited;
        transport->last_ssrc = packet->ssrc;
    }
    if (heard && !fanout->muted)
        fanout->levels[fanout->level_count++] = packet->values[transport->level][0] & 0x7F;
    return 1;
}

/* Decrypts in place and handles what needs no decision. Returns whether `item` is for Python. */
static int ingest(media_t *media, transport_t *transport, uint8_t *data, int size, double now,
                  item_t *item)
{
    packet_t *packet;
    int is_rtcp;
    if (size < 12 || size > MAX_PACKET || !transport->open || !(transport->rx || transport->plain))
        return 0;
    is_rtcp = (data[1] & 0x7F) >= 64 && (data[1] & 0x7F) < 96; /* RFC 5761 section 4 */
    if (is_rtcp && item->waited > STALE && data[1] != SR && !transport->records)
        return 0;
    if (transport->rx) {
        srtp_function open = is_rtcp ? media->unprotect_rtcp : media->unprotect;
        if (open(transport->rx, data, &size) != SRTP_OK) {
            transport->rejected++; /* forged or replayed */
            return 0;
        }
    }
    if (is_rtcp) {
        if (reports_absorb(transport, data, size, now))
            return 0;
    } else {
        packet = run_room(media, transport, get32(data + 8));
        if (!packet_parse(packet, data, size) || take(media, transport, packet, now, item->waited))
            return 0;
    }
    item->kind = is_rtcp ? RTCP : RTP;
    item->transport = transport->id;
    item->data = data;
    item->size = size;
    item->address_size = 0;
    return 1;
}

/* One packet that came over TCP. `item` stays good until the next call. */
int media_ingest(media_t *media, transport_t *transport, const uint8_t *data, int size,
                 double now, item_t *item)
{
    int found;
    if (size < 0 || size > DATAGRAM_SIZE)
        return 0;
    memcpy(media->incoming[0], data, (size_t)size);
    item->waited = 0;
    media->held_count = 0;
    found = ingest(media, transport, media->incoming[0], size, now, item);
    run_end(media);
    return found;
}

/* Answers a repeated consent check, if it comes from the address in use. */
static int answer_check(media_t *media, transport_t *transport, int index, int size, double now)
{
    consent_t *consent = transport->consent;
    if (!consent || transport->address_size != address_size(&media->from[index]) ||
        memcmp(transport->address, &media->from[index], (size_t)transport->address_size) ||
        !consent_renew(consent, media->incoming[index], size, now))
        return 0;
    memcpy(slot_next(media), consent->response, (size_t)consent->response_size);
    slot_queue(media, transport, consent->response_size);
    return 1;
}

/* A datagram that is not media: checks from anybody, DTLS records from known clients only. */
static int demultiplex(media_t *media, int index, int size, transport_t *transport, double now,
                    item_t *item)
{
    uint8_t *data = media->incoming[index];
    if (!size)
        return 0;
    if (transport && data[0] > 127 && data[0] < 192)
        return ingest(media, transport, data, size, now, item);
    if (data[0] >= 4 && !(transport && data[0] > 19 && data[0] < 64))
        return 0;
    if (transport && answer_check(media, transport, index, size, now))
        return 0;
    item->kind = DATAGRAM;
    item->transport = transport ? transport->id : -1;
    item->data = data;
    item->size = size;
    item->address = (uint8_t *)&media->from[index];
    item->address_size = address_size(&media->from[index]);
    return item->address_size > 0;
}

/* How long before `read` a datagram arrived, by the kernel's timestamp. Feedback reports that
 * time: senders would take our own lag for congestion, and send worse video to the recorder. */
static double waited(struct msghdr *header, const struct timespec *read)
{
    struct cmsghdr *control = CMSG_FIRSTHDR(header);
    struct timespec came;
    double seconds;
    if (!control || control->cmsg_level != SOL_SOCKET || control->cmsg_type != SCM_TIMESTAMPNS ||
        control->cmsg_len != CMSG_LEN(sizeof came))
        return 0;
    memcpy(&came, CMSG_DATA(control), sizeof came);
    seconds = (double)(read->tv_sec - came.tv_sec) + (double)(read->tv_nsec - came.tv_nsec) / 1e9;
    return seconds > 0 && seconds < LONGEST_WAIT ? seconds : 0;
}

double media_waited(media_t *media) { return media->waited; }

static void shed_by_backlog(media_t *media, int fd)
{
    uint32_t memory[SK_MEMINFO_VARS], used, room;
    socklen_t size = sizeof memory;
    if (getsockopt(fd, SOL_SOCKET, SO_MEMINFO, memory, &size))
        return;
    used = memory[SK_MEMINFO_RMEM_ALLOC];
    room = memory[SK_MEMINFO_RCVBUF];
    media->sheds_video = used > SHED_VIDEO * room || used > MAX_VIDEO_BACKLOG;
    media->sheds_audio = used > SHED_AUDIO * room;
}

/* Reads up to BATCH datagrams. Returns how many `items` are for Python, -1 for a socket error;
 * `received` says how many there were. Items stay good until the next call. */
int media_receive(media_t *media, port_t *port, int fd, double now, item_t *items,
                  int *received)
{
    struct mmsghdr messages[BATCH];
    struct iovec parts[BATCH];
    _Alignas(struct cmsghdr) char stamps[BATCH][CMSG_SPACE(sizeof(struct timespec))];
    struct timespec read;
    int index, count, found = 0;
    clock_gettime(CLOCK_REALTIME, &read);
    for (index = 0; index < BATCH; index++) {
        parts[index].iov_base = media->incoming[index];
        parts[index].iov_len = DATAGRAM_SIZE;
        memset(&messages[index], 0, sizeof messages[index]);
        messages[index].msg_hdr.msg_name = &media->from[index];
        messages[index].msg_hdr.msg_namelen = sizeof media->from[index];
        messages[index].msg_hdr.msg_iov = &parts[index];
        messages[index].msg_hdr.msg_iovlen = 1;
        messages[index].msg_hdr.msg_control = stamps[index];
        messages[index].msg_hdr.msg_controllen = sizeof stamps[index];
    }
    *received = media->held_count = 0;
    count = recvmmsg(fd, messages, BATCH, MSG_DONTWAIT, NULL);
    if (count < 0)
        return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR ? 0 : -1;
    *received = count;
    if (count == BATCH && waited(&messages[0].msg_hdr, &read) > STALE)
        shed_by_backlog(media, fd);
    for (index = 0; index < count; index++) {
        if (messages[index].msg_hdr.msg_flags & MSG_TRUNC)
            continue;
        media->waited = items[found].waited = waited(&messages[index].msg_hdr, &read);
        found += demultiplex(media, index, (int)messages[index].msg_len,
                          transport_at(port, &media->from[index]), now, &items[found]);
    }
    run_end(media);
    media->sheds_video = media->sheds_audio = 0;
    return found;
}
