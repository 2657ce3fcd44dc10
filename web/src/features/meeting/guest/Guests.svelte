<!-- The console's notices about guests: who attends, who may come in, and who must go out. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { guest } from '$texts/vi/guest';
  import { guestHosting } from '$texts/vi/guest-hosting';

  interface Props {
    view: SessionView;
    onanswer: (body: { guest: string; admitted: boolean }) => void;
  }
  let { view, onanswer }: Props = $props();
  const t = texts(guest);
  const h = texts(guestHosting);
  const decides = $derived(view.may.includes('answer-guest'));
  const answer = (label: string, id: string, admitted: boolean) =>
    decides ? [{ label, press: () => onanswer({ guest: id, admitted }) }] : [];
</script>

{#each view.guests ?? [] as { id, name, committee, admitted, in_room, bar } (id)}
  {#if admitted && bar}
    <PostNotice
      priority="answer"
      title={h('mustLeave', { name })}
      text={bar}
      actions={answer(h('gone'), id, false)}
    />
  {:else if view.guest_people?.some((one) => one.id === id && one.attendance === 'dropped')}
    <PostNotice
      priority={decides ? 'answer' : 'info'}
      title={h('dropped', { name })}
      text={h('droppedWhy')}
    />
  {:else if admitted}
    <!-- A guest who is connected has a tile, with the same action. -->
    {#if !view.guest_people?.some((one) => one.id === id && one.connected)}<PostNotice
        priority="info"
        title={t('in', { name, committee })}
        actions={answer(h('dismiss'), id, false)}
      />{/if}
  {:else if decides && !bar && in_room}
    <PostNotice
      priority="info"
      title={h('expected', { name })}
      actions={answer(h('arrived'), id, true)}
    />
  {:else if decides && !bar}
    <PostNotice
      priority="answer"
      title={t('asking', { name, committee })}
      actions={[...answer(h('admit'), id, true), ...answer(h('refuse'), id, false)]}
    />
  {/if}
{/each}
