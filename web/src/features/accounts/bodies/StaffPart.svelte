<!-- The officers and administrators of the bodies that the reader manages. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { Invitation, StaffAdded, StaffPerson } from '$lib/api/types';
  import BodyPicker from './BodyPicker.svelte';
  import { existing, subtree } from './tree';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { matchesPhone, phone } from '$lib/i18n/phone';
  import { matchesText } from '$lib/i18n/search';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { staff } from '$texts/vi/staff';
  import AwaitsApproval from '../access/AwaitsApproval.svelte';
  import InvitationLink from '../people/InvitationLink.svelte';
  import StepUp from '../identity/StepUp.svelte';
  import { SHORT } from './changes';
  import LongList from './LongList.svelte';
  import FirstBody from './FirstBody.svelte';
  import NewStaffDialog from './NewStaffDialog.svelte';
  import StaffDialog from './StaffDialog.svelte';

  const t = texts(staff);
  const listed = resource(() => get('/api/admin/staff'));
  const tree = resource(() => get('/api/admin/bodies'));
  const setsUp = self.has('administrator') && self.installation?.kind === 'committee';
  const action = new Action({ stepUp: true });
  let body = $state(new URLSearchParams(router.search).get('cap-uy') ?? '');
  let typed = $state('');
  let open = $state.raw<StaffPerson | 'new' | null>(null);
  let invited = $state.raw<{ invitation: Invitation; phone: string } | null>(null);
  let waits = $state(false);

  const people = $derived(listed.value?.people ?? []);
  const bodies = $derived(tree.value?.bodies ?? []);
  const within = $derived(subtree(bodies, body));
  const found = $derived(
    people.filter(
      (one) =>
        (!body || one.roles.some((held) => within.has(held.body_id))) &&
        (matchesText(one.name, typed) || matchesPhone(one.phone, typed)),
    ),
  );
  const dormant = $derived(found.filter((one) => one.dormant));
  const ordered = $derived([...dormant, ...found.filter((one) => !one.dormant)]);
  const words = ({ role, body_name }: StaffPerson['roles'][number]) =>
    t(`role.${role}`) + (self.me?.has_bodies && role !== 'administrator' ? `, ${body_name}` : '');

  const invite = (one: StaffPerson) =>
    action.run(async () => {
      const invitation = await post(`/api/admin/staff/${one.account_id}/invitation`);
      invited = { invitation, phone: one.phone };
    }, one.account_id);

  async function done(waiting = false) {
    waits = waiting;
    open = null;
    await listed.reload();
  }

  /** A new person's link is shown at once. */
  async function added({ account_id, awaits_approval }: StaffAdded) {
    const known = people.some((one) => one.account_id === account_id);
    await done(awaits_approval);
    const one = people.find((other) => other.account_id === account_id);
    if (!known && one?.state === 'new' && one.managed && !one.cell_id) await invite(one);
  }
</script>

{#if waits}<AwaitsApproval />{/if}
<div class="line">
  <Button small onclick={() => (open = 'new')}>
    {#snippet icon()}<Plus size={20} />{/snippet}
    {t('add')}
  </Button>
  {#if setsUp}<FirstBody />{/if}
</div>
{#if existing(bodies).length > 1}
  <BodyPicker label={t('body')} empty={t('body.all')} {bodies} bind:value={body} />
{/if}
{#if people.length > SHORT}<Field label={t('find')} type="search" bind:value={typed} />{/if}
<ErrorText text={action.error || tree.error} />
{#if dormant.length}
  <p><b>{t('dormant', { count: dormant.length })}.</b> {t('dormant.help')}</p>
{/if}
<Loaded of={listed}>
  {#snippet children()}
    <LongList items={ordered} key={(one) => one.account_id}>
      {#snippet row(one)}
        <div>
          <b>{one.name}</b>
          <span class="meta">{one.roles.map(words).join('; ')}. {phone(one.phone)}</span>
        </div>
        {#if one.dormant}
          {const at = $derived(one.last_used_at)}
          <Chip kind="warn">{at ? t('dormant.since', { day: day(at) }) : t('dormant.never')}</Chip>
        {/if}
        {#if one.state === 'new' && one.managed}
          <Button small busy={action.running === one.account_id} onclick={() => invite(one)}>
            {t('invite')}<span class="sr"> {one.name}</span>
          </Button>
        {:else if one.state !== 'active'}
          <Chip>{t(`state.${one.state}`)}</Chip>
        {/if}
        <Button small kind="quiet" onclick={() => (open = one)}>
          {t('edit')}<span class="sr"> {one.name}</span>
        </Button>
      {/snippet}
    </LongList>
  {/snippet}
</Loaded>
{#if open === 'new' && tree.value}
  <NewStaffDialog tree={tree.value} {body} ondone={added} onclose={() => (open = null)} />
{:else if open && open !== 'new'}
  <StaffDialog person={open} {words} ondone={done} onclose={() => (open = null)} />
{/if}
{#if invited}<InvitationLink
    invitation={invited.invitation}
    phone={invited.phone}
    onclose={() => (invited = null)}
  />{/if}
<StepUp {action} />

<style>
  .line {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
