<!-- Every version of a report: what the cell added, and what was returned and why. -->
<script lang="ts">
  import type { Dossier } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { correction } from '$texts/vi/correction';
  import { desk } from '$texts/vi/desk';

  let { dossier }: { dossier: Dossier } = $props();
  const t = texts(correction);
  const pages = (one: Dossier['former'][number]) =>
    one.documents.filter((document) => document.name.endsWith('.pdf'));
</script>

{#if dossier.former.length}
  <section aria-label={t('former')}>
    <h2>{t('version', { version: dossier.version })}</h2>
    {#each dossier.corrections as one (one.version)}
      <p class="meta">{t('made', { by: one.by, time: clock(one.at), day: day(one.at) })}</p>
      <p class="text">{one.text}</p>
    {/each}
    <h2>{t('former')}</h2>
    <ol>
      {#each dossier.former as one (one.version)}
        <li>
          <b>{t('version', { version: one.version })}</b>
          <span class="meta">
            {t('formerLine', {
              time: clock(one.received_at),
              day: day(one.received_at),
              number: one.receipt_number,
              note: one.review_note,
            })}
          </span>
          <span class="links">
            {#each pages(one) as document (document.name)}
              <a href={document.url} target="_blank" rel="noopener">
                {t('open', { name: lookUp(desk, `after.kind.${document.kind}`) ?? document.name })}
              </a>
            {/each}
          </span>
          <b>{t('difference', { version: one.version })}</b>
          <ul>
            {#each one.differences as line (line)}<li>{line}</li>{/each}
          </ul>
        </li>
      {/each}
    </ol>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 8px;
    padding: 16px;
  }
  ol {
    display: grid;
    gap: 16px;
    list-style: none;
  }
  ol > li {
    display: grid;
    gap: 4px;
  }
  .text {
    white-space: pre-line;
  }
  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  .links a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
  }
</style>
