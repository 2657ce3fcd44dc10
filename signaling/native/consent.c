/* Answers ICE consent checks (RFC 7675) that repeat the last check which Python has accepted.
 *
 * Such a check differs only in its transaction id and signature, and so does its answer. Nothing
 * is parsed here: any other datagram goes to signaling/sfu/stun.py.
 */

#include <string.h>

#include "internal.h"

#define HEADER 20
#define TRANSACTION_AT 8
#define TRANSACTION 12
#define DIGEST 20
#define INTEGRITY (4 + DIGEST)
#define FINGERPRINT 8
#define FINGERPRINT_XOR 0x5354554E
#define MASKED_AT 32 /* where an IPv6 XOR-MAPPED-ADDRESS depends on the transaction id */

static void keyed_begin(const consent_t *consent, void *context, uint8_t pad)
{
    uint8_t block[sizeof consent->password];
    size_t index;
    for (index = 0; index < sizeof block; index++)
        block[index] = consent->password[index] ^ pad;
    consent->sha1->SHA1_Init(context);
    consent->sha1->SHA1_Update(context, block, sizeof block);
}

/* The HMAC (RFC 2104) for a MESSAGE-INTEGRITY attribute at `size` (RFC 8489 section 14.5). */
static void sign(const consent_t *consent, const uint8_t *message, int size, uint8_t *digest)
{
    const sha1_t *sha1 = consent->sha1;
    uint64_t context[32]; /* a SHA_CTX has 96 bytes */
    uint8_t start[4] = {message[0], message[1]};
    put16(start + 2, (uint32_t)(size - HEADER + INTEGRITY));
    keyed_begin(consent, context, 0x36);
    sha1->SHA1_Update(context, start, sizeof start);
    sha1->SHA1_Update(context, message + sizeof start, (size_t)size - sizeof start);
    sha1->SHA1_Final(digest, context);
    keyed_begin(consent, context, 0x5C);
    sha1->SHA1_Update(context, digest, DIGEST);
    sha1->SHA1_Final(digest, context);
}

static uint32_t crc32_of(const uint8_t *data, int size)
{
    uint32_t crc = ~0u;
    int bit;
    while (size--)
        for (crc ^= *data++, bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ (0xEDB88320 & -(crc & 1));
    return ~crc;
}

static int is_repeat(const consent_t *consent, const uint8_t *data, int size)
{
    uint8_t digest[DIGEST];
    int at = consent->integrity_at;
    if (size != consent->request_size || size > MAX_CHECK || at < HEADER || at + INTEGRITY > size ||
        memcmp(data, consent->request, TRANSACTION_AT) ||
        memcmp(data + HEADER, consent->request + HEADER, (size_t)(at + 4 - HEADER)))
        return 0;
    sign(consent, data, at, digest);
    return !consent->sha1->CRYPTO_memcmp(digest, data + at + 4, DIGEST);
}

/* Whether `data` is an authentic repeat. If so, `response` holds its answer. */
int consent_renew(consent_t *consent, const uint8_t *data, int size, double now)
{
    uint8_t *response = consent->response;
    int at = consent->response_size - FINGERPRINT - INTEGRITY, index;
    if (at < MASKED_AT || at > MASKED_AT + TRANSACTION || !is_repeat(consent, data, size))
        return 0;
    for (index = 0; MASKED_AT + index < at; index++)
        response[MASKED_AT + index] ^=
            response[TRANSACTION_AT + index] ^ data[TRANSACTION_AT + index];
    memcpy(response + TRANSACTION_AT, data + TRANSACTION_AT, TRANSACTION);
    sign(consent, response, at, response + at + 4);
    put32(response + at + INTEGRITY + 4, crc32_of(response, at + INTEGRITY) ^ FINGERPRINT_XOR);
    memcpy(consent->request, data, (size_t)size);
    consent->heard = now;
    return 1;
}
