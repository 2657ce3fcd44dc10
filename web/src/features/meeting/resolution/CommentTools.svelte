<!-- Under a comment during the session: what became of it, and the buttons that answer it. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import type { Draft } from '$features/session/protocol/draft';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/draft-stage';
  import type { DraftComment } from './before/drafts';

  interface Props {
    live: LiveSession;
    draft: Draft;
    comment: DraftComment;
    /** Without it, there are no buttons. */
    onpropose: (() => void) | null;
  }
  let { live, draft, comment, onpropose }: Props = $props();
  const ANSWERS = ['answered', 'declined'] as const;
  const fate = $derived(draft.comments?.[comment.id]);
  const answers = $derived(live.may('answer-comment'));
  const action = new Action();
  const give = (answer: string) =>
    action.run(() => live.give('answer-comment', { item: draft.id, comment: comment.id, answer }));
</script>

{#if fate}
  <p><b>{t(`comment.${fate}`)}.</b></p>
  {#if onpropose && fate !== 'amendment'}
    <div>
      {#if comment.person && (answers || comment.mine)}
        <Button small onclick={onpropose}>{t('comment.propose')}</Button>
      {/if}
      {#each answers ? ANSWERS : [] as answer (answer)}
        <Button kind="quiet" small busy={action.busy} onclick={() => give(answer)}>
          {t(`comment.${answer}`)}
        </Button>
      {/each}
    </div>
    <ErrorText text={action.error} />
  {/if}
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 8px;
    padding-top: 4px;
  }
</style>
