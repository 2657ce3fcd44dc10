<!-- The page on which a cell's leaders play their own session's recording. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { desk } from '$texts/vi/desk';
  import AccessLog from '$features/accounts/access/AccessLog.svelte';
  import AnswerCard from '$features/verify/AnswerCard.svelte';
  import Checks from '$features/verify/Checks.svelte';
  import type { Player } from '$features/recordings/playback/player.svelte';
  import Viewer from '$features/recordings/playback/Viewer.svelte';
  import Retention from '$features/recordings/retention/Retention.svelte';
  import Handover from '$features/recordings/Handover.svelte';

  let { id }: { id: string } = $props();
  const t = texts(desk);
  let player = $state.raw<Player | null>(null);
  const verified = resource(() => get(`/api/sessions/${id}/verdict`));
  const verdict = $derived(verified.value);
  const accessLog = resource(() => {
    void player; // again once it is open, so that this opening is shown too
    return get(`/api/sessions/${id}/access`);
  });
  const access = $derived(accessLog.value);
</script>

<main>
  <Viewer base="/api/sessions/{id}" bind:player>
    {#snippet beside()}
      {#if verdict?.answers}
        <AnswerCard question="intact" answer={verdict.answers.intact} />
        <Checks {verdict} />
      {:else}
        <p role="status">
          {verified.error ? t('verdict.none', { why: verified.error }) : t('verdict.waiting')}
        </p>
      {/if}
    {/snippet}
  </Viewer>
  <Retention base="/api/sessions/{id}" />
  <ErrorText text={accessLog.error} />
  {#if access}
    {#if access.handover}<Handover handover={access.handover} />{/if}
    <AccessLog title={t('access.title')} record={access.cell} />
    <AccessLog title={t('access.committee')} record={access.committee} />
  {/if}
</main>

<style>
  main {
    flex: 1;
    min-width: 0;
  }
</style>
