<!-- The dialog that asks for a command's input: a reason, a text, a time, or a
     confirmation. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { t as box } from '$texts/vi/box';
  import { t } from '$texts/vi/chair';
  import { inWords, toIso } from '$lib/ui/date-input';
  import DecisionSelect from './DecisionSelect.svelte';
  import type { Asking, ConsoleController } from '$features/session/console/controller.svelte';
  import { labelsOf } from './labels';
  import { isVoteOpening } from '$features/session/console/acts';
  import MissedSound from '$features/session/MissedSound.svelte';
  import { isSecret } from '$features/session/types';
  import { yetToVote } from '$features/secret_ballots/box';
  import { unfinished } from '../followup/unfinished';
  import { unexcusedLine } from './unexcused';

  const MOST_NAMES = 12;

  let { controller, asking }: { controller: ConsoleController; asking: Asking } = $props();

  const body = $derived(asking.act.body);
  const words = $derived(labelsOf(controller, asking.act));
  const motion = $derived(
    controller.view.motions.find((one) => one.id === body.motion) ?? controller.view.motion,
  );
  // A dialog lives for one act, so what was asked first stays.
  // svelte-ignore state_referenced_locally
  const kind = asking.kind;
  const command = $derived(asking.act.command);
  const leadsToVote = $derived(
    [asking.act, ...(asking.after ?? [])].some((act) => isVoteOpening(act.command)),
  );
  const unexcused = $derived((controller.view.unexcused ?? []).map((name) => ({ name })));

  function firstText(): string {
    if (typeof asking.act.body.text === 'string') return asking.act.body.text;
    const item = controller.item(String(asking.act.body.item ?? ''))?.item ?? controller.current;
    if (kind === 'motion') return item?.motion ?? item?.title ?? '';
    if (command === 'conclude') return controller.view.conclusion;
    return kind === 'conclusion' ? (controller.item(item?.id)?.conclusion ?? '') : '';
  }

  let text = $state(untrack(firstText));
  let seconds = $state(untrack(() => String(asking.act.body.seconds ?? 120)));
  let until = $state('');
  let decision = $state(
    untrack(() => String(asking.act.body.decision ?? controller.current?.decision ?? 'ordinary')),
  );
  let missing = $state('');

  let whyOrdinary = $state('');
  let whyUnheard = $state('');
  /** What the law wants explained, as it is now: a hand may go up while this is open. */
  const due = $derived(
    (kind === 'seconds' &&
      [controller.view.next.act, ...controller.view.next.others].find(
        (act) => act?.command === command,
      )?.params) ||
      {},
  );

  /** The voters who would be recorded as having had no link or no time. */
  const away = $derived(
    (command === 'close-vote' ? (motion?.short_of_time ?? []) : [])
      .filter(({ until }) => !until || Date.parse(until) > controller.now)
      .map(({ person }) => controller.name(person)),
  );
  const awayNames = $derived(
    away.slice(0, MOST_NAMES).join(', ') +
      (away.length > MOST_NAMES ? t('vote.late.more', { n: away.length - MOST_NAMES }) : ''),
  );
  const extension = $derived({
    code: 'extend_vote',
    command: 'extend-vote',
    body: { motion: motion?.id, seconds: 60 },
  });
  function addMinute() {
    controller.asking = null;
    controller.press(extension);
  }
  /** Whoever closes the vote has a ballot too, and it is missing. */
  const unvoted = $derived(
    command === 'close-vote' &&
      (motion?.box
        ? !motion.box.my_ballot && controller.may('show-slip')
        : !!motion && !motion.my_choice && controller.may('cast-ballot')),
  );
  function vote() {
    controller.asking = null;
    controller.do(motion?.box ? 'show-slip' : 'cast-ballot', { motion: motion?.id });
  }
  const onDevices = $derived(
    !asking.act.code.endsWith('_paper') && (motion?.paper?.method ?? 'paper') !== 'paper',
  );
  const { exposure, without_device } = $derived(asking.act.params ?? {});
  const noReasonNeeded = $derived(command === 'mark-absent');

  /** The body to send, or what is still missing. */
  function filled(): Record<string, unknown> | string {
    switch (kind) {
      case 'nothing':
      case 'item':
      case 'matter':
      case 'person':
      case 'recess':
      case 'score':
      case 'standing': // have dialogs of their own
        return body;
      case 'confirm':
        return away.length ? { ...body, despite_disconnected: true } : body;
      case 'reason':
        if (text.trim().length < 3 && !noReasonNeeded) return t('ask.reason.missing');
        return { ...body, reason: text.trim() };
      case 'conclusion':
        return { ...body, [command === 'conclude' ? 'text' : 'conclusion']: text };
      case 'motion':
        if (text.trim().length < 3) return t('ask.motion.missing');
        return { ...body, text, decision, why_ordinary: whyOrdinary };
      case 'seconds':
        return {
          ...body,
          seconds: Number(seconds),
          why_ordinary: whyOrdinary,
          why_unheard: whyUnheard,
        };
      case 'adjourn':
        if (text.trim().length < 3) return t('ask.reason.missing');
        if (!until || Date.parse(toIso(until)) <= controller.now) return t('ask.until.missing');
        return { ...body, reason: text.trim(), until: toIso(until) };
    }
  }

  function submit() {
    const ready = filled();
    missing = typeof ready === 'string' ? ready : '';
    if (typeof ready !== 'string') void controller.answer(ready);
  }

  const minutes = [1, 2, 3, 5, 10].map((n) => ({
    value: String(n * 60),
    label: t('ask.seconds.option', { n }),
  }));

  if (untrack(() => !isSecret(controller.view))) {
    const name = () => `${asking.act.command}/${JSON.stringify(asking.act.body)}`;
    keepUnsent(
      name,
      () => text,
      (kept) => (text = kept),
    );
    keepUnsent(
      () => `${name()}/decision`,
      () => decision,
      (kept) => (decision = kept),
    );
  }
