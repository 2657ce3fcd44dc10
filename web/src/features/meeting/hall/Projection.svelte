<!-- What the room sees on the wall: the item, who speaks, and the work at hand. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { leadOf } from '$features/session/protocol/question';
  import { t } from '$texts/vi/projector';
  import Content from '../stage/Content.svelte';
  import { contentOf } from '../stage/content';
  import ProjectedPassage from './ProjectedPassage.svelte';

  interface Props {
    live: LiveSession;
    view: SessionView;
    /** The remote speaker's picture, where there is one. */
    face?: Snippet;
  }
  let { live, view, face }: Props = $props();

  const item = $derived(view.items.find((one) => one.item.id === view.current_item)?.item);
  /** A secret ballot on devices is the stage's content instead. */
  const motion = $derived(
    /^(open|closed)$/.test(view.motion?.state ?? '') && !view.motion?.box ? view.motion : null,
  );
  /** A long quotation takes the place of the draft. */
  const quotes = $derived(
    !!(motion?.draft?.amendment ?? motion?.draft?.part) && /\n|.{200}/.test(motion!.text),
  );
  const content = $derived(contentOf(view));
  const hands = $derived(motion?.ballots.filter((ballot) => ballot.by_hand) ?? []);
  const namesOf = (choice: string) =>
    hands.flatMap((hand) => (hand.choice === choice ? live.name(hand.person) : [])).join(', ');
  /** Without pictures there are no faces to give way to. */
  const showsContent = $derived(!quotes && !!content && (content.front || !face));
</script>

<div class="projection">
  <div class="line">
    {#if item && view.stage !== 'recess'}<h2>
        {t('item', { number: item.label, title: item.title })}
      </h2>{/if}
    {#if view.floor}<p>{t('speaking')} <b>{live.name(view.floor.person)}</b></p>{/if}
  </div>
  {#if motion}
    <section class="card" aria-label={t('vote')}>
      <h3>{t(motion.state === 'open' ? 'voting' : 'counting')}</h3>
      <p class="matter">{quotes ? leadOf(motion) : motion.text}</p>
      {#if quotes}<ProjectedPassage {view} {motion} short={!!face || hands.length > 0} />{/if}
      {#if !motion.paper}<p>{t('cast', { cast: motion.cast, base: motion.base })}</p>{/if}
      {#each ['approve', 'disapprove', 'abstain'] as const as choice (choice)}
        {#if namesOf(choice)}<p class="names"><b>{t(choice)}</b> {namesOf(choice)}.</p>{/if}
      {/each}
    </section>
  {/if}
  {#if !hands.length && (!quotes || face)}
    <div class="work">
      {#if showsContent}<div class="content"><Content {live} passive /></div>{/if}
      {#if face}
        <div class={['face', { small: showsContent }]}>{@render face()}</div>
      {:else if !showsContent && !motion}
        <p class="plain">
          {#if view.floor}{live.name(view.floor.person)}
          {:else if item}{item.title}
          {:else}{t('present', { present: view.quorum.present, base: view.quorum.base })}{/if}
        </p>
      {/if}
    </div>
  {/if}
</div>

<style>
  .projection {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 12px;
    min-width: 0;
    min-height: 0;
    font-size: clamp(1.125rem, 2vw, 2.5rem);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 24px;
  }
  h2,
  h3 {
    font-size: inherit;
  }
  .card {
    padding: 0.5em 1em;
    border-radius: var(--r-card);
    background: var(--surface);
    color: var(--ink);
  }
  .matter {
    font-size: 1.2em;
    font-weight: 700;
    white-space: pre-line;
  }
  .names {
    margin-top: 0.4em;
    font-size: 0.85em;
  }
  .work {
    flex: 1;
    display: flex;
    gap: 12px;
    min-height: 12rem;
  }
  .content,
  .face {
    position: relative;
    flex: 1;
    display: flex;
    min-width: 0;
  }
  .face.small {
    flex: 0 0 22%;
    align-self: flex-start;
    aspect-ratio: 4 / 3;
  }
  .plain {
    margin: auto;
    font-size: 2.2em;
    font-weight: 700;
    text-align: center;
  }
  @media (max-width: 899px) {
    .face.small {
      display: none;
    }
  }
</style>
