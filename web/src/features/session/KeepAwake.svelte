<!-- Keeps the screen on while it is mounted, and warns when the browser does not allow that. -->
<script lang="ts">
  import { keepAwake, type WakeState } from '$lib/browser/wake-lock';
  import { texts } from '$lib/i18n';
  import { keepAwakeTexts } from '$texts/vi/keep-awake';
  import PostNotice from './PostNotice.svelte';

  const t = texts(keepAwakeTexts);
  let lock = $state<WakeState>('held');
  let dismissed = $state(false);
  // Every press asks for the lock again, so this button needs no action of its own.
  const hold = { label: t('hold'), press: () => {} };
  const dismiss = { label: t('dismiss'), press: () => (dismissed = true) };

  $effect(() => keepAwake((next) => (lock = next)));
</script>

{#if lock === 'needs-press'}
  <PostNotice priority="info" title={t('title')} actions={[hold]} />
{:else if lock === 'unavailable' && !dismissed}
  <PostNotice priority="info" title={t('title')} text={t('advice')} actions={[dismiss]} />
{/if}
