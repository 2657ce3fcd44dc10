<!-- Warns what a change of a member affects before it is saved, and amends the summonses after. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { post } from '$lib/api/client';
  import type { Member, MemberBody, MemberEffects as Effects } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { convene } from '$texts/vi/convene';

  interface Props {
    cell: string;
    /** Null for a new member. */
    memberId: string | null;
    change: { member?: MemberBody; roles?: Member['roles'] };
    /** `change` differs from the stored member from the start. */
    proposed?: boolean;
  }
  let { cell, memberId, change, proposed = false }: Props = $props();
  const t = texts(convene);
  const TYPING_PAUSE_MS = 500;
  const unchanged = untrack(() => (proposed ? '' : JSON.stringify(change)));

  let effects = $state.raw<Effects | null>(null);
  let reason = $state('');
  let missing = $state('');
  let box = $state<HTMLElement>();
  let requests = 0;

  const leads = $derived(self.has('secretary', cell) || self.has('deputy', cell));
  /** A leader who records their own departure cannot amend afterwards. */
  const stepsDown = $derived.by(() => {
    if (memberId !== self.me?.member_id) return false;
    const { member, roles } = change;
    const keepsOffice = roles?.some((role) => role === 'secretary' || role === 'deputy') ?? true;
    return !keepsOffice || !!(member?.left_at || member?.suspended || member?.detained);
  });
  const mayAmend = $derived(leads && !stepsDown);
  const sessions = $derived(effects?.sessions ?? []);
  const amendable = $derived(mayAmend ? sessions.filter((one) => !one.obstacle) : []);
  const body = $derived(change.member);
  const maySign = $derived(
    body?.left_reason === 'transferred' && !body.suspended && !body.detained,
  );
  const warns = $derived(Object.values(effects ?? {}).some((list) => list.length));

  async function preview() {
    const request = ++requests;
    const asked = { member_id: memberId, ...change };
    const differs = body?.name !== '' && JSON.stringify(change) !== unchanged;
    const found = differs ? await post(`/api/cells/${cell}/members/effects`, asked) : null;
    if (request === requests) effects = found;
  }

  $effect(() => {
    JSON.stringify(change); // read deeply, so that every edit asks again
    // A failure shows when saving, which asks again.
    const timer = setTimeout(() => void preview().catch(() => {}), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  });

  /** Whether to save now: the warning was on the screen already, and has its reason. */
  export async function accepted(): Promise<boolean> {
    // As they were at the press: a reason that is typed while the answer is awaited saves nothing.
    const [shown, given] = [JSON.stringify(effects), reason.trim()];
    await preview();
    if (!warns) return true;
    const seen = shown === JSON.stringify(effects);
    missing = seen && amendable.length && given.length < 3 ? t('change.reason.missing') : '';
    if (seen && !missing) return true;
    box?.scrollIntoView({ block: 'center' });
    return false;
  }

  /** After saving. A summons that could not be amended is named above the list of members. */
  export async function amend() {
    const why = { reason: reason.trim() };
    await Promise.allSettled(amendable.map((one) => post(`/api/sessions/${one.id}/amend`, why)));
    effects = null;
  }
</script>

<div class="effects" hidden={!warns} bind:this={box}>
  {#each sessions as one (one.id)}
    {const when = $derived({
      title: one.title,
      time: clock(one.starts_at),
      day: day(one.starts_at),
    })}
    <Banner urgent={!!one.obstacle} title={t('effects.session', when)}>
      {t('amend.changes', { changes: one.changes.join('; ') })}
      {#if one.obstacle}{t('effects.obstacle', { why: one.obstacle })}
      {:else if !mayAmend}{t('effects.leaders')}{/if}
    </Banner>
  {/each}
  {#if effects?.signatures?.length}
    <Banner title={t('effects.signatures')}>
      {#each effects.signatures as { session_id, title, documents } (session_id)}
        <p>{title}: {documents.join(', ').toLowerCase()}.</p>
      {/each}
      <p>{t(maySign ? 'effects.may_sign' : 'effects.may_not_sign')}</p>
    </Banner>
  {/if}
  {#if effects?.tasks?.length}
    <Banner title={t('effects.tasks')}>
      {#each effects.tasks as { id, text } (id)}<p>{text}</p>{/each}
    </Banner>
  {/if}
  {#if amendable.length}
    <Field
      label={t('amend.reason')}
      hint={t('amend.line')}
      bind:value={reason}
      maxlength={500}
      error={missing}
    />
    <CharacterNotice text={reason} />
  {/if}
</div>

<style>
  .effects:not([hidden]) {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
</style>
