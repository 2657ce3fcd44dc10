<!-- What has become of the recovery that this leader has just asked for. -->
<script lang="ts">
  import type { Recovery } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { recovery } from '$texts/vi/recovery';
  import Approvers from './Approvers.svelte';
  import NewCard from './NewCard.svelte';
  import { Recoveries } from './recoveries.svelte';

  interface Props {
    sent: Recovery;
    /** The member, if this leader may issue their card. */
    cardFor?: { id: string; phone: string };
    onclose: () => void;
  }
  let { sent, cardFor, onclose }: Props = $props();
  const t = texts(recovery);
  const BANNERS = { verified: 'quiet', approved: 'ok', ended: 'warn' } as const;
  const recoveries = new Recoveries();
  // An expired request is no longer listed.
  const request = $derived(recoveries.loaded ? recoveries.find(sent.id) : sent);
  const stage = $derived(request?.state ?? 'ended');
</script>

<Dialog title={t('title')} {onclose}>
  <Banner kind={BANNERS[stage]} title={t(`state.${stage}`, { name: sent.member.name })}>
    {#if stage !== 'verified'}{t(`state.${stage}.next`)}{/if}
  </Banner>
  {#if request && stage === 'verified'}<Approvers member={request.member} sent />{/if}
  {#if cardFor && stage === 'approved'}<NewCard member={cardFor} />{/if}
  <ErrorText text={recoveries.error} />
  {#snippet foot()}
    {#if stage === 'verified'}
      <Button busy={recoveries.action.busy} onclick={() => recoveries.decide(sent, false)}>
        {t('withdraw')}
      </Button>
    {/if}
    <Button kind="primary" onclick={onclose}>{t('close')}</Button>
  {/snippet}
</Dialog>
