<!-- A page's one place for notices: those given here and those of every PostNotice. The highest
     shows; a press unfolds its details and the notices that wait. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronUp from '@lucide/svelte/icons/chevron-up';
  import { onMount } from 'svelte';
  import { onSlowLoad } from '$lib/browser/lazy-load';
  import { texts } from '$lib/i18n';
  import { sheets } from '$lib/ui/sheets.svelte';
  import { roomNotice } from '$texts/vi/room-notice';
  import NoticeLine from './NoticeLine.svelte';
  import { chooseNotices, EXPIRY, isUrgent, type MaybeNotice } from './notices';
  import { posted } from './posted-notices';

  let { notices = [] }: { notices?: readonly MaybeNotice[] } = $props();
  const t = texts(roomNotice);
  let expired = $state.raw<string[]>([]);
  let slow = $state.raw<MaybeNotice>();
  onMount(() =>
    onSlowLoad((why) => {
      slow = why && { priority: 'weak', title: t('slowTitle'), text: t('slowWhy') };
    }),
  );
  const all = $derived([...notices, ...[...posted].map((read) => ({ ...read() })), slow]);
  const chosen = $derived(chooseNotices(all, expired));
  const first = $derived(chosen[0]);
  const waiting = $derived(chosen.slice(1));
  const priority = $derived(first?.priority);
  /** A notice of another priority starts folded. */
  let unfolded = $derived((void priority, false));
  const inSheet = $derived(sheets.open.length > 0 && !!first && isUrgent(first));

  const expiring = $derived(first && !expired.includes(first.title) && first.title);
  $effect(() => {
    const [title, after] = [expiring, priority && EXPIRY[priority]];
    if (!title || !after) return;
    const timer = setTimeout(() => (expired = [...expired, title]), after);
    return () => clearTimeout(timer);
  });
  // A notice that is withdrawn and given again shows again.
  $effect(() => {
    const given = expired.filter((title) => all.some((notice) => notice && notice.title === title));
    if (given.length < expired.length) expired = given;
  });

  onMount(() => {
    sheets.notices = aboveSheet;
    return () => (sheets.notices = undefined);
  });
</script>

{#snippet slot()}
  <!-- Unlike `first`, `shown` keeps its value until the block is removed. -->
  {#each chosen.slice(0, 1) as shown, place (place)}
    <div class="notice-slot">
      <NoticeLine notice={shown} folded={!unfolded}>
        {#if shown.text?.trim() || shown.actions?.[1] || waiting.length}
          <button aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
            <span class="sr">{t('details')}</span>
            {#if waiting.length}+{waiting.length}{/if}
            {#if unfolded}<ChevronUp size={20} />{:else}<ChevronDown size={20} />{/if}
          </button>
        {/if}
      </NoticeLine>
      {#each waiting as notice, index (index)}
        <div class="waiting" hidden={!unfolded}><NoticeLine {notice} /></div>
      {/each}
    </div>
  {/each}
{/snippet}
{#snippet aboveSheet()}
  {#if inSheet}{@render slot()}{/if}
{/snippet}

{#if !inSheet}{@render slot()}{/if}

<style>
  .notice-slot {
    flex: none;
    max-height: 45vh;
    overflow-y: auto;
  }
  .waiting {
    border-top: 1px solid var(--line-mid);
  }
  button {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 44px;
    min-height: 44px;
    padding: 0 4px;
    border: 0;
    background: none;
    font-weight: 600;
    outline-offset: -3px;
  }
</style>
