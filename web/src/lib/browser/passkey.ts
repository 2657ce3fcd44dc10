/** Passkeys as a second factor, by the browser's Web Authentication API. */
import type { PasskeyQuestion } from '$lib/api/types';
import { base64url, fromBase64url } from '$lib/api/canonical';

/** As the specification writes them in JSON: binary values in base64url. */
type Options = Record<string, any>;

/** `navigator.credentials.create` in JSON. */
export async function createCredential({
  options,
}: PasskeyQuestion): Promise<Record<string, unknown>> {
  const { challenge, user, excludeCredentials }: Options = options;
  const publicKey: Options = {
    ...options,
    challenge: fromBase64url(challenge),
    user: { ...user, id: fromBase64url(user.id) },
    excludeCredentials: known(excludeCredentials),
  };
  return plain(
    await navigator.credentials.create({
      publicKey: publicKey as PublicKeyCredentialCreationOptions,
    }),
  );
}

/** `navigator.credentials.get` in JSON. */
export async function getCredential({
  options,
}: PasskeyQuestion): Promise<Record<string, unknown>> {
  const { challenge, allowCredentials }: Options = options;
  const publicKey: Options = {
    ...options,
    challenge: fromBase64url(challenge),
    allowCredentials: known(allowCredentials),
  };
  return plain(
    await navigator.credentials.get({ publicKey: publicKey as PublicKeyCredentialRequestOptions }),
  );
}

const known = (listed: Options[] = []) =>
  listed.map((one) => ({ ...one, id: fromBase64url(one.id) }));

const SAID = ['clientDataJSON', 'attestationObject', 'authenticatorData', 'signature'];

function plain(credential: Credential | null) {
  const { id, type, response } = credential as PublicKeyCredential;
  const said = response as unknown as Record<string, ArrayBuffer | undefined>;
  const written = SAID.flatMap((name) => (said[name] ? [[name, base64url(said[name])]] : []));
  return { id, rawId: id, type, response: Object.fromEntries(written) };
}

/** Has one of these passkeys sign a hash, which takes the place of the server's challenge. */
export const signWithPasskey = (hash: ArrayBuffer, ids: readonly string[]) =>
  getCredential({
    options: {
      challenge: base64url(hash),
      allowCredentials: ids.map((id) => ({ id, type: 'public-key' })),
      userVerification: 'required',
    },
  });
