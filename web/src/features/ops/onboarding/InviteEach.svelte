<!-- One button for each person whom the checklist invites, and the link that was last made. -->
<script lang="ts" module>
  import type { Invitation } from '$lib/api/types';

  export interface Invitee {
    id: string;
    name: string;
    phone: string;
    isInvited: boolean;
  }
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { setup as words } from '$texts/vi/setup';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import PrivateLink from '$features/accounts/people/PrivateLink.svelte';

  interface Props {
    people: Invitee[];
    /** The first person without an invitation gets the red button. */
    isNext: boolean;
    makeLink: (id: string) => Promise<Invitation>;
    oninvited?: () => unknown;
    /** Further buttons. */
    children: Snippet;
  }
  let { people, isNext, makeLink, oninvited, children }: Props = $props();
  const t = texts(words);
  const action = new Action({ stepUp: true });
  const next = $derived(people.find((person) => !person.isInvited));
  let shown = $state.raw<{ invitation: Invitation; phone: string } | null>(null);

  export function invite({ id, phone }: Invitee) {
    void action.run(async () => {
      shown = { invitation: await makeLink(id), phone };
      await oninvited?.();
    }, id);
  }
</script>

{#key shown}
  {#if shown}<PrivateLink invitation={shown.invitation} phone={shown.phone} />{/if}
{/key}
<div class="acts">
  {#each people as person (person.id)}
    <Button
      small
      kind={isNext && person === next ? 'primary' : 'quiet'}
      busy={action.running === person.id}
      onclick={() => invite(person)}
    >
      {t(person.isInvited ? 'invite.again' : 'invite', { name: person.name })}
    </Button>
  {/each}
  {@render children()}
</div>
{#if people.some((person) => person.isInvited)}<p class="meta">{t('invite.again.help')}</p>{/if}
<ErrorText text={action.error} />
<StepUp {action} />

<style>
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
