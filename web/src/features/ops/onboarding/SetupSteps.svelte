<!-- The administrator's checklist of a new installation. Its steps are done in place. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import NextSteps from '$lib/ui/NextSteps.svelte';
  import type { Step } from '$lib/ui/steps';
  import { setup as words } from '$texts/vi/setup';
  import { isInvited } from '$features/accounts/people/invitees';
  import FirstPairing from '$features/federation/FirstPairing.svelte';
  import { addressOf } from '../parts';
  import AppointStaff from './AppointStaff.svelte';
  import InviteLeaders from './InviteLeaders.svelte';
  import ListPart from './ListPart.svelte';
  import { holders, isDone, STEPS, type Setup, type SetupStep } from './setup';

  interface Props {
    setup: Setup;
    /** What the server says to do while there is no backup, or only on the data's disk. */
    backupHelp?: string;
    onchange: () => unknown;
  }

  let { setup, backupHelp, onchange }: Props = $props();
  const t = texts(words);

  const awaited = (role: 'officer' | 'administrator') =>
    holders(setup, role).filter((person) => person.state === 'new');

  function leadersStep(): Partial<Step> {
    if (!setup.has_members) return { blocked: t('leaders.no_list') };
    if (!setup.leaders.length) {
      const act = { label: t('leaders.none.do'), href: addressOf('cells') };
      return { help: t('leaders.none'), act };
    }
    const waits = setup.awaits_ruling || setup.leaders.every(isInvited);
    const help = t(setup.awaits_ruling ? 'leaders.early' : 'leaders.help');
    if (!setup.more_leaders) return { help, waits, controls: inviting };
    return { help, waits, act: { label: t('leaders.all'), href: addressOf('invitations') } };
  }

  function nameStep(): Omit<Step, 'done'> {
    const named = { label: t(`name.${setup.kind}`), help: t(`name.${setup.kind}.help`) };
    if (setup.kind === 'committee') return named;
    return { ...named, act: { label: t('name.do'), href: addressOf('cells') } };
  }

  function describe(step: SetupStep): Omit<Step, 'done'> {
    if (step === 'pair' && setup.awaited_peer) {
      const help = t('pair.awaited', { name: setup.awaited_peer });
      return { label: t(`pair.${setup.kind}`), help, waits: true, controls: pairing };
    }
    if (step === 'pair') {
      const help = t(`pair.${setup.kind}.help`, { address: location.origin });
      const isUnnamed = setup.kind === 'committee' && !setup.has_committee_name;
      const blocked = isUnnamed ? t('pair.no_name') : '';
      return { label: t(`pair.${setup.kind}`), help, blocked, controls: pairing };
    }
    if (step === 'name') return nameStep();
    const named = { label: t(step), help: t(`${step}.help`) };
    switch (step) {
      case 'codes':
        return { ...named, act: { label: t('codes.do'), href: '/tai-khoan' } };
      case 'list':
        return { ...named, controls: importing };
      case 'leaders':
        return { ...named, ...leadersStep() };
      case 'backup':
        return { ...named, help: backupHelp ?? named.help, waits: true };
      case 'officer':
        return { ...named, controls: officer, waits: awaited(step).length > 0 };
      case 'administrator':
        return { ...named, controls: administrator, waits: awaited(step).length > 0 };
    }
  }

  const steps = $derived(
    STEPS[setup.kind]
      .filter((step) => step !== 'name' || !setup.has_committee_name)
      .map((step) => ({ ...describe(step), done: isDone(setup, step) })),
  );
</script>

{#snippet importing(isNext: boolean)}
  <ListPart step={{ isNext, onimported: onchange }} />
{/snippet}
{#snippet pairing(isNext: boolean)}
  <FirstPairing {isNext} awaitsPeer={!!setup.awaited_peer} onpaired={onchange} />
{/snippet}
{#snippet inviting(isNext: boolean)}
  <InviteLeaders leaders={setup.leaders} {isNext} {onchange} />
{/snippet}
{#snippet officer(isNext: boolean)}
  <AppointStaff role="officer" awaited={awaited('officer')} {isNext} {onchange} />
{/snippet}
{#snippet administrator(isNext: boolean)}
  <AppointStaff role="administrator" awaited={awaited('administrator')} {isNext} {onchange} />
{/snippet}

<NextSteps {steps} />
