<!-- Any item's text, read inside the room. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/item-text';
  import ItemText from './ItemText.svelte';

  let { session, item }: { session: string; item: string } = $props();
  const prepared = resource(() => get(`/api/sessions/${session}/texts/${item}`));
</script>

<Loaded of={prepared}>
  {#snippet children({ label, title, presenter_name, parts })}
    <ItemText title={t('item', { label, title })} presenter={presenter_name} {parts} />
  {/snippet}
</Loaded>
