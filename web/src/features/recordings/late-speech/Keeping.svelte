<!-- Takes the place of the faces while a speaker is cut off and the device keeps the speech. -->
<script lang="ts">
  import Mic from '@lucide/svelte/icons/mic';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/late-speech';

  let { onmute }: { onmute: () => void } = $props();
</script>

<div>
  <span><Mic size={40} /></span>
  <h2>{t('keepingNow')}</h2>
  <p class="second">{t('keepingWhy')}</p>
  <Button small kind="quiet" onclick={onmute}>
    {#snippet icon()}<MicOff size={22} />{/snippet}
    {t('stopKeeping')}
  </Button>
</div>

<style>
  div {
    flex: 1;
    display: flex;
    flex-direction: column;
    align-items: center;
    gap: 12px;
    padding: 12px 14px;
    overflow-y: auto;
    background: var(--paper);
    color: var(--ink);
    text-align: center;
  }
  div > :global(*) {
    flex: none;
  }
  span {
    display: flex;
    margin-top: auto;
    padding: 24px;
    border: 3px solid;
    border-radius: 50%;
    color: var(--warn);
  }
  p {
    margin-bottom: auto;
  }
  @media (max-height: 34em) {
    span {
      display: none;
    }
  }
</style>
