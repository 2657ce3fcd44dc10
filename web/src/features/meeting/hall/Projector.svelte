<!-- The page for a projector beside a participant's own screen. It has no sound or pictures. -->
<script lang="ts">
  import Maximize from '@lucide/svelte/icons/maximize';
  import { untrack } from 'svelte';
  import { get } from '$lib/api/client';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import KeepAwake from '$features/session/KeepAwake.svelte';
  import { t } from '$texts/vi/projector';
  import { isOver } from '$features/session/sessions';
  import { fullScreen } from '../stage/full-screen.svelte';
  import { projected } from './projected.svelte';
  import Projection from './Projection.svelte';

  let { id }: { id: string } = $props();
  const session = untrack(() => id);
  const { live, polled } = projected(session, (known) =>
    get(`/api/sessions/${session}/projection?known=${known ?? ''}`),
  );
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class="on-stage">
  <header>
    <h1>{live.view ? `${live.view.cell_name}, ${live.view.title}` : t('title')}</h1>
    {#if fullScreen.offered && !fullScreen.on}
      <Button small onclick={fullScreen.toggle}>
        {#snippet icon()}<Maximize size={20} />{/snippet}
        {t('fullScreen')}
      </Button>
    {/if}
  </header>
  <KeepAwake />
  {#if polled.error}<Banner urgent title={polled.error} />{/if}
  {#if live.view && isOver(live.view)}
    <p class="ended">{t('ended')}</p>
  {:else if live.view}
    <Projection {live} view={live.view} />
  {/if}
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: 8px;
    height: 100vh;
    height: 100dvh;
    padding: 12px 24px 20px;
    background: var(--stage);
    color: var(--on-stage);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 24px;
  }
  h1 {
    font-size: 1.125rem;
    font-weight: 400;
    color: var(--on-stage-2);
  }
  .ended {
    margin: auto;
    font-size: 2.5rem;
    font-weight: 700;
  }
  @media (max-width: 899px), (max-height: 560px) {
    main {
      height: auto;
      min-height: 100dvh;
    }
  }
</style>
