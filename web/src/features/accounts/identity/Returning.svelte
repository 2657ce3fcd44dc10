<!-- The first step for the member whom this device remembers. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { FactorStep, Me } from '$lib/api/types';
  import { self } from '$lib/state/me.svelte';
  import { hasUnlockedHere } from './device-memory';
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

  /** A ruling may have allowed it since they last signed in. */
  async function mayUnlockAlone({ unlockAlone, accountId }: RememberedMember): Promise<boolean> {
    if (unlockAlone) return true;
    if (!self.installation?.passkey_alone || !hasUnlockedHere()) return false;
    const rule = post('/api/sign-in/passkey-alone/rule', { account_id: accountId });
    return rule.then(({ allowed }) => allowed).catch(() => false);
  }
</script>

{#await mayUnlockAlone(member) then unlocks}
  {#if unlocks && !fallback}
    <ReturningByUnlock {member} {onenter} onpassword={(why) => (fallback = { why })} />
  {:else}
    <ReturningByPassword {member} why={fallback?.why ?? ''} {onstep} />
  {/if}
{/await}
