<!-- Replaces the user's recovery codes as soon as it is shown, and lists the new ones. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { get, post } from '$lib/api/client';
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { entry } from '$texts/vi/entry';
  import RecoveryCodeList from './RecoveryCodeList.svelte';
  import StepUp from './StepUp.svelte';

  interface Props {
    ondone: (me: Me) => void;
    oncancel: () => void;
  }
  let { ondone, oncancel }: Props = $props();
  const t = texts(entry);
  const action = new Action({ stepUp: true });
  let codes = $state.raw<string[]>([]);

  function create() {
    void action.run(async () => {
      const answer = await post('/api/me/recovery-codes');
      codes = answer.codes;
    });
  }

  function finish() {
    void action.run(async () => ondone(await get('/api/me')));
  }

  onMount(create);
</script>

{#if codes.length}
  <RecoveryCodeList {codes} error={action.error} busy={action.busy} ondone={finish} />
{:else}
  <ErrorText text={action.error} />
  <Button kind="primary" wide busy={action.busy} onclick={create}>
    {t('createRecoveryCodes')}
  </Button>
  <Button kind="quiet" wide onclick={oncancel}>{t('later')}</Button>
{/if}
<StepUp {action} />
