<!-- For a member: the step of the item, what the session has given and scored, and reserving an opinion. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { SessionView } from '$lib/api/types';
  import type { LiveSession } from '$lib/session/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { t } from '$texts/vi/course';
  import Earlier from './Earlier.svelte';
  import Entered from './Entered.svelte';
  import ReserveDialog from './ReserveDialog.svelte';
  import Score from './Score.svelte';
  import { isSecret } from './types';

  let { live, view, above }: { live: LiveSession; view: SessionView; above: Snippet } = $props();
  const work = $derived(view.work);
  let open = $state<'' | 'work' | 'reserve'>('');
  let reserved = $state(false);
  const any = $derived(
    !!work.score ||
      [work.reviewed, work.answers, work.tasks, work.petitions].some((list) => list.length),
  );
  /** Items with a result that this member did not vote for. */
  const outvoted = $derived(
    view.items
      .map((one) => one.item)
      .filter((item) =>
        view.motions.some(
          (one) =>
            one.item_id === item.id &&
            one.state === 'announced' &&
            one.my_choice !== (one.passed ? 'approve' : 'disapprove'),
        ),
      ),
  );
  const reserves = $derived(!!outvoted.length && view.may.includes('reserve-opinion'));
</script>

{#if isSecret(view)}
  <Banner title={t('secret.title')}>{t('secret.help')}</Banner>
{:else if work.step !== 'discussion'}
  <Banner kind="quiet" title="{t(`step.${work.step}`)}.">{t(`step.${work.step}.help`)}</Banner>
{/if}
{#if (any || reserves) && view.motion?.state !== 'open'}
  <div>
    {#if any}<Button small kind="quiet" onclick={() => (open = 'work')}>{t('work.open')}</Button
      >{/if}
    {#if reserves}<Button small kind="quiet" onclick={() => (open = 'reserve')}
        >{t('reserve.open')}</Button
      >{/if}
    {#if reserved}<p class="meta" role="status">{t('reserve.done')}</p>{/if}
  </div>
{/if}
{#if open === 'work'}
  <Sheet label={t('work.title')} title {above} onclose={() => (open = '')}>
    <section>
      <Entered {work} />
      <Earlier tasks={work.reviewed} answers={work.answers} />
      {#if work.score}<h2>{t('score.title')}</h2>
        <Score score={work.score} />{/if}
    </section>
  </Sheet>
{:else if open === 'reserve'}
  <ReserveDialog
    {live}
    {view}
    items={outvoted}
    onclose={(done) => ([open, reserved] = ['', reserved || done])}
  />
{/if}

<style>
  section {
    display: grid;
    gap: 14px;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 10px 16px;
  }
</style>
