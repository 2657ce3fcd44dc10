<!-- Dispatches with their answers, the same for the officer and for the cell. -->
<script lang="ts">
  import type { DispatchShown, Thread } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import type { Player } from '$features/recordings/playback/player.svelte';
  import Moment from './Moment.svelte';

  interface Props {
    threads: Thread[];
    player?: Player | null;
    /** Given at the cell. */
    onanswer?: (finding: DispatchShown) => void;
  }
  let { threads, player, onanswer }: Props = $props();
  const t = texts(dispatches);
  const when = (at: string) => ({ time: clock(at), day: day(at) });
  const folder = ({ kind, sender, receiver, cell_id }: DispatchShown) => {
    const peer = kind === 'explanation' ? sender : receiver;
    return `/api/${onanswer ? 'cells' : `officer/cells/${peer}`}/${cell_id}/dispatches`;
  };
  const page = ({ session_id }: DispatchShown) =>
    onanswer ? `/phien/${session_id}/ban-ghi` : `/ho-so/${session_id}`;
</script>

{#snippet words(one: DispatchShown, folder: string)}
  <b>{[...new Set([t(`kind.${one.kind}`), one.title])].filter(Boolean).join(': ')}</b>
  {#if one.number}<p>{t('numbered', { number: one.number })}</p>{/if}
  {#if one.until}<p>{t('until', { day: day(one.until) })}</p>{/if}
  <p class="text">{one.text}</p>
  <p class="meta">
    {t('by', { by: one.by, ...when(one.at) })}
    {#if one.intact}{t('signed', { issuer: one.issuer })}{/if}
    <a href="{folder}/{one.id}.json" download>{t('envelope')}</a>
  </p>
  {#if one.personal && one.personal_key_id && one.intact}
    {const since = $derived(day(one.personal.key_since))}
    <p class="meta">{t('personal', { by: one.by, key: one.personal_key_id, day: since })}</p>
  {:else if one.personal}<ErrorText text={t('personal.broken')} />{/if}
  {#if !one.intact}<ErrorText text={t('broken')} />{/if}
{/snippet}

<Rows>
  {#each threads as { dispatch: one, received_at, answers, concluded } (one.id)}
    <li>
      <div>
        {@render words(one, folder(one))}
        {#if !onanswer && one.kind !== 'explanation'}<p class="meta">
            {received_at ? t('received', when(received_at)) : t('waiting')}
          </p>{/if}
        {#each answers as answer (answer.id)}
          <blockquote>{@render words(answer, folder(one))}</blockquote>
        {/each}
        <div class="acts">
          {#if one.moment}<Moment at={one.moment} page={page(one)} {player} />{/if}
          {#if one.file}<Button small href="{folder(one)}/{one.id}.pdf" target="_blank">
              {t('enclosure')}
            </Button>{/if}
          {#if one.kind === 'finding'}
            {#if onanswer}<Button small onclick={() => onanswer(one)}>{t('answer')}</Button>{/if}
            {#if concluded}<Chip>{t('concluded')}</Chip>
            {:else if !answers.length}<Chip kind="warn">{t('unanswered')}</Chip>{/if}
          {/if}
        </div>
      </div>
    </li>
  {/each}
</Rows>

<style>
  .text {
    white-space: pre-line;
  }
  a {
    display: flex;
    width: fit-content;
    align-items: center;
    min-height: 48px;
  }
  blockquote {
    margin: 8px 0;
    padding-left: 14px;
    border-left: 3px solid var(--line-strong);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding-top: 4px;
  }
</style>
