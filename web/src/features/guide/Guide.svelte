<!-- A page of the guide. It needs no sign-in, because signing in is what some readers need help with. -->
<script lang="ts">
  import Printer from '@lucide/svelte/icons/printer';
  import { texts } from '$lib/i18n';
  import { phone } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { guide } from '$texts/vi/guide';

  const NAMES = [
    'dang-vien',
    'bi-thu',
    'chu-tri',
    'thu-ky',
    'can-bo',
    'phieu-kin',
    'goi-dien',
    'su-co',
  ] as const;
  const written = import.meta.glob<{ html: string }>('../../../../docs/guide/[a-z]*.md');

  let { page = '' }: { page?: string } = $props();
  const t = texts(guide);
  const name = $derived(NAMES.find((one) => one === page) ?? NAMES[0]);
  const text = resource(() => written[`../../../../docs/guide/${name}.md`]?.() ?? null);

  function showAnchor() {
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }
</script>

<main class="page guide">
  <nav aria-label={t('pages')}>
    {#each NAMES as one (one)}
      <a href="/huong-dan/{one}" aria-current={one === name ? 'page' : undefined}>{t(one)}</a>
    {/each}
  </nav>
  <Loaded of={text}>
    {#snippet children({ html })}
      <article lang="vi" class={name} {@attach showAnchor}>{@html html}</article>
    {/snippet}
  </Loaded>
  <!-- Whoever has only the paper must know where to go and whom to call. -->
  <p class="contact">
    {t('address', { address: location.host })}
    {#if self.installation?.helper_phone}
      <br />{t('helper', {
        name: self.installation.helper_name,
        phone: phone(self.installation.helper_phone),
      })}
    {/if}
  </p>
  <footer>
    <Button onclick={() => print()}>
      {#snippet icon()}<Printer size={22} />{/snippet}
      {t('print')}
    </Button>
    <Button kind="quiet" href="/">{t('home')}</Button>
  </footer>
</main>

<style>
  .guide {
    max-width: 860px;
  }
  nav,
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  nav a {
    padding: 11px 14px;
    border: 1px solid var(--line-strong);
    border-radius: 24px;
    font-size: 1rem;
    text-decoration: none;
  }
  nav a[aria-current] {
    background: var(--ink);
    color: var(--surface);
  }
  .contact {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  article :global {
    h2 {
      padding-top: 16px;
      border-top: 1px solid var(--line);
    }
    ol,
    ul {
      padding-left: 1.5em;
      list-style: revert;
    }
    li + li {
      margin-top: 6px;
    }
    /* The words on a button. */
    em {
      font-style: normal;
      font-weight: 600;
    }
    img {
      max-width: 100%;
      height: auto;
      border: 1px solid var(--line-strong);
      border-radius: 12px;
    }
    .phone {
      width: 240px;
      margin: 0 8px 8px 0;
    }
  }

  @media print {
    nav,
    footer {
      display: none;
    }
    .guide {
      max-width: none;
      padding: 0;
    }
    article {
      display: block;
    }
    article,
    .contact {
      font-size: 12pt;
      line-height: 1.32;
    }
    article :global {
      h1 {
        font-size: 17pt;
      }
      h2 {
        margin-top: 5pt;
        padding-top: 4pt;
        font-size: 13pt;
        break-after: avoid;
      }
      li + li {
        margin-top: 0;
      }
      .phone {
        width: 26mm;
        margin: 4pt 4pt 0 0;
      }
    }
  }
</style>
