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
  import Contents from '$features/recordings/playback/Contents.svelte';
  import Films from '$features/recordings/playback/Films.svelte';
  import { Viewing } from '$features/recordings/playback/viewing.svelte';
  import Viewer from '$features/recordings/playback/Viewer.svelte';
  import Retention from '$features/recordings/retention/Retention.svelte';
  import Handover from '$features/recordings/Handover.svelte';

  let { id }: { id: string } = $props();
  const t = texts(desk);
  const viewing = new Viewing(() => `/api/sessions/${id}`);
  const verified = resource(() => get(`/api/sessions/${id}/verdict`));
  const verdict = $derived(verified.value);
  const accessLog = resource(() => {
    void viewing.player; // again once it is open, so that this opening is shown too
    return get(`/api/sessions/${id}/access`);
  });
  const access = $derived(accessLog.value);
</script>

<main>
  <div>
    <Viewer {viewing}><Contents {viewing} /></Viewer>
    {#if verdict?.answers}
      <AnswerCard question="intact" answer={verdict.answers.intact} />
      <Checks {verdict} />
    {:else}
      <p role="status">
        {verified.error ? t('verdict.none', { why: verified.error }) : t('verdict.waiting')}
      </p>
    {/if}
  </div>
  {#if viewing.player}<Films base="/api/sessions/{id}" onplay={() => viewing.pause()} />{/if}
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
  div {
    --viewer-height: max(24rem, 68vh);
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 12px;
  }
</style>
