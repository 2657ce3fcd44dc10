<!-- Asks for a site's name, members, teller and device, and pairs a new device if wanted. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import type { PairedRoom } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/sites';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { inRollOrder } from '$features/session/console/marks';
  import { siteOf, type Site } from '$features/session/site-of';

  interface Props {
    controller: ConsoleController;
    /** Null for a new one. */
    site: Site | null;
    paired: PairedRoom[];
    busy: boolean;
    /** Calls `save` with the id of a device that is about to be paired. */
    onpair: (save: (device: string) => Promise<boolean>) => void;
    onclose: () => void;
  }
  let { controller, site, paired, busy, onpair, onclose }: Props = $props();
  const NEW = 'new';
  const view = $derived(controller.view);
  const before = untrack(() => site);
  const url = untrack(() => `/api/sessions/${view.id}/room-systems` as const);
  const systems = resource(() => (self.installation?.gateway ? get(url) : null));

  let name = $state(before?.name ?? '');
  let people = $state([...(before?.people ?? [])]);
  let teller = $state(before?.teller ?? '');
  let device = $state(before ? '' : NEW);
  let tried = $state(false);

  const nameError = $derived(tried && name.trim().length < 2 ? t('name.missing') : '');
  const peopleError = $derived(tried && !before && !people.length ? t('people.missing') : '');

  const members = $derived(
    inRollOrder(view.people).map(({ id, name }) => {
      const listed = siteOf(view, id);
      const isElsewhere = listed && listed !== view.sites?.[0] && listed.id !== before?.id;
      return { value: id, label: isElsewhere ? `${name} (${listed.name})` : name };
    }),
  );
  const tellers = $derived(members.filter(({ value }) => people.includes(value)));
  const devices = $derived([
    { value: NEW, label: t('device.new') },
    ...paired.map(({ id, at }) => ({ value: id, label: t('device.paired', { time: clock(at) }) })),
    ...(systems.value?.systems ?? []).flatMap(({ device, name }) =>
      device ? [{ value: device, label: name }] : [],
    ),
  ]);

  async function save(added: string): Promise<boolean> {
    const kept = before?.devices ?? [];
    const saved = await controller.send('name-site', {
      site: before?.id ?? null,
      name,
      people,
      teller: people.includes(teller) ? teller : null,
      devices: added ? [...kept, added] : kept,
    });
    if (saved) onclose();
    return saved;
  }

  function submit() {
    tried = true;
    if (nameError || peopleError) return;
    if (device === NEW) onpair(save);
    else void save(device);
  }
</script>

<div class="form" role="group" aria-label={t(before ? 'edit' : 'add')}>
  <Field label={t('name')} bind:value={name} maxlength={80} error={nameError} />
  <Checkboxes label={t('people')} options={members} bind:chosen={people} />
  <ErrorText text={peopleError} />
  <Select
    label={t('teller')}
    hint={t('teller.hint')}
    options={tellers}
    empty={t('teller.none')}
    bind:value={teller}
  />
  <Select label={t('device')} options={devices} empty={t('device.none')} bind:value={device} />
  <ErrorText text={tried ? controller.refused : ''} />
  <div class="buttons">
    <Button small {busy} onclick={submit}>{t(device === NEW ? 'save.pair' : 'save')}</Button>
    <Button small kind="quiet" onclick={onclose}>{t('cancel')}</Button>
  </div>
</div>

<style>
  .form {
    align-self: stretch;
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding-block: 8px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
