<!-- The passkey button: after the password, to step up, or to register this device. -->
<script lang="ts">
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import { onMount } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { createCredential, getCredential } from '$lib/browser/passkey';
  import Button from '$lib/ui/Button.svelte';
  import { entry } from '$texts/vi/entry';
  import { noteUnlock } from './device-memory';
  import { describeUnlockFailure, QuestionAhead } from './unlocking';

  interface Props {
    /** Record this device, instead of using what was recorded. */
    record?: boolean;
    /** Ask for the lock without a press. If the browser refuses that, the button remains. */
    atOnce?: boolean;
    /** Where the answer goes. */
    path?: '/api/sign-in/passkey' | '/api/me/passkey';
    onenter: (me: Me) => void;
  }
  let { record = false, atOnce = false, path = '/api/sign-in/passkey', onenter }: Props = $props();
  const e = texts(entry);
  const NEW = '/api/sign-in/new-passkey';
  const action = new Action({ describe: describeUnlockFailure });
  const question = new QuestionAhead(
    () => post(`${record ? NEW : '/api/sign-in/passkey'}/question`),
    (error) => (action.error = describeUnlockFailure(error)),
  );

  function press() {
    return action.run(async () => {
      const me = await question.use(async (asked) => {
        const credential = await (record ? createCredential : getCredential)(asked);
        return post(record ? NEW : path, { credential });
      });
      noteUnlock(me);
      onenter(me);
    });
  }

  onMount(async () => {
    if (!atOnce) return;
    await press();
    if (!action.code) action.error = ''; // only the server's refusals are worth showing
  });
</script>

<Button kind="primary" wide busy={action.busy} onclick={press}>
  {#snippet icon()}<LockOpen size={28} />{/snippet}
  {e('unlock')}
</Button>
{#if action.error}<p role="alert">{action.error}</p>{/if}

<style>
  p {
    color: var(--warn);
    font-weight: 600;
  }
</style>
