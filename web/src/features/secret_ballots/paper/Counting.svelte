<!-- The counting board's work, one step at a time: figures, photograph, confirmation. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { self } from '$lib/state/me.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/paper';
  import { isSecret } from '$features/session/types';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { confirmCount, compressPhoto } from './board';
  import CountForm from './CountForm.svelte';
  import Figures from './Figures.svelte';
  import { photoOf, type OnPaper } from './paper';

  let { live, motion }: { live: LiveSession; motion: OnPaper } = $props();
  const paper = $derived(motion.paper);
  const action = new Action({ stepUp: true });
  let changing = $state(false);
  let camera = $state<HTMLInputElement>();

  function photograph() {
    const file = camera?.files?.[0];
    if (!camera || !file) return;
    camera.value = '';
    void action.run(async () =>
      live.give('photograph-sheet', { motion: motion.id, jpeg: await compressPhoto(file) }),
    );
  }

  function confirm() {
    // What was on the screen at the press, even if the second factor is asked for first.
    const shown = motion;
    void action.run(() => confirmCount(live, self.installation?.id ?? '', shown));
  }
</script>

{#if !paper.sheet || changing}
  <CountForm {live} {motion} ondone={() => (changing = false)} />
{:else}
  <Figures {live} {paper} sheet={paper.sheet} />
  <input type="file" accept="image/*" hidden bind:this={camera} onchange={photograph} />
  {#if paper.photo}<img src={photoOf(live.session, paper)} alt={t('photo')} />{/if}
  {#if action.error}<p class="warn" role="alert"><b>{action.error}</b></p>{/if}
  {#if live.view && isSecret(live.view)}<p class="warn">{t('photo.secret')}</p>{/if}
  {#if !paper.photo}
    <Button kind="primary" wide busy={action.busy} onclick={() => camera?.click()}>
      {t('photo.take')}
    </Button>
  {:else if paper.confirmed_by.includes(live.view?.me ?? '')}
    <p role="status"><b class="ok">{t('confirm.done')}</b> {t('form.anew')}</p>
  {:else}
    <p>{t('confirm.why')}</p>
    <Button kind="primary" wide busy={action.busy} onclick={confirm}>{t('confirm')}</Button>
  {/if}
  <div>
    <Button kind="quiet" small onclick={() => (changing = true)}>{t('form.change')}</Button>
    {#if paper.photo}
      <Button kind="quiet" small onclick={() => camera?.click()}>{t('photo.again')}</Button>
    {/if}
  </div>
{/if}
<StepUp {action} />

<style>
  img {
    width: 100%;
    max-width: 32rem;
    border: 1px solid var(--line);
    border-radius: var(--r-small);
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
