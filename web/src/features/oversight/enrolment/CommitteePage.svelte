<!-- The frame of a page that the upper committee shows to a member, under its own name. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Landmark from '@lucide/svelte/icons/landmark';
  import { texts } from '$lib/i18n';
  import { enrol } from '$texts/vi/enrol';

  interface Props {
    committee: string;
    member?: string;
    children: Snippet;
    /** The buttons, at the foot of the screen. */
    foot?: Snippet;
    /** The buttons stay in sight while the page scrolls. */
    pinned?: boolean;
  }
  let { committee, member = '', children, foot, pinned = false }: Props = $props();
  const t = texts(enrol);
</script>

<header>
  <div>
    <Landmark size={28} />
    <p>
      <b>{committee}</b>
      {#if member}<span>{t('to', { name: member })}</span>{/if}
    </p>
  </div>
</header>
<main>
  {@render children()}
  {#if foot}<div class={['foot', { pinned }]}>{@render foot()}</div>{/if}
</main>

<style>
  header {
    background: var(--sunken);
    border-bottom: 1px solid var(--line);
  }
  header div,
  main {
    display: flex;
    width: 100%;
    max-width: 520px;
    margin: 0 auto;
  }
  header div {
    align-items: center;
    gap: 12px;
    min-height: 64px;
    padding: 8px 20px;
  }
  header p {
    min-width: 0;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  header span {
    display: block;
    font-size: 1rem;
    color: var(--ink-2);
  }
  main {
    flex: 1;
    flex-direction: column;
    gap: 14px;
    padding: 18px 20px calc(16px + var(--safe-bottom));
  }
  main :global(h1) {
    font-size: 1.5rem;
  }
  .foot {
    display: flex;
    flex-direction: column;
    gap: 10px;
    margin-top: auto;
  }
  .pinned {
    position: sticky;
    bottom: 0;
    margin: auto -20px calc(-16px - var(--safe-bottom));
    padding: 10px 20px calc(10px + var(--safe-bottom));
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  @media (max-height: 32em) and (orientation: landscape) {
    .pinned {
      flex-direction: row;
    }
  }
  @media (min-width: 700px) {
    .foot {
      margin-top: 12px;
    }
  }
</style>
