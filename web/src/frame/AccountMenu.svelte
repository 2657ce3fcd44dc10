<!-- The reader's own pages, the guide, and the change to another role or cell. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import { texts } from '$lib/i18n';
  import { initials } from '$lib/i18n/written';
  import { self } from '$lib/state/me.svelte';
  import { frame } from '$texts/vi/frame';
  import { ADDRESSES, type Listed, type Role } from './roles';

  interface Props {
    roles: Role[];
    role: Role | undefined;
    guide: string;
    /** A phone has room for the initials only. */
    compact: boolean;
    /** Offered here too while the tabs are out of sight, at the page's end. */
    places: readonly Listed[];
    onchoose: (role: Role) => void;
  }
  let { roles, role, guide, compact, places, onchoose }: Props = $props();
  const t = texts(frame);
  const name = $derived(self.me?.name ?? '');
  let open = $state(false);
  let whole: HTMLElement;
  let button: HTMLElement;

  /** A press on one of its links closes it, as does a press or the focus anywhere else. */
  function closeAfter({ target, type }: Event) {
    const inside = type === 'click' ? button : whole;
    if (!inside.contains(target as Node)) open = false;
  }

  function escape(event: KeyboardEvent) {
    if (!open || event.key !== 'Escape') return;
    open = false;
    button.focus();
  }
</script>

<svelte:document onclick={closeAfter} onfocusin={closeAfter} onkeydown={escape} />

<div class="account" bind:this={whole}>
  <button
    bind:this={button}
    aria-expanded={open}
    aria-controls="account-menu"
    onclick={() => (open = !open)}
  >
    <span class="sr">{t('menu')}</span>
    {#if compact}
      <span class="initials" aria-hidden="true">{initials(name)}</span>
    {:else}
      <span class="who">
        <b>{name}</b>
        {#if role}<span class="meta">{t(`role.${role.kind}`)}</span>{/if}
      </span>
    {/if}
    <ChevronDown size={20} />
  </button>
  <div class="menu" id="account-menu" hidden={!open}>
    {#if open}
      {#each places as place (place)}<a href={ADDRESSES[place]}>{t(`place.${place}`)}</a>{/each}
      {#if self.me?.member_id}<a href="/ho-so-cua-toi">{t('record')}</a>{/if}
      <a href="/tai-khoan">{t('account')}</a>
      <a href={guide}>{t('guide')}</a>
      {#if roles.length > 1}
        <p class="meta">{t('switch')}</p>
        {#each roles as one (one.key)}
          <a
            href={ADDRESSES[one.places[0]]}
            aria-current={one.key === role?.key ? 'true' : undefined}
            onclick={() => onchoose(one)}
          >
            <span class="who">{t(`role.${one.kind}`)} <span class="meta">{one.where}</span></span>
            {#if one.key === role?.key}<Check size={20} />{/if}
          </a>
        {/each}
      {/if}
    {/if}
  </div>
</div>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 2px;
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    text-align: left;
  }
  .who {
    display: flex;
    flex-direction: column;
    padding-right: 12px;
    line-height: 1.3;
  }
  .initials {
    display: grid;
    place-items: center;
    min-width: 40px;
    min-height: 40px;
    padding: 0 6px;
    border-radius: 20px;
    background: var(--sunken);
    font-size: 1rem;
    font-weight: 600;
  }
  .menu {
    position: absolute;
    z-index: 10;
    top: calc(100% + 4px);
    right: 12px;
    width: 19rem;
    max-width: calc(100% - 24px);
    padding: 8px 0;
    border: 1px solid var(--line-mid);
    border-radius: var(--r-control);
    background: var(--surface);
    box-shadow: var(--shadow-float);
  }
  a {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 52px;
    padding: 6px 18px;
    text-decoration: none;
  }
  a:hover {
    background: var(--sunken);
  }
  a:focus-visible {
    outline-offset: -4px;
  }
  p {
    margin-top: 8px;
    padding: 12px 18px 4px;
    border-top: 1px solid var(--line);
  }
</style>
