<!-- The right rail: the quorum, and a button for each panel. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ClipboardList from '@lucide/svelte/icons/clipboard-list';
  import Files from '@lucide/svelte/icons/files';
  import Hand from '@lucide/svelte/icons/hand';
  import MessageSquare from '@lucide/svelte/icons/message-square';
  import NotebookPen from '@lucide/svelte/icons/notebook-pen';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { LucideIcon } from '@lucide/svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController, PanelName } from '$features/session/console/controller.svelte';
  import { unreadMessages } from '$features/session/chat-unread';
  import { shortfall } from './quorum';
  import RailButton from './RailButton.svelte';

  interface Props {
    controller: ConsoleController;
    writing: boolean;
    /** Notes that are typed and not in the log. */
    unsaved: number;
    onwrite: () => void;
  }
  let { controller, writing, unsaved, onwrite }: Props = $props();
  const view = $derived(controller.view);
  const quorum = $derived(view.quorum);
  const short = $derived(shortfall(controller));
  const dropped = $derived(view.people.filter((one) => one.attendance === 'dropped').length);
  const unreviewed = $derived(view.work.reviewed.filter((task) => !task.outcome).length);
</script>

{#snippet opens(name: PanelName, icon: LucideIcon, mark = 0)}
  <RailButton
    label={t(`panel.${name}`)}
    {icon}
    {mark}
    open={controller.panel === name}
    onclick={() => controller.toggle(name)}
  />
{/snippet}

<RailButton
  label={t('rail.present')}
  open={controller.panel === 'people'}
  onclick={() => controller.toggle('people')}
>
  <strong>{quorum.present}/{quorum.base}</strong>
  {#if short}
    <b class="warn">{t('rail.short', { n: short })}</b>
  {:else if short === 0}
    <b class="ok"><Check size={16} />{t('rail.enough')}</b>
  {/if}
  {#if dropped}
    <b class="warn">
      <WifiOff size={16} />{dropped}<span class="sr">{t('floor.dropped')}</span>
    </b>
  {/if}
</RailButton>
<hr class="rule" />
{@render opens('queue', Hand, view.queue.length)}
{@render opens('papers', Files)}
<RailButton
  label={t('rail.minutes')}
  icon={NotebookPen}
  mark={unsaved}
  open={writing}
  onclick={onwrite}
/>
{#if controller.may('give-task')}{@render opens('tasks', ClipboardList, unreviewed)}{/if}
{#if view.chat_allowed}{@render opens('chat', MessageSquare, unreadMessages(view))}{/if}

<style>
  strong {
    color: var(--ink);
    font-size: 1.5rem;
    font-weight: 700;
  }
  b {
    display: flex;
    align-items: center;
    gap: 3px;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
  hr {
    flex: none;
  }
</style>
