<!-- The number of a held phone, which the officer compares with the hall's list. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { enrol } from '$texts/vi/enrol';
  import type { OwnEnrolment } from './device';

  let { enrolment }: { enrolment: OwnEnrolment } = $props();
  const t = texts(enrol);
</script>

<p>{t('held.number', { name: enrolment.member_name })}<b>{enrolment.number}</b></p>

<style>
  p {
    padding: 12px;
    border: 2px solid var(--ink);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
    text-align: center;
  }
  b {
    display: block;
    font-size: 3rem;
    line-height: 1.2;
    letter-spacing: 0.05em;
  }
</style>
