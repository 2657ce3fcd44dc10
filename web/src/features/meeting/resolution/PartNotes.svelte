<!-- Under a part of the draft: who changed it, and the amendments that wait for a decision. -->
<script lang="ts">
  import Undo from '@lucide/svelte/icons/undo-2';
  import { Action } from '$lib/state/action.svelte';
  import { clock } from '$lib/i18n/format';
  import type { Amendment, Draft } from '$features/session/protocol/draft';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/draft-stage';
  import PutButton from './PutButton.svelte';
  import { anchorOf } from '$features/session/draft/shown';
  import { originOf } from '$features/session/draft/versions';
  import AmendmentWords from '$features/session/draft/AmendmentWords.svelte';
  import Warnings from '$features/session/draft/Warnings.svelte';

  interface Props {
    live: LiveSession;
    draft: Draft;
    /** Null: above the first part. */
    id: string | null;
    /** No buttons: on the projector, and beside the editor. */
    passive: boolean;
    onreword: (amendment: Amendment) => void;
  }
  let { live, draft, id, passive, onreword }: Props = $props();
  const part = $derived(draft.parts.find((one) => one.id === id));
  const origin = $derived(draft.versions.find((one) => one.number === part?.changed_in));
  const here = $derived(draft.amendments.filter((one) => anchorOf(draft, one) === id));
  const waiting = $derived(here.filter((one) => one.fate === 'open'));
  /** They stay in sight: their proposers see what became of them, and may ask for a vote. */
  const declined = $derived(
    here.filter(
      ({ fate }) => draft.state !== 'adopted' && ['set_aside', 'rejected'].includes(fate),
    ),
  );
  const may = (command: string) =>
    !passive && ['open', 'rejected'].includes(draft.state) && live.may(command);
  const mine = ({ person, entered_by }: Amendment) =>
    [person, entered_by].includes(live.view?.me ?? '');
  const action = new Action();
  const give = (command: string, body: Record<string, unknown>) => () =>
    action.run(() => live.give(command, body));
</script>

{#snippet act(command: 'take' | 'set-aside' | 'put' | 'withdraw', amendment: string)}
  {#if command === 'put' && may('put-amendment')}
    <PutButton {live} command="put-amendment" body={{ amendment }} label={t('act.put')} />
  {:else if may(`${command}-amendment`)}
    <Button
      kind="quiet"
      small
      busy={action.busy}
      onclick={give(`${command}-amendment`, { amendment })}
    >
      {t(`act.${command}`)}
    </Button>
  {/if}
{/snippet}

<Warnings sentences={draft.warnings?.[id ?? '']} />
{#if part && (origin || part.settled)}
  <div class="note">
    <p>{origin ? originOf(origin) : t('settled')}</p>
    {#if !part.settled && may('restore-part')}
      <Button
        kind="quiet"
        small
        busy={action.busy}
        onclick={give('restore-part', { item: draft.id, version: draft.version, part: id })}
      >
        {#snippet icon()}<Undo size={20} />{/snippet}
        {t('act.restore')}
      </Button>
      {#if here.some((one) => one.id === origin?.amendment && one.fate === 'taken')}
        {@render act('put', origin!.amendment!)}
      {/if}
    {/if}
  </div>
{/if}
{#each waiting as one (one.id)}
  {const proposal = $derived(t(`proposed.${one.action}`, { name: one.name, time: clock(one.at) }))}
  <div class="amendment" role="group" aria-label={proposal} data-amendment={one.id}>
    <AmendmentWords amendment={one} />
    <Warnings sentences={one.warnings} />
    <div class="note">
      <p>
        {proposal}.
        <b>{t(one.outdated ? 'outdated' : draft.state === 'adopted' ? 'notTaken' : 'waiting')}</b>
      </p>
      {#if !one.outdated}
        {#if !part?.settled || one.action === 'add'}{@render act('take', one.id)}{/if}
        {@render act('put', one.id)}
      {/if}
      {#if one.action === 'change' && !part?.settled && may('edit-draft')}
        <Button kind="quiet" small onclick={() => onreword(one)}>{t('act.reword')}</Button>
      {/if}
      {@render act('set-aside', one.id)}
      {#if mine(one)}{@render act('withdraw', one.id)}{/if}
    </div>
  </div>
{/each}
{#each declined as one (one.id)}
  <details>
    <summary>{t(one.fate === 'rejected' ? 'rejected' : 'setAside', one)}</summary>
    <div class="note">
      <AmendmentWords amendment={one} />
      {#if one.fate === 'set_aside' && !one.outdated}{@render act('put', one.id)}{/if}
    </div>
  </details>
{/each}
<ErrorText text={action.error} />

<style>
  .note {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
    padding-top: 4px;
  }
  .note > p,
  summary {
    font-size: max(1rem, 0.7em);
    color: var(--ink-2);
  }
  .note > p {
    flex: 1 1 16em;
  }
  summary {
    padding: 12px 0;
    cursor: pointer;
  }
  /* Dashed: it is not part of the text. */
  .amendment {
    margin-top: 8px;
    padding: 8px 10px;
    border: 2px dashed var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
  }
</style>
