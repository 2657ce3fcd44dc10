<!-- For screens without the frame. A new tab, so that the session or the form stays open. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { frame } from '$texts/vi/frame';

  let { to }: { to: string } = $props();
</script>

<Button small kind="quiet" href="/huong-dan/{to}" target="_blank">{texts(frame)('guide')}</Button>
