<!-- One officer or administrator: name and number, the end of a role, a lost password. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post, put } from '$lib/api/client';
  import type { StaffPerson } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { fieldValue } from '$texts/vi/edit';
  import { staff } from '$texts/vi/staff';
  import StepUp from '../identity/StepUp.svelte';

  type Held = StaffPerson['roles'][number];
  interface Props {
    person: StaffPerson;
    words: (role: Held) => string;
    ondone: (waits?: boolean) => void;
    onclose: () => void;
  }
  let { person, words, ondone, onclose }: Props = $props();
  const t = texts(staff);
  const action = new Action({ stepUp: true });
  const url = $derived(`/api/admin/staff/${person.account_id}` as const);
  let step = $state.raw<Held | 'reset' | null>(null);
  let reason = $state('');
  let signedOut = $state(false);
  const edit = new Edit(
    untrack(() => person),
    {
      formOf: ({ name, phone }) => ({ name, phone }),
      reload: async () =>
        (await get('/api/admin/staff')).people.find((one) => one.account_id === person.account_id),
      describe: ({ path, after }) => fieldValue(t(path[0] as 'name' | 'phone'), after),
    },
  );

  /** The other actions end by closing the dialog. */
  const blocked = $derived(edit.dirty ? t('saveFirst') : '');

  function show(next: typeof step) {
    action.error = '';
    step = next;
  }

  const signOut = () =>
    action.run(async () => {
      await del(`${url}/sign-ins`);
      signedOut = true;
    });

  async function save() {
    if (step === 'reset') await post(`${url}/reset`, { reason });
    else if (step) await del(`${url}/roles/${step.id}`);
    else if (edit.dirty) {
      await edit.save(async (form, { revision }) => void (await put(url, { ...form, revision })));
    }
    ondone(step === 'reset');
  }
</script>

<FormDialog
  title={step
    ? t(step === 'reset' ? 'reset.title' : 'end.sure', { name: person.name })
    : person.name}
  act={t(step === 'reset' ? 'reset.ask' : step ? 'end' : 'save')}
  cancel={t('cancel')}
  {action}
  onact={save}
  {onclose}
>
  {#if step === 'reset'}
    <p>{t('reset.help')}</p>
    <Field label={t('reset.reason')} maxlength={300} bind:value={reason} />
  {:else if step}
    <p>{words(step)}</p>
  {:else}
    {#if !person.managed}
      <p class="second">{t('elsewhere')}</p>
    {:else if person.cell_id}
      <p class="second">
        {t('roster')} <a href="/quan-tri/chi-bo/{person.cell_id}">{t('roster.open')}</a>
      </p>
    {:else}
      <Field label={t('name')} autocomplete="off" bind:value={edit.form.name} />
      <Field label={t('phone')} type="tel" autocomplete="off" bind:value={edit.form.phone} />
      <OthersChanges {edit} />
    {/if}
    <Rows>
      {#each person.roles as held (held.id)}
        <li>
          <div>{words(held)}</div>
          {#if held.role !== 'administrator' || self.has('administrator')}
            <Button small kind="quiet" {blocked} onclick={() => show(held)}>
              {t('end')}<span class="sr"> {words(held)}</span>
            </Button>
          {/if}
        </li>
      {/each}
    </Rows>
    {#if person.managed && !person.cell_id && person.state !== 'new' && person.account_id !== self.me?.account_id}
      <div><Button small {blocked} onclick={() => show('reset')}>{t('reset')}</Button></div>
      <div><Button small onclick={signOut}>{t('signOut')}</Button></div>
      {#if signedOut}<p role="status">{t('signedOut')}</p>{/if}
    {/if}
  {/if}
</FormDialog>
<StepUp {action} />
