<!-- The first administrator's checklist, until the cell's secretary can sign in and reports
     have an address. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { Cell, Invitation, Member } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import InvitationLink from './InvitationLink.svelte';
  import { administratorsSteps } from './first-steps';
  import StepUp from '../identity/StepUp.svelte';

  interface Props {
    cells: readonly Cell[];
    onadd: () => void;
    ongive: (cell: Cell) => void;
  }
  let { cells, onadd, ongive }: Props = $props();
  const cell = $derived(cells[0]);

  let inviting = $state.raw<Member | null>(null);
  let invitation = $state.raw<Invitation | null>(null);
  const action = new Action({ stepUp: true });

  const known = resource(async () => {
    const [{ members }, { peers }] = await Promise.all([
      cell ? get(`/api/cells/${cell.id}/members`) : { members: [] },
      get('/api/admin/peers'),
    ]);
    return { members, peers };
  });
  const found = $derived(known.value);

  const invite = (member: Member) =>
    action.run(async () => {
      invitation = await post(`/api/members/${member.id}/invitation`);
      inviting = member;
    });
  const steps = $derived(
    found && administratorsSteps({ cell, ...found }, { add: onadd, give: ongive, invite }),
  );
</script>

{#if steps}<NextSteps {steps} />{/if}
<ErrorText text={action.error || known.error} />
<StepUp {action} />
{#if invitation}
  <InvitationLink {invitation} phone={inviting?.phone ?? ''} onclose={() => (invitation = null)} />
{/if}
