/* The interface of the recorder's native code: read by the C compiler and, unchanged, by cffi.
 *
 * Nothing here shares state, so any thread may call it. Ticks are widened RTP times.
 */

#define HELD 4096 /* more than the packets that can wait behind a hole */

/* Kinds of node. */
#define NODE_PACKET 0
#define NODE_FRAME 1
#define NODE_LOST 2
#define NODE_BROKEN 3

/* A packet's payload, or an event of recording/frames.py. */
typedef struct node {
    struct node *next;
    int kind, marker, key, width, height, size;
    uint32_t timestamp;
    int64_t arrival_ns, packets;
    uint8_t *data;
} node_t;

typedef struct {
    node_t *first, *last;
    size_t count, size;
} nodes_t;

/* One track's packets on their way to frames. It owns its nodes until `reader_clear`. */
typedef struct {
    int video, level_id, loudest, broken, out_of_memory;
    int64_t heard_ns, packets; /* `packets` counts since the last frame */
    nodes_t parts, events;
    int64_t highest, next, since_ns;
    int held_count;
    node_t *held[HELD];
} reader_t;

/* `Run` of recording/frames.py. */
typedef struct {
    int64_t packets, previous_ticks, ticks, arrival_ns, fastest_ticks, fastest_ns;
    size_t last_size;
} frame_run_t;

/* A WebM cluster, whose blocks end at offset `end`. */
typedef struct {
    int64_t ms;
    int key;
    size_t end;
} cluster_t;

#define CLUSTERS 256

typedef struct {
    int64_t ticks;
    int stereo, count;
    cluster_t list[CLUSTERS];
} clusters_t;

int feed_index(const uint8_t *message, size_t size, size_t at, uint64_t *keys, int room);

void reader_push(reader_t *reader, const uint8_t *message, size_t size, const uint64_t *keys,
                 size_t count, int64_t offset_ns);
void reader_expire(reader_t *reader, int64_t now_ns);
void reader_flush(reader_t *reader);
void reader_pop(reader_t *reader);
void reader_clear(reader_t *reader);
size_t reader_run(reader_t *reader, int64_t ticks, int64_t arrival_ns, int64_t cut_at,
                  frame_run_t *run, uint8_t *out, size_t room);

int webm_clusters(const uint8_t *records, size_t size, int video, int32_t last_ticks,
                  clusters_t *clusters, uint8_t *out, size_t room);
