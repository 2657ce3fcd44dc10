/* The interface of the native media path: read by the C compiler and, unchanged, by cffi.
 *
 * One thread only. Memory belongs to Python, except for the packets that a fanout keeps. Times
 * are seconds of the caller's clock. Sequence numbers of type int64_t are extended; they never
 * wrap.
 */

#define MAX_PACKET 1500
#define TRAILER 144
#define BATCH 64
#define SLOTS 512
#define SEGMENTS 8
#define OFFSETS 64
#define TEMPORAL_LEVELS 4
#define PADDING 224
#define PASSED 8
#define LEVELS 32
#define ARRIVALS 256
#define STREAMS 256
#define MAX_CHECK 256
#define KEPT_REPORTS 4
#define SR_SIZE 28

/* Kinds of item that Python has to handle. */
#define DATAGRAM 1
#define RTP 2
#define RTCP 3

#define OPAQUE 0
#define VP8 1

typedef struct fanout fanout_t;
typedef struct outlet outlet_t;
typedef struct stable stable_t;

/* A known incoming SSRC of a transport, with the payload type of its media. Redundant audio
 * (RED) goes to `whole` unchanged, and to `fanout` without its redundant blocks. */
typedef struct {
    uint32_t ssrc;
    int payload_type;
    fanout_t *fanout, *whole;
} stream_t;

/* Functions of <openssl/evp.h>, found by these names. */
typedef struct {
    int (*EVP_EncryptInit_ex)(void *, const void *, void *, const uint8_t *, const uint8_t *);
    int (*EVP_EncryptUpdate)(void *, uint8_t *, int *, const uint8_t *, int);
    int (*EVP_EncryptFinal_ex)(void *, uint8_t *, int *);
    int (*EVP_CIPHER_CTX_ctrl)(void *, int, int, void *);
    void *(*EVP_CIPHER_CTX_new)(void);
    void (*EVP_CIPHER_CTX_free)(void *);
    const void *(*EVP_aes_128_gcm)(void);
    const void *(*EVP_aes_256_gcm)(void);
} openssl_t;

/* The session key and salt of outgoing RTP; without a `context` libsrtp encrypts it. */
typedef struct {
    openssl_t *openssl;
    void *context;
    uint8_t salt[12];
} cipher_t;

/* Functions of <openssl/sha.h> and <openssl/crypto.h>, found by these names. */
typedef struct {
    int (*SHA1_Init)(void *);
    int (*SHA1_Update)(void *, const void *, size_t);
    int (*SHA1_Final)(uint8_t *, void *);
    int (*CRYPTO_memcmp)(const void *, const void *, size_t);
} sha1_t;

/* The last ICE check from the address in use, when it was `heard`, and its answer. */
typedef struct {
    sha1_t *sha1;
    double heard;
    int request_size, integrity_at, response_size;
    uint8_t password[64], response[76], request[MAX_CHECK];
} consent_t;

/* One client's transport. `tx` NULL sends plain text, for tests; no address means that Python
 * sends what is protected, as over TCP. */
typedef struct {
    int id, open, plain;
    int records; /* a recorder: it gets every packet and its feedback is read, also in overload */
    void *tx, *rx;
    cipher_t cipher;
    int socket, address_size;
    uint8_t address[28];
    uint32_t round; /* of the newest packet queued for it, which is in slot `tail` */
    int tail;
    uint8_t *feed; /* if set, packets are collected here unencrypted, and not sent */
    uint64_t sent_bytes, rejected;
    int feed_size, feed_room;
    int transport_cc, level;
    stable_t *stable; /* NULL while Python wants to see all feedback */
    consent_t *consent; /* NULL while Python wants to see all checks */
    stream_t *streams;
    int stream_count;
    int arrival_count;
    uint16_t arrival_numbers[ARRIVALS];
    double arrival_times[ARRIVALS];
    uint32_t last_ssrc;
} transport_t;

/* A packet kept for retransmission: header extensions as (number, size, value) items, payload. */
typedef struct {
    int64_t seq;
    double at;
    uint32_t timestamp;
    uint16_t extension_size, payload_size;
    uint8_t marker;
    uint8_t *data;
} kept_t;

/* Which packets of a stream Python intercepts: the first of each keyframe, or all. */
#define KEYFRAMES 1
#define EVERYTHING 2

/* One incoming stream: its statistics, retransmission buffer and subscribers. */
struct fanout {
    int codec, started, muted, intercept, paced;
    uint32_t ssrc, timestamp; /* of the newest packet that was no padding */
    int64_t highest, first;
    uint64_t packets, octets;
    double clock_rate, last_packet, window, bitrate, jitter, transit;
    int level_count;
    uint8_t levels[LEVELS];
    uint32_t generation, mask;
    int64_t oldest;
    double keep;
    kept_t *ring;
    outlet_t **outlets;
    int outlet_count;
    int alive; /* as Python last saw it */
    uint64_t clock_ntp; /* the last sender report, unless `clock_at` is negative */
    uint32_t clock_rtp;
    double clock_at;
    int join_samples; /* of Opus in one packet for the outlets that join; 0 for none */
    int held, held_size; /* the kept packets from `held_seq` on, for which those outlets wait */
    int64_t held_seq;
    uint8_t level_id; /* of the header extension with the audio level */
};

/* A packet sent: which incoming one it was, and what its header said that is not derived. For
 * padding `seq` holds the timestamp. */
typedef struct {
    uint32_t seq, send_time, rollover;
    uint16_t wire, number, segment, picture;
    uint8_t tl0, kind, frames;
} sent_t;

