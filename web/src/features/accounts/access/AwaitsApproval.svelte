<!-- Tells an administrator that what they just asked for waits for a second person. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { approvals } from '$texts/vi/approvals';

  const t = texts(approvals);
</script>

<Banner title={t('waits')}>
  {t('waitsWhy')}
  {#snippet action()}<Button small href="/de-nghi">{t('who')}</Button>{/snippet}
</Banner>
