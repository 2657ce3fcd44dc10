<!-- A member's answer to the summons: asked for, shown, and changed. -->
<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { member } from '$texts/vi/member';

  interface Props {
    session: string;
    reply: 'none' | 'coming' | 'absent';
    reason: string;
    /** The leaders' answer to a request for absence. */
    answer?: 'none' | 'accepted' | 'refused';
    /** Answering is the main action of the page. */
    main: boolean;
    onchange: () => Promise<unknown>;
  }
  let { session, reply, reason, answer = 'none', main, onchange }: Props = $props();
  const t = texts(member);
  const sending = new Action();
  let changing = $state(false);
  let absent = $state(false);
  let typed = $state('');

  const send = (coming: boolean) =>
    sending.run(async () => {
      await post(`/api/sessions/${session}/reply`, { coming, reason: coming ? '' : typed.trim() });
      await onchange();
      absent = changing = false;
    });
</script>

<div class="reply">
  <div class="answer">
    <p role="status">
      {#if reply === 'none'}{t('replyAsk')}{:else}
        <CircleCheck size={22} />
        <b>{reply === 'coming' ? t('replyComing') : t('replyAbsent', { reason })}</b>
      {/if}
    </p>
    {#if reply === 'absent'}<p class={['verdict', answer]}>{t(`absence.${answer}`)}</p>{/if}
    {#if reply !== 'none' && !changing}
      <ToolButton onclick={() => (changing = true)}><u>{t('replyChange')}</u></ToolButton>
    {/if}
  </div>
  {#if absent}
    <div {@attach (box) => box.querySelector('input')?.focus()}>
      <Field label={t('absentReason')} maxlength={500} bind:value={typed} />
    </div>
    <CharacterNotice text={typed} />
    <Button
      wide
      kind={main ? 'primary' : 'second'}
      busy={sending.busy}
      onclick={() => send(false)}
      blocked={typed.trim() ? '' : t('absentReason')}
    >
      {t('sendReply')}
    </Button>
    <Button kind="quiet" small onclick={() => (absent = changing = false)}>{t('cancel')}</Button>
  {:else if reply === 'none' || changing}
    <Button wide kind={main ? 'primary' : 'second'} busy={sending.busy} onclick={() => send(true)}>
      {t('willCome')}
    </Button>
    <Button wide kind="quiet" onclick={() => (absent = true)}>{t('cannotCome')}</Button>
  {/if}
  <ErrorText text={sending.error} />
</div>

<style>
  .reply {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  .answer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
  p {
    display: flex;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  .answer :global(button) {
    margin: 0 -10px;
  }
  p :global(svg) {
    margin-top: 3px;
    color: var(--ok);
  }
  .verdict {
    width: 100%;
    padding-left: 34px;
  }
  .accepted {
    color: var(--ok);
  }
  .refused {
    font-weight: 600;
    color: var(--warn);
  }
</style>
