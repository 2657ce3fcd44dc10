<!-- The review of the last restore. Confirming it lets destruction resume. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { admin } from '$texts/vi/admin';
  import StepUp from '$features/accounts/identity/StepUp.svelte';

  const t = texts(admin);
  const PATH = '/api/admin/restore-review';
  const review = resource(() => get(PATH)).poll(10_000);
  const action = new Action({ stepUp: true });
  let waived = $state<string[]>([]);

  const confirm = () =>
    action.run(async () => {
      review.value = await post(PATH, { without_peers: waived.length > 0 });
    });
</script>

<Loaded of={review}>
  {#snippet children({ backup_at, pending, sections, silent_peers })}
    <p>
      {#if backup_at}{t('restore.backup', { time: clock(backup_at), day: day(backup_at) })}
      {:else if !pending}{t('restore.never')}{/if}
      {#if pending}{t('restore.pending')}{/if}
    </p>
    {#each sections as section (section.title)}
      <Card>
        <h3>{section.title}</h3>
        <ul>
          {#each section.lines as line, index (index)}<li>{line}</li>{/each}
        </ul>
      </Card>
    {/each}
    {#if pending}
      {#if silent_peers.length}
        <Checkboxes
          label={t('restore.silent', { n: silent_peers.length })}
          options={[{ value: 'peers', label: t('restore.without') }]}
          bind:chosen={waived}
        />
      {/if}
      <ErrorText text={action.error} />
      <div><Button busy={action.busy} onclick={confirm}>{t('restore.confirm')}</Button></div>
    {:else if backup_at}
      <Banner kind="ok" title={t('restore.done')} />
    {/if}
  {/snippet}
</Loaded>
<StepUp {action} />

<style>
  h3 {
    font-size: 1.25rem;
  }
  li {
    padding: 8px 0;
    overflow-wrap: anywhere;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
</style>
