<!-- An installation's first pairing. The committee makes the code, and the cell types it. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { EnrolmentCode, Peer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { admin } from '$texts/vi/admin';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import ConfirmPeer from './ConfirmPeer.svelte';

  interface Props {
    isNext: boolean;
    /** This side has confirmed. The other still needs our fingerprint. */
    awaitsPeer: boolean;
    onpaired: () => unknown;
  }
  let { isNext, awaitsPeer, onpaired }: Props = $props();
  const t = texts(admin);
  const kind = $derived(isNext ? 'primary' : 'second');
  const action = new Action({ stepUp: true });
  const peers = resource(() => get('/api/admin/peers')).poll(3000);
  const unconfirmed = $derived(peers.value?.peers.find((one) => !one.confirmed && !one.removed_at));
  const bodies = $derived(
    (peers.value?.bodies ?? []).map(({ id, name }) => ({ value: id, label: name })),
  );
  let code = $state.raw<EnrolmentCode | null>(null);
  let confirming = $state.raw<Peer | null>(null);
  let url = $state('');
  let typedCode = $state('');

  function makeCode() {
    void action.run(async () => {
      code = await post('/api/admin/peers/code');
    });
  }

  function pair(event: SubmitEvent) {
    event.preventDefault();
    void action.run(async () => {
      confirming = await post('/api/admin/peers', { url: url.trim(), code: typedCode.trim() });
      await peers.reload();
    });
  }

  function confirmed() {
    confirming = null;
    onpaired();
  }
</script>

{#if unconfirmed}
  <p><b>{unconfirmed.name}</b>: {t('peers.ours.help')}</p>
  <p class="meta">{t('peers.ours')}: <b>{peers.value?.ours}</b></p>
  <div>
    <Button small {kind} onclick={() => (confirming = unconfirmed)}>{t('peers.confirm')}</Button>
  </div>
{:else if awaitsPeer}
  <p class="meta">{t('peers.ours')}: <b>{peers.value?.ours}</b></p>
{:else if self.installation?.kind === 'committee'}
  {#if code}
    <p class="code">{code.code}</p>
    <p class="meta">{t('peers.code.until', { time: clock(code.expires_at) })}</p>
  {/if}
  <div>
    <Button small kind={code ? 'quiet' : kind} busy={action.busy} onclick={makeCode}>
      {t('peers.code')}
    </Button>
  </div>
{:else}
  <form novalidate onsubmit={pair}>
    <Field label={t('peers.enrol.url')} type="url" bind:value={url} />
    <Field label={t('peers.enrol.code')} autocomplete="off" bind:value={typedCode} />
    <Button small {kind} type="submit" busy={action.busy}>{t('peers.enrol.send')}</Button>
  </form>
{/if}
{#if confirming}
  <ConfirmPeer
    peer={confirming}
    ours={peers.value?.ours}
    {bodies}
    {action}
    ondone={confirmed}
    onclose={() => (confirming = null)}
  />
{:else}
  <ErrorText text={action.error || peers.error} />
{/if}
<StepUp {action} />

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    align-items: end;
    gap: 12px;
  }
  .code {
    font-size: 1.75rem;
    font-weight: 700;
    letter-spacing: 0.06em;
    overflow-wrap: anywhere;
  }
</style>
