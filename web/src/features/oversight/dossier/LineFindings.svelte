<!-- Under a line of the list: the findings on it with the cell's answers, and a form for another. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import type { Findings } from './findings.svelte';

  interface Props {
    findings: Findings;
    lineKey: string;
    /** The moment in the recording that a finding refers to. */
    moment: string | null;
  }
  let { findings, lineKey, moment }: Props = $props();
  const t = texts(dispatches);
  /** Leaves room for the quotation in a dispatch of 4,000 characters. */
  const MAX_LENGTH = 3000;
  const action = new Action({ stepUp: true });
  const threads = $derived(findings.placed.byLine.get(lineKey));
  const draft = $derived(findings.drafts[lineKey]);

  function send(event: SubmitEvent) {
    event.preventDefault();
    void action.run(() => findings.sendDraft(lineKey, moment));
  }

  function focusIfEmpty(form: HTMLFormElement) {
    const field = form.querySelector('textarea');
    if (!field?.value) field?.focus();
  }
</script>

{#if threads}<ThreadList {threads} />{/if}
{#if draft !== undefined}
  <form onsubmit={send} {@attach focusIfEmpty}>
    <div class="text">
      <Field
        label={t('find.yours')}
        hint={t('final')}
        rows={1}
        maxlength={MAX_LENGTH}
        bind:value={() => draft, (text) => findings.editDraft(lineKey, text)}
      />
      <ErrorText text={action.error} />
    </div>
    <Button type="submit" busy={action.busy}>{t('send.go')}</Button>
    <Button kind="quiet" onclick={() => findings.discardDraft(lineKey)}>{t('cancel')}</Button>
  </form>
{/if}
<StepUp {action} />

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: 8px 12px;
    padding-bottom: 10px;
  }
  .text {
    flex: 1 1 24rem;
    min-width: 0;
  }
</style>
