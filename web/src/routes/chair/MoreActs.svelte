<!-- The dialog of commands that are not the next step: recess, chat, a new motion, handover,
     adjourn, abandon. -->
<script lang="ts">
  import { Action } from '$lib/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/chair';
  import StepUp from '../member/StepUp.svelte';
  import type { ConsoleController } from './controller.svelte';
  import RoomDevices from './RoomDevices.svelte';
  import { labelsOf } from './labels';

  let { controller, onclose }: { controller: ConsoleController; onclose: () => void } = $props();

  const action = new Action({ stepUp: true });

  interface Choice {
    command: string;
    body: Record<string, unknown>;
    label: string;
    line: string;
  }

  const commands = [
    'void-vote',
    'propose-motion',
    'propose-matter',
    'recess',
    'resume',
    'conclude',
    'ask-chair',
    'take-chair',
    'hand-chair',
    'note-standing',
    'adjourn',
    'abandon',
  ];

  /** What the act is about; null where there is nothing of the kind. */
  function bodyOf(command: string): Record<string, unknown> | null {
    const { current_item, motion } = controller.view;
    if (command.startsWith('propose-m')) return current_item ? { item: current_item } : null;
    // Once it is closed this stands beside the next step.
    if (command === 'void-vote') return motion?.state === 'open' ? { motion: motion.id } : null;
    return {};
  }

  const choices = $derived.by((): Choice[] => {
    const found: Choice[] = [];
    for (const command of commands) {
      if (!controller.may(command)) continue;
      const body = bodyOf(command);
      if (!body) continue;
      const words = labelsOf(controller, { code: '', command, body });
      found.push({ command, body, label: words.button, line: words.line });
    }
    if (controller.may('allow-chat')) {
      const allowed = !controller.view.chat_allowed;
      found.push({
        command: 'allow-chat',
        body: { allowed },
        label: allowed ? t('chat.allow') : t('chat.forbid'),
        line: t('chat.line'),
      });
    }
    return found;
  });

  function press(choice: Choice) {
    onclose();
    controller.do(choice.command, choice.body);
  }
</script>

<Dialog title={t('more.title')} {onclose}>
  {#if choices.length}
    <ul>
      {#each choices as choice (choice.command)}
        <li>
          <span>{choice.line}</span>
          <Button small onclick={() => press(choice)}>{choice.label}</Button>
        </li>
      {/each}
    </ul>
  {:else}
    <p>{t('more.none')}</p>
  {/if}
  {#if controller.chairs && controller.view.mode === 'hybrid'}<RoomDevices
      session={controller.view.id}
      {action}
    />{/if}
  {#snippet foot()}
    <Button onclick={onclose}>{t('ask.cancel')}</Button>
  {/snippet}
</Dialog>
<StepUp {action} />

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
    padding: 10px 0;
    border-bottom: 1px solid var(--line);
  }
  li span {
    flex: 1;
    min-width: 220px;
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
</style>
