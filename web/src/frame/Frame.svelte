<!-- The frame of every page outside a running session: places, search, guide and account menu. -->
<script lang="ts">
  import Help from '@lucide/svelte/icons/circle-question-mark';
  import Search from '@lucide/svelte/icons/search';
  import type { Snippet } from 'svelte';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { Remembered } from '$lib/state/remembered.svelte';
  import { router, type Page } from '$lib/browser/router.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { frame } from '$texts/vi/frame';
  import { ui } from '$texts/vi/ui';
  import AccountMenu from './AccountMenu.svelte';
  import Places from './Places.svelte';
  import { ADDRESSES, roleAt, rolesOf } from './roles';
  import SearchBox from './SearchBox.svelte';

  let { page, children }: { page: Page; children: Snippet } = $props();
  const t = texts(frame);
  const place = $derived(page.place ?? 'any');
  const roles = $derived(rolesOf(self.me, self.installation?.name));
  /** The role of the page before, which a page of no role's keeps. Empty for the cell at hand. */
  const last = new Remembered('chibo.role', '', 'tab');
  const role = $derived(roleAt(roles, place, [last.value, cell.id]));
  $effect(() => {
    if (role) last.value = role.key === cell.id ? '' : role.key;
  });
  const guide = $derived(`/huong-dan/${page.guide ?? role?.guide ?? 'dang-vien'}`);
  const officer = $derived(role?.kind === 'officer');
  const searches = $derived(
    !!role && !role.places.includes('accounts') && router.path !== '/tim-kiem',
  );

  let width = $state(innerWidth);
  let height = $state(innerHeight);
  let tabs = $state(0);
  /** Measured, because a media query does not follow every way of enlarging text. */
  let rem = $state(16);
  const laptop = $derived(width >= 60 * rem);
  /** With large text or an open keyboard, tabs that stay would leave no room for the page. */
  const staying = $derived(!laptop && tabs < height / 5);

  function skip() {
    const main = document.querySelector('main');
    main?.setAttribute('tabindex', '-1');
    main?.focus();
  }
</script>

<svelte:window bind:innerWidth={width} bind:innerHeight={height} />

<span class="sr rem" bind:offsetWidth={rem}></span>
{#if self.me}
  <header class={{ laptop }}>
    {#if laptop}
      <button class="skip" onclick={skip}>{t('skip')}</button>
      <a class="brand" href={ADDRESSES[role?.places[0] ?? 'month']}><i></i>{texts(ui)('brand')}</a>
      {#if role}<Places places={role.places} current={place} />{/if}
    {:else}
      <p>
        {#if width >= (officer ? 26 : 20) * rem}<b>
            {t('greeting', { name: self.me.short_name })}
          </b>{/if}
        <span class="meta">{role?.where}</span>
      </p>
    {/if}
    <div class="tools">
      {#if searches && width >= 80 * rem}
        <SearchBox
          finds={officer ? 'cells' : role?.places.includes('members') ? 'people' : 'papers'}
        />
      {:else if searches}
        <a class="tool" href="/tim-kiem" aria-label={t('search')}><Search size={24} /></a>
      {/if}
      {#if officer}<Lazy
          of={() => import('$features/oversight/inbox/InboxLink.svelte')}
          given={{ compact: !laptop, current: place === 'inbox' }}
        />{/if}
      {#if laptop}
        <a class="tool" href={guide} aria-label={t('guide')} title={t('guide')}>
          <Help size={24} />
        </a>
      {/if}
      <AccountMenu
        {roles}
        {role}
        {guide}
        compact={!laptop}
        places={laptop || staying ? [] : (role?.places ?? [])}
        onchoose={({ key }) => (last.value = cell.choose(key) ? '' : key)}
      />
    </div>
  </header>
{/if}
<div class="framed" style:--tabs="{staying ? tabs : 0}px">
  {#key cell.id}{@render children()}{/key}
</div>
{#if role && !laptop}
  <div class={['foot', { staying }]} bind:offsetHeight={tabs}>
    <Places places={role.places} current={place} tabs />
  </div>
{/if}

<style>
  .rem {
    width: 1rem;
  }
  header {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 4px;
    min-height: 64px;
    padding: 4px 12px 4px var(--side);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  header.laptop {
    column-gap: 16px;
    padding: 0 24px;
  }
  p {
    display: flex;
    flex: 1 1 5rem;
    flex-direction: column;
    line-height: 1.3;
  }
  .brand {
    display: flex;
    flex-direction: column;
    justify-content: center;
    gap: 5px;
    min-height: 44px;
    padding-right: 16px;
    border-right: 1px solid var(--line);
    font-size: 1.0625rem;
    font-weight: 700;
    line-height: 1.3;
    text-decoration: none;
  }
  .brand i {
    width: 36px;
    height: 4px;
    background: var(--gold);
  }
  .tools {
    display: flex;
    align-items: center;
    margin-left: auto;
  }
  .laptop .tools {
    gap: 8px;
  }
  .tool {
    display: grid;
    place-items: center;
    width: 48px;
    height: 48px;
    border-radius: var(--r-small);
  }
  .tool:hover {
    background: var(--sunken);
  }
  .skip {
    position: absolute;
    z-index: 10;
    min-height: 48px;
    padding: 0 16px;
    border: 0;
    background: var(--surface);
  }
  .skip:not(:focus) {
    width: 1px;
    padding: 0;
    overflow: hidden;
    clip-path: inset(50%);
  }
  .framed {
    display: flex;
    flex: 1;
    flex-direction: column;
  }
  .framed :global(main:focus) {
    outline: 0;
  }
  .framed :global(.page.wide) {
    max-width: 1326px;
  }
  .foot {
    padding-bottom: var(--safe-bottom);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .staying {
    position: sticky;
    z-index: 6;
    bottom: 0;
  }
  /* What gets the focus is never scrolled under the tabs. */
  :global(html):has(.staying) {
    scroll-padding-bottom: 88px;
  }
  @media print {
    header,
    .foot {
      display: none;
    }
  }
</style>
