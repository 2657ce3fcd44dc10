<!-- The number, issuer and dates of the document that a ruling rests on. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { dayInWords } from '$lib/ui/date-input';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { admin } from '$texts/vi/admin';
  import { later } from '$texts/vi/ui-later';
  import type { Paper } from './questions';

  interface Props {
    paper: Paper;
    /** The form was sent, so empty fields are marked. */
    tried: boolean;
    /** One row, without hints. */
    compact?: boolean;
    withIssuer?: boolean;
  }
  let { paper = $bindable(), tried, compact = false, withIssuer = true }: Props = $props();
  const t = texts(admin);
  let unreadable = $state(false);
  const missing = (text: string) => (tried && !text.trim() ? t('ruling.missing') : '');
</script>

<div class={['paper', { compact }]}>
  <Field
    label={t('ruling.document')}
    hint={t('ruling.document.hint')}
    bind:value={paper.number}
    maxlength={160}
    error={missing(paper.number)}
  />
  {#if withIssuer}
    <Field
      label={t('ruling.issuer')}
      hint={t('ruling.issuer.hint')}
      bind:value={paper.issuer}
      maxlength={160}
      error={missing(paper.issuer)}
    />
  {/if}
  <DateField
    label={t('ruling.date')}
    hint={dayInWords(paper.date)}
    bind:value={paper.date}
    bind:unreadable
    error={tried && unreadable ? texts(later)('when.no_day') : missing(paper.date)}
  />
  <DateField
    label={t(withIssuer ? 'ruling.since' : 'ruling.since.optional')}
    hint={dayInWords(paper.since) || t('ruling.since.hint')}
    bind:value={paper.since}
    bind:unreadable={paper.sinceUnreadable}
  />
</div>

<style>
  .paper {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
    align-items: end;
    gap: 16px;
  }
  .compact {
    flex: 4 1 40rem;
    grid-template-columns: repeat(auto-fit, minmax(min(9rem, 100%), 1fr));
    align-items: start;
    gap: 8px 12px;
    font-size: 1rem;
  }
  .paper.compact :global(.field) {
    gap: 0;
  }
  .compact :global(.hint) {
    display: none;
  }
  .paper.compact :global(:is(.box, input)) {
    min-height: 48px;
    padding-block: 0;
    font-size: 1rem;
  }
</style>
