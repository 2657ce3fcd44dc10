<!-- One field for choosing a password. It can be shown, so it is not typed twice. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import { entry } from '$texts/vi/entry';

  let { value = $bindable(), error }: { value: string; error: string } = $props();
  const t = texts(entry);
</script>

<Field
  label={t('newPassword')}
  hint={t('newPasswordHint')}
  type="password"
  autocomplete="new-password"
  bind:value
  {error}
/>
