<!-- Above a cell's register: how many members have enrolled, and cards for all the others. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { del, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import EnrolCards from './EnrolCards.svelte';
  import { stateOf, type CellUrl, type EnrolmentCards, type Enrolments } from './enrolments';

  let { base, enrolments }: { base: CellUrl; enrolments: Enrolments } = $props();
  const t = texts(enrolOfficer);
  const action = new Action({ stepUp: true });
  const members = $derived(enrolments.value?.members.filter((one) => !one.has_left) ?? []);
  const count = (...states: string[]) =>
    members.filter((one) => states.includes(stateOf(one))).length;
  const unused = $derived(members.filter((one) => one.invitations[0]?.way === 'card').length);
  let printed = $state.raw<EnrolmentCards | null>(null);
  let revoking = $state(false);

  const issue = () =>
    action.run(async () => {
      printed = await post(`${base}/cards`);
      await enrolments.reload();
    });

  async function revoke() {
    enrolments.value = await del(`${base}/cards`);
    revoking = false;
  }
</script>

{#if members.length}
  <Rows>
    <li>
      <div>
        <b>{t('count', { n: count('enrolled', 'shared'), of: members.length })}</b>
        <span class="meta">{t('count.why')}</span>
      </div>
      {#if enrolments.value?.may_change}
        {#if unused}
          <Button small kind="quiet" onclick={() => (revoking = true)}>
            {t('cards.revoke', { n: unused })}
          </Button>
        {/if}
        {#if count('none')}
          <Button small busy={action.busy} onclick={issue}>
            {t('cards.issue', { n: count('none') })}
          </Button>
        {/if}
      {/if}
    </li>
  </Rows>
  {#if count('check')}
    <Banner title={t('toCheck', { n: count('check') })}>{t('toCheck.why')}</Banner>
  {/if}
{/if}
<ErrorText text={(revoking ? '' : action.error) || enrolments.error} />
{#if printed}<EnrolCards cards={printed} onclose={() => (printed = null)} />{/if}
{#if revoking && !action.awaitingStepUp}
  <FormDialog
    title={t('cards.revoke', { n: unused })}
    act={t('revoke')}
    cancel={t('cancel')}
    {action}
    onact={revoke}
    onclose={() => (revoking = false)}
  >
    <p>{t('cards.revoke.why')}</p>
  </FormDialog>
{/if}
<StepUp {action} />
