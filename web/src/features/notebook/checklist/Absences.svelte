<!-- The page on which a leader answers absence requests, and enters those made by telephone. -->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { weekday } from '$lib/i18n/written';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { ignoreSecondTap } from '$lib/ui/double-tap';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { month } from '$texts/vi/month';
  import PhonedRequest from './PhonedRequest.svelte';
  import type { AbsenceRequest, Absences } from '$lib/api/types';

  let { id }: { id: string } = $props();
  const t = texts(month);
  // Not polled: "all" must mean the requests that the leader has read.
  const loaded = resource(() => get(`/api/sessions/${id}/absences`));
  const waiting = $derived(loaded.value?.requests.filter((one) => one.answer === 'none') ?? []);
  const sending = new Action();
  let entering = $state(false);

  async function send(change: () => Promise<Absences>) {
    await sending.run(async () => (loaded.value = await change()));
    if (sending.error) await loaded.reload();
  }
  function answer(to: AbsenceRequest[], accepted: boolean) {
    const requests = to.map(({ member_id, reason }) => ({ member_id, reason }));
    void send(() => post(`/api/sessions/${id}/absences/answer`, { requests, accepted }));
  }
  const withdraw = ({ member_id }: AbsenceRequest) =>
    send(() => post(`/api/sessions/${id}/absences/enter`, { member_id, coming: true, reason: '' }));
</script>

<svelte:head><title>{t('absences')}</title></svelte:head>

{#snippet about(one: AbsenceRequest)}<span class="sr">: {one.name}</span>{/snippet}

<main class="page wide">
  <h1>{t('absences')}</h1>
  <Loaded of={loaded}>
    {#snippet children({ title, starts_at: at, open, requests, forecast, effect })}
      <p class="second">
        {t('absences.session', { title, time: clock(at), weekday: weekday(at), day: day(at) })}
      </p>
      <p class={['effect', { short: open && forecast.expected < forecast.needed }]} role="status">
        {open ? effect : t('absences.closed')}
      </p>
      <ErrorText text={sending.error} />
      {#if requests.length}
        <Card rows>
          <ul>
            {#each requests as one (one.member_id)}
              <li>
                <div class="words">
                  <b>{one.name}</b>
                  <p>{one.reason}</p>
                  {#if one.entered_by}
                    <p class="meta">{t('absences.entered_by', { name: one.entered_by })}</p>
                  {/if}
                  {#if !one.counts}<p class="meta">{t('absences.no_count')}</p>{/if}
                </div>
                <div class="acts" role="presentation" onclickcapture={ignoreSecondTap}>
                  {#if one.answer !== 'none'}
                    <Chip kind={one.answer === 'accepted' ? 'ok' : 'warn'}>
                      {t(`answer.${one.answer}`)}
                    </Chip>
                    {#if open}
                      <Button
                        small
                        kind="quiet"
                        onclick={() => answer([one], one.answer === 'refused')}
                      >
                        {t(`change.${one.answer}`)}{@render about(one)}
                      </Button>
                    {/if}
                  {:else if open}
                    <Button small onclick={() => answer([one], true)}>
                      {t('accept')}{@render about(one)}
                    </Button>
                    <Button small onclick={() => answer([one], false)}>
                      {t('refuse')}{@render about(one)}
                    </Button>
                  {/if}
                  {#if open && one.entered_by}
                    <Button small kind="quiet" onclick={() => withdraw(one)}>
                      {t('withdraw')}{@render about(one)}
                    </Button>
                  {/if}
                </div>
              </li>
            {/each}
          </ul>
        </Card>
        <p class="meta">{t('absences.rule')}</p>
      {:else}
        <p>{t('absences.none')}</p>
      {/if}
      {#if open}
        <Button onclick={() => (entering = true)}>
          {#snippet icon()}<Phone size={20} />{/snippet}
          {t('enter')}
        </Button>
      {/if}
    {/snippet}
  </Loaded>
</main>
{#if loaded.value?.open}
  <NextStepBar
    brief
    title={waiting.length ? t('absences.waiting', { n: waiting.length }) : t('absences.answered')}
  >
    {#snippet step()}
      {#if waiting.length}
        <Button kind="primary" busy={sending.busy} onclick={() => answer(waiting, true)}>
          {waiting.length > 1 ? t('accept.all', { n: waiting.length }) : t('accept')}
        </Button>
      {:else}
        <Button kind="primary" href="/">{t('absences.back')}</Button>
      {/if}
    {/snippet}
  </NextStepBar>
  {#if entering}
    <PhonedRequest
      session={id}
      members={loaded.value.others}
      onsaved={(saved) => (loaded.value = saved)}
      onclose={() => (entering = false)}
    />
  {/if}
{/if}

<style>
  .effect {
    padding: 12px 16px;
    border-radius: var(--r-control);
    background: var(--sunken);
  }
  .short {
    background: var(--warn-tint);
    font-weight: 600;
  }
  li,
  .acts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  li {
    padding: 12px 18px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .words {
    flex: 1 1 16rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