</script>

<Dialog title={words.head} onclose={() => (controller.asking = null)} onsubmit={submit}>
  {#if away.length}
    <p class="warn">{t('ask.close_vote.away', { names: awayNames })}</p>
  {/if}
  <p>{words.line}</p>
  {#if exposure && exposure !== words.line}<p class="warn"><b>{exposure}</b></p>{/if}
  {#if command === 'void-vote' && motion?.box?.stage === 'counted'}
    <p class="warn"><b>{box('void.counted')}</b></p>
  {/if}
  {#if without_device}
    <p class="warn"><b>{box('no_device', { names: without_device })}</b> {box('no_device.help')}</p>
  {/if}
  {#if command === 'close-vote' && !motion?.paper && !away.length && yetToVote(controller.view, motion).length}
    <p>{t('step.not_voted.then')}</p>
  {/if}
  {#if command === 'conclude' || command === 'close'}
    {#each unfinished(controller.view, controller.now) as line, at (at)}<p class="warn">
        {line}
      </p>{/each}
  {/if}
  {#if (command === 'adjourn' || command === 'abandon') && unexcused.length}
    <p class="warn">{unexcusedLine(unexcused)}</p>
  {/if}
  {#if leadsToVote}<MissedSound view={controller.view} />{/if}
  {#if motion && kind === 'seconds' && 'motion' in body}
    <p class="quote">{motion.text}</p>
  {/if}
  {#if kind === 'reason' || kind === 'adjourn'}
    <Field
      label={noReasonNeeded ? t('roll.reason') : t('ask.reason')}
      hint={words.line === t('ask.reason.help') ? '' : t('ask.reason.help')}
      bind:value={text}
      rows={2}
      maxlength={500}
      error={missing === t('ask.reason.missing') ? missing : ''}
    />
    <CharacterNotice {text} />
  {/if}
  {#if kind === 'adjourn'}
    <DateField
      label={t('ask.until')}
      hint={inWords(until)}
      hour
      bind:value={until}
      error={missing === t('ask.until.missing') ? missing : ''}
    />
  {/if}
  {#if kind === 'conclusion' && !isSecret(controller.view)}
    <Field label={t('ask.conclusion')} bind:value={text} rows={5} maxlength={4000} />
    <CharacterNotice {text} />
  {/if}
  {#if kind === 'motion'}
    <Field
      label={t('ask.motion')}
      bind:value={text}
      rows={3}
      maxlength={2000}
      error={missing === t('ask.motion.missing') ? missing : ''}
    />
    <CharacterNotice {text} />
    <DecisionSelect bind:value={decision} {text} />
  {/if}
  {#if due.doubt || controller.refusedAs.startsWith('wording_')}
    <Field
      label={t('ask.ordinary')}
      hint={t('ask.ordinary.help', { doubt: due.doubt ?? '' })}
      bind:value={whyOrdinary}
      rows={2}
      maxlength={500}
    />
    <CharacterNotice text={whyOrdinary} />
  {/if}
  {#if due.unheard}
    <Field
      label={t('ask.unheard')}
      hint={t('ask.unheard.help', { names: due.unheard })}
      bind:value={whyUnheard}
      rows={2}
      maxlength={500}
    />
    <CharacterNotice text={whyUnheard} />
  {/if}
  {#if kind === 'seconds' && (!motion?.paper || onDevices)}
    <Select label={t('ask.seconds')} bind:value={seconds} options={minutes} />
  {/if}
  {#if controller.refused}<p class="warn" role="alert"><b>{controller.refused}</b></p>{/if}
  {#snippet foot(close)}
    {#if unvoted}
      <Button onclick={vote}>{onDevices ? box('cast') : t('vote.cast')}</Button>
    {/if}
    {#if away.length}
      <Button onclick={addMinute}>{labelsOf(controller, extension).button}</Button>
    {:else}
      <Button onclick={close}>{t('ask.cancel')}</Button>
    {/if}
    <Button kind="primary" class={command} type="submit" busy={!!controller.sending}>
      {away.length
        ? onDevices
          ? box('close.despite')
          : t('ask.close_vote.despite')
        : words.button}
    </Button>
  {/snippet}
</Dialog>

<style>
  .warn {
    color: var(--warn);
  }
  .quote {
    white-space: pre-line;
    overflow-wrap: anywhere;
    padding-left: 16px;
    border-left: 4px solid var(--line-strong);
    font-weight: 600;
  }
</style>
