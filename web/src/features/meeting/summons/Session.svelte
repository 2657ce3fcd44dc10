<!-- A member's own section of a session: summons, agenda, documents, my ballots. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import MapPin from '@lucide/svelte/icons/map-pin';
  import Users from '@lucide/svelte/icons/users-round';
  import { resource, type Resource } from '$lib/state/resource.svelte';
  import { reactiveNow } from '$lib/state/clock.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { get } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { receiptsOf, sentElsewhere, type Receipt } from '$features/session/protocol/receipts';
  import { member } from '$texts/vi/member';
  import { stages } from '$texts/vi/stages';
  import { vote } from '$texts/vi/vote';
  import Withdrawn from '$features/documents/papers/Withdrawn.svelte';
  import { itemPlan, plannedRoles } from '$features/session/planned';
  import { entryPath, isOver, memberStep } from '$features/session/sessions';
  import { loadSoundAhead, loadStageAhead } from '../room/ahead';
  import DeviceKeys from './DeviceKeys.svelte';
  import DocumentRow from '$features/documents/papers/DocumentRow.svelte';
  import DraftRow from './DraftRow.svelte';
  import Reply from './Reply.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';

  const say = texts(stages);
  let { id, detail }: { id: string; detail: Resource<SessionDetail> } = $props();
  const t = texts(member);
  const v = texts(vote);
  const session = $derived(detail.value);
  const view = resource(() =>
    session && !['draft', 'convened'].includes(session.stage) && !session.cancelled
      ? get(`/api/sessions/${id}/view`)
      : null,
  );
  const outcome = $derived(view.value);
  const wasHeld = $derived(!!session && isOver(session) && !session.cancelled);
  const catchUp = resource(() => (wasHeld ? get(`/api/sessions/${id}/catch-up`) : null));
  /** The reader was put out of it: there is no way in. */
  const removed = $derived(view.code.endsWith('_from_session'));
  /** Where the browser stores nothing, the server's view alone tells of the ballots. */
  const stored = resource(() => receiptsOf(self.me?.account_id ?? '', id));
  const receipts = $derived(stored.value ?? []);
  const listed = resource(() => get(`/api/sessions/${id}/drafts`));
  /** Once it is over, the signed resolution takes the place of the drafts. */
  const drafts = $derived(session && !isOver(session) ? (listed.value?.drafts ?? []) : []);
  /** Those with a text, and those for which the reader is to write one. */
  const itemsToRead = $derived(
    session?.items.filter(
      (item) =>
        session.items_with_text?.includes(item.id) ||
        (session.items_taking_text?.includes(item.id) &&
          item.presenter_id &&
          item.presenter_id === self.me?.member_id),
    ) ?? [],
  );
  const trouble = $derived(detail.error || view.outage || listed.outage);

  /** The summons is read days before, often on a better line than that of the session. */
  const awaitsOnline = $derived(
    !!session && session.mode !== 'in_room' && !session.cancelled && !isOver(session),
  );
  $effect(() => {
    if (awaitsOnline) void loadSoundAhead().then(loadStageAhead);
  });

  function load() {
    for (const each of [detail, listed]) void each.reload();
  }

  /** One for each motion: the ballot that counts, whichever device sent it. */
  const ballots = $derived.by(() => {
    const of = (one: Receipt) => `${one.motion}/${one.attempt}`;
    const found = new Map(receipts.map((one) => [of(one), one]));
    for (const motion of outcome?.motions ?? []) {
      const later = sentElsewhere(motion, found.get(`${motion.id}/${motion.attempt}`));
      if (later) found.set(of(later), later);
    }
    return [...found.values()];
  });

  const voided = (ballot: Receipt) =>
    outcome?.motions.some(({ id, state }) => id === ballot.motion && state === 'void');

  const mine = $derived(session?.summons.find((one) => one.member_id === self.me?.member_id));
  const chairs = $derived((session?.i_lead || session?.in_round) && session.i_chair);
  const step = $derived(session && memberStep(session, mine?.reply, false, reactiveNow()));
  const asked = $derived(step === 'reply');
  const joining = $derived(step === 'join');

  /** Until the roll is called, whose end marks who is absent and with which reason. */
  const answered = $derived(
    ['convened', 'waiting', 'open', 'roll_call'].includes(session?.stage ?? ''),
  );
</script>

