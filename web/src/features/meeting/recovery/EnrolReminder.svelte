<!-- Tells a member who was just let back in, before the close, that the officer must see the phone. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { recovery } from '$texts/vi/recovery';
  import { justRecovered } from '$features/accounts/identity/device-memory';
  import PostNotice from '$features/session/PostNotice.svelte';

  const t = texts(recovery);
</script>

<PostNotice
  priority="info"
  title={t('enrol')}
  text={t('enrol.how')}
  actions={[{ label: t('close'), press: () => justRecovered.forget() }]}
/>
