/* Batched sending: SRTP encryption, sendmmsg and UDP segmentation offload (GSO).
 *
 * The kernel's cost depends on the number of datagrams, hardly on bytes. A burst to one client
 * is passed as one datagram, which the kernel cuts into packets of equal size (UDP_SEGMENT,
 * Linux 4.18).
 */

#define _GNU_SOURCE
#include <errno.h>
#include <netinet/in.h>
#include <netinet/udp.h>
#include <stdlib.h>
#include <string.h>

#include "internal.h"

#define MAX_HANDED (8 << 20) /* bytes waiting for Python to send them */
#define MAX_SEGMENTS 64      /* what every kernel that can do it takes */
#define MAX_RUN 60000        /* bytes, below what one datagram may have */
#define ENOUGH_REFUSED 16    /* runs that the kernel refused, after which no more are tried */

#ifndef UDP_SEGMENT
#define UDP_SEGMENT 103
#endif

/* Messages for one call of the kernel, and the slots behind them. */
typedef struct {
    int count, part_count;
    struct mmsghdr messages[SLOTS];
    struct iovec parts[SLOTS];
    union {
        char space[CMSG_SPACE(sizeof(uint16_t))];
        struct cmsghdr align;
    } controls[SLOTS];
} send_batch_t;

void media_segment(media_t *media, int whether) { media->segmenting = whether; }

uint64_t media_sent(media_t *media) { return media->sent; }

uint8_t *slot_next(media_t *media)
{
    if (media->slot_count == SLOTS)
        media_flush(media);
    return media->slots[media->slot_count].data;
}

/* Puts a packet aside for Python to send, as over TCP. */
static void hand_over(media_t *media, const transport_t *to, const uint8_t *data, int size)
{
    size_t needed = media->handed_size + (size_t)size;
    if (needed > MAX_HANDED) {
        media->dropped++;
        return;
    }
    if (needed > media->handed_room) {
        size_t room = needed * 2;
        uint8_t *grown = realloc(media->handed_data, room);
        if (!grown)
            return;
        media->handed_data = grown;
        media->handed_room = room;
    }
    if (media->handed_count == media->handed_slots) {
        int slots = media->handed_slots ? media->handed_slots * 2 : 64;
        handed_t *grown = realloc(media->handed, (size_t)slots * sizeof *grown);
        if (!grown)
            return;
        media->handed = grown;
        media->handed_slots = slots;
    }
    memcpy(media->handed_data + media->handed_size, data, (size_t)size);
    media->handed[media->handed_count].transport = to->id;
    media->handed[media->handed_count].size = size;
    media->handed[media->handed_count].at = media->handed_size;
    media->handed_count++;
    media->handed_size = needed;
}

/* Puts the slot behind the last one to the same address. */
static void slot_link(media_t *media, transport_t *to, int index)
{
    slot_t *slot = &media->slots[index], *before = &media->slots[to->tail];
    if (to->round == media->round && before->socket == slot->socket &&
        before->address_size == slot->address_size &&
        !memcmp(before->address, slot->address, sizeof slot->address))
        before->next = index;
    else
        media->heads[media->head_count++] = index;
    to->round = media->round;
    to->tail = index;
}

/* Queues the bytes at `slot_next` unchanged, for a transport that has an address. */
void slot_queue(media_t *media, transport_t *to, int size)
{
    slot_t *slot = &media->slots[media->slot_count];
    slot->socket = to->socket;
    slot->address_size = to->address_size;
    memcpy(slot->address, to->address, sizeof slot->address);
    slot->size = size;
    slot->next = -1;
    slot_link(media, to, media->slot_count++);
}

void slot_send(media_t *media, transport_t *to, int head, int size, uint32_t rollover)
{
    slot_t *slot = &media->slots[media->slot_count];
    if (!to->open)
        return;
    if (to->feed) {
        media->dropped += !feed_append(to, slot->data, size);
        return;
    }
    if (to->plain) {
        hand_over(media, to, slot->data, size);
        return;
    }
    if (to->cipher.context)
        size = srtp_encrypt(&to->cipher, slot->data, head, size, rollover);
    else if (!to->tx || media->protect(to->tx, slot->data, &size) != SRTP_OK)
        size = 0;
    if (!size)
        return;
    to->sent_bytes += (uint64_t)size;
    if (!to->address_size) {
        hand_over(media, to, slot->data, size);
        return;
    }
    slot_queue(media, to, size);
}

