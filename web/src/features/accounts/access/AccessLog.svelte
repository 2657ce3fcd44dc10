<!-- A dossier's access log: who read, played and reviewed it, and when. -->
<script lang="ts">
  import type { ReadingRecord } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { access } from '$texts/vi/access';
  import { desk } from '$texts/vi/desk';

  let { title, record }: { title: string; record: ReadingRecord | null | undefined } = $props();
  const t = texts(desk);
  const more = texts(access);
  type Line = ReadingRecord['lines'][number];
  const act = (line: Line) =>
    lookUp(access, `act.${line.act}`) ?? lookUp(desk, `access.${line.act}`) ?? line.act;
  const about = ({ about = '' }: Line) =>
    lookUp(desk, `after.kind.${about.split('.')[0]}`) ?? about;
</script>

<section aria-label={title}>
  <h2>{title}</h2>
  {#if !record}
    <p>{t('access.unknown')}</p>
  {:else}
    {#if !record.intact}<p class="broken">{t('access.broken')}</p>{/if}
    {#if record.lines.length}
      <ul>
        {#each record.lines as line, i (i)}
          <li>
            <span class="meta">{clock(line.at)}, {day(line.at)}</span>
            {line.name}
            {act(line)}{#if line.about}: {about(line)}{/if}
            {#if typeof line.purpose === 'string'}
              <span class="why">
                {line.purpose ? more('purpose', { purpose: line.purpose }) : more('purpose.none')}
              </span>
            {/if}
          </li>
        {/each}
      </ul>
    {:else}
      <p>{t('access.none')}</p>
    {/if}
  {/if}
</section>

<style>
  ul {
    overflow-wrap: anywhere;
  }
  section {
    padding: 16px 20px;
  }
  h2 {
    font-size: 1.125rem;
  }
  li {
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  .why {
    display: block;
    font-size: 1rem;
  }
  .broken {
    color: var(--warn);
    font-weight: 600;
  }
</style>
