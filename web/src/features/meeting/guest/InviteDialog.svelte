<!-- The form that invites a guest. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { GuestInvitations } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import { guestHosting } from '$texts/vi/guest-hosting';

  interface Props {
    session: string;
    choices: GuestInvitations;
    oninvited: (name: string, link: string) => void;
    onclose: () => void;
  }
  let { session, choices, oninvited, onclose }: Props = $props();
  const t = texts(guestHosting);
  const KINDS = (['speaker', 'officer'] as const).map((value) => ({ value, label: t(value) }));
  const PLACES = (['remote', 'in_room'] as const).map((value) => ({ value, label: t(value) }));
  let name = $state('');
  let organisation = $state('');
  let kind = $state<'speaker' | 'officer'>('speaker');
  let place = $derived<'remote' | 'in_room'>(choices.mode === 'in_room' ? 'in_room' : 'remote');
  let items = $state<string[]>([]);
  const options = $derived(
    choices.items
      .filter(({ id, personal }) => kind === 'officer' || !personal || items.includes(id))
      .map(({ id, title }) => ({ value: id, label: title })),
  );

  async function invite() {
    const body = { name, organisation, kind, place, items };
    oninvited(name, (await post(`/api/sessions/${session}/guests`, body)).link);
  }
</script>

<FormDialog title={t('add')} act={t('invite')} cancel={t('cancel')} onact={invite} {onclose}>
  <Field label={t('name')} bind:value={name} maxlength={80} required />
  <Field label={t('organisation')} bind:value={organisation} maxlength={120} required />
  <Radios label={t('kind')} options={KINDS} bind:value={kind} />
  {#if kind === 'speaker'}<p class="meta">{t('speakerLimits')}</p>{/if}
  {#if choices.mode === 'hybrid'}<Radios
      label={t('place')}
      options={PLACES}
      bind:value={place}
    />{/if}
  <Checkboxes label={t('items')} {options} bind:chosen={items} />
</FormDialog>
