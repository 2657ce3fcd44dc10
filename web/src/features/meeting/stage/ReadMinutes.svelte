<!-- The text of the minutes on the stage, while they are read out and agreed. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import MinutesText from '$features/session/MinutesText.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import type { ContentProps } from './content';

  let { live }: ContentProps = $props();
  const t = texts(roomSheets);
</script>

<!-- A scrolling region must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section tabindex="0" aria-label={t('minutesTitle')}>
  <div><MinutesText view={live.view!} /></div>
</section>

<style>
  section {
    flex: 1;
    min-height: 0;
    padding: 14px;
    overflow-y: auto;
    outline-offset: -3px;
  }
  div {
    max-width: 44em;
    margin-inline: auto;
  }
</style>
