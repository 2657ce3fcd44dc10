<!-- In a dossier: disputes first, then whom to call, then how each member answered. -->
<script lang="ts">
  import type { DisputeShown, Witness, Witnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { phone } from '$lib/i18n/phone';
  import type { Resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { witnesses } from '$texts/vi/witnesses';
  import Remind from '../dossier/Remind.svelte';
  import WitnessCall from './WitnessCall.svelte';
  import WitnessDispute from './WitnessDispute.svelte';

  interface Props {
    id: string;
    /** Of `GET …/witnesses`; the dossier's bar reads it too. */
    list: Resource<Witnesses>;
    toCall: readonly Witness[];
    onchange: () => void;
    /** Offer the reminder here: the bar shows another step. */
    reminder: boolean;
    /** The page of the cell's devices; empty if the reader may not change them. */
    hall: string;
  }
  let { id, list, toCall, onchange, reminder, hall }: Props = $props();
  const t = texts(witnesses);
  const AWAIT_CHECK = ['together', 'shared', 'recovered'];
  let calling = $state.raw<Witness | null>(null);

  const members = $derived(list.value?.members ?? []);
  const disputes = $derived(
    members
      .flatMap((member) => member.disputes.map((one): [Witness, DisputeShown] => [member, one]))
      .sort(([, a], [, b]) => Number(!!a.outcome) - Number(!!b.outcome)),
  );
  const readOnly = $derived(!!list.value?.read_only);

  function changed(next: Witnesses) {
    list.value = next;
    calling = null;
    onchange();
  }

  const part = ({ statement: { part, came_at, left_at } }: Witness) =>
    t(`part.${part}`, { from: came_at ? clock(came_at) : '', to: left_at ? clock(left_at) : '' });

  const standing = ({
    answer,
    way,
    device_doubted,
    sender_doubted,
    not_counted,
    reach,
    disputes: raised,
  }: Witness) =>
    answer && way
      ? t(answer, {
          way: t(`way.${device_doubted ? 'doubted' : sender_doubted ? 'sender_doubted' : way}`),
        })
      : t(raised.length ? 'concluded' : not_counted ? 'outdated' : `reach.${reach}`);

  const tone = ({ answer, way }: Witness) =>
    answer === 'disputed' ? 'warn' : way === 'device' ? 'ok' : answer ? 'line' : 'quiet';
</script>

{#snippet row(one: Witness)}
  <li>
    <div>
      <b>{one.statement.name}</b>
      <span class="second">{part(one)}</span>
      {#if one.phone && one.way !== 'device'}
        <span class="second">
          {t(one.phone_verified ? 'phone.verified' : 'phone.cell', {
            phone: phone(one.phone),
          })}
        </span>
      {/if}
      {#if one.not_counted}<span class="second">{t(`why.${one.not_counted}`)}</span>{/if}
      {#if one.problem && !one.answer}<span class="second">{one.problem}</span>{/if}
    </div>
    <Chip kind={tone(one)}>{standing(one)}</Chip>
    {#if hall && AWAIT_CHECK.includes(one.not_counted ?? '')}
      <Button kind="quiet" small href={hall}>{t('remedy.check')}</Button>
    {/if}
    {#if one.demo_link}
      <Button kind="quiet" small href={one.demo_link} target="_blank">{t('demo')}</Button>
    {/if}
    {#if !readOnly}
      <Button kind="quiet" small onclick={() => (calling = one)}>
        {t('enter')}<span class="sr"> {one.statement.name}</span>
      </Button>
    {/if}
  </li>
{/snippet}

<section id="xac-nhan" tabindex="-1" aria-label={t('title')}>
  <h2>{t('title')}</h2>
  <Loaded of={list}>
    {#snippet children({ obstacles })}
      {#each disputes as [member, dispute] (dispute.id)}
        <WitnessDispute {id} {member} {dispute} {readOnly} onchange={changed} />
      {/each}
      {#each obstacles as sentence (sentence)}<p class="second">{sentence}</p>{/each}
      {#if toCall.length}
        <h3>{t('sample')}</h3>
        <p class="second">{t('sample.why')}</p>
        <Rows>
          {#each toCall as one (one.id)}{@render row(one)}{/each}
        </Rows>
      {/if}
      {#if members.length}
        <details>
          <summary>
            {t('all', {
              n: members.filter((member) => member.answer || member.disputes.length).length,
              of: members.length,
            })}
          </summary>
          <Rows>
            {#each members as one (one.id)}{@render row(one)}{/each}
          </Rows>
        </details>
        {#if reminder && list.value?.to_remind}<div><Remind {id} {list} /></div>{/if}
      {:else if !obstacles.length}
        <p class="second">{t('preparing')}</p>
      {/if}
    {/snippet}
  </Loaded>
</section>
{#if calling}
  <WitnessCall {id} member={calling} onchange={changed} onclose={() => (calling = null)} />
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  summary {
    padding: 11px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
