<!-- One secret ballot as it stands, the same for chair, board and members. -->
<script lang="ts">
  import Printer from '@lucide/svelte/icons/printer';
  import type { Snippet } from 'svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { t } from '$texts/vi/paper';
  import BoxVote from '../BoxVote.svelte';
  import Counting from './Counting.svelte';
  import Figures from './Figures.svelte';
  import Names from './Names.svelte';
  import { boardSentence, photoOf, type OnPaper } from './paper';
  import PrintedForms from './PrintedForms.svelte';

  interface Props {
    live: LiveSession;
    motion: OnPaper;
    /** What a console adds to a vote on devices. */
    children?: Snippet;
  }
  let { live, motion, children }: Props = $props();
  const paper = $derived(motion.paper);
  const name = (person: string) => live.name(person);
  const names = (people: string[]) => people.map(name).join(', ');
  /** Chair, minute-taker and counting board print, until the count is entered. */
  const prints = $derived(
    /^(proposed|open|closed)$/.test(motion.state) &&
      !paper.entered &&
      (live.may('note') || paper.board.includes(live.view?.me ?? '')),
  );
</script>

{#snippet step(done: boolean, words: string)}
  <Chip kind={done ? 'ok' : undefined}>{words}</Chip>
{/snippet}

{#if paper.method === 'devices'}
  <BoxVote {live} {motion} {children} />
{:else}
  <div class="vote">
    {#if motion.state === 'announced'}
      <p><b>{motion.arithmetic}.</b> {paper.effect}</p>
    {:else if motion.state === 'void'}
      <p><b>{t('state.void')}:</b> {motion.void_reason}</p>
    {:else}
      <p>
        <b>{t('needs', { needed: motion.needed, base: motion.base })}</b>
        {#if paper.method !== 'either'}{t('voters', { n: paper.voters.length })}{/if}
      </p>
    {/if}
    {#if motion.state === 'closed'}
      {const n = $derived(paper.confirmed_by.length)}
      <div class="steps" role="status">
        {@render step(paper.entered, t(paper.entered ? 'done.entered' : 'due.entered'))}
        {@render step(paper.photographed, t(paper.photographed ? 'done.photo' : 'due.photo'))}
        {@render step(n >= paper.confirmations, t('confirmed', { n, needed: paper.confirmations }))}
      </div>
    {/if}
    {#if motion.state === 'closed' && live.may('enter-count')}
      {#key motion.id}<Counting {live} {motion} />{/key}
    {:else if paper.sheet && motion.state !== 'void'}
      <Figures {live} {paper} sheet={paper.sheet} />
      {#if paper.photo}
        <Button kind="quiet" small href={photoOf(live.session, paper)} target="_blank">
          {t('photo.see')}
        </Button>
      {/if}
    {:else}
      <Names {live} {paper} />
    {/if}
    {#if prints && live.view}
      <PrintedForms view={live.view} {motion} />
      <div>
        <Button small onclick={() => print()}>
          {#snippet icon()}<Printer size={20} />{/snippet}
          {t('print', { n: paper.voters.length })}
        </Button>
      </div>
    {/if}
    <p class="second">
      {boardSentence(paper, name)}
    </p>
    {#if paper.without.length}
      <p class="second">
        {t(paper.method === 'either' ? 'without.either' : 'without', {
          names: names(paper.without),
        })}
      </p>
    {/if}
  </div>
{/if}

<style>
  .vote {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .steps {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
</style>
