<!-- The dialog that records a ruling on one rule, or withdraws one recorded by mistake. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import type { RuleListed, RulesInForce, RulingBody, RulingListed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { admin } from '$texts/vi/admin';
  import { t as inTree } from '$texts/vi/rulings';
  import StepUp from '../identity/StepUp.svelte';
  import PaperFields from './PaperFields.svelte';
  import { citation, type Paper } from './questions';
  import { retentionWarning } from './retention-warning';
  import { enterRuling, withdrawRuling } from './ruling-routes';
  import { barSettings, liftedBy } from './secret-ruling';
  import SecretRuling from './SecretRuling.svelte';

  interface Props {
    /** Whose ruling it is; empty where there is only one body. */
    bodyId: string;
    bodyName: string;
    canBind: boolean;
    rule: RuleListed;
    /** With the rule on secret ballots on devices: the rules that bar kinds, decided with it. */
    bars: RuleListed[];
    /** Other rules that nobody has confirmed; the same document may. */
    unsure: RuleListed[];
    /** Rules confirmed only by the guidance that a ruling on the share replaces. */
    underGuidance: RuleListed[];
    /** Which of the four rules of one kind of decision this is; empty for others. */
    aspect: (rule: RuleListed) => string;
    paper: Paper;
    onruled: (rules: RulesInForce) => void;
    onclose: () => void;
  }
  let {
    bodyId,
    bodyName,
    canBind,
    rule,
    bars,
    unsure,
    underGuidance,
    aspect,
    paper = $bindable(),
    onruled,
    onclose,
  }: Props = $props();
  const t = texts(admin);
  const action = new Action({ stepUp: true });
  let value = $state(untrack(() => rule.value));
  let ticked = $state(untrack(() => rule.value.split(',').filter(Boolean)));
  let lifted = $state(untrack(() => liftedBy(bars)));
  const own = (of: RuleListed) => of.rulings.filter((one) => !one.inherited);
  let below = $state(untrack(() => (own(rule).at(-1)?.binding ? ['binding'] : [])));
  const binding = $derived(below.length > 0 || Boolean(rule.replacement));
  const warning = $derived(retentionWarning(rule, value));
  let also = $state<string[]>([]);
  const choices = $derived(rule.choices.map((one) => ({ value: one.value, label: one.words })));
  const others = $derived(
    unsure.map((one) => ({
      value: one.key,
      label: `${one.note} ${aspect(one) || t('ruling.now')}: ${one.words}.`,
    })),
  );
  let mistaken = $state.raw<RulingListed | null>(null);
  let reason = $state('');
  let tried = $state(false);

  async function decide() {
    tried = true;
    const cited = citation(paper);
    if (!cited) return;
    const decided = rule.open_to === 'several' ? ticked.join(',') : value.trim();
    const confirmed = unsure.filter(({ key }) => also.includes(key));
    const body: RulingBody = {
      settings: [
        { key: rule.key, value: decided },
        ...barSettings(bars, lifted, binding),
        ...confirmed.map(({ key, value }) => ({ key, value })),
      ],
      ...cited,
      ...(binding && { binding }),
    };
    onruled(await enterRuling(bodyId, body));
  }

  /** What the same document lifted goes with it. The method goes last, so a retry finds the rest. */
  const alongside = $derived(
    bars.flatMap((bar) =>
      own(bar)
        .filter((one) => one.source === mistaken?.source)
        .map((one) => ({ bar, one })),
    ),
  );
  const withdrawn: string[] = [];
  async function withdraw() {
    const send = (id = '') => withdrawRuling(bodyId, id, reason);
    for (const { one } of alongside) {
      if (withdrawn.includes(one.id)) continue;
      await send(one.id);
      withdrawn.push(one.id);
    }
    onruled(await send(mistaken?.id));
  }
  const line = (ruling: RulingListed) =>
    t('ruling.line', {
      value: ruling.words,
      day: day(ruling.effective_from),
      source: ruling.source,
    });
</script>

{#if action.awaitingStepUp}
  <StepUp {action} />
{:else if mistaken}
  <FormDialog
    title={t('ruling.withdraw.title')}
    act={t('ruling.withdraw.yes')}
    cancel={t('cancel')}
    {action}
    onact={withdraw}
    onclose={() => (mistaken = null)}
  >
    <p><b>{rule.note}</b></p>
    <p>{line(mistaken)}</p>
    {#each alongside as { bar, one } (one.id)}
      <p><b>{bar.note}</b></p>
      <p>{line(one)}</p>
    {/each}
    <p class="second">{t('ruling.withdraw.help')}</p>
    <Field label={t('ruling.reason')} bind:value={reason} maxlength={500} />
  </FormDialog>
{:else}
  <FormDialog
    wide
    title={bodyName ? `${t('ruling.title')}: ${bodyName}` : t('ruling.title')}
    act={t('ruling.save')}
    cancel={t('cancel')}
    {action}
    onact={decide}
    {onclose}
  >
    <p><b>{rule.note}</b></p>
    <p>{aspect(rule) || t('ruling.now')}: <b>{rule.words}</b></p>
    {#if rule.replacement && rule.key === 'eligibility.threshold'}
      {const affected = $derived(underGuidance.filter(({ key }) => key !== rule.key))}
      <div>
        <p><b>{inTree('replacement.share')}</b></p>
        {#if affected.length}<p>{inTree('replacement.unconfirms', { n: affected.length })}</p>{/if}
        {#each affected as { key, note } (key)}<p class="second">{note}</p>{/each}
      </div>
    {/if}
    {#if rule.limit}
      <p>
        {inTree('limit', { body: rule.limit.body_name, value: rule.limit.words })}
        {inTree(rule.limit.stricter ? 'limit.stricter' : 'limit.same')}
      </p>
    {/if}
    {#if bars.length}
      <SecretRuling {bars} bind:value bind:lifted />
    {:else if rule.open_to === 'number'}
      <Field
        label={t('ruling.number', { unit: rule.unit })}
        inputmode="numeric"
        bind:value
        maxlength={4}
      />
    {:else if rule.open_to === 'share'}
      <Field label={t('ruling.share')} hint={t('ruling.share.hint')} bind:value maxlength={7} />
    {:else if rule.open_to === 'points'}
      <Field
        label={t('ruling.points')}
        hint={t('ruling.points.hint')}
        bind:value
        rows={3}
        maxlength={1500}
      />
    {:else if rule.open_to === 'days'}
      <Field
        label={t('ruling.days')}
        hint={t('ruling.days.hint')}
        bind:value
        rows={3}
        maxlength={720}
      />
    {:else if rule.open_to === 'confirmation'}
      <p class="second">{t('ruling.confirmation')}</p>
    {:else if rule.open_to === 'one'}
      <Select label={t('ruling.choice')} options={choices} bind:value />
    {:else}
      <Checkboxes label={t('ruling.choice')} options={choices} bind:chosen={ticked} />
    {/if}
    {#if warning}<Banner title={warning} />{/if}
    <PaperFields bind:paper {tried} />
    {#if rule.replacement}
      <p>{inTree('replacement')}</p>
    {:else if canBind}
      <div>
        <Checkboxes
          label={inTree('below')}
          options={[{ value: 'binding', label: inTree('below.binding') }]}
          bind:chosen={below}
        />
        <p class="second">{inTree('below.help')}</p>
      </div>
    {/if}
    {#if others.length}
      <details>
        <summary>{t('ruling.also')}</summary>
        <Checkboxes label={t('ruling.also.help')} options={others} bind:chosen={also} />
      </details>
    {/if}
    <p class="second">{t('ruling.help')}</p>
    {#each own(rule) as ruling (ruling.id)}
      <div class="ruled">
        <span>{line(ruling)} {ruling.binding ? inTree('binding') : ''}</span>
        <Button small kind="quiet" onclick={() => (mistaken = ruling)}>
          {t('ruling.withdraw')}
        </Button>
      </div>
    {/each}
  </FormDialog>
{/if}

<style>
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  .ruled {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 16px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  .ruled span {
    flex: 1 1 220px;
    overflow-wrap: anywhere;
  }
</style>
