<!-- A leader's part in recoveries during a session: the form, and the second person's sheet. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { recovery } from '$texts/vi/recovery';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import Answers from '$features/accounts/recovery/Answers.svelte';
  import Evidence from '$features/accounts/recovery/Evidence.svelte';
  import HelpBackIn from '$features/accounts/recovery/HelpBackIn.svelte';
  import { Recoveries } from '$features/accounts/recovery/recoveries.svelte';
  import PostNotice from '$features/session/PostNotice.svelte';
  import { helping, ledCell } from './helping.svelte';

  interface Props {
    view: SessionView;
    media: MediaRoom | null;
    above: Snippet;
  }
  let { view, media, above }: Props = $props();
  const t = texts(recovery);
  const RECEIPT_MS = 2000; // to see that one's own ballot has arrived
  const cell = $derived(ledCell(view));
  const recoveries = new Recoveries();
  /** The requests whose sheet has opened by itself once. */
  const offered = new SvelteSet<string>();
  let shownId = $state('');
  const shown = $derived(recoveries.toDecide.find(({ id }) => id === shownId));
  const microphone = $derived(media?.publisher);

  /** A ballot of this leader may be on the screen. A secret vote does not say whether it is cast. */
  const voting = $derived.by(() => {
    const motion = view.motion;
    if (motion?.state !== 'open') return false;
    return !!motion.paper || (view.may.includes('cast-ballot') && !motion.my_choice);
  });

  $effect(() => {
    if (voting) shownId = '';
  });

  function offer(id: string) {
    if (document.activeElement?.matches('textarea, input, [contenteditable]')) return;
    offered.add(id);
    shownId = id;
  }

  // Every poll runs this again, so whoever is typing is asked afterwards.
  $effect(() => {
    const next = recoveries.toDecide.find(({ id }) => !offered.has(id));
    if (!next || shown || voting) return;
    const timer = setTimeout(() => offer(next.id), RECEIPT_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    const publisher = microphone;
    if (!helping.open || !publisher) return;
    const wasOn = untrack(() => publisher.wanted.microphone);
    if (!wasOn) return;
    untrack(() => void publisher.setMicrophone(false));
    return () => {
      if (media?.publisher === publisher) void publisher.setMicrophone(true);
    };
  });

  onDestroy(() => (helping.open = false));
</script>

{#each recoveries.toDecide as { id, member } (id)}
  <PostNotice
    priority="answer"
    title={t('question', { name: member.name })}
    actions={[{ label: t('question.open'), press: () => (shownId = id) }]}
  />
{/each}
{#each recoveries.own as { id, state, member } (id)}
  <PostNotice
    priority={state === 'verified' ? 'info' : 'receipt'}
    title={t(`state.${state}`, { name: member.name })}
  />
{/each}
{#if helping.open && cell}
  <HelpBackIn {cell} muted={!!media} onclose={() => (helping.open = false)} />
{/if}
{#if shown}
  {const request = $derived(shown)}
  <Sheet
    label={t('question', { name: request.member.name })}
    title
    {above}
    onclose={() => (shownId = '')}
  >
    <Evidence {request} />
    {#snippet foot()}
      <ErrorText text={recoveries.action.error} />
      <Answers
        {request}
        busy={recoveries.action.busy}
        onanswer={(approve) => recoveries.decide(request, approve)}
      />
    {/snippet}
  </Sheet>
  <StepUp action={recoveries.action} />
{/if}
