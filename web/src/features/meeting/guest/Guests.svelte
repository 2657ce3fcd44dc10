<!-- The officers who attend as guests; the chair also sees who asks to. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { guest } from '$texts/vi/guest';

  interface Props {
    view: SessionView;
    onanswer?: (body: { guest: string; admitted: boolean }) => void;
  }
  let { view, onanswer }: Props = $props();
  const t = texts(guest);
  const decides = $derived(onanswer && view.may.includes('answer-guest'));
</script>

{#each view.guests ?? [] as { id, name, committee, admitted } (id)}
  {#if admitted || decides}
    {@const admit = { label: t('admit'), press: () => onanswer?.({ guest: id, admitted: true }) }}
    {@const refuse = {
      label: t(admitted ? 'dismiss' : 'refuse'),
      press: () => onanswer?.({ guest: id, admitted: false }),
    }}
    <PostNotice
      priority={admitted ? 'info' : 'answer'}
      title={t(admitted ? 'in' : 'asking', { name, committee })}
      actions={!decides ? [] : admitted ? [refuse] : [admit, refuse]}
    />
  {/if}
{/each}
