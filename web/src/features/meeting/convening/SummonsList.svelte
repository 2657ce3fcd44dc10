<!-- Who has seen the summons, who comes, who asks to be absent; whom to phone stands first. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Clock from '@lucide/svelte/icons/clock';
  import Eye from '@lucide/svelte/icons/eye';
  import Phone from '@lucide/svelte/icons/phone';
  import UserMinus from '@lucide/svelte/icons/user-minus';
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import { post } from '$lib/api/client';
  import type { SessionDetail, Summons } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { isGeneratedNumber, phone } from '$lib/i18n/phone';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { convene } from '$texts/vi/convene';
  import TelephoneCode from '../telephone/TelephoneCode.svelte';

  let { session, onchange }: { session: SessionDetail; onchange: () => unknown } = $props();
  const summons = $derived(session.summons);
  const t = texts(convene);
  const unread = (one: Summons) => !one.seen_at && one.reply === 'none';
  const urgency = (one: Summons) => (unread(one) ? (one.reached_at ? 1 : 2) : 0);
  const listed = $derived(summons.toSorted((a, b) => urgency(b) - urgency(a)));
  const missed = $derived(summons.filter((one) => urgency(one) === 2));
  /** Why nobody was reached, said once: a server that sends nothing, or was away. */
  const why = $derived.by(() => {
    const first = missed[0]?.not_reached ?? '';
    return missed.length > 2 && missed.every((one) => one.not_reached === first) ? first : '';
  });
  function fate(one: Summons): string {
    if (!one.reached_at) return why ? '' : one.not_reached;
    const sent = t('summons.reached', { time: clock(one.reached_at), day: day(one.reached_at) });
    return one.unconfirmed ? `${sent}. ${one.unconfirmed}` : sent;
  }

  const ahead = $derived(session.stage === 'convened' || session.stage === 'waiting');
  // A new time or place counts as unseen again. Who has seen a cancellation is not recorded.
  const resendable = $derived(
    summons.filter((one) => one.unconfirmed && (session.cancelled || (ahead && !one.seen_at))),
  );
  const resending = new Action();
  function resend(to: Summons[]) {
    void resending.run(async () => {
      const member_ids = to.map((one) => one.member_id);
      await post(`/api/sessions/${session.id}/resend`, { member_ids });
      await onchange();
    });
  }

  const counts = $derived({
    all: summons.length,
    seen: summons.filter((one) => one.seen_at).length,
    coming: summons.filter((one) => one.reply === 'coming').length,
    absent: summons.filter((one) => one.reply === 'absent').length,
  });
</script>

<section aria-labelledby="summons-title">
  <h2 id="summons-title">{t('summons.title')}</h2>
  <p class="meta">{t('summons.counts', counts)}</p>
  {#if ahead}
    <div><Button small href="/phien/{session.id}/xin-vang">{t('summons.absences')}</Button></div>
  {/if}
  {#if why}<p class="meta">{why}</p>{/if}
  {#if resendable.length > 1}
    <div>
      <Button small busy={resending.busy} onclick={() => resend(resendable)}>
        {t('summons.resend.all', { count: resendable.length })}
      </Button>
    </div>
  {/if}
  <ErrorText text={resending.error} />
  <Card rows>
    <ul>
      {#each listed as one (one.member_id)}
        <li>
          <div>
            <span>{one.name}</span>
            {#if unread(one) || resendable.includes(one)}<p class="meta">{fate(one)}</p>{/if}
            {#if resendable.includes(one)}
              <Button small onclick={() => resend([one])}>
                {t('summons.resend')}
                <span class="sr">{t('summons.resend.to', { name: one.name })}</span>
              </Button>
            {/if}
          </div>
          <span class="state">
            {#if one.reply === 'coming'}<Check size={18} />{t('summons.coming')}
            {:else if one.reply === 'absent'}
              <UserMinus size={18} />{one.reason
                ? t('summons.absent.reason', { reason: one.reason })
                : t('summons.absent')}
              {#if one.answer !== 'none'}<b>{t(`summons.${one.answer}`)}</b>{/if}
            {:else if one.seen_at}
              <Eye size={18} />{t('summons.seen', {
                time: clock(one.seen_at),
                day: day(one.seen_at),
              })}
            {:else}
              <Clock size={18} />{t('summons.unseen')}
              {#if !isGeneratedNumber(one.phone)}
                <Button small kind="quiet" href="tel:{one.phone}">
                  {#snippet icon()}<Phone size={18} />{/snippet}
                  <span class="sr">{t('summons.call', { name: one.name })}</span>{phone(one.phone)}
                </Button>
              {/if}
            {/if}
          </span>
        </li>
      {/each}
    </ul>
  </Card>
  {#if session.not_summoned.length}
    <p class="meta">{t('summons.left_out', { names: session.not_summoned.join(' ') })}</p>
  {/if}
</section>
{#if self.installation?.gateway}<TelephoneCode id={session.id} members={summons} />{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  li,
  .state {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px 10px;
  }
  li {
    justify-content: space-between;
    padding: 10px 18px;
    border-bottom: 1px solid var(--line);
  }
  li > div {
    flex: 1 1 200px; /* a long reason stays beside the button */
  }
  li:last-child {
    border-bottom: 0;
  }
  .state {
    font-size: 1rem;
    color: var(--ink-2);
  }
</style>
