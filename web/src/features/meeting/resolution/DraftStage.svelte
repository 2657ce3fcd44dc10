<!-- The draft resolution on the stage: everybody reads it with its changes, and amends it there. -->
<script lang="ts">
  import History from '@lucide/svelte/icons/rotate-ccw';
  import Pencil from '@lucide/svelte/icons/pencil';
  import { tick, untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import { draftOf, textOf, type Amendment } from '$features/session/protocol/draft';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-stage';
  import type { ContentProps } from '../stage/content';
  import Result from '../stage/Result.svelte';
  import Comments from './before/Comments.svelte';
  import { unplaced, type DraftComment } from './before/drafts';
  import CommentTools from './CommentTools.svelte';
  import DraftText from '$features/session/draft/DraftText.svelte';
  import PartButton from './PartButton.svelte';
  import PartNotes from './PartNotes.svelte';
  import PartTools from './PartTools.svelte';
  import ProposeDialog from './ProposeDialog.svelte';
  import { focusOf, placesOf, type ShownPart } from '$features/session/draft/shown';
  import { beginEditing, unsavedOf } from './unsaved.svelte';
  import { stateKey } from './state-key';
  import Versions from './Versions.svelte';
  import TaskOffer from './TaskOffer.svelte';
  import type { EditedTask } from '$features/session/draft/editing';

  let { live, passive = false }: ContentProps = $props();
  const unsaved = untrack(() => unsavedOf(live));
  const view = $derived(live.view!);
  const editing = $derived(passive ? null : unsaved.value);
  /** The session secretary's page also shows it while another item is discussed. */
  const draft = $derived(
    editing
      ? draftOf(view, editing.item)
      : (draftOf(view, view.current_item) ??
          view.drafts?.find((one) => one.state !== 'adopted') ??
          view.drafts?.at(-1)),
  );
  const places = $derived(draft ? placesOf(draft) : new Map<string, string>());
  const open = $derived(!passive && (draft?.state === 'open' || draft?.state === 'rejected'));
  const edits = $derived(open && live.may('edit-draft'));
  const proposes = $derived(open && live.may('propose-amendment'));
  const waiting = $derived(draft?.amendments.filter((one) => one.fate === 'open').length ?? 0);
  /** The result that a speaker has followed: it does not come back after each of them. */
  let passed = $state('');
  const result = $derived(
    view.motion?.state === 'announced' && view.motion.item_id === draft?.id ? view.motion.id : '',
  );
  const announced = $derived(result === passed ? '' : result);
  $effect(() => {
    if (view.floor) passed = result;
  });
  /** Members' comments from before the session: all for those who lead it, else one's own. */
  const commented = $derived(
    !passive && draft?.versions[0]?.cause === 'circulated' && draft.version,
  );
  const prepared = resource(() => (commented ? get(`/api/sessions/${live.session}/drafts`) : null));
  const comments = $derived(
    prepared.value?.drafts.find((one) => one.item_id === draft?.id)?.comments ?? [],
  );
  const unanswered = $derived(
    Object.values(draft?.comments ?? {}).filter((fate) => fate === 'open').length,
  );
  /** The part whose tools are shown. */
  let picked = $state<string | null>(null);
  /** The part that the editor begins in. The console's bar opens it without one. */
  let firstPart = $state<string | null>(null);
  $effect(() => {
    if (!editing) firstPart = null;
  });
  let proposing = $state.raw<{ part: string; place: string; comment?: DraftComment } | null>(null);
  let versions = $state(false);
  let page = $state<HTMLElement>();

  const propose = (part: string) => (proposing = { part, place: places.get(part)! });

  /** A comment on a task, a deleted part or the whole draft becomes a point after the last one. */
  function proposeFrom(comment: DraftComment) {
    const { parts } = textOf(draft!);
    const last = parts.filter((part) => part.kind === 'point').at(-1) ?? parts.at(-1)!;
    const { id } = parts.find((part) => part.id === comment.part_id) ?? last;
    proposing = { part: id, place: places.get(id)!, comment };
  }

  function edit(part: string | null, amendment?: Amendment, tasks?: EditedTask[]) {
    picked = part;
    firstPart = part;
    beginEditing(live, draft?.id ?? view.current_item!, amendment, tasks);
  }

  // Everybody is shown what has just happened: a result, or the part that was changed.
  // The chair is shown the amendment that the red button would decide.
  const latest = $derived(draft && focusOf(draft, view.next.act?.body.amendment));
  const latestKey = $derived(latest?.key);
  /** Also after the chair has proposed another amendment, which is decided later. */
  const deciding = $derived(!proposing && view.next.act?.body.amendment);
  let resultShown = '';
  $effect(() => {
    void [latestKey, deciding, page];
    const isNew = announced !== resultShown && announced;
    resultShown = announced;
    void tick().then(() => {
      const part = page?.querySelector<HTMLElement>(`[data-part="${latest?.part}"]`);
      if (isNew) page?.scrollTo({ top: 0 });
      else if (page && part) reveal(page, part);
    });
  });

  const TOOLS = 56; // px that the row of tools may cover

  /** Scrolls only the text, and only as far as needed; the end of a long part has the news. */
  function reveal(page: HTMLElement, part: HTMLElement) {
    const [frame, box] = [page.getBoundingClientRect(), part.getBoundingClientRect()];
    const shown = part.querySelector(`[data-amendment="${latest?.amendment}"]`);
    const proposal = shown?.getBoundingClientRect();
    const above = (box.height > frame.height && proposal ? proposal : box).top - frame.top - TOOLS;
    page.scrollBy({ top: Math.min(above, Math.max(0, box.bottom - frame.bottom + 8)) });
  }
</script>

{#snippet notes(id: string | null)}
  {#if draft}
    <PartNotes
      {live}
      {draft}
      {id}
      passive={passive || !!editing}
      onreword={(amendment) => edit(amendment.part, amendment)}
    />
    {#if id && edits && !editing && draft.untracked?.includes(id)}
      <TaskOffer part={id} onadd={(task) => edit(null, undefined, [task])} />
    {/if}
    <Comments
      comments={id
        ? comments.filter((one) => one.part_id === id && places.has(id))
        : unplaced(comments, textOf(draft))}
    >
      {#snippet tools(comment)}
        {const onpropose = $derived(proposes && !editing ? () => proposeFrom(comment) : null)}
        <CommentTools {live} {draft} {comment} {onpropose} />
      {/snippet}
    </Comments>
    {#if !id && edits}<ErrorText text={prepared.error} />{/if}
    {#if id && id === picked && edits && !editing && places.has(id)}
      <PartTools {live} {draft} {id} onedit={() => edit(id)} onpropose={() => propose(id)} />
    {/if}
  {/if}
{/snippet}

{#snippet handle({ id }: ShownPart)}
  {#if places.has(id) && (edits || proposes)}
    <PartButton
      label={t(edits ? 'toolsFor' : 'proposeFor', { place: places.get(id)! })}
      expanded={edits ? picked === id : undefined}
      onclick={() => (edits ? (picked = picked === id ? null : id) : propose(id))}
    />
  {/if}
{/snippet}

<section aria-label={t('title')}>
  {#if editing}
    <h2 class="sr">{t('title')}</h2>
    <Lazy
      of={() => import('./DraftEditing.svelte')}
      given={{ live, part: firstPart, beside: notes }}
    />
  {:else if draft}
    <!-- A scrolling region must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div
      class={['scroll', { passive }]}
      tabindex="0"
      role="group"
      aria-label={draft.title}
      bind:this={page}
    >
      {#if !passive}
        <div class="tools">
          <TextSize />
          {#if draft.versions.length > 1}
            <ToolButton onclick={() => (versions = true)}>
              <History size={20} />{t('versions')}
            </ToolButton>
          {/if}
          {#if edits}
            <ToolButton onclick={() => edit(null)}><Pencil size={20} />{t('edit')}</ToolButton>
          {/if}
        </div>
      {/if}
      {#if announced}<div class="result"><Result {live} {passive} /></div>{/if}
      <div class="text">
        <DraftText
          title={draft.title}
          titleRuns={draft.title_runs}
          parts={draft.parts}
          tasks={draft.tasks}
          beside={notes}
          {handle}
        >
          {#snippet badge()}
            <p class="badge" role="status">
              {t(
                stateKey(draft.state, view.kind),
                draft,
              )}{#if waiting && draft.state !== 'adopted'}{t('waitingCount', {
                  waiting,
                })}{/if}{#if edits && unanswered}{t('unansweredCount', { unanswered })}{/if}
            </p>
          {/snippet}
          {#snippet first()}
            {#if proposes && !edits}<p class="hint meta">{t('hint')}</p>{/if}
            <div class="hint">{@render notes(null)}</div>
          {/snippet}
        </DraftText>
      </div>
    </div>
  {:else}
    <div class="none">
      <p class="second">{t('none')}</p>
      {#if !passive && view.current_item && live.may('edit-draft')}
        <Button small onclick={() => edit(null)}>{t('begin')}</Button>
      {/if}
    </div>
  {/if}
</section>
{#if draft && proposing}
  <ProposeDialog {live} {draft} {...proposing} onclose={() => (proposing = picked = null)} />
{/if}
{#if draft && versions}
  <Versions session={live.session} {draft} onclose={() => (versions = false)} />
{/if}

<style>
  section {
    position: relative;
    flex: 1;
    display: flex;
    flex-direction: column;
    height: 100%;
    min-width: 0;
    min-height: 0;
    background: var(--surface);
    color: var(--ink);
  }
  section :global(:focus-visible) {
    outline-color: var(--ink);
  }
  .scroll {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    outline-offset: -3px;
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    padding: 0 8px;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .result {
    border-bottom: 1px solid var(--line);
  }
  .text {
    padding: 12px clamp(4px, 8% - 24px, 44px) 24px;
  }
  .passive .text {
    zoom: 1.25;
  }
  .badge {
    padding: 3px 10px;
    border-radius: var(--r-chip);
    background: var(--ink);
    color: var(--surface);
    font-size: 1rem;
    font-weight: 600;
  }
  .hint {
    padding: 0 10px;
  }
  /* At the end of the last line, without making that line higher. */
  .none {
    display: grid;
    justify-items: start;
    gap: 12px;
    padding: 20px;
  }
  /* On a phone the tools scroll away, and leave the stage to the text. */
  @media (min-width: 62em) and (min-height: 36em) {
    .tools {
      position: sticky;
      top: 0;
      z-index: 1;
    }
  }
</style>
