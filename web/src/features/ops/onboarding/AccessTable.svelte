<!-- Each member's sign-in, device test and enrolment. Those who need something come first. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/circle-check';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { MemberAccess } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { whoIsIn } from '$texts/vi/who-is-in';
  import { isInvited, needsInvitation } from '$features/accounts/people/invitees';

  type Mark = 'done' | 'waits' | 'fault';
  interface Props {
    members: MemberAccess[];
    /** Missing if the committee has not said. */
    enrolled?: string[] | null;
    /** The enrolled members whose account was recovered afterwards. */
    recovered?: string[];
    /** The member whom the leader wants to invite now. */
    chosenId: string;
  }
  let { members, enrolled, recovered = [], chosenId = $bindable() }: Props = $props();
  const t = texts(whoIsIn);
  const ICONS = { done: Check, waits: Hourglass, fault: TriangleAlert };

  function progress(member: MemberAccess): number {
    if (member.stage === 'in') return member.ready ? 3 : 2;
    return isInvited(member) ? 1 : 0;
  }

  function signInMark(member: MemberAccess): Mark {
    if (member.stage === 'in') return 'done';
    return isInvited(member) && member.stage !== 'unfinished' ? 'waits' : 'fault';
  }

  function testMark({ ready, device_test }: MemberAccess): Mark {
    if (ready) return 'done';
    return device_test ? 'fault' : 'waits';
  }

  function actOn(member: MemberAccess) {
    if (!member.may_invite) return 'choose.card';
    return needsInvitation(member) ? 'choose' : 'choose.again';
  }

  const ordered = $derived([...members].sort((a, b) => progress(a) - progress(b)));
</script>

<div class="heads" aria-hidden="true">
  <span>{t('member')}</span>
  <span>{t('signIn')}</span>
  <span>{t('test')}</span>
  <span>{enrolled ? t('enrolment') : ''}</span>
</div>
<Rows>
  {#each ordered as member (member.id)}
    {const stage = $derived(member.awaits_approval ? 'approval' : member.stage)}
    <li>
      <section class="member">
        <span class="name">
          <b>{member.name}</b>
          {member.probationary ? t('probationary') : ''}
        </span>
        {@render fact(t('signIn'), signInMark(member), t(`stage.${stage}`))}
        {#if member.stage === 'in'}
          {@render fact(t('test'), testMark(member), t(`test.${member.device_test ?? 'none'}`))}
        {:else}
          <span></span>
        {/if}
        {#if recovered.includes(member.id)}
          {@render fact(t('enrolment'), 'waits', t('enrolment.before'))}
        {:else if enrolled?.includes(member.id)}
          {@render fact(t('enrolment'), 'done', t('enrolment.yes'))}
        {:else if enrolled}
          {@render fact(t('enrolment'), 'waits', t('enrolment.no'))}
        {/if}
        {#if member.may_invite || member.may_get_card}
          <span class="act">
            <Button small kind="quiet" onclick={() => (chosenId = member.id)}>
              {t(actOn(member))}
              <span class="sr">{member.name}</span>
            </Button>
          </span>
        {/if}
      </section>
    </li>
  {/each}
</Rows>

{#snippet fact(label: string, mark: Mark, text: string)}
  {const Icon = $derived(ICONS[mark])}
  <span class={['fact', mark]}>
    <Icon size={18} />
    <span><span class="label">{label}:</span> {text}</span>
  </span>
{/snippet}

<style>
  .member {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    align-items: center;
    gap: 2px 16px;
  }
  .heads {
    display: none;
  }
  .fact {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
    color: var(--ink-2);
  }
  .done {
    color: var(--ok);
  }
  .fault {
    font-weight: 600;
    color: var(--warn);
  }
  @media (min-width: 50em) {
    .heads,
    .member {
      display: grid;
      grid-template-columns: repeat(5, minmax(0, 1fr));
      column-gap: 16px;
    }
    .heads {
      margin-bottom: -8px;
      padding-inline: 19px;
      font-size: 1rem;
      font-weight: 600;
      color: var(--ink-2);
    }
    .act {
      grid-column: 5;
      justify-self: end;
      margin-block: -8px;
    }
    .label {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
