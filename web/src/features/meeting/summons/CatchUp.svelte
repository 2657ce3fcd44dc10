<!-- For a member who missed a session: what it decided, their own tasks, and its minutes. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/catch-up';
  import MinutesText from '$features/session/MinutesText.svelte';
  import { outcomeOf } from '../stage/outcome';
  import Verdict from '../stage/Verdict.svelte';
  import AdoptedText from './AdoptedText.svelte';

  interface Props {
    id: string;
    /** False on a page that has another main action. */
    main?: boolean;
    onread: () => Promise<unknown>;
  }
  let { id, main = true, onread }: Props = $props();

  const loaded = resource(async () => {
    const [own, view] = await Promise.all([
      get(`/api/sessions/${id}/catch-up`),
      get(`/api/sessions/${id}/view`),
    ]);
    const decisions = view.motions.filter((motion) => own.decisions.includes(motion.id));
    return { view, decisions, tasks: own.tasks };
  });
  const marking = new Action();
  const markRead = () =>
    marking.run(async () => {
      await post(`/api/sessions/${id}/catch-up`);
      await onread();
    });
</script>

<Loaded of={loaded}>
  {#snippet children({ view, decisions, tasks })}
    <div class="results">
      {#each decisions as motion (motion.id)}
        {const draft = $derived(view.drafts?.find((one) => one.motion === motion.id))}
        <div>
          <p><Verdict outcome={outcomeOf(motion, view.people)} /></p>
          <p><b>{motion.text}</b></p>
          {#if motion.paper}<p class="meta">{motion.arithmetic}</p>{/if}
          {#if draft}<AdoptedText {draft} />{/if}
        </div>
      {:else}
        <p class="second">{t('noVote')}</p>
      {/each}
      {#if view.conclusion}
        <div>
          <p class="meta">{t('conclusion')}</p>
          <p class="typed">{view.conclusion}</p>
        </div>
      {/if}
      {#each tasks as task (task.id)}
        <div class="task">
          <p class="meta">{t('task', { day: day(task.due) })}</p>
          <p><b>{task.text}</b></p>
        </div>
      {/each}
      {#if view.minutes_draft}
        <details>
          <summary>{t('minutes')}</summary>
          <MinutesText {view} />
        </details>
      {/if}
      <Button kind={main ? 'primary' : 'second'} wide busy={marking.busy} onclick={markRead}>
        {t('read')}
      </Button>
      <ErrorText text={marking.error} />
      <p class="meta">{t('readWhy')}</p>
    </div>
  {/snippet}
</Loaded>

<style>
  .results {
    display: flex;
    flex-direction: column;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  .typed {
    white-space: pre-line;
  }
  .task {
    padding: 10px 14px;
    background: var(--paper);
    border-radius: var(--r-card);
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
  }
</style>
