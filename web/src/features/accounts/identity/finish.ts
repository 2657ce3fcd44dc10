/** The end of every way of signing in. */
import type { FactorStep, Me } from '$lib/api/types';
import { go } from '$lib/browser/router.svelte';
import { self } from '$lib/state/me.svelte';
import { onward } from './onward';
import { viaRecoveryCodes } from './recovery-codes';
import { keepStep } from './kept-step';

/** Takes a signed-in person to `wanted`, or first to their recovery codes. */
export async function finishSignIn(me: Me, wanted: string, firstFactor: boolean): Promise<void> {
  const isSessionPage = /^\/phien\/[^/]+$/.test(wanted);
  const path = isSessionPage ? await onward(wanted).catch(() => wanted) : wanted;
  keepStep(null);
  self.take(me);
  go(viaRecoveryCodes(me, path, firstFactor), { replace: true });
}

/** Hands a sign-in that awaits its second factor to the sign-in page. */
export function continueAtSignIn(step: FactorStep, wanted: string): void {
  self.take(null);
  keepStep(step);
  go(`/dang-nhap?ve=${encodeURIComponent(wanted)}`, { replace: true });
}
