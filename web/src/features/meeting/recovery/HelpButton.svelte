<!-- In a session's list of people: lets a leader help a member who cannot get in. -->
<script lang="ts">
  import KeyRound from '@lucide/svelte/icons/key-round';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { recovery } from '$texts/vi/recovery';
  import { helping } from './helping.svelte';

  interface Props {
    /** Its list has no margin of its own. */
    inset?: boolean;
    onopen?: () => void;
  }
  let { inset = false, onopen }: Props = $props();
  const t = texts(recovery);

  function open() {
    onopen?.();
    helping.open = true;
  }
</script>

<div class={{ inset }}>
  <Button kind="quiet" small wide onclick={open}>
    {#snippet icon()}<KeyRound size={20} />{/snippet}
    {t('open')}
  </Button>
</div>

<style>
  div {
    padding: 8px 0;
  }
  .inset {
    padding-inline: 20px;
  }
</style>
