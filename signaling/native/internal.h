/* Types and functions shared by the C files of the native media path. */

#ifndef CHIBO_MEDIA_INTERNAL_H
#define CHIBO_MEDIA_INTERNAL_H

#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "media.h"

#define SLOT (MAX_PACKET + TRAILER + 12)
#define NO_PICTURE (-1)
#define DATAGRAM_SIZE 2048
#define SRTP_OK 0
#define RUN 16
#define SR 200 /* the RTCP type of a sender report */

/* A packet taken apart. Header extensions are found by number; size 0 means absent. */
typedef struct {
    int payload_type, marker, payload_size, extension_count;
    uint16_t seq;
    uint32_t timestamp, ssrc;
    const uint8_t *payload;
    uint8_t numbers[255], sizes[256], listed[32];
    const uint8_t *values[256];
} packet_t;

/* The VP8 payload descriptor, RFC 7741 section 4.2; -1 where a field is absent. */
typedef struct {
    int size, start, picture, is_long, tl0, tid_byte;
} vp8_t;

/* An outgoing datagram; its address is a copy, for the transport may close before it leaves.
 * `next` is the slot of the following one to the same address, or -1. */
typedef struct {
    int socket, address_size, size, next;
    uint8_t address[28];
    uint8_t data[SLOT];
} slot_t;

/* A packet that Python has to send. */
typedef struct {
    int transport, size;
    size_t at;
} handed_t;

/* Consecutive packets of one stream. The whole run is sent to one subscriber, then to the next,
 * so that a subscriber's state and keys are in the CPU cache for all packets but the first. */
typedef struct {
    const transport_t *from;
    fanout_t *fanout;
    int count;
    double now;
    int64_t seqs[RUN];
    packet_t packets[RUN]; /* behind the last one there is room for the next */
} run_t;

typedef int (*srtp_function)(void *session, void *packet, int *size);

struct media {
    srtp_function protect, unprotect, unprotect_rtcp;
    uint64_t dropped, sent;
    slot_t slots[SLOTS];
    int slot_count, heads[SLOTS], head_count; /* the first slots of each address */
    uint32_t round;                           /* numbers the batches of slots */
    int segmenting, refused;
    double waited;
    int sheds_video, sheds_audio; /* only recorders get them, while stale packets are read */
    const transport_t *held[BATCH]; /* senders of whom this batch left a keyframe to Python */
    int held_count;
    uint8_t *handed_data;
    size_t handed_size, handed_room;
    handed_t *handed;
    int handed_count, handed_slots;
    run_t run;
    struct sockaddr_storage from[BATCH];
    uint8_t incoming[BATCH][DATAGRAM_SIZE];
};

int packet_parse(packet_t *packet, const uint8_t *data, int size);
int packet_load(packet_t *packet, const uint8_t *items, int size);
int packet_items_size(const packet_t *packet);
void packet_store(const packet_t *packet, uint8_t *items);
int vp8_parse(vp8_t *found, const uint8_t *payload, int size);

/* Room for one outgoing packet; `slot_send` protects and queues what was written there. */
uint8_t *slot_next(media_t *media);
void slot_send(media_t *media, transport_t *to, int head, int size, uint32_t rollover);
void slot_queue(media_t *media, transport_t *to, int size);
int feed_append(transport_t *to, const uint8_t *packet, int size);
int srtp_encrypt(const cipher_t *cipher, uint8_t *packet, int head, int size, uint32_t rollover);

/* Joined Opus frames, in join.c. */
int opus_frame_samples(int config);
int join_continues(const fanout_t *fanout, const packet_t *packet, int64_t seq);
int join_hold(fanout_t *fanout, const packet_t *packet, int64_t seq);
int join_is_full(const fanout_t *fanout, const packet_t *packet);
int join_load(packet_t *packet, const fanout_t *fanout, uint32_t seq, int frames);

/* Temporal layers and picture numbers, in vp8.c. */
int temporal_passes(temporal_t *temporal, const vp8_t *vp8, int octets, double now);
void pictures_enter(outlet_t *outlet, const vp8_t *vp8);
void pictures_drop(outlet_t *outlet, const vp8_t *vp8);
void pictures_map(outlet_t *outlet, const vp8_t *vp8, uint16_t *picture, uint8_t *tl0);
void vp8_put(uint8_t *payload, const vp8_t *vp8, uint16_t picture, uint8_t tl0);

void forward(media_t *media, fanout_t *fanout, const packet_t *packets, const int64_t *seqs,
             int count, double now);
packet_t *run_room(media_t *media, const transport_t *from, uint32_t ssrc);
int stable_feedback(stable_t *stable, const uint8_t *body, int size, double now);
int reports_absorb(transport_t *transport, const uint8_t *data, int size, double now);
int consent_renew(consent_t *consent, const uint8_t *data, int size, double now);
const stream_t *stream_find(const transport_t *transport, uint32_t ssrc);
void run_end(media_t *media);
void fanout_give_up(fanout_t *fanout, uint16_t seq);
int awaited(const fanout_t *fanout, const packet_t *packet);
int stream_receive(media_t *media, const stream_t *stream, packet_t *packet, double now);

static inline uint16_t get16(const uint8_t *at) { return (uint16_t)(at[0] << 8 | at[1]); }

static inline uint32_t get32(const uint8_t *at)
{
    return (uint32_t)at[0] << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3];
}

static inline void put16(uint8_t *at, uint32_t value)
{
    at[0] = (uint8_t)(value >> 8);
    at[1] = (uint8_t)value;
}

static inline void put32(uint8_t *at, uint32_t value)
{
    put16(at, value >> 16);
    put16(at + 2, value);
}

#endif
