<!-- Invites the people of one body. Every button says how many. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { postLong } from '$lib/api/client';
  import { saveFile } from '$lib/api/files';
  import type { InvitationProgress } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { number } from '$lib/i18n/written';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { onboarding } from '$texts/vi/onboarding';
  import StepUp from '$features/accounts/identity/StepUp.svelte';

  type Way = InvitationProgress['ways'][number];
  interface Props {
    body: string;
    progress: InvitationProgress;
    onchange: () => unknown;
  }
  let { body, progress, onchange }: Props = $props();
  const t = texts(onboarding);
  /** In one file, as the server makes them. */
  const MOST_CARDS = 1000;
  const OPTIONS = (['leaders', 'again'] as const).map((value) => ({
    value,
    label: t(`options.${value}`),
  }));

  let options = $state<('leaders' | 'again')[]>([]);
  const leaders_only = $derived(options.includes('leaders'));
  const again = $derived(options.includes('again'));
  const offered = $derived(
    progress.reach.filter(
      (one) => one.n && one.leaders_only === leaders_only && one.again === again,
    ),
  );
  const labelOf = ({ way, n }: { way: Way; n: number }) =>
    way === 'card' && n > MOST_CARDS
      ? t('way.card.part', { n: number(MOST_CARDS) })
      : t(`way.${way}`, { n: number(n) });

  const inviting = new Action({ stepUp: true });
  const fetching = new Action({ stepUp: true });
  let asked = $state.raw<{ way: Way; n: number; as_of: string } | null>(null);
  let made = $state.raw<{ way: Way; n: number } | null>(null);
  /** While more cards remain, the next file goes on from the same moment and repeats nobody. */
  let cardsSince = '';

  function ask(way: Way, n: number) {
    made = null;
    asked = { way, n, as_of: (way === 'card' && cardsSince) || progress.as_of };
  }

  async function invite() {
    if (!asked) return;
    const { way, as_of } = asked;
    const request = { way, leaders_only, again, as_of };
    for (let more = true; more;) {
      const answer = await postLong(`/api/admin/bodies/${body}/invitations`, request);
      made = { way, n: (made?.n ?? 0) + answer.invited };
      more = answer.more && way !== 'card';
      cardsSince = answer.more && way === 'card' ? as_of : '';
    }
    asked = null;
    onchange();
    if (way === 'card' && made?.n) void fetchCards();
  }

  const fetchCards = () =>
    fetching.run(() => saveFile('/api/admin/invitation-cards', t('printed.file')));
</script>

{#if made && !asked}
  <Banner kind="ok" title={t(made.way === 'card' ? 'printed' : 'queued', { n: number(made.n) })}>
    {#snippet action()}
      {#if made?.way === 'card'}
        <Button small busy={fetching.busy} onclick={fetchCards}>{t('printed.get')}</Button>
      {/if}
    {/snippet}
  </Banner>
  <ErrorText text={fetching.error} />
{/if}
<Checkboxes label={t('options')} options={OPTIONS} bind:chosen={options} />
<div class="ways">
  {#each offered as one, i (one.way)}
    <Button kind={i ? 'second' : 'primary'} onclick={() => fetching.busy || ask(one.way, one.n)}>
      {labelOf(one)}
    </Button>
  {:else}
    <p class="second">{t('way.none')}</p>
  {/each}
</div>

{#if asked}
  <FormDialog
    title="{labelOf(asked)}?"
    act={t(`act.${asked.way}`)}
    cancel={t('cancel')}
    action={inviting}
    onact={invite}
    onclose={() => {
      asked = null;
      onchange();
    }}
  >
    <p>{t(`sure.${asked.way}`)}</p>
    {#if again}<p>{t('sure.again')}</p>{/if}
    {#if made && inviting.busy}<p role="status">{t('queuing', { n: number(made.n) })}</p>{/if}
  </FormDialog>
{/if}
<StepUp action={inviting} />
<StepUp action={fetching} />

<style>
  .ways {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
</style>
