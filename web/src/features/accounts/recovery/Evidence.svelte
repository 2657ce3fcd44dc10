<!-- What the second person is told: the first one's word, apart from what the system knows. -->
<script lang="ts">
  import type { Recovery } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { recovery } from '$texts/vi/recovery';
  import SignedInSince from './SignedInSince.svelte';
  import Warnings from './Warnings.svelte';

  let { request }: { request: Recovery } = $props();
  const t = texts(recovery);
  const member = $derived(request.member);
</script>

<div>
  <SignedInSince at={request.signed_in_at} />
  <Warnings {member} />
  <dl>
    <dt class="meta">{t('said', { name: request.verifier })}</dt>
    <dd>{t(`said.${request.verified_by}`, { time: clock(request.verified_at) })}</dd>
    <dt class="meta">{t('system')}</dt>
    <dd>
      {t('browser', { device: request.browser.device, time: clock(request.browser.created_at) })}
      {#if !member.in_session}{t('calm.inSession')}{/if}
      {#if !member.number_change}{t('calm.number')}{/if}
    </dd>
  </dl>
  <p class="meta">{t('stake', { name: member.name })}</p>
</div>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  dl {
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  dd {
    margin: 0;
  }
  dd + dt {
    margin-top: 8px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
</style>
