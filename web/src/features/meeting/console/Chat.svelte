<!-- The console's chat panel. They are in the log like everything else. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { chatDraft } from '$features/session/chat-draft.svelte';
  import { markChatRead } from '$features/session/chat-unread';
  import { followNewest } from '$lib/ui/follow-newest';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const draft = $derived(chatDraft(controller, controller.view.id));
  $effect(() => markChatRead(controller.view));
</script>

<div>
  {#if controller.view.chat.length}
    <ul aria-live="polite" {@attach followNewest}>
      {#each controller.view.chat.slice(-30) as message, i (i)}
        <li>
          <b>{controller.name(message.person)}</b> <span class="meta">{clock(message.at)}</span><br
          />{message.text}
        </li>
      {/each}
    </ul>
  {:else}
    <p class="second">{t('chat.none')}</p>
  {/if}
  {#if controller.may('say')}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        void draft.send((text) => controller.send('say', { text }));
      }}
    >
      <Field label={t('chat.write')} bind:value={draft.text} maxlength={1000} />
      <Button small type="submit">{t('chat.send')}</Button>
    </form>
  {/if}
</div>

<style>
  div,
  ul,
  form {
    display: flex;
    flex-direction: column;
    gap: 10px;
  }
  div {
    flex: 1;
    min-height: 0;
    padding: 12px 20px;
  }
  ul {
    flex: 1;
    overflow-y: auto;
  }
</style>
