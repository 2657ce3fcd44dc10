import { afterEach, expect, test, vi } from 'vitest';
import { getCredential } from '../src/lib/browser/passkey';
import { base64url, fromBase64url } from '../src/lib/api/canonical';

afterEach(() => vi.unstubAllGlobals());

test('a phone is asked in bytes, and its answer goes to the server in base64url', async () => {
  const get = vi.fn().mockResolvedValue({
    id: 'AQI',
    type: 'public-key',
    response: {
      clientDataJSON: Uint8Array.of(123, 125).buffer,
      authenticatorData: Uint8Array.of(255, 254, 253).buffer,
      signature: Uint8Array.of(0).buffer,
      userHandle: null,
    },
  });
  vi.stubGlobal('navigator', { credentials: { get } });
  const options = {
    challenge: '-_8',
    rpId: 'hop.example.vn',
    allowCredentials: [{ id: 'AQI', type: 'public-key' }],
  };
  expect(await getCredential({ options })).toEqual({
    id: 'AQI',
    rawId: 'AQI',
    type: 'public-key',
    response: { clientDataJSON: 'e30', authenticatorData: '__79', signature: 'AA' },
  });
  const { publicKey } = get.mock.calls[0]![0];
  expect(base64url(publicKey.challenge.buffer)).toBe('-_8');
  expect(publicKey.rpId).toBe('hop.example.vn');
  expect(publicKey.allowCredentials[0].id).toEqual(fromBase64url('AQI'));
});
