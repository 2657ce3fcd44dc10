<!-- The dialog in which the chair puts a matter about people to the vote. The law says what can
     be, and about whom. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { t as chair } from '$texts/vi/chair';
  import { t } from '$texts/vi/paper';
  import type { Asking, ConsoleController } from '$features/session/console/controller.svelte';
  import { purposeOf } from './purpose';

  let { controller, asking }: { controller: ConsoleController; asking: Asking } = $props();
  const body = untrack(() => asking.act.body);

  const matters = resource(() => get(`/api/sessions/${untrack(() => controller.view.id)}/matters`));
  const offers = $derived(matters.value?.offers ?? []);
  let purpose = $state('');
  let names = $state<string[]>([]);
  let seats = $state('');
  let above = $state<string[]>([]);

  const offer = $derived(offers.find((one) => one.purpose === purpose));
  const people = $derived(
    offer?.people.map((id) => ({ value: id, label: controller.name(id) })) ?? [],
  );

  function choose(chosen: string) {
    purpose = chosen;
    names = chosen === 'classify' ? people.map((one) => one.value) : [];
    controller.refused = '';
  }

  $effect(() => {
    if (matters.value)
      untrack(() => choose(String(body.purpose ?? purposeOf(controller.current, offers))));
  });

  function submit() {
    if (!offer || offer.refused) return;
    void controller.send('propose-matter', {
      item: body.item,
      purpose,
      names: offer.people.filter((id) => names.includes(id)),
      seats: /^\d{1,2}$/.test(seats.trim()) ? Number(seats) : 0,
      from_above: above.length > 0,
      of: offer.of,
    });
  }
</script>

<Dialog title={t('matter.title')} onclose={() => (controller.asking = null)} onsubmit={submit}>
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
      <Checkboxes
        label={t('matter.names', { n: names.length })}
        options={people}
        bind:chosen={names}
      />
    {:else if offer.most}
      <Select
        label={t('matter.person')}
        bind:value={() => names[0] ?? '', (id) => (names = [id])}
        options={people}
        empty={t('matter.person.pick')}
      />
    {/if}
    {#if offer.asks_from_above}
      <Checkboxes
        label={t('matter.power')}
        options={[{ value: 'above', label: t('matter.above') }]}
        bind:chosen={above}
      />
    {/if}
  {/if}
  <ErrorText text={matters.error} />
  {#if controller.refused}
    <p class="warn" role="alert" {@attach (said) => said.scrollIntoView({ block: 'nearest' })}>
      {controller.refused}
    </p>
  {/if}
  {#snippet foot(close)}
    <Button onclick={close}>{chair('ask.cancel')}</Button>
    <Button
      kind="primary"
      type="submit"
      busy={!!controller.sending}
      blocked={offer ? offer.refused : t('matter.pick')}
      quietReason
    >
      {t('matter.send')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
