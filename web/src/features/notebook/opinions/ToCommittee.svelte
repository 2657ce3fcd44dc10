<!-- At the upper committee's address: a member writes to it, and reads its answers. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { opinions } from '$texts/vi/opinions';
  import CommitteePage from '$features/oversight/enrolment/CommitteePage.svelte';
  import LeaveApp from '$features/oversight/enrolment/LeaveApp.svelte';
  import Write from './Write.svelte';
  import { send, writers, type Caller } from './committee';

  const t = texts(opinions);
  let token = $state(location.hash.slice(1, 65));
  const found = resource(() => writers(token));
  /** Of several members who share this browser, nobody is chosen at first. */
  let chosen = $state('');
  const all = $derived(found.value ?? []);
  const writer = $derived(all.length === 1 ? all[0] : chosen ? all[+chosen] : undefined);

  const asking = new Action();
  let contact = $state('');
  let asked = $state(false);

  async function write(caller: Caller, text: string) {
    const own = await send(caller, text);
    found.value = all.map((one) => (one.caller === caller ? { caller, own } : one));
  }

  async function ask(event: SubmitEvent) {
    event.preventDefault();
    asked = await asking.run(() => post('/api/opinions/link', { contact }));
  }
</script>

<svelte:head><title>{t('committee.title')}</title></svelte:head>
<svelte:window onhashchange={() => (token = location.hash.slice(1, 65))} />

<CommitteePage committee={self.installation?.name ?? ''} member={writer?.own.member_name}>
  <h1>{t('committee.title')}</h1>
  <Loaded of={found}>
    {#snippet children({ length })}
      {#if length > 1}
        <Select
          label={t('committee.which')}
          empty="…"
          options={all.map((one, i) => ({ value: `${i}`, label: one.own.member_name }))}
          bind:value={chosen}
        />
      {/if}
      {#if writer}
        {const { caller, own } = $derived(writer)}
        {#key chosen}
          <Write to="committee." opinions={own.opinions} onsend={(text) => write(caller, text)}>
            <p class="meta">
              {t(typeof caller === 'string' ? 'committee.link' : 'committee.device')}
            </p>
          </Write>
        {/key}
      {:else if !length}
        <p>{t(token ? 'expired' : 'stranger')}</p>
        <LeaveApp />
        <form onsubmit={ask}>
          <h2>{t('contact.title')}</h2>
          <Field
            label={t('contact')}
            autocapitalize="none"
            maxlength={254}
            required
            bind:value={contact}
          />
          <ErrorText text={asking.error} />
          <Button kind="primary" type="submit" wide busy={asking.busy}>{t('contact.send')}</Button>
          {#if asked}<p role="status">{t('contact.done')}</p>{/if}
        </form>
      {/if}
    {/snippet}
  </Loaded>
</CommitteePage>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding-top: 14px;
    border-top: 1px solid var(--line);
  }
</style>
