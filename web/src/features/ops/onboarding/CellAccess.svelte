<!-- Who of a cell can get in, against the quorum, with the ways to invite the others. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { get, post } from '$lib/api/client';
  import type { MemberAccess, MemberInvitation } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { forRecord, whoIsIn } from '$texts/vi/who-is-in';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { isInvited } from '$features/accounts/people/invitees';
  import PrivateLink from '$features/accounts/people/PrivateLink.svelte';
  import HelpBackIn from '$features/accounts/recovery/HelpBackIn.svelte';
  import ShareText from '$features/notebook/checklist/ShareText.svelte';
  import AccessTable from './AccessTable.svelte';
  import InvitationSheets from './InvitationSheets.svelte';
  import InviteBar, { type Way } from './InviteBar.svelte';
  import ReadyCount from './ReadyCount.svelte';

  let { cell }: { cell: string } = $props();
  const t = texts(whoIsIn);
  /** As the server takes them. */
  const MOST_INVITED = 300;

  const access = resource(() => get(`/api/cells/${cell}/access`)).poll(10_000);
  const enrolment = resource(() => get(`/api/cells/${cell}/enrolment`)).poll(30_000);
  const members = $derived(access.value?.members ?? []);
  const recovered = $derived(enrolment.value?.recovered_since ?? []);
  const session = $derived(access.value?.session);
  const when = $derived(session && { time: clock(session.starts_at), day: day(session.starts_at) });
  const toRemind = $derived(members.filter((member) => member.to_remind).length);
  const beyondReach = $derived(members.filter((one) => !one.may_invite && !isInvited(one)));

  const inviting = new Action({ stepUp: true });
  const reminding = new Action();
  let chosenId = $state('');
  let made = $state.raw<{ way: Way; invitations: MemberInvitation[] } | null>(null);
  let reminded = $state(false);
  let helping = $state(false);

  function invite(way: Way, whom: MemberAccess[]) {
    const member_ids = whom.slice(0, MOST_INVITED).map(({ id }) => id);
    void inviting.run(async () => {
      const { invitations } = await post(`/api/cells/${cell}/invitations`, { way, member_ids });
      made = { way, invitations };
      chosenId = '';
      await access.reload();
      await tick();
      if (way === 'paper') print();
    }, way);
  }

  function remind() {
    void reminding.run(async () => {
      access.value = await post(`/api/cells/${cell}/access/remind`);
      reminded = true;
    });
  }
</script>

<CellPage title={t('title')} detail={when ? t('session', when) : ''}>
  {#snippet acts()}
    {#if session && toRemind}
      <Button small busy={reminding.busy} onclick={remind}>{t('remind', { n: toRemind })}</Button>
    {/if}
    <Button small onclick={() => (helping = true)}>{t('help')}</Button>
  {/snippet}
  <ErrorText text={reminding.error} />
  {#if reminded && session && when}
    {const link = $derived(`${location.origin}/phien/${session.id}/vao`)}
    <Banner kind="ok" title={t('reminded')}>
      {#snippet action()}
        <ShareText small text={texts(forRecord)('reminder', { ...when, link })} />
      {/snippet}
    </Banner>
  {/if}
  {#key made}
    {#if made}{@render outcome(made.way, made.invitations)}{/if}
  {/key}
  <Loaded of={access}>
    {#snippet children({ needed, dependent_leaders })}
      <ReadyCount {members} {needed} />
      {#if dependent_leaders.length}
        <Banner kind="warn" title={t('dependent', { names: dependent_leaders.join(', ') })}>
          {t('dependent.next')}
        </Banner>
      {/if}
      <AccessTable {members} enrolled={enrolment.value?.enrolled} {recovered} bind:chosenId />
      {#if recovered.length}<p class="meta">{t('enrolment.before.next')}</p>{/if}
      {#if beyondReach.length}
        <p class="meta">{t('others', { names: beyondReach.map(({ name }) => name).join(', ') })}</p>
      {/if}
      {#if enrolment.error || (enrolment.value?.paired && !enrolment.value.enrolled)}
        <p class="meta">{t('enrolment.unknown')}</p>
      {/if}
    {/snippet}
  </Loaded>
</CellPage>
{#if access.value}
  <InviteBar {members} isConvened={!!session} action={inviting} bind:chosenId oninvite={invite} />
{/if}
{#if helping}<HelpBackIn {cell} onclose={() => (helping = false)} />{/if}
<StepUp action={inviting} />

{#snippet outcome(way: Way, invitations: MemberInvitation[])}
  {#if way === 'link'}
    {#each invitations as { link, expires_at, phone, ...rest } (link)}
      {#if link && expires_at}<PrivateLink
          invitation={{ ...rest, link, expires_at }}
          {phone}
        />{/if}
    {/each}
  {:else if way === 'paper'}
    <InvitationSheets {invitations} />
    <Banner kind="ok" title={t('printed', { n: invitations.length })}>
      {#snippet action()}
        <Button small onclick={() => print()}>{t('printed.again')}</Button>
      {/snippet}
    </Banner>
  {:else}
    <Banner kind="ok" title={t('queued', { n: invitations.length })} />
  {/if}
{/snippet}
