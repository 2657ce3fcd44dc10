<!-- The passkey button: to sign in, to step up, or to register this device. -->
<script lang="ts">
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import { Action } from '$lib/state/action.svelte';
  import { get, post, ApiError } from '$lib/api/client';
  import type { Me, PasskeyQuestion } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { createCredential, getCredential } from '$lib/browser/passkey';
  import Button from '$lib/ui/Button.svelte';
  import { entry } from '$texts/vi/entry';

  interface Props {
    /** Record this device, instead of using what was recorded. */
    record?: boolean;
    /** Sign in without phone number and password. */
    alone?: boolean;
    /** Where the answer goes. */
    path?: '/api/sign-in/passkey' | '/api/me/passkey';
    onenter: (me: Me) => void;
  }
  let { record = false, alone = false, path = '/api/sign-in/passkey', onenter }: Props = $props();
  const e = texts(entry);
  const NEW = '/api/sign-in/new-passkey';
  const ALONE = '/api/sign-in/passkey-alone';
  const STALE_MS = 4 * 60_000; // the server waits five minutes for an answer
  const action = new Action({ describe });
  let asked = 0;
  // Asked ahead: Safari opens the lock only at once after a press.
  let question = ask();

  function ask(): Promise<PasskeyQuestion & { challenge?: string }> {
    asked = Date.now();
    const asking = post(`${record ? NEW : alone ? ALONE : '/api/sign-in/passkey'}/question`);
    asking.catch((error: unknown) => (action.error = describe(error)));
    return asking;
  }

  function describe(error: unknown): string {
    if (error instanceof ApiError) return error.message;
    const known = error instanceof DOMException && error.name === 'InvalidStateError';
    return e(known ? 'recorded' : 'notUnlocked');
  }

  async function press() {
    const entered = await action.run(async () => {
      if (Date.now() - asked > STALE_MS) question = ask();
      const credential = await (record ? createCredential : getCredential)(await question);
      const { challenge } = await question;
      if (!challenge) return onenter(await post(record ? NEW : path, { credential }));
      await post(ALONE, { credential, challenge });
      onenter(await get('/api/me'));
    });
    if (!entered) question = ask();
  }
</script>

<Button kind={alone ? undefined : 'primary'} wide busy={action.busy} onclick={press}>
  {#snippet icon()}<LockOpen size={28} />{/snippet}
  {e(alone ? 'unlockAlone' : 'unlock')}
</Button>
{#if action.error}<p role="alert">{action.error}</p>{/if}

<style>
  p {
    color: var(--warn);
    font-weight: 600;
  }
</style>
