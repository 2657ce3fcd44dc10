<!-- The last step of a session: the way to the committee's page, or that this phone has answered. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Landmark from '@lucide/svelte/icons/landmark';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';
  import { toCommittee } from '$features/session/confirming';
  import { markOf } from '$features/session/current-action';
  import { followed } from '$features/session/followed.svelte';

  interface Props {
    id: string;
    /** Shown if there is no committee to confirm to. */
    otherwise?: Snippet;
  }
  let { id, otherwise }: Props = $props();
  const t = texts(roomSheets);
  // Asked for even after an answer, or the missing request would tell the server.
  const confirming = resource(() => get(`/api/sessions/${id}/confirming`));
  confirming.poll(() => !!confirming.outage && 5000);
  const page = $derived(confirming.value?.page);
  const answered = $derived(followed().includes(markOf('answered', id)));
</script>

{#if page}
  <section>
    {#if answered}
      <Banner kind="ok" title={t('answered')}>{t('answered.thanks')}</Banner>
      <Button wide href="/">{t('toHome')}</Button>
    {:else}
      <p><b>{t('confirm.left')}</b> {t('confirm.why', { committee: page.committee })}</p>
      <Button kind="primary" wide href={toCommittee(page.url, id)} target="_blank">
        {#snippet icon()}<Landmark size={24} />{/snippet}
        {t('confirm')}
      </Button>
    {/if}
  </section>
{:else if confirming.value || confirming.error}
  <ErrorText text={confirming.outage} />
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
