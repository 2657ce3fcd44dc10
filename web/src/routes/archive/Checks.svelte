<!-- For the administrator: when all that is kept was last read, and which files were damaged. -->
<script lang="ts">
  import { Acting } from '$lib/acting.svelte';
  import { get, post } from '$lib/api/client';
  import type { StoreChecked } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { archive } from '$texts/vi/archive';
  import Standing from '../keeping/Standing.svelte';

  const t = texts(archive);
  const PATH = '/api/admin/archive';
  const acting = new Acting();
  let found = $state.raw<StoreChecked | null>(null);
  const show = (told: StoreChecked) => (found = told);

  const look = () => void get<StoreChecked>(PATH).then(show, () => {});
  $effect(() => {
    look();
    const timer = setInterval(look, 10_000);
    return () => clearInterval(timer);
  });
  const again = () => acting.run(() => post<StoreChecked>(PATH).then(show));
</script>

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
      <b>{one.cell_name}, {day(one.starts_at)}</b>
      {#each one.faults as fault, i (i)}<p class="fault">{fault}</p>{/each}
    {/each}
    <Trouble text={acting.trouble} />
    <div><Button small busy={acting.busy} onclick={again}>{t('checks.now')}</Button></div>
  </Card>
  {#each found.disposals as kept (kept.session_id + kept.kind)}
    <Card>
      <h3>{kept.cell_name}, {kept.title}: {kept.label}</h3>
      <Standing {kept} url="{PATH}/{kept.session_id}" onchanged={look} />
    </Card>
  {/each}
{/if}

<style>
  .fault {
    color: var(--warn);
    overflow-wrap: anywhere;
  }
</style>
