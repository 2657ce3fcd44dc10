<!-- Confirms a peer's key. It first says who will report to whom, and for which body. -->
<script lang="ts">
  import type { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Peer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { admin } from '$texts/vi/admin';
  import { fleet } from '$texts/vi/fleet';

  interface Props {
    peer: Peer;
    /** This installation's fingerprint, where the page behind does not show it. */
    ours?: string;
    bodies: { value: string; label: string }[];
    action: Action;
    ondone: () => void;
    onclose: () => void;
  }
  let { peer, ours, bodies, action, ondone, onclose }: Props = $props();
  const t = texts(admin);
  const say = texts(fleet);
  const own = self.installation?.name ?? '';
  const others = $derived(
    peer.kind === 'cell'
      ? [{ value: 'root', label: own }]
      : (['commune', 'base'] as const).map((value) => ({ value, label: say(`body.${value}`) })),
  );
  let chosen = $derived(peer.body_id || (peer.kind === 'cell' ? 'root' : 'commune'));
  const body = $derived(bodies.find((one) => one.value === chosen));
  const receiver = $derived(peer.kind === 'cell' ? (body?.label ?? own) : own);

  async function confirm() {
    await post(`/api/admin/peers/${peer.id}/confirm`, {
      fingerprint: peer.fingerprint,
      body_id: others.some((one) => one.value === chosen) ? '' : chosen,
      level: chosen === 'base' ? 'base' : 'commune',
    });
    ondone();
  }
</script>

{#if !action.awaitingStepUp}
  <FormDialog
    title={t('peers.confirm.title', { name: peer.name })}
    act={t('peers.confirm.yes')}
    cancel={t('cancel')}
    {action}
    onact={confirm}
    {onclose}
  >
    <p><b>{say(`reports.${peer.kind}`, { name: peer.name, own: receiver })}</b></p>
    {#if peer.kind === 'lower_committee' || (peer.kind === 'cell' && bodies.length)}
      <Select label={say('body')} options={[...others, ...bodies]} bind:value={chosen} />
    {/if}
    <p class="print">{peer.fingerprint}</p>
    <p>{t('peers.confirm.help')}</p>
    {#if ours}<p class="meta">{t('peers.ours')}: <b>{ours}</b></p>{/if}
  </FormDialog>
{/if}

<style>
  .print {
    font-size: 1.25rem;
    font-weight: 600;
    letter-spacing: 0.04em;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
</style>
