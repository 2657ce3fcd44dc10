<!-- The page on which a member reads the draft resolution in large type and comments on it. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Header from '$lib/ui/Header.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-before';
  import DraftText from '$features/session/draft/DraftText.svelte';
  import PartButton from '../PartButton.svelte';
  import CommentDialog from './CommentDialog.svelte';
  import Comments from './Comments.svelte';
  import { edited, places, unplaced, type DraftComment } from './drafts';
  import { markRead } from './read-marks.svelte';

  let { id, item }: { id: string; item: string } = $props();
  const listed = resource(() => get(`/api/sessions/${id}/drafts`));
  const draft = $derived(listed.value?.drafts.find((one) => one.item_id === item));
  const text = $derived(edited(draft?.text ?? null));
  const open = $derived(!!listed.value?.may_comment);
  const placeNames = $derived(new Map(places(text).map((one) => [one.id, one.name])));
  const withdrawing = new Action();
  let writing = $state<{ part?: string } | null>(null);
  let sent = $state(false);

  $effect(() => {
    const shown = draft;
    if (shown) untrack(() => markRead([shown]));
  });

  const nameOf = (person: string | null) =>
    listed.value?.people.find((one) => one.id === person)?.name ?? '';

  function write(part?: string) {
    sent = false;
    writing = { part };
  }

  const withdraw = ({ part_id }: DraftComment) =>
    withdrawing.run(async () => {
      sent = false;
      listed.value = await del(`/api/sessions/${id}/drafts/${item}/comments/${part_id}`);
    });
</script>

<svelte:head><title>{t('draft')}</title></svelte:head>

{#snippet own(comment: DraftComment)}
  {#if open}
    {#if comment.since !== 'deleted'}
      <ToolButton onclick={() => write(comment.part_id)}>{t('comment.change')}</ToolButton>
    {/if}
    <ToolButton onclick={() => withdraw(comment)}>{t('comment.withdraw')}</ToolButton>
  {/if}
{/snippet}

<main class="page">
  <Header back="/phien/{id}">{#snippet end()}<TextSize />{/snippet}</Header>
  <div class="kind">
    <h1>{t('draft')}</h1>
    {#if draft?.version}<Chip>{t('version', { version: draft.version })}</Chip>{/if}
  </div>
  <Loaded of={listed}>
    {#snippet children()}
      {#if draft?.text}
        <div class="text">
          <DraftText
            title={text.title}
            parts={text.parts.map((part) => ({ ...part, label: draft.labels[part.id] ?? '' }))}
            tasks={text.tasks.map((task) => ({ ...task, name: nameOf(task.person) }))}
          >
            {#snippet handle(part)}
              {#if open}
                <PartButton
                  label={t('comment.at', { place: placeNames.get(part.id) ?? '' })}
                  onclick={() => write(part.id)}
                />
              {/if}
            {/snippet}
            {#snippet beside(row)}
              <Comments comments={draft.comments.filter((one) => one.part_id === row)} {own} />
            {/snippet}
          </DraftText>
        </div>
      {:else}
        <p>{t(draft ? 'withdrawn' : 'none')}</p>
      {/if}
      {#if draft && unplaced(draft.comments, text).length}
        <section>
          <h2>{t('comment.others')}</h2>
          <Comments comments={unplaced(draft.comments, text)} {own} />
        </section>
      {/if}
    {/snippet}
  </Loaded>
  {#if open && draft}
    <div class="foot">
      <ErrorText text={withdrawing.error} />
      <p role="status">{sent ? t('comment.sent') : ''}</p>
      {#if draft.text}
        <Button wide onclick={() => write()}>
          {#snippet icon()}<Pencil size={22} />{/snippet}
          {t('comment')}
        </Button>
      {/if}
    </div>
  {/if}
</main>
{#if writing && draft}
  <CommentDialog
    session={id}
    {draft}
    part={writing.part}
    onsent={(answer) => {
      listed.value = answer;
      writing = null;
      sent = true;
    }}
    onclose={() => (writing = null)}
  />
{/if}

<style>
  .page {
    max-width: 760px;
    padding-bottom: 0;
  }
  .kind {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  h1 {
    font-size: 1.125rem;
    font-weight: 600;
    color: var(--ink-2);
  }
  .text {
    margin: 0 -10px;
  }
  .foot {
    position: sticky;
    bottom: 0;
    margin: auto calc(-1 * var(--side)) 0;
    padding: 10px var(--side) calc(10px + var(--safe-bottom));
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  .foot p {
    font-weight: 600;
    color: var(--ok);
  }
</style>
