/** The one-time link that this device last used, even if the server's answer never arrived. */
import { ApiError } from '$lib/api/client';
import type { LinkPreview } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';
import { forgetMember, remember, remembered, type RememberedMember } from './remembered';

interface SentLink {
  /** Only the start of the token, which may still be valid. */
  start: string;
  /** Null for staff, whom no device remembers. */
  member: RememberedMember | null;
}

const sent = new Remembered<SentLink | null>('sent-link', null);
const startOf = (token: string) => token.slice(0, 6);

export function holderOf(link: LinkPreview, unlockAlone: boolean): RememberedMember | null {
  if (!link.cell_name) return null;
  const { account_id: accountId, name, phone, secretary_phone: secretaryPhone } = link;
  return { accountId, name, phone, secretaryPhone, unlockAlone };
}

/** Runs the request that spends a link. It counts as sent unless the server refuses it. */
export async function sendLink<Answer>(
  token: string,
  member: RememberedMember | null,
  send: () => Promise<Answer>,
): Promise<Answer> {
  const earlier = sent.value;
  sent.value = { start: startOf(token), member };
  try {
    return await send();
  } catch (error) {
    if (error instanceof ApiError && !error.retryable) sent.value = earlier;
    throw error;
  }
}

export function wasSentHere(token: string): boolean {
  return sent.value?.start === startOf(token);
}

/** Lets the sign-in page greet the holder of the sent link, and ask only for what they chose. */
export function rememberHolder(): void {
  const member = sent.value?.member;
  if (!member) forgetMember();
  else if (remembered()?.accountId !== member.accountId) remember(member);
}
