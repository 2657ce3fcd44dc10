<!-- Light, dark or as the device is set. src/theme.js applies the stored choice. -->
<script lang="ts">
  import { Remembered } from '$lib/state/remembered.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/theme';

  const theme = new Remembered<'' | 'light' | 'dark'>('theme', '');
  const options = (['light', 'dark'] as const).map((value) => ({ value, label: t(value) }));

  function choose(value: typeof theme.value) {
    theme.value = value;
    // The browser tells only other tabs.
    dispatchEvent(new Event('storage'));
  }
</script>

<Select label={t('label')} empty={t('system')} {options} bind:value={() => theme.value, choose} />
