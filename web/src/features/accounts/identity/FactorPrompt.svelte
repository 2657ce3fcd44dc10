<!-- The step-up prompt: asks for the second factor again. -->
<script lang="ts">
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { noCode } from '$texts/vi/no-code';
  import CodeStep from './CodeStep.svelte';
  import type { Snippet } from 'svelte';

  interface Props {
    onproven: () => void;
    onclose: () => void;
    above?: Snippet;
  }
  let { onproven, onclose, above }: Props = $props();
  const t = texts(noCode);
  // As it was when it opened: the proof itself renews what is known of the person.
  const step = {
    name: self.me?.name ?? '',
    enrol: false,
    factors: self.me?.factors ?? [],
  };

  function proven(me: Me) {
    self.take(me);
    onproven();
  }
</script>

<Sheet label={t('factorTitle')} {onclose} {above}>
  <div>
    <p class="second">{t('factorWhy')}</p>
    <CodeStep {step} path="/api/me/factor" act={t('factorAct')} onenter={proven} />
  </div>
</Sheet>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
</style>
