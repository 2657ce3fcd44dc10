<!-- After signing in: gives recovery codes to an officer or administrator who has none. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { post } from '$lib/api/client';
  import type { Me } from '$lib/api/types';
  import { go, router } from '$lib/browser/router.svelte';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { entry } from '$texts/vi/entry';
  import EntryPage from './EntryPage.svelte';
  import NewRecoveryCodes from './NewRecoveryCodes.svelte';
  import { returnPath } from './return-path';

  const t = texts(entry);
  const action = new Action();
  // Read once: opening this address must never replace codes that exist.
  const due = !!self.me?.recovery_codes_due;
  let creating = $state(new URLSearchParams(router.search).has('dau-tien'));

  function leave() {
    go(returnPath(), { replace: true });
  }

  function copied(me: Me) {
    self.take(me);
    leave();
  }

  function decline() {
    void action.run(async () => {
      await post('/api/me/recovery-codes/decline');
      leave();
    });
  }

  onMount(() => {
    if (!due) leave();
  });
</script>

<EntryPage>
  {#if due && creating}
    <NewRecoveryCodes ondone={copied} oncancel={leave} />
  {:else if due}
    <h1>{t('noRecoveryCodes')}</h1>
    <p class="second">{t('noRecoveryCodesLead')}</p>
    <ErrorText text={action.error} />
    <Button kind="primary" wide onclick={() => (creating = true)}>
      {t('createRecoveryCodes')}
    </Button>
    <Button kind="quiet" wide busy={action.busy} onclick={decline}>
      {t('declineRecoveryCodes')}
    </Button>
  {/if}
</EntryPage>
