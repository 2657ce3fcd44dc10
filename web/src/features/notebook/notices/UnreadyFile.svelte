<!-- A committee's file that the cell's server has not rendered. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { notices } from '$texts/vi/notices';

  let { unreadable }: { unreadable: boolean } = $props();
  const t = texts(notices);
</script>

<p class="second" role="status">{t(unreadable ? 'file.unreadable' : 'file.preparing')}</p>
