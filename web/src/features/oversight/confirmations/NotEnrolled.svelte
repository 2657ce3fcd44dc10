<!-- The committee's page on a phone that cannot answer: it is not enrolled, or it is held. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { confirm } from '$texts/vi/confirm';
  import { enrol } from '$texts/vi/enrol';
  import type { OwnEnrolment } from '../enrolment/device';
  import HeldNumber from '../enrolment/HeldNumber.svelte';
  import LeaveApp from '../enrolment/LeaveApp.svelte';

  let { held }: { held: OwnEnrolment[] } = $props();
  const t = texts(confirm);
</script>

{#if held.length}
  <h1>{texts(enrol)('held')}</h1>
  {#each held as enrolment (enrolment.member_id)}<HeldNumber {enrolment} />{/each}
  <p>{t('held.first')}</p>
{:else}
  <h1>{t('stranger')}</h1>
  <LeaveApp />
  <p>{t('stranger.how')}</p>
  <p class="second">{t('stranger.link')}</p>
  <p class="second">{t('stranger.wrong')}</p>
{/if}