#define SENT_MEDIA 1
#define SENT_PADDING 2

/* How numbers are mapped between two changes of layer. */
typedef struct {
    fanout_t *fanout;
    uint32_t generation, time_offset;
    uint16_t id;
} segment_t;

typedef struct {
    uint8_t number, own;
} passed_t;

/* Offsets in force from a number on; the last one is the newest. */
typedef struct {
    int64_t start, offset;
} shift_t;

typedef struct {
    int count;
    shift_t list[OFFSETS];
} shifts_t;

/* The rules of signaling/sfu/temporal.py. */
typedef struct {
    int wanted, now, levels, rates_known;
    uint64_t octets[TEMPORAL_LEVELS], pictures[TEMPORAL_LEVELS];
    double began, shares[TEMPORAL_LEVELS], rates[TEMPORAL_LEVELS];
} temporal_t;

/* As `Reports` in signaling/sfu/fanout.py. */
typedef struct {
    int pending;
    uint32_t rtp;
    uint64_t ntp;
    double loss, round_trip;
    uint32_t sent_ids[KEPT_REPORTS];
    double sent_at[KEPT_REPORTS];
} reports_t;

/* One stream as one subscriber gets it. What every packet needs comes first and close together:
 * much of its cost is waiting for memory. */
struct outlet {
    transport_t *to;
    int joins;
    uint32_t ssrc, rtx_ssrc;
    int payload_type, rtx_payload_type;
    int abs_send_time, transport_cc, passed_count;
    int playout_id, playout_delay; /* the extension's number if it is sent, its value */
    passed_t passed[PASSED];
    uint16_t segment;
    uint32_t mask;
    sent_t *ring;
    int64_t highest, last_seq, rtx_seq;
    uint32_t time_offset, last_time;
    double last_sent;
    int mid_frame;
    int last_picture, last_tl0, tl0_offset;
    int64_t newest_picture;
    uint64_t packets, octets;
    uint64_t *log_counter;
    double *log_times;
    uint32_t *log_sizes;
    uint32_t log_mask, log_overhead;
    shifts_t shifts;
    shifts_t pictures;
    temporal_t temporal;
    segment_t segments[SEGMENTS];
    reports_t reports;
};

/* What `receive` leaves to Python. */
typedef struct {
    int kind, transport, size, address_size;
    uint8_t *data;
    uint8_t *address;
    double waited; /* seconds in the kernel before it was read */
} item_t;

/* The send history of signaling/sfu/send_history.py, and the summary of one feedback packet.
 * `latest` is the newest known arrival, on the receiver's unwrapped clock. */
typedef struct {
    uint64_t *counter;
    double *times;
    uint32_t *sizes;
    uint32_t mask;
    int known, packets, lost, arrived, has_latest;
    int64_t octets;
    double quickest, last, sent, latest;
} summary_t;

/* The feedback of a stable link, accumulated until Python takes it: nothing is lost, and the
 * fastest packet of each feedback took no longer than `ceiling`. The last one arrived `at`. */
struct stable {
    summary_t summary;
    double ceiling, at;
    outlet_t **outlets; /* all of this subscriber, with their SSRCs */
    uint32_t *ssrcs;
    int outlet_count;
};

typedef struct media media_t;
typedef struct port port_t;

media_t *media_new(void);
void media_free(media_t *media);
uint64_t media_dropped(media_t *media);
uint64_t media_sent(media_t *media); /* datagrams */
double media_waited(media_t *media); /* the last datagram read, in the socket; 0 if unknown */
/* Whether runs of packets to one address leave in one piece; the kernel cuts them (UDP_SEGMENT). */
void media_segment(media_t *media, int whether);
/* The functions of the one libsrtp that made the sessions. */
void media_use_srtp(media_t *media, void *protect, void *unprotect, void *unprotect_rtcp);

port_t *port_new(uint64_t seed);
void port_free(port_t *port);
int port_listen(port_t *port, const uint8_t *address, int size, transport_t *transport);
void port_clear(port_t *port);

int media_receive(media_t *media, port_t *port, int fd, double now, item_t *items,
                  int *received);
int media_ingest(media_t *media, transport_t *transport, const uint8_t *data, int size,
                 double now, item_t *item);

/* To all subscribers of a fanout, or (`outlet` not NULL) to one. */
void media_forward(media_t *media, fanout_t *fanout, outlet_t *outlet, int64_t seq, int marker,
                   uint32_t timestamp, const uint8_t *extensions, int extension_size,
                   const uint8_t *payload, int payload_size, double now);
void media_release(media_t *media, fanout_t *fanout, double now);
int media_pad(media_t *media, outlet_t *outlet, double now);
int media_resend(media_t *media, outlet_t *outlet, uint16_t wire, double now);
int media_flush(media_t *media);
int media_handed(media_t *media, int index, int *transport, uint8_t **data);
void media_handed_clear(media_t *media);

void fanout_skip(fanout_t *fanout, int64_t seq);
void fanout_restart(fanout_t *fanout);
void outlet_enter(outlet_t *outlet, fanout_t *fanout, int64_t seq, uint32_t time_offset,
                  const uint8_t *payload, int payload_size);
void outlet_forget(outlet_t *outlet);
void outlet_skip(outlet_t *outlet, int64_t seq);
int outlet_kept(outlet_t *outlet, uint16_t wire);
int feedback_read(summary_t *summary, const uint8_t *body, int size);
int reports_write(stable_t *stable, uint8_t *out, int room, double now);
int streams_steady(transport_t *transport, double silent, double now);
int64_t arrivals_run(transport_t *transport, uint16_t first, uint8_t *deltas);
