<!-- The last step of a session: the way to the committee's page, or that this phone has answered. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Landmark from '@lucide/svelte/icons/landmark';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { confirmationOf } from './confirmation.svelte';

  interface Props {
    id: string;
    /** Shown if there is no committee to confirm to. */
    otherwise?: Snippet;
  }
  let { id, otherwise }: Props = $props();
  const t = texts(roomSheets);
  const confirmation = confirmationOf(() => id);
  const { loaded, page, answered } = $derived(confirmation);
</script>

{#if page}
  <section>
    {#if answered}
      <Banner kind="ok" title={t('answered')}>{t('answered.thanks')}</Banner>
      <Button wide href="/">{t('toHome')}</Button>
    {:else}
      <p><b>{t('confirm.left')}</b> {t('confirm.why', { committee: page.committee })}</p>
      <Button kind="primary" wide href={page.href} target="_blank">
        {#snippet icon()}<Landmark size={24} />{/snippet}
        {t('confirm')}
      </Button>
    {/if}
  </section>
{:else if loaded.value || loaded.error}
  <ErrorText text={loaded.outage} />
  {@render otherwise?.()}
{/if}

<style>
  section {
    position: sticky;
    bottom: var(--tabs, 0);
    display: flex;
    flex-direction: column;
    gap: 10px;
    margin-top: auto;
    padding: 10px 0 calc(10px + var(--safe-bottom));
    background: var(--paper);
  }
  p {
    font-size: 1rem;
  }
  @media (max-height: 32em) {
    section {
      position: static;
    }
  }
</style>
