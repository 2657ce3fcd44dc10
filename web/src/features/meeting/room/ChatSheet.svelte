<!-- The room's chat. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Clock from '@lucide/svelte/icons/clock';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { chatDraft } from '$features/session/chat-draft.svelte';
  import { markChatRead } from '$features/session/chat-unread';
  import { followNewest } from '$lib/ui/follow-newest';
  import Field from '$lib/ui/Field.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import { isSecret } from '$features/session/types';
  import { t as course } from '$texts/vi/course';
  import { roomStage } from '$texts/vi/room-stage';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    live: LiveSession;
    view: SessionView;
    above: Snippet;
    onclose: () => void;
  }
  let { live, view, above, onclose }: Props = $props();
  const t = texts(roomStage);
  const s = texts(roomSheets);
  const draft = $derived(chatDraft(live, live.session));
  const action = new Action({ concurrent: true });
  const waiting = $derived(live.outbox.pending.filter((item) => item.name === 'say'));
  $effect(() => markChatRead(view));

  async function send(event: SubmitEvent) {
    event.preventDefault();
    await draft.send((text) => action.run(() => live.give('say', { text })));
  }
</script>

<Sheet label={t('chat')} title {above} {onclose}>
  {#if !view.chat.length && !waiting.length}<p class="second">{s('chatEmpty')}</p>{/if}
  <div role="log" aria-label={t('chat')}>
    <ol {@attach followNewest}>
      {#each view.chat as message, at (at)}
        <li class={{ mine: message.person === view.me }}>
          <p class="meta"><b>{live.name(message.person)}</b> {clock(message.at)}</p>
          <p>{message.text}</p>
        </li>
      {/each}
      {#each waiting as item (item.command_id)}
        <li class="mine">
          <p class="meta"><Clock size={16} /> {s('chatPending')}</p>
          <p>{String(item.body.text)}</p>
        </li>
      {/each}
    </ol>
  </div>
  {#snippet foot()}
    {#if isSecret(view)}<p>{course('secret.help')}</p>{:else}
      <form onsubmit={send}>
        <Field
          label={s('chatWrite')}
          bind:value={draft.text}
          maxlength={1000}
          error={action.error}
        />
        <Button type="submit" wide>{s('chatSend')}</Button>
      </form>
    {/if}
  {/snippet}
</Sheet>

<style>
  ol,
  form {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  li {
    padding: 8px 14px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .mine {
    background: var(--sunken);
  }
</style>
