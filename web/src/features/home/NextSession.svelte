<!-- The home page's card of the next session: the summons, the reply to it, and the way in. -->
<script lang="ts">
  import FilePen from '@lucide/svelte/icons/file-pen-line';
  import FileText from '@lucide/svelte/icons/file-text';
  import Radio from '@lucide/svelte/icons/radio';
  import type { SessionListed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { member } from '$texts/vi/member';
  import { stages } from '$texts/vi/stages';
  import type { PreparedDraft } from '$features/meeting/resolution/before/drafts';
  import type { SessionAction } from '$features/session/current-action';
  import { date } from '$features/session/hour';
  import Reply from '$features/meeting/summons/Reply.svelte';
  import { entryPath, isRunning } from '$features/session/sessions';
  import TopCard from './TopCard.svelte';

  interface Props {
    session: SessionListed;
    /** Given when the current action is about this session. */
    step?: SessionAction['kind'];
    drafts: PreparedDraft[];
    unread?: PreparedDraft;
    onchange: () => Promise<unknown>;
  }
  let { session, step, drafts, unread, onchange }: Props = $props();
  const t = texts(member);
  const say = texts(stages);
  const path = $derived(`/phien/${session.id}`);
  const entry = $derived(session.i_chair ? `${path}/chu-tri` : entryPath(session));
  const enter = $derived(t(session.i_chair ? 'enterAsChair' : 'enter'));
</script>

<TopCard label={isRunning(session) ? t('now') : t('next')} main={!!step}>
  {#snippet head()}
    {#if isRunning(session)}
      <Chip kind="stage">
        {#snippet icon()}<Radio size={18} />{/snippet}
        {say(session.stage)}
      </Chip>
    {:else}
      <p class="meta">{t('summons')}</p>
    {/if}
    <h2>{session.title}</h2>
    <p><b>{date(session.meets_at)}</b></p>
    <p class="second">{session.place || t(`mode.${session.mode}`)}</p>
  {/snippet}
  {#if session.removed}
    <p>{t('removed')}</p>
    <Button kind="quiet" wide href={path}>{t('openSession')}</Button>
  {:else if session.needs_new_time}
    <Button kind={step ? 'primary' : 'second'} wide href="{path}/cua-toi">{t('chooseTime')}</Button>
  {:else}
    {#if step === 'join'}<Button kind="primary" wide href={entry}>{enter}</Button>{/if}
    <div>
      <a href={path}>
        <FileText size={22} />
        {session.documents ? t('agendaAndDocuments', { n: session.documents }) : t('agenda')}
      </a>
      {#each drafts.filter((one) => step !== 'read' || one !== unread) as one (one.item_id)}
        <a href="{path}/du-thao/{one.item_id}">
          <FilePen size={22} />{drafts.length > 1 ? one.text?.title : t('draft')}
        </a>
      {/each}
      {#if step !== 'join'}<a href={entry}><Radio size={22} />{enter}</a>{/if}
    </div>
    {#if session.reply && (step !== 'join' || (session.reply === 'absent' && !isRunning(session)))}
      <Reply
        session={session.id}
        reply={session.reply}
        reason={session.reply_reason}
        answer={session.reply_answer}
        main={step === 'reply'}
        {onchange}
      />
    {/if}
    {#if step === 'read'}
      <Button kind="primary" wide href={unread ? `${path}/du-thao/${unread.item_id}` : path}>
        {t(unread ? 'readDraft' : 'readDocuments')}
      </Button>
    {/if}
  {/if}
</TopCard>

<style>
  a {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 48px;
  }
</style>
