<!-- One secret ballot on devices as it stands, the same for chair, board and members. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { t } from '$texts/vi/box';
  import { t as p } from '$texts/vi/paper';
  import Figures from './paper/Figures.svelte';
  import Names from './paper/Names.svelte';
  import { boardSentence, type OnPaper } from './paper/paper';
  import { hindrance } from './box';
  import Turnout from './Turnout.svelte';

  interface Props {
    live: LiveSession;
    motion: OnPaper;
    /** What only a console says. */
    children?: Snippet;
  }
  let { live, motion, children }: Props = $props();
  const { paper, box, state } = $derived(motion);
  const board = $derived(box?.board ?? paper.board);
  const name = (person: string) => live.name(person);
  const names = (people: string[]) => people.map(name).join(', ');
</script>

<div class="vote">
  {#if state === 'announced'}
    <p><b>{motion.arithmetic}.</b> {paper.effect}</p>
  {:else if state === 'void'}
    <p><b>{p('state.void')}:</b> {motion.void_reason}</p>
  {:else if state !== 'proposed' && !paper.sheet}
    <Turnout {motion} />
  {/if}
  {@render children?.()}
  {#if paper.sheet && state !== 'void'}
    <Figures {live} {paper} sheet={paper.sheet} />
  {:else if box && state === 'closed'}
    <h3>{t('opening', { needed: box.threshold, of: board.length })}</h3>
    <div class="steps" role="status">
      {#each board as person (person)}
        {const done = $derived(box.opened_by.includes(person))}
        {const why = $derived(box.stage === 'closed' && hindrance(box, person))}
        <Chip kind={done ? 'ok' : why ? 'warn' : undefined}>
          {t(done ? 'opened' : why ? `unopened.${why}` : 'unopened', { name: name(person) })}
        </Chip>
      {/each}
    </div>
  {:else}
    <Names {live} {paper} />
  {/if}
  <p class="second">
    {#if state !== 'announced'}{p('needs', { needed: motion.needed, base: motion.base })}{/if}
    {boardSentence(paper, name)}
    {#if box && paper.sheet}{t('opened_by', { names: names(box.opened_by) })}{/if}
  </p>
  {#if box?.voters.length && state !== 'open'}
    <details>
      <summary>{t('voters', { n: box.voters.length })}</summary>
      <p>{names(box.voters)}.</p>
    </details>
  {/if}
</div>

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
  h3 {
    font-size: 1.0625rem;
  }
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
