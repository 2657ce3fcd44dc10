<!-- Asks to confirm a key of the upper committee that only the installation vouches for. While
     a session is held its secretary compares; members do so after it, with somebody's help. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { keyChange } from '$texts/vi/key-change';
  import { fingerprint } from '$lib/ui/fingerprint';
  import PostNotice from './PostNotice.svelte';
  import { confirmKeyChange, type PendingKeyChange } from './protocol/key-acceptance';
  import type { LiveSession } from './protocol/live.svelte';
  import { isOver } from './sessions';

  let { live, change }: { live: LiveSession; change: PendingKeyChange } = $props();

  const t = texts(keyChange);
  const confirming = new Action();
  const read = $derived(fingerprint(change.spki));
  const moved = $derived(t('moved', { name: change.committee ?? '' }));

  const view = $derived(live.view);
  const later = $derived(!!view && !isOver(view) && view.me !== (view.secretary ?? view.chair));

  const take = () =>
    confirming.run(async () => live.trustAnew(await confirmKeyChange(change, live.session)));
</script>

{#if later}
  <PostNotice priority="info" title={change.word ? t('changed') : moved} text={t('later')} />
{:else}{#await read then fingerprint}
    <Banner
      title={change.word ? t('title', { date: day(change.word.time), by: change.word.by }) : moved}
    >
      {t('why')}
      <span class="print">{fingerprint}</span>
      {t('otherwise')}
      {#snippet action()}
        <ErrorText text={confirming.error} />
        <Button small busy={confirming.busy} onclick={take}>{t('confirm')}</Button>
      {/snippet}
    </Banner>
  {/await}{/if}

<style>
  .print {
    display: block;
    padding: 6px 0;
    font-size: 1.25rem;
    font-weight: 600;
    letter-spacing: 0.04em;
    text-wrap: balance;
  }
</style>
