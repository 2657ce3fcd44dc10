<!-- The place "Cấp ủy": one body of the tree at a time, from the top of what the reader manages. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { bodies } from '$texts/vi/bodies';
  import BodyList from './BodyList.svelte';
  import { addressOf } from './changes';
  import OneBody from './OneBody.svelte';
  import Unmatched from './Unmatched.svelte';

  let { id = '' }: { id?: string } = $props();
  const t = texts(bodies);
  const tree = resource(() => get('/api/admin/bodies'));
  const all = $derived(tree.value?.bodies ?? []);
  const tops = $derived(all.filter((one) => !one.parent_id && !one.until));
  const body = $derived(id ? all.find((one) => one.id === id) : tops[1] ? undefined : tops[0]);
  const parent = $derived(all.find((one) => one.id === body?.parent_id));
  const detail = $derived(
    body &&
      [
        t(`level.${body.level}`),
        body.code && t('coded', { code: body.code }),
        body.former_names.length && t('formerly', { names: body.former_names.join(', ') }),
      ]
        .filter(Boolean)
        .join(', '),
  );

  function reload() {
    void tree.reload();
    // The first body below the root adds this place to the navigation.
    if (!self.me?.has_bodies) self.load().catch(() => {});
  }
</script>

<WorkPage
  title={body?.name ?? t('title')}
  {detail}
  back={parent && addressOf(parent.id)}
  backLabel={parent?.name}
>
  {#if !parent && self.installation?.kind === 'committee'}<Unmatched />{/if}
  <Loaded of={tree}>
    {#snippet children()}
      {#if body}
        {#key body.id}<OneBody {all} {body} onchange={reload} />{/key}
      {:else if id}
        <p role="status">{t('missing')}</p>
      {:else}
        <BodyList {all} parent="" />
      {/if}
    {/snippet}
  </Loaded>
</WorkPage>
