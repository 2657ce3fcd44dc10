<!-- The administrator's view of fixity checks: when the archive was last read, and damaged
     files. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { archive } from '$texts/vi/archive';
  import RetentionStatus from '$features/recordings/retention/RetentionStatus.svelte';

  const t = texts(archive);
  const PATH = '/api/admin/archive';
  const action = new Action();
  const checked = resource(() => get(PATH)).poll(10_000);
  const found = $derived(checked.value);
  const again = () => action.run(async () => (checked.value = await post(PATH)));
</script>

<ErrorText text={checked.error} />
{#if found && (found.sessions || found.faults.length)}
  <Card>
    <h3>{t('checks')}</h3>
    <p>{t('checks.help', { n: found.sessions, days: found.every_days })}</p>
    <p role="status">
      {#if found.last_at}
        {t('checks.last', {
          files: found.files,
          time: clock(found.last_at),
          day: day(found.last_at),
        })}
        {t('checks.stored', { n: found.stored })}
        {#if !found.damaged.length && !found.faults.length}{t('checks.sound')}{/if}
      {/if}
      {#if found.waiting}{t('checks.waiting', { n: found.waiting })}{/if}
    </p>
    {#each found.faults as fault, i (i)}<p class="fault">{fault}</p>{/each}
    {#each found.damaged as one (one.session_id)}
      <b>{one.cell_name}, {day(one.meets_at)}</b>
      {#each one.faults as fault, i (i)}<p class="fault">{fault}</p>{/each}
    {/each}
    <ErrorText text={action.error} />
    <div><Button small busy={action.busy} onclick={again}>{t('checks.now')}</Button></div>
  </Card>
  {#each found.disposals as kept (kept.session_id + kept.kind)}
    <Card>
      <h3>{kept.cell_name}, {kept.title}: {kept.label}</h3>
      <RetentionStatus {kept} url="{PATH}/{kept.session_id}" onchanged={checked.reload} />
    </Card>
  {/each}
{/if}

<style>
  .fault {
    color: var(--warn);
    overflow-wrap: anywhere;
  }
</style>
