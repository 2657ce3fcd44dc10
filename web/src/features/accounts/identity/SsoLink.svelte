<!-- On the account page: links the person's identity at the OpenID provider, or unlinks it. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { sso } from '$texts/vi/sso';
  import StepUp from './StepUp.svelte';

  let { label, ondone }: { label: string; ondone: (said: string) => void } = $props();
  const t = texts(sso);
  const held = resource(() => get('/api/me/sso'));
  const action = new Action({ stepUp: true });

  const link = () => action.run(async () => location.assign((await post('/api/me/sso')).url));

  const unlink = () =>
    action.run(async () => {
      await del('/api/me/sso');
      ondone(t('unlinked'));
      await held.reload();
    });
</script>

<h2>{t('enter', { label })}</h2>
<Loaded of={held}>
  {#snippet children({ linked_at })}
    {#if linked_at}
      <p class="second">{t('since', { day: day(linked_at) })}</p>
      <Button kind="quiet" wide busy={action.busy} onclick={unlink}>{t('unlink')}</Button>
    {:else}
      <p class="second">{t('lead')}</p>
      <Button wide busy={action.busy} onclick={link}>{t('link')}</Button>
    {/if}
  {/snippet}
</Loaded>
<ErrorText text={action.error} />
<StepUp {action} />
