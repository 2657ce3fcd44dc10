<!-- The rules page: the legal questions, all legal rules with their sources, or the technical defaults. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { get } from '$lib/api/client';
  import type { RuleListed } from '$lib/api/types';
  import BodyPicker from '../bodies/BodyPicker.svelte';
  import { lookUp, texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { admin } from '$texts/vi/admin';
  import { t as inTree } from '$texts/vi/rulings';
  import { matchesText } from '$lib/i18n/search';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { countQuestions, questionsOf, type Paper } from './questions';
  import RuleQuestions from './RuleQuestions.svelte';
  import RulingDialog from './RulingDialog.svelte';
  import { enterRuling, loadRules, loadVietnameseRules } from './ruling-routes';
  import { BAR_RULES, METHOD_RULE } from './secret-ruling';

  let { readonly = false }: { readonly?: boolean } = $props();

  const t = texts(admin);
  const choosing = $derived(!readonly && Boolean(self.me?.has_bodies));
  const tree = resource(() => (choosing ? get('/api/admin/bodies') : null));
  const bodies = $derived(tree.value?.bodies ?? []);
  let bodyId = $derived(bodies[0]?.id ?? '');
  const rules = resource(() => (choosing && !bodyId ? null : loadRules(bodyId)), { clear: true });
  const VIEWS = ['questions', 'legal', 'technical'] as const;
  const views = $derived(VIEWS.slice(readonly ? 1 : 0));
  let view = $derived(views[0]!);
  const answersByBody = $state<Record<string, Record<string, string>>>({});
  let wanted = $state('');
  let deciding = $state.raw<RuleListed | null>(null);
  let paper = $state<Paper>({ issuer: '', number: '', date: '', since: '' });
  const all = $derived(rules.value?.rules ?? []);
  const titleOf = (name: typeof view) =>
    inTree(`view.${name}`, {
      n:
        name === 'legal' || !rules.value
          ? all.filter((rule) => rule.unconfirmed).length
          : countQuestions(questionsOf(rules.value)),
    });
  const bars = $derived(
    deciding?.key === METHOD_RULE ? all.filter((one) => BAR_RULES.includes(one.key)) : [],
  );
  /** Four rules make one kind of decision and share its note: which of the four this is. */
  const aspect = (rule: RuleListed) =>
    lookUp(admin, `rules.of.${/^decision\..*\.(\w+)$/.exec(rule.key)?.[1]}`) ?? '';
  /** A fixed technical limit has nothing to decide, unless a ruling on it is to be withdrawn. */
  const canRuleOn = ({ open_to, technical, rulings }: RuleListed) =>
    !readonly && open_to && !(technical && open_to === 'confirmation' && !rulings.length);
  const shown = $derived(
    all
      .map((rule): RuleListed => ({ ...rule, ...rule.replacement }))
      .filter((rule) => wanted.trim() || rule.technical === (view === 'technical'))
      .filter((one) => matchesText(`${one.note} ${one.words} ${one.source} ${one.key}`, wanted))
      .toSorted((a, b) => Number(b.unconfirmed) - Number(a.unconfirmed)),
  );
</script>

<ErrorText text={tree.error} />
{#if bodies.length > 1}<BodyPicker label={inTree('body')} {bodies} bind:value={bodyId} />{/if}
<Loaded of={rules}>
  {#snippet children(value)}
    <div class="views">
      <h2>{titleOf(view)}</h2>
      {#each views.filter((other) => other !== view) as other (other)}
        <Button small kind="quiet" onclick={() => ([view, wanted] = [other, ''])}>
          {titleOf(other)}
        </Button>
      {/each}
    </div>
    {#if view === 'questions'}
      <RuleQuestions
        rules={value}
        bind:answers={
          () => answersByBody[bodyId] ?? {}, (answers) => (answersByBody[bodyId] = answers)
        }
        bind:paper
        loadVietnamese={() => loadVietnameseRules(bodyId)}
        enter={async (ruling) => (rules.value = await enterRuling(bodyId, ruling))}
      />
    {:else}
      <p>
        {view === 'technical'
          ? inTree('technical')
          : t('rules.version', { version: value.version })}
      </p>
      <Field label={t('rules.filter')} type="search" bind:value={wanted} />
      {#if !shown.length}
        <p class="second" role="status">{t('rules.not_found', { text: wanted.trim() })}</p>
      {/if}
      <Rows>
        {#each shown as rule (rule.key)}
          <li>
            <div>
              <b>{rule.note}</b>
              <span class="meta">
                {#if rule.unconfirmed}{t('rules.unconfirmed')}{/if}
                {t(rule.confidence === 'decided' ? 'rules.by' : 'rules.source', {
                  source: rule.source,
                })}. {t('rules.since', { day: day(rule.effective_from) })}.
                {#if rule.body_name}
                  {inTree(rule.binding ? 'from.binding' : 'from', { body: rule.body_name })}
                {:else if rule.binding}
                  {inTree('binding')}
                {/if}
              </span>
              {#each rule.rulings as ruling (ruling.id)}
                {#if ruling.yields || ruling.coming}
                  <span class="meta">
                    {#if ruling.yields}<b>{inTree('yields')}</b>{/if}
                    {t('ruling.line', {
                      value: ruling.words,
                      day: day(ruling.effective_from),
                      source: ruling.source,
                    })}
                  </span>
                {/if}
              {/each}
            </div>
            <span class="value">
              {#if aspect(rule)}<span class="meta">{aspect(rule)}</span>{/if}
              {rule.words}
            </span>
            <Chip kind={rule.unconfirmed ? 'warn' : 'quiet'}>
              {#snippet icon()}{#if rule.unconfirmed}<TriangleAlert size={18} />{:else}<Check
                    size={18}
                  />{/if}{/snippet}
              {lookUp(admin, `confidence.${rule.confidence}`)}
            </Chip>
            {#if canRuleOn(rule)}
              <Button small kind="quiet" onclick={() => (deciding = rule)}>
                {t('ruling.title')}<span class="sr"> {rule.note} {aspect(rule)}</span>
              </Button>
            {/if}
          </li>
        {/each}
      </Rows>
    {/if}
  {/snippet}
</Loaded>
{#if deciding}
  <RulingDialog
    {bodyId}
    bodyName={bodies.find((one) => one.id === bodyId)?.name ?? ''}
    canBind={rules.value?.can_bind ?? false}
    rule={deciding}
    {bars}
    unsure={all.filter(
      (one) => one.unconfirmed && one.open_to && one.key !== deciding?.key && !bars.includes(one),
    )}
    underGuidance={all.filter(
      (one) =>
        one.source.startsWith('03-HD/TW') && one.confidence !== 'decided' && !one.unconfirmed,
    )}
    {aspect}
    bind:paper
    onruled={(answer) => {
      rules.value = answer;
      // A ruling changes the source, by which the rule may have been found.
      const key = deciding?.key ?? '';
      if (wanted && !shown.some((rule) => rule.key === key)) wanted = key;
      deciding = null;
    }}
    onclose={() => (deciding = null)}
  />
{/if}

<style>
  .views {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    margin-bottom: -8px;
  }
  h2 {
    margin-right: auto;
    font-size: 1.25rem;
  }
  .value {
    display: grid;
    max-width: 280px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .value .meta {
    font-weight: 400;
  }
</style>
