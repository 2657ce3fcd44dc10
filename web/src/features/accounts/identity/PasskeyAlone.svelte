<!-- Above a password field: signs in with a passkey alone, on a device that has a screen lock. -->
<script lang="ts">
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import type { Me } from '$lib/api/types';
  import { hasPlatformAuthenticator } from '$lib/browser/passkey-support';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { entry } from '$texts/vi/entry';
  import FirstPassword from './FirstPassword.svelte';
  import { describeUnlockFailure, prepareUnlockAlone } from './unlocking';

  let { onenter }: { onenter: (me: Me) => void } = $props();
  const t = texts(entry);
  const action = new Action({ describe: describeUnlockFailure });
  const unlock = prepareUnlockAlone();
</script>

{#await hasPlatformAuthenticator() then available}
  {#if action.code === 'password_to_choose'}
    <FirstPassword why={action.error} {unlock} {onenter} onclose={() => (action.code = '')} />
  {:else if available}
    <div>
      <Button wide busy={action.busy} onclick={() => action.run(() => unlock().then(onenter))}>
        {#snippet icon()}<LockOpen size={28} />{/snippet}
        {t(self.installation?.passkey_alone ? 'unlockAlone' : 'noPasswordYet')}
      </Button>
      <ErrorText text={action.error} />
      <b>{t('orPassword')}</b>
    </div>
  {/if}
{/await}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
    margin-top: 12px;
  }
</style>
