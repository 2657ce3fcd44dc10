<!-- An officer enrols a whole cell in one hall. It draws the page's next-step bar, so put it last. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { del, get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { cellPath } from '../desk/measures';
  import EnrolCards from './EnrolCards.svelte';
  import EnrolDialog from './EnrolDialog.svelte';
  import EnrolQr from './EnrolQr.svelte';
  import HallRow from './HallRow.svelte';
  import WrongNumber from './WrongNumber.svelte';
  import {
    countEnrolments,
    heldDevices,
    unprovenDevices,
    type CellEnrolments,
    type EnrolmentCards,
  } from './enrolments';

  interface Props {
    peer: string;
    cell: string;
    /** Called with each list that is loaded; `countEnrolments` sums it up. */
    onchange?: (enrolments: CellEnrolments) => void;
  }
  let { peer, cell, onchange }: Props = $props();
  const t = texts(enrolOfficer);
  const base = $derived(
    `/api/officer/cells/${cellPath({ peer_id: peer, cell_id: cell })}` as const,
  );
  const enrolments = resource(() => get(`${base}/enrolments`), { clear: true }).poll(2000);
  const action = new Action({ stepUp: true });

  const members = $derived(enrolments.value?.members.filter((one) => !one.has_left) ?? []);
  const mayChange = $derived(!!enrolments.value?.may_change);
  const counts = $derived(countEnrolments(members));
  const held = $derived(members.flatMap(heldDevices));
  const unusedCards = $derived(members.filter((one) => one.invitations[0]?.way === 'card').length);

  const ticked = new SvelteSet<string>();
  /** A tick counts only while its phone is the one that the member's row shows. */
  const seen = $derived(
    members.flatMap((one) => heldDevices(one).slice(-1)).filter((one) => ticked.has(one.id)),
  );

  let openedId = $state('');
  const opened = $derived(members.find((one) => one.member_id === openedId));
  let printed = $state.raw<EnrolmentCards | null>(null);
  let qr = $state.raw<{ memberId: string; card: EnrolmentCards['cards'][number] } | null>(null);
  /** The code leaves the screen once it is used or has expired. */
  const qrIsOpen = $derived(
    members.some((one) => one.member_id === qr?.memberId && one.invitations[0]?.way === 'officer'),
  );
  let revoking = $state<'' | 'cards' | 'phone'>('');

  $effect(() => {
    const loaded = enrolments.value;
    if (loaded) untrack(() => onchange?.(loaded));
  });

  const invite = (memberId: string, way: 'officer' | 'card') =>
    action.run(async () => {
      const issued = await post(`${base}/members/${memberId}/invitation`, { way });
      await enrolments.reload();
      if (way === 'card') printed = issued;
      else qr = issued.cards[0] ? { memberId, card: issued.cards[0] } : null;
    }, memberId);

  function inviteFromDialog(way: 'officer' | 'card') {
    void invite(openedId, way);
    openedId = '';
  }

  const printCards = () =>
    action.run(async () => {
      printed = await post(`${base}/cards`);
      await enrolments.reload();
    }, 'cards');

  function confirmSeen() {
    const device_ids = seen.map((one) => one.id);
    void action.run(async () => {
      enrolments.value = await post(`${base}/checks`, { device_ids });
      ticked.clear();
    }, 'confirm');
  }

  async function revokeCards() {
    enrolments.value = await del(`${base}/cards`);
    revoking = '';
  }

  const step = $derived.by(() => {
    if (held.length) return 'check';
    if (counts.uninvited) return 'invite';
    if (counts.missing) return 'wait';
    return counts.all ? 'done' : 'empty';
  });
  const reasons = $derived([...new Set(held.flatMap((one) => one.doubt ?? []))]);
  const detail = $derived(
    step === 'check' ? reasons.map((why) => t(`held.${why}`)).join(' ') : t(`step.${step}.how`),
  );
</script>

<Loaded of={enrolments}>
  <p class="counts"><b>{t('counts', counts)}</b><span class="meta">{t('live')}</span></p>
  <ul>
    {#each members as member (member.member_id)}
      <HallRow
        {member}
        {mayChange}
        {ticked}
        busy={action.running === member.member_id}
        onopen={() => (openedId = member.member_id)}
        onqr={() => invite(member.member_id, 'officer')}
      />
    {/each}
  </ul>
  {#if mayChange && unusedCards}
    <div>
      <Button small kind="quiet" onclick={() => (revoking = 'cards')}>
        {t('cards.revoke', { n: unusedCards })}
      </Button>
    </div>
  {/if}
  {#if mayChange}
    <div class="bar">
      <ErrorText text={revoking ? '' : action.error} />
      <NextStepBar title={t(`step.${step}`)} {detail}>
        {#snippet others()}
          {#if members.flatMap(unprovenDevices).length}
            <Button onclick={() => (revoking = 'phone')}>{t('wrong')}</Button>
          {/if}
          {#if counts.uninvited}
            <Button
              kind={held.length ? 'second' : 'primary'}
              busy={action.running === 'cards'}
              onclick={printCards}
            >
              {t('cards.issue', { n: counts.uninvited })}
            </Button>
          {/if}
          {#if held.length}
            <Button
              kind="primary"
              blocked={seen.length ? '' : t('step.check')}
              quietReason
              busy={action.running === 'confirm'}
              onclick={confirmSeen}
            >
              {t('confirm', { n: seen.length })}
            </Button>
          {/if}
        {/snippet}
      </NextStepBar>
    </div>
  {/if}
</Loaded>

{#if opened}
  <EnrolDialog
    {base}
    {enrolments}
    member={opened}
    oninvite={inviteFromDialog}
    onclose={() => (openedId = '')}
  />
{/if}
{#if printed}<EnrolCards cards={printed} onclose={() => (printed = null)} />{/if}
{#if qr && qrIsOpen}<EnrolQr card={qr.card} onclose={() => (qr = null)} />{/if}
{#if revoking === 'phone'}
  <WrongNumber {base} {enrolments} {members} onclose={() => (revoking = '')} />
{:else if revoking === 'cards' && !action.awaitingStepUp}
  <FormDialog
    title={t('cards.revoke', { n: unusedCards })}
    act={t('revoke')}
    cancel={t('cancel')}
    {action}
    onact={revokeCards}
    onclose={() => (revoking = '')}
  >
    <p>{t('cards.revoke.why')}</p>
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  .counts {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 16px;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(23rem, 100%), 1fr));
    padding: 0;
    overflow: hidden;
    list-style: none;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .bar {
    position: sticky;
    bottom: var(--tabs, 0);
    margin-top: auto;
    background: var(--surface);
  }
  @media (max-height: 32em) {
    .bar {
      position: static;
    }
  }
</style>
