<!-- The retention state of a recording, documents or ballots, with the actions open to the user. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { DossierUrl, SessionUrl } from '$lib/api/routes';
  import type { Disposal, Keeping } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { ballots, disposal, retention } from '$texts/vi/retention';
  import StepUp from '$features/accounts/identity/StepUp.svelte';

  type Act = Keeping['acts'][number];
  interface Props {
    kept: Keeping | Disposal;
    url:
      | `${SessionUrl | DossierUrl}/${'keeping' | 'disposal'}`
      | `/api/admin/${'recordings' | 'archive'}/${string}`;
    onchanged: () => void;
  }
  let { kept, url, onchanged }: Props = $props();
  const of = $derived('kind' in kept ? kept : null);
  const ofBallots = $derived(of?.kind === 'ballots');
  const t = $derived(texts({ ...retention, ...(of && disposal), ...(ofBallots && ballots) }));
  const action = new Action({ stepUp: true });
  let act = $state<Act | null>(null);
  let reason = $state('');

  function begin(chosen: Act) {
    act = chosen;
    reason = action.error = '';
  }

  async function send() {
    if (!act) return;
    await post(url, { act, reason, ...(of && { kind: of.kind }) });
    act = null;
    onchanged();
  }
</script>

<p role="status"><b>{t(`state.${kept.state}`)}</b></p>
{#each kept.sentences as sentence, i (i)}<p>{sentence}</p>{/each}
{#if kept.acts.length}
  <div class="acts">
    {#each kept.acts as one (one)}
      <Button small onclick={() => begin(one)}>{t(`act.${one}`)}</Button>
    {/each}
  </div>
{/if}
{#if act && !action.awaitingStepUp}
  <FormDialog
    {action}
    title={t(`act.${act}`)}
    act={t(`act.${act}`)}
    cancel={t('back')}
    onact={send}
    onclose={() => (act = null)}
  >
    <p><b>{kept.cell_name}, {kept.title}{of ? `: ${of.label}` : ''}</b></p>
    {#if ofBallots && (act === 'ask' || act === 'approve')}
      {#each kept.sentences as sentence, i (i)}<p>{sentence}</p>{/each}
    {/if}
    <p>{t(`about.${act}`)}</p>
    {#if act !== 'approve' && act !== 'withdraw'}
      <Field label={t('reason')} bind:value={reason} rows={3} maxlength={500} />
    {/if}
  </FormDialog>
{/if}
<StepUp {action} />

<style>
  p {
    max-width: 75ch;
    margin: 6px 0;
    overflow-wrap: anywhere;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 10px;
  }
</style>
