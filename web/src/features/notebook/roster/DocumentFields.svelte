<!-- The number, date and issuer of the upper committee's approving document. -->
<script lang="ts">
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/roster';
  import type { ApprovingDocument } from './roster';

  let { value = $bindable() }: { value: ApprovingDocument } = $props();
</script>

<Field
  label={t('document.number')}
  hint={t('document.number.hint')}
  bind:value={value.number}
  maxlength={160}
  autocomplete="off"
/>
<DateField label={t('document.date')} bind:value={value.date} />
<Field label={t('document.issuer')} bind:value={value.issuer} maxlength={160} />
