<!-- Who runs this server, at the foot of the pages before sign-in. -->
<script lang="ts">
  import Server from '@lucide/svelte/icons/server';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/me.svelte';
  import { signIn } from '$texts/vi/sign-in';

  const t = texts(signIn);
  const place = $derived(self.installation?.place ?? '');
</script>

<footer>
  <div>
    <Server size={20} />
    <p>
      {t('runBy')} <b>{self.installation?.operator}</b>
      {t(place ? 'runAt' : 'runOnly', { place })}
    </p>
  </div>
</footer>

<style>
