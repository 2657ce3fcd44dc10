<!-- The signed versions of a month's summary, with their delivery and files. -->
<script lang="ts">
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t } from '$texts/vi/monthly';
  import type { BodyMonth } from './month';

  let { shown }: { shown: BodyMonth } = $props();
</script>

{#if shown.summaries.length}
  <Rows>
    {#each shown.summaries as one, i (one.id)}
      {const url = $derived(`/api/officer/bodies/${shown.id}/summaries/${one.id}`)}
      <li>
        <div class="about">
          <b id="summary-{i}">{t('summary.version', one)}</b>
          <span class="meta">
            {t('summary.signed', { name: one.signer, day: day(one.signed_at) })}
            {#if one.received_at}
              {t('summary.arrived', { time: clock(one.received_at), day: day(one.received_at) })}
            {:else if one.delivery === 'waiting'}
              {t('summary.waiting')}
              {one.waits_because}
            {/if}
            {#if i}{t('summary.replaced')}{/if}
          </span>
          {#each one.findings.filter(({ level }) => level === 'unchecked') as { sentence }, j (j)}
            <strong>{sentence}</strong>
          {/each}
          <Technical>
            {#each one.findings as { sentence }, j (j)}<p>{sentence}</p>{/each}
            <Button small kind="quiet" href="{url}.json" download="">{t('summary.record')}</Button>
          </Technical>
        </div>
        {#each ['pdf', 'docx', 'xlsx'] as const as form (form)}
          <Button small href="{url}.{form}" download="" aria-describedby="summary-{i}">
            {t(`summary.${form}`)}
          </Button>
        {/each}
      </li>
    {/each}
  </Rows>
  {#if shown.changed_since_signed}<p class="second">{t('summary.changed')}</p>{/if}
{/if}

<style>
  li > div.about {
    flex-basis: 18rem;
  }
  strong {
    color: var(--warn);
  }
</style>