{#snippet summons()}
  {#if mine && answered}
    <Card label={t('summons')}>
      <Reply
        session={id}
        reply={mine.reply}
        reason={mine.reason}
        answer={mine.answer}
        main={asked}
        onchange={detail.reload}
      />
    </Card>
  {/if}
{/snippet}

{#if trouble}
  <Banner title={trouble} urgent>
    {#snippet action()}<Button small onclick={load}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
<main class="page">
  {#if session}
    <ul class="facts">
      <li><MapPin size={22} />{session.place}</li>
      <li><Users size={22} />{t(`mode.${session.mode}`)}</li>
    </ul>

    {#each (isOver(session) ? [] : session.rescheduled)
      .filter((one) => one.place_changed)
      .slice(-1) as moved (moved.at)}
      <Banner title={t('relocated')}>
        {t('relocatedWhy', { place: moved.place, reason: moved.reason })}
        {#if moved.rule_version && !moved.time_changed}
          {t('movedRules', { version: moved.rule_version })}
        {/if}
      </Banner>
    {/each}
    {#each (isOver(session) ? [] : session.rescheduled)
      .filter((one) => one.time_changed)
      .slice(-1) as moved (moved.at)}
      <Banner title={t('moved')}>
        {t('movedWhy', {
          time: clock(moved.starts_at),
          day: day(moved.starts_at),
          reason: moved.reason,
        })}
        {#if moved.rule_version}{t('movedRules', { version: moved.rule_version })}{/if}
      </Banner>
    {/each}

    {#if session.stage === 'draft'}
      <p class="second">{t('waitsForConvening')}</p>
    {:else if removed && !isOver(session)}
      <Banner title={t('removed')} />
    {:else if session.needs_new_time}
      <Banner title={t('dayPassed')} />
    {:else if !isOver(session)}
      {#if !joining}{@render summons()}{/if}
      {#if session.i_lead || chairs}
        <Button kind={chairs && joining ? 'primary' : 'second'} wide href="/phien/{id}/chu-tri">
          {t('enterAsChair')}
        </Button>
      {/if}
      <Button kind={chairs || !joining ? 'quiet' : 'primary'} wide href={entryPath(session)}>
        {t('enter')}
      </Button>
    {:else if session.cancelled}
      <Banner title="{say('cancelled')}.">{t('why', { reason: session.end_reason })}</Banner>
    {:else}
      <Banner kind="quiet" title={t('ended')}>
        {#if session.end_reason}{t('why', { reason: session.end_reason })}{/if}
      </Banner>
      {#if catchUp.value?.is_due}
        <Card>
          <Lazy of={() => import('./CatchUp.svelte')} given={{ id, onread: catchUp.reload }} />
        </Card>
      {:else if catchUp.value || catchUp.error}
        {#if outcome}<Lazy of={() => import('./Outcome.svelte')} given={{ view: outcome }} />{/if}
        <Lazy of={() => import('$features/session/ConfirmStep.svelte')} given={{ id }} />
      {/if}
    {/if}

    {#if joining}{@render summons()}{/if}
    {#if !isOver(session) && session.stage !== 'draft'}
      <Lazy
        of={() => import('$features/notebook/privacy/NewNotice.svelte')}
        given={{ summonedBy: session.mode === 'in_room' ? '' : session.cell_id }}
      />
    {/if}

    <section>
      <h2>{t('documents')}</h2>
      {#each itemsToRead as { id: item, number, title } (item)}
        <Card rows>
          <DraftRow
            href="/phien/{id}/noi-dung/{item}"
            title={t('item', { number, title })}
            detail={t(session.items_with_text?.includes(item) ? 'itemText' : 'itemTextMine')}
          />
        </Card>
      {/each}
      {#each drafts as { item_id, text } (item_id)}
        <Card rows>
          <DraftRow
            href="/phien/{id}/du-thao/{item_id}"
            title={text?.title ?? t('draftWithdrawn')}
            detail={t(text && listed.value?.may_comment ? 'draftOpen' : 'draft')}
          />
        </Card>
      {/each}
      {#if session.documents.length}
        <Card rows>
          {#each session.documents as document (document.id)}
            <DocumentRow {document} href="/phien/{id}/tai-lieu/{document.id}" />
          {/each}
        </Card>
      {:else if !drafts.length && !itemsToRead.length}
        <p class="second">{t('noDocuments')}</p>
      {/if}
      <Withdrawn documents={session.withdrawn} />
    </section>

    <section>
      <h2>{t(outcome?.opened_at ? 'agendaAsSummoned' : 'agenda')}</h2>
      {#if session.chair_name}<p class="second">{plannedRoles(session)}</p>{/if}
      <Card rows>
        <ol class="agenda">
          {#each session.items as item (item.id)}
            <li>
              <span>{t('item', { number: item.number, title: item.title })}</span>
              <span class="meta">{itemPlan(item)}</span>
            </li>
          {/each}
        </ol>
      </Card>
      {#if session.tasks?.length || session.answers?.length}<Lazy
          of={() => import('../followup/Earlier.svelte')}
          given={{ session: session.id, tasks: session.tasks, answers: session.answers }}
        />{/if}
    </section>

    {#if mine && !isOver(session) && session.stage !== 'draft'}
      {#if self.installation?.gateway}
        <Lazy of={() => import('../telephone/TelephoneCode.svelte')} given={{ id }} />
      {/if}
      <DeviceKeys {id} />
    {/if}

    {#if ballots.length}
      <section>
        <h2>{t('myReceipts')}</h2>
        <Card rows>
          <ul class="agenda">
            {#each ballots as receipt (`${receipt.motion}/${receipt.attempt}`)}
              <li>
                <span><FileText size={20} /> {receipt.text}</span>
                <span class="meta">
                  {#if voided(receipt)}<b>{t('voided')}</b>{/if}
                  {#if receipt.ack}{v(receipt.choice)}, {clock(receipt.ack.time)}{receipt.command_id
                      ? ''
                      : `, ${t('sentElsewhere')}`}
                  {:else if receipt.refused}{receipt.refused}
                  {:else}{t('receiptWaiting', { choice: v(receipt.choice) })}{/if}
                </span>
              </li>
            {/each}
          </ul>
        </Card>
      </section>
    {/if}
  {:else if !trouble}
    <p class="second" role="status">{t('loading')}</p>
  {/if}
</main>

<style>
  .facts {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .facts li {
    display: flex;
    gap: 12px;
  }
  .facts :global(svg) {
    margin-top: 3px;
    color: var(--ink-3);
  }
  section {
    display: flex;
    flex-direction: column;
    gap: 8px;
    padding-top: 8px;
  }
  .agenda li {
    display: flex;
    flex-direction: column;
    padding: 12px 18px;
  }
  .agenda li + li {
    border-top: 1px solid var(--line);
  }
</style>