/* Tells the kernel where to cut. */
static void cut_every(send_batch_t *batch, struct msghdr *header, int size)
{
    uint16_t value = (uint16_t)size;
    struct cmsghdr *control;
    header->msg_control = batch->controls[batch->count].space;
    header->msg_controllen = sizeof batch->controls[batch->count].space;
    control = CMSG_FIRSTHDR(header);
    control->cmsg_level = IPPROTO_UDP;
    control->cmsg_type = UDP_SEGMENT;
    control->cmsg_len = CMSG_LEN(sizeof value);
    memcpy(CMSG_DATA(control), &value, sizeof value);
}

/* Adds a message of the slots from `at` on that can leave as one: of equal size, the last one may
 * be smaller. Returns the slot after them, or -1. */
static int batch_add(send_batch_t *batch, media_t *media, int at)
{
    slot_t *first = &media->slots[at];
    struct msghdr *header = &batch->messages[batch->count].msg_hdr;
    int total = 0, count = 0, size;
    memset(&batch->messages[batch->count], 0, sizeof batch->messages[batch->count]);
    header->msg_name = first->address;
    header->msg_namelen =
        first->address_size == 8 ? sizeof(struct sockaddr_in) : sizeof(struct sockaddr_in6);
    header->msg_iov = &batch->parts[batch->part_count];
    do {
        size = media->slots[at].size;
        batch->parts[batch->part_count].iov_base = media->slots[at].data;
        batch->parts[batch->part_count++].iov_len = (size_t)size;
        total += size;
        count++;
        at = media->slots[at].next;
    } while (at >= 0 && media->segmenting && size == first->size && count < MAX_SEGMENTS &&
             media->slots[at].size <= first->size && total + media->slots[at].size <= MAX_RUN);
    header->msg_iovlen = (size_t)count;
    if (count > 1)
        cut_every(batch, header, first->size);
    batch->count++;
    return at;
}

/* Sends a message's packets one by one, where segmentation offload fails. */
static void send_parts(media_t *media, int socket, const struct msghdr *whole)
{
    struct msghdr part = {.msg_name = whole->msg_name, .msg_namelen = whole->msg_namelen};
    size_t index;
    part.msg_iovlen = 1;
    for (index = 0; index < whole->msg_iovlen; index++) {
        part.msg_iov = &whole->msg_iov[index];
        if (sendmsg(socket, &part, MSG_DONTWAIT) < 0)
            media->dropped++;
    }
}

/* What the kernel does not take is dropped: the receiver's feedback deals with loss. */
static void batch_send(send_batch_t *batch, media_t *media, int socket)
{
    int index, sent;
    for (index = 0; index < batch->count;) {
        const struct msghdr *failed = &batch->messages[index].msg_hdr;
        sent = sendmmsg(socket, batch->messages + index, (unsigned)(batch->count - index),
                        MSG_DONTWAIT);
        if (sent > 0) {
            index += sent;
        } else if (errno != EINTR) {
            if (failed->msg_iovlen > 1 && errno != EAGAIN && errno != ENOBUFS) {
                send_parts(media, socket, failed);
                media->segmenting = media->segmenting && ++media->refused < ENOUGH_REFUSED;
            } else {
                media->dropped += failed->msg_iovlen;
            }
            index++;
        }
    }
    batch->count = batch->part_count = 0;
}

/* Sends what is queued. Returns how many packets wait for Python to send them. */
int media_flush(media_t *media)
{
    static send_batch_t batch;
    int index, at, socket = -1;
    for (index = 0; index < media->head_count; index++) {
        at = media->heads[index];
        if (media->slots[at].socket != socket)
            batch_send(&batch, media, socket);
        socket = media->slots[at].socket;
        while (at >= 0)
            at = batch_add(&batch, media, at);
    }
    batch_send(&batch, media, socket);
    media->sent += (uint64_t)media->slot_count;
    media->slot_count = media->head_count = 0;
    if (!++media->round)
        media->round = 1;
    return media->handed_count;
}

/* A packet for Python to send: its size, or -1 past the last one. */
int media_handed(media_t *media, int index, int *transport, uint8_t **data)
{
    if (index < 0 || index >= media->handed_count)
        return -1;
    *transport = media->handed[index].transport;
    *data = media->handed_data + media->handed[index].at;
    return media->handed[index].size;
}

void media_handed_clear(media_t *media)
{
    media->handed_count = 0;
    media->handed_size = 0;
}
