<!-- The header of a leader's or officer's page: title, user, status chips. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';

  interface Props {
    title: string;
    detail?: string;
    /** The reader, at the far right. */
    who?: string;
    role?: string;
    back?: string;
    backLabel?: string;
    /** Chips: recording first. */
    chips?: Snippet;
    end?: Snippet;
    /** Leading out of here is asked about first. */
    onleave?: () => void;
  }
  let {
    title,
    detail = '',
    who = '',
    role = '',
    back = '',
    backLabel = '',
    chips,
    end,
    onleave,
  }: Props = $props();
  const t = texts(ui);
</script>

<header>
  <a
    class="brand"
    href="/"
    onclick={(event) => {
      if (!onleave) return;
      event.preventDefault();
      onleave();
    }}><i></i>{t('brand')}</a
  >
  <span class="bar"></span>
  {#if back}
    <a class="back" href={back}><ChevronLeft size={20} />{backLabel || t('back')}</a>
  {/if}
  <div class="what">
    <h1>{title}</h1>
    {#if detail}<p>{detail}</p>{/if}
  </div>
  {#if chips}<div class="chips">{@render chips()}</div>{/if}
  {#if end}<div class="end">{@render end()}</div>{/if}
  {#if who}
    <span class="bar"></span>
    <div class="who"><b>{who}</b><span>{role}</span></div>
  {/if}
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 8px 20px;
    min-height: 68px;
    padding: 6px 24px;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }
  .brand {
    display: inline-flex;
    flex-direction: column;
    justify-content: center;
    gap: 5px;
    min-height: 44px;
    font-size: 1.0625rem;
    font-weight: 700;
    line-height: 1.3;
    white-space: nowrap;
    text-decoration: none;
  }
  .brand i {
    width: 36px;
    height: 4px;
    border-radius: 1px;
    background: var(--gold);
  }
  .bar {
    width: 1px;
    height: 42px;
    background: var(--line);
  }
  .back {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    padding: 6px 18px 6px 14px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    font-size: 1.0625rem;
    font-weight: 600;
    text-decoration: none;
  }
  .back:hover {
    background: var(--sunken);
  }
  .what {
    flex: 1 0 200px;
    min-width: 0;
  }
  h1 {
    font-size: 1.125rem;
    font-weight: 600;
    line-height: 1.3;
    letter-spacing: 0;
  }
  p {
    font-size: 1rem;
    line-height: 1.3;
    color: var(--ink-3);
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 20px;
  }
  .end,
  .who {
    flex: none;
    white-space: nowrap;
  }
  .who {
    display: flex;
    flex-direction: column;
    line-height: 1.3;
  }
  .who b {
    font-size: 1.125rem;
  }
  .who span {
    font-size: 1rem;
    color: var(--ink-3);
  }
  /* Beside a session's marks the reader's own name is the first that can be spared. */
  @media (max-width: 1535px) {
    header,
    .chips {
      column-gap: 12px;
    }
    .chips ~ .who,
    .chips ~ .bar {
      display: none;
    }
  }
  @media (max-width: 1279px) {
    .who,
    .bar:has(+ .who) {
      display: none;
    }
  }
  @media (max-width: 1099px) {
    header {
      flex-wrap: wrap;
      padding: 10px var(--side);
    }
    .brand,
    .bar {
      display: none;
    }
    .chips {
      order: -1;
      width: 100%;
      gap: 8px 12px;
    }
  }
  /* On a phone: back, then whose work this is, then its marks. Where there is no way back the
     recording mark stays first. */
  @media (max-width: 599px) {
    header {
      column-gap: 8px;
    }
    .back {
      gap: 6px;
      padding-inline: 10px 14px;
    }
    .back,
    .back ~ .end {
      order: -2;
    }
    .end {
      margin-left: auto;
    }
    .back ~ .what {
      flex: 0 0 100%;
      order: -1;
    }
  }
</style>
