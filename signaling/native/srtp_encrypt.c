/* SRTP encryption of outgoing RTP with AES-GCM (RFC 7714 section 8), by libsrtp's own OpenSSL.
 *
 * libsrtp searches a list for the stream of each packet, estimates its index and keeps a replay
 * window, which together cost more than the cipher. An outlet knows its indexes. Incoming
 * packets, RTCP and the other ciphers stay with libsrtp.
 */

#include <string.h>

#include "internal.h"

#define TAG 16
#define GET_TAG 0x10 /* EVP_CTRL_AEAD_GET_TAG */

/* Encrypts in place what follows `head` bytes and appends the tag. Returns the new size, or 0. */
int srtp_encrypt(const cipher_t *cipher, uint8_t *packet, int head, int size, uint32_t rollover)
{
    const openssl_t *ssl = cipher->openssl;
    uint8_t nonce[sizeof cipher->salt] = {0};
    int index, written;
    memcpy(nonce + 2, packet + 8, 4); /* SSRC */
    put32(nonce + 6, rollover);
    memcpy(nonce + 10, packet + 2, 2); /* sequence number */
    for (index = 0; index < (int)sizeof nonce; index++)
        nonce[index] ^= cipher->salt[index];
    if (ssl->EVP_EncryptInit_ex(cipher->context, NULL, NULL, NULL, nonce) != 1 ||
        ssl->EVP_EncryptUpdate(cipher->context, NULL, &written, packet, head) != 1 ||
        ssl->EVP_EncryptUpdate(cipher->context, packet + head, &written, packet + head,
                               size - head) != 1 ||
        ssl->EVP_EncryptFinal_ex(cipher->context, packet + size, &written) != 1 ||
        ssl->EVP_CIPHER_CTX_ctrl(cipher->context, GET_TAG, TAG, packet + size) != 1)
        return 0;
    return size + TAG;
}
