<!-- Registers and removes room systems. -->
<script lang="ts">
  import { del, get, post } from '$lib/api/client';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import BodyPicker from '$features/accounts/bodies/BodyPicker.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { t } from '$texts/vi/room-systems';
  import RefusedCalls from './RefusedCalls.svelte';

  const AGAIN_MS = 5000;
  const EMPTY = { name: '', address: '', fingerprint: '', body_id: '' };
  const registered = resource(() => get('/api/admin/room-systems')).poll(AGAIN_MS);
  const tree = resource(() => (self.me?.has_bodies ? get('/api/admin/bodies') : null));
  const action = new Action({ stepUp: true });
  let form = $state(EMPTY);
  let adding = $state(false);
  let removing = $state.raw<{ id: string; name: string } | null>(null);
  let added = $state.raw<{ id: string; name: string; user: string; password: string } | null>(null);

  function open() {
    form = { ...EMPTY, body_id: tree.value?.root ?? '' };
    adding = true;
  }

  function close() {
    adding = false;
    removing = null;
    action.error = '';
  }

  async function add() {
    added = { ...(await post('/api/admin/room-systems', form)), name: form.name };
    close();
    await registered.reload();
  }

  async function remove(id: string) {
    await del(`/api/admin/room-systems/${id}`);
    if (added?.id === id) added = null;
    close();
    await registered.reload();
  }
</script>

<div><Button kind="primary" small onclick={open}>{t('add')}</Button></div>
{#if added}
  <Card ok>
    <h3>{t('credentials', { name: added.name })}</h3>
    <p>{t('user')} <code>{added.user}</code></p>
    <p>{t('password')} <code>{added.password}</code></p>
    <p role="status">{t('once')}</p>
  </Card>
{/if}
<Loaded of={registered}>
  {#snippet children({ systems, dial_in_address, refused, refused_days })}
    {#if systems.length}
      <p>{t('dial')} <code>{dial_in_address}</code></p>
      <Rows>
        {#each systems as system (system.id)}
          <li>
            <div class="system">
              <b>{system.name}</b>
              {#if self.me?.has_bodies}<span class="meta">{system.body_name}</span>{/if}
              {#if system.has_sip_registration || !system.address}
                <span class="meta">
                  {t(system.has_sip_registration ? 'signedIn' : 'dialsIn')}
                </span>{/if}
              {#if system.address}<span class="meta">{system.address}</span>{/if}
              {#if system.fingerprint}<span class="meta">
                  {t('fingerprint')}: {system.fingerprint}
                </span>{/if}
              <span class="meta">{t('user')} {system.user}</span>
            </div>
            <Button small kind="quiet" onclick={() => (removing = system)}>
              {t('remove')} <span class="sr">{system.name}</span>
            </Button>
          </li>
        {/each}
      </Rows>
    {:else}
      <p class="second">{t('none')}</p>
    {/if}
    {#if refused.length}<RefusedCalls {refused} days={refused_days} />{/if}
  {/snippet}
</Loaded>

{#if adding}
  <FormDialog
    title={t('add')}
    act={t('save')}
    cancel={t('cancel')}
    {action}
    onact={add}
    onclose={close}
  >
    <Field label={t('name')} maxlength={80} autocomplete="off" bind:value={form.name} />
    {#if self.me?.has_bodies}
      <Loaded of={tree}>
        {#snippet children({ bodies })}
          <BodyPicker label={t('body')} {bodies} bind:value={form.body_id} />
        {/snippet}
      </Loaded>
    {/if}
    <Field
      label={t('address')}
      hint={t('addressHint')}
      inputmode="email"
      autocomplete="off"
      bind:value={form.address}
    />
    {#if form.address || form.fingerprint}
      <Field
        label={t('fingerprint')}
        hint={t('fingerprintHint')}
        maxlength={200}
        autocomplete="off"
        bind:value={form.fingerprint}
      />
    {/if}
  </FormDialog>
{:else if removing}
  {const { id, name } = $derived(removing)}
  <FormDialog
    title={t('removeTitle', { name })}
    act={t('remove')}
    cancel={t('cancel')}
    {action}
    onact={() => remove(id)}
    onclose={close}
  >
    <p>{t('removeEffect')}</p>
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  .system {
    display: grid;
  }
  .system,
  code {
    overflow-wrap: anywhere;
  }
  code {
    font-size: inherit;
    user-select: all;
  }
</style>
