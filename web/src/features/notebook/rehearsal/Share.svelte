<!-- Shares the invitation to a rehearsal. -->
<script lang="ts">
  import { clock } from '$lib/i18n/format';
  import { forRecord } from '$texts/vi/rehearsal';
  import ShareText from '../checklist/ShareText.svelte';

  let { until }: { until: string } = $props();
</script>

<ShareText
  text={forRecord('invitation', { time: clock(until), link: `${location.origin}/hop-thu` })}
/>
