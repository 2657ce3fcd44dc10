<!-- The select that declares what an item or a document contains, which decides where it may be
     discussed. -->
<script lang="ts">
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/kinds';
  import type { DraftItem } from '$features/session/agenda';

  let { what, value = $bindable() }: { what: 'item' | 'paper'; value: DraftItem['content'] } =
    $props();
  const options = (['state_secret', 'discipline', 'personnel', 'election'] as const).map(
    (value) => ({ value, label: t(`content.${value}`) }),
  );
</script>

<Select
  label={t(`declare.${what}`)}
  {options}
  empty={t('content.none')}
  hint={value === 'state_secret' ? t(`secret.${what}`) : ''}
  bind:value
/>
