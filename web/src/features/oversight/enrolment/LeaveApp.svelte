<!-- Inside Zalo and its kind, an enrolled device's key can be neither kept nor found. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import InApp from '$lib/ui/InApp.svelte';
  import { enrol } from '$texts/vi/enrol';

  const t = texts(enrol);
</script>

<InApp why={(browser) => t('inApp', { browser })} />
