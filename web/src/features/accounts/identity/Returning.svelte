<!-- The first step for the member whom this device remembers. -->
<script lang="ts">
  import type { FactorStep, Me } from '$lib/api/types';
  import type { RememberedMember } from './remembered';
  import ReturningByPassword from './ReturningByPassword.svelte';
  import ReturningByUnlock from './ReturningByUnlock.svelte';

  interface Props {
    member: RememberedMember;
    onstep: (step: FactorStep) => void;
    onenter: (me: Me) => void;
  }
  let { member, onstep, onenter }: Props = $props();
  /** Set once they use their password after all; holds the server's reason, if it gave one. */
  let fallback = $state.raw<{ why: string } | null>(null);
</script>

{#if member.unlockAlone && !fallback}
  <ReturningByUnlock {member} {onenter} onpassword={(why) => (fallback = { why })} />
{:else}
  <ReturningByPassword {member} why={fallback?.why ?? ''} {onstep} />
{/if}
