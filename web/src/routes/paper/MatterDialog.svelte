<!-- The chair puts something about people to the vote. The law says what can be, and about whom. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import type { MatterOffer } from '$lib/api/types';
  import { resource } from '$lib/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Ticks from '$lib/ui/Ticks.svelte';
  import { t as chair } from '$texts/vi/chair';
  import { t } from '$texts/vi/paper';
  import type { Asking, Desk } from '../chair/desk.svelte';

  let { desk, asking }: { desk: Desk; asking: Asking } = $props();
  const body = untrack(() => asking.act.body);

  const matters = resource(() => get(`/api/sessions/${untrack(() => desk.view.id)}/matters`));
  const offers = $derived(matters.value?.offers ?? []);
  let purpose = $state('');
  let names = $state<string[]>([]);
  let seats = $state('');
  let above = $state<string[]>([]);

  const offer = $derived(offers.find((one) => one.purpose === purpose));
  const people = $derived(offer?.people.map((id) => ({ value: id, label: desk.name(id) })) ?? []);

  function choose(chosen: string) {
    purpose = chosen;
    names = chosen === 'classify' ? people.map((one) => one.value) : [];
    desk.refused = '';
  }

  /** What was asked for, or else what the item was convened to decide. */
  function wanted(one: MatterOffer): boolean {
    if (body.purpose) return one.purpose === body.purpose;
    return one.decision === desk.current?.decision && !one.refused && !one.of;
  }

  $effect(() => {
    if (matters.value) untrack(() => choose(offers.find(wanted)?.purpose ?? ''));
  });

  function submit() {
    if (!offer || offer.refused) return;
    void desk.send('propose-matter', {
      item: body.item,
      purpose,
      names: offer.people.filter((id) => names.includes(id)),
      seats: /^\d{1,2}$/.test(seats.trim()) ? Number(seats) : 0,
      from_above: above.length > 0,
      of: offer.of,
    });
  }
</script>

<Dialog title={t('matter.title')} onclose={() => (desk.asking = null)} onsubmit={submit}>
  <Select
    label={t('matter.purpose')}
    bind:value={() => purpose, choose}
    options={offers.map((one) => ({ value: one.purpose as string, label: one.title }))}
    empty={offers.length ? t('matter.pick') : t('matter.loading')}
  />
  {#if offer?.refused}
    <p class="warn" role="alert">{offer.refused}</p>
  {:else if offer}
    <p class="second">{offer.rule} {offer.who}</p>
    {#if offer.asks_seats}
      <Field label={t('matter.seats')} inputmode="numeric" maxlength={2} bind:value={seats} />
    {/if}
    {#if offer.most && !people.length}
      <p class="warn">{t('matter.nobody')}</p>
    {:else if offer.most > 1}
      <Ticks label={t('matter.names', { n: names.length })} options={people} bind:chosen={names} />
    {:else if offer.most}
      <Select
        label={t('matter.person')}
        bind:value={() => names[0] ?? '', (id) => (names = [id])}
        options={people}
        empty={t('matter.person.pick')}
      />
    {/if}
    {#if offer.asks_from_above}
      <Ticks
        label={t('matter.power')}
        options={[{ value: 'above', label: t('matter.above') }]}
        bind:chosen={above}
      />
    {/if}
  {/if}
  <ErrorText text={matters.error} />
  {#if desk.refused}
    <p class="warn" role="alert" {@attach (said) => said.scrollIntoView({ block: 'nearest' })}>
      {desk.refused}
    </p>
  {/if}
  {#snippet foot()}
    <Button onclick={() => (desk.asking = null)}>{chair('ask.cancel')}</Button>
    <Button
      kind="primary"
      type="submit"
      busy={!!desk.sending}
      blocked={offer ? offer.refused : t('matter.pick')}
      quietReason>{t('matter.send')}</Button
    >
  {/snippet}
</Dialog>

<style>
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
