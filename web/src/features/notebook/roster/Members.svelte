<!-- A cell's list of members. -->
<script lang="ts">
  import FileUp from '@lucide/svelte/icons/file-up';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Pencil from '@lucide/svelte/icons/pencil';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import UserPlus from '@lucide/svelte/icons/user-plus';
  import { get } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { matchesPhone, isGeneratedNumber, phone } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { convene } from '$texts/vi/convene';
  import { recovery } from '$texts/vi/recovery';
  import { t as years } from '$texts/vi/roster';
  import { matchesText } from '$lib/i18n/search';
  import Proposals from './Proposals.svelte';
  import MemberDialog from '$features/accounts/people/MemberDialog.svelte';
  import HelpBackIn from '$features/accounts/recovery/HelpBackIn.svelte';
  import { sharedNames } from './namesakes';

  let { cell, onchange }: { cell: string; onchange: () => void } = $props();
  const t = texts(convene);
  const roster = resource(() => get(`/api/cells/${cell}/members`));
  const members = $derived(roster.value?.members);
  /** Summoned sessions that cannot be opened until their summons is amended. */
  const touched = $derived(roster.value?.sessions_touched ?? []);
  const namesakes = $derived(sharedNames(members ?? []));
  let wanted = $state('');
  let withLeft = $state(false);
  let helping = $state(false);
  let editing = $state.raw<Member | 'new' | null>(null);

  const leads = $derived(self.has('secretary', cell) || self.has('deputy', cell));
  const gone = $derived(members?.some((member) => member.left_at) ?? false);
  const shown = $derived(
    (members ?? []).filter(
      (member) =>
        (withLeft || !member.left_at) &&
        (matchesText(member.name, wanted) || matchesPhone(member.phone, wanted)),
    ),
  );

  function changed() {
    void roster.reload();
    onchange();
  }

  const standing = (member: Member): string =>
    [
      t(`member.kind.${member.kind}`),
      ...member.roles.map((role) => lookUp(convene, `role.${role}`) ?? ''),
      member.exempt ? t('member.exempt') : '',
      member.suspended ? t('member.suspended') : '',
      member.detained ? t('member.detained') : '',
      member.temporary === 'none' ? '' : t(`member.temporary.${member.temporary}`),
      member.circumstance === 'none' ? '' : t(`circumstance.${member.circumstance}`),
    ]
      .filter(Boolean)
      .map((part, i) => (i ? part.charAt(0).toLowerCase() + part.slice(1) : part))
      .join(', ');
</script>

{#if leads && members}
  <Proposals {cell} {members} onchange={changed} />
{/if}
<div class="head">
  <h2>{t('members.title')}</h2>
  <div class="tools">
    {#if members?.length}
      <Button small kind="quiet" onclick={() => (helping = true)}>
        {#snippet icon()}<KeyRound size={20} />{/snippet}
        {texts(recovery)('open')}
      </Button>
    {/if}
    <Button
      small
      kind="quiet"
      href={router.path.startsWith('/quan-tri') ? '/quan-tri?phan=list' : '/dang-vien/nhap'}
    >
      {#snippet icon()}<FileUp size={20} />{/snippet}
      {t('members.import')}
    </Button>
    <Button small onclick={() => (editing = 'new')}>
      {#snippet icon()}<UserPlus size={20} />{/snippet}
      {t('members.add')}
    </Button>
  </div>
</div>
{#if roster.error}
  <Banner urgent title={roster.error}>
    {#snippet action()}<Button small onclick={roster.reload}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
{#each touched as session (session.id)}
  <div {@attach (said) => said.scrollIntoView({ block: 'center' })}>
    <Banner
      urgent
      title={t('members.touched', {
        title: session.title,
        time: clock(session.starts_at),
        day: day(session.starts_at),
      })}
    >
      {t('members.touched.why', { names: session.names.join(', ') })}
      {#snippet action()}
        {#if leads}
          <Button small href="/phien/{session.id}">{t('members.touched.open')}</Button>
        {/if}
      {/snippet}
    </Banner>
  </div>
{/each}
{#if namesakes.length}
  <Banner title={t('members.namesakes', { names: namesakes.join(', ') })}>
    {t('members.namesakes.why')}
  </Banner>
{/if}
<Field label={t('members.search')} type="search" bind:value={wanted} />
{#if gone}
  <label class="check">
    <input type="checkbox" bind:checked={withLeft} />{t('members.show_left')}
  </label>
{/if}
{#if members && !shown.length}
  <p class="second" role="status">
    {wanted.trim() ? t('members.not_found', { text: wanted.trim() }) : t('members.none')}
  </p>
{:else if members}
  <Rows>
    {#each shown as member (member.id)}
      <li>
        <div>
          {#if leads}<a class="name" href="/dang-vien/{member.id}">{member.name}</a>{:else}<b>
              {member.name}
            </b>{/if}
          <span class="meta">{standing(member)}</span>
          {#if member.probation_ends && !member.left_at}
            <span class="meta">{years('probation', { day: day(member.probation_ends) })}</span>
          {/if}
          {#if member.left_at}
            <span class="meta">{t('members.left', { day: day(member.left_at) })}</span>
            {#if member.transferred_to}
              <span class="meta">{years('transferred', { to: member.transferred_to })}</span>
            {/if}
          {:else if member.account_waits}
            <a class="warn" href="/de-nghi">
              <TriangleAlert size={18} />{t('members.account_waits')}
            </a>
          {:else if !member.has_factor}
            <span class="warn"><TriangleAlert size={18} />{t('members.no_factor')}</span>
          {/if}
        </div>
        <span class="meta">
          {isGeneratedNumber(member.phone)
            ? t('member.signs_in', { number: member.phone })
            : phone(member.phone)}
        </span>
        <Button small kind="quiet" onclick={() => (editing = member)}>
          {#snippet icon()}<Pencil size={18} />{/snippet}
          {t('members.edit')}<span class="sr"> {member.name}</span>
        </Button>
      </li>
    {/each}
  </Rows>
{:else if !roster.error}
  <p class="second" role="status">{t('loading')}</p>
{/if}
{#if helping}<HelpBackIn {cell} onclose={() => (helping = false)} />{/if}
{#if editing}
  <MemberDialog
    {cell}
    member={editing === 'new' ? null : editing}
    onclose={() => (editing = null)}
    onsaved={() => {
      editing = null;
      changed();
    }}
  />
{/if}

<style>
  .head,
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
  }
  .head {
    justify-content: space-between;
  }
  .name {
    align-self: start;
    margin-block: -10px;
    padding-block: 10px;
    font-weight: 700;
  }
  .warn {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
  }
  a.warn {
    min-height: 48px;
  }
  .check {
    display: inline-flex;
    align-items: center;
    gap: 12px;
    min-height: 48px;
  }
  .check input {
    width: 24px;
    height: 24px;
    accent-color: var(--ink);
  }
</style>
