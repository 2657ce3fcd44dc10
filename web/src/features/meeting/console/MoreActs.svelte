<!-- The dialog of commands that are not the next step: recess, chat, a new motion, handover,
     adjourn, abandon. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t } from '$texts/vi/chair';
  import GuideLink from '$features/guide/GuideLink.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import CaptionsButton from '$features/recordings/transcription/CaptionsButton.svelte';
  import { opensVote } from '$features/session/console/acts';
  import { concludeItem } from './bar';
  import type {
    ConsoleController,
    PanelName,
    Pressed,
  } from '$features/session/console/controller.svelte';
  import RoomDevices from './RoomDevices.svelte';
  import { labelsOf } from './labels';

  let { controller, onclose }: { controller: ConsoleController; onclose: () => void } = $props();

  const action = new Action({ stepUp: true });

  interface Choice {
    act: Pressed;
    label: string;
    line: string;
  }

  const commands = [
    'propose-motion',
    'propose-matter',
    'recess',
    'resume',
    'ask-chair',
    'take-chair',
    'hand-chair',
    'note-standing',
    'adjourn',
    'abandon',
  ];

  /** What the act is about; null where there is nothing of the kind. */
  function bodyOf(command: string): Record<string, unknown> | null {
    const { current_item } = controller.view;
    if (command.startsWith('propose-m')) return current_item ? { item: current_item } : null;
    return {};
  }

  /** All that the server offers beside the step, of which the bar shows two at most. */
  function offered(): Pressed[] {
    const { act, first, blocked, others } = controller.view.next;
    const step = act && !blocked ? [act] : [];
    const timed = step.filter((one) => opensVote(one.code));
    const voted = controller.view.motion?.my_choice && controller.may('cast-ballot');
    const marked = controller.view.motion?.box?.my_ballot && controller.may('show-slip');
    return [
      ...(marked ? [{ code: 'change_slip', command: 'show-slip', body: {} }] : []),
      ...(voted ? [{ code: 'change_ballot', command: 'cast-ballot', body: {} }] : []),
      ...(first && controller.offer ? [first] : []),
      ...(first || controller.offer ? step : []),
      ...timed.map((one) => ({ ...one, code: 'timed_vote' })),
      ...concludeItem(controller.view),
      ...others,
    ];
  }

  const choices = $derived.by((): Choice[] => {
    const acts = offered();
    for (const command of commands) {
      const body = controller.may(command) && bodyOf(command);
      if (body) acts.push({ code: '', command, body });
    }
    const found: Choice[] = [];
    for (const act of acts) {
      const { button: label, line } = labelsOf(controller, act);
      if (!found.some((one) => one.label === label)) found.push({ act, label, line });
    }
    if (controller.may('allow-chat')) {
      const allowed = !controller.view.chat_allowed;
      found.push({
        act: { code: 'allow_chat', command: 'allow-chat', body: { allowed } },
        label: allowed ? t('chat.allow') : t('chat.forbid'),
        line: t('chat.line'),
      });
    }
    return found;
  });

  function press(choice: Choice) {
    onclose();
    controller.press(choice.act);
  }

  /** The rails of a phone have no room for these. */
  const panels = $derived<PanelName[]>([
    ...(controller.may('give-task') ? (['tasks'] as const) : []),
    ...(controller.view.chat_allowed ? (['chat'] as const) : []),
  ]);
  function open(panel: PanelName) {
    onclose();
    controller.panel = panel;
  }
</script>

<Dialog title={t('more.title')} {onclose}>
  <div>
    {#each panels as panel (panel)}
      <Button small kind="quiet" onclick={() => open(panel)}>{t(`panel.${panel}`)}</Button>
    {/each}
    {#if controller.view.mode !== 'online'}
      <Button small kind="quiet" href="/phien/{controller.view.id}/may-chieu" target="_blank">
        {t('more.projector')}
      </Button>
    {/if}
    <CaptionsButton id={controller.view.id} />
    <GuideLink to={controller.chairs ? 'chu-tri' : 'thu-ky'} />
  </div>
  {#if choices.length}
    <ul>
      {#each choices as choice (choice.label)}
        <li>
          <span>{choice.line}</span>
          <Button small onclick={() => press(choice)}>{choice.label}</Button>
        </li>
      {/each}
    </ul>
  {:else}
    <p>{t('more.none')}</p>
  {/if}
  {#if controller.pairsHall}<RoomDevices session={controller.view.id} {action} />{/if}
  <Technical>{t('head.log', { lines: controller.view.head.seq })}</Technical>
  {#snippet foot()}
    <Button onclick={onclose}>{t('ask.cancel')}</Button>
  {/snippet}
</Dialog>
<StepUp {action} />

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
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
    min-width: min(220px, 100%);
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
</style>
