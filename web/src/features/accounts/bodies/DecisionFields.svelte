<!-- The document that decided a change of the tree, and the day from which it holds. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { bodies } from '$texts/vi/bodies';
  import type { Decision } from './changes';

  let { decision = $bindable() }: { decision: Decision } = $props();
  const t = texts(bodies);
</script>

<Field
  label={t('document')}
  placeholder={t('document.example')}
  maxlength={200}
  bind:value={decision.document}
/>
<DateField label={t('day')} bind:value={decision.day} />
