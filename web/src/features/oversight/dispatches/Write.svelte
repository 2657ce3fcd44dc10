<!-- The dialog for a dispatch's text. An unsent text is still there when it opens again. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { errorMessage } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { supportsPasskeys } from '$lib/browser/passkey-support';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import type { WriteRequest } from './write-request';

  const t = texts(dispatches);
  const action = new Action({
    stepUp: true,
    describe: (error) =>
      error instanceof DOMException ? t('personal.locked') : errorMessage(error),
  });
  const canSign = $derived(
    supportsPasskeys() && !!self.me?.factors.some((one) => one.kind === 'passkey'),
  );
  const drafts = $state<Record<string, string>>({});
  let asked = $state.raw<WriteRequest | null>(null);
  let draft = $state('');

  export function open(what: WriteRequest) {
    action.error = '';
    draft = what.draft;
    drafts[draft] ??= '';
    asked = what;
  }

  async function send(how = (canSign && asked?.sign) || asked?.send) {
    await how?.(drafts[draft] ?? '');
    drafts[draft] = '';
    asked = null;
  }

  keepUnsent(
    'replies',
    () => drafts,
    (kept) => Object.assign(drafts, kept),
  );
</script>

<Unsaved when={() => Object.values(drafts).some(Boolean)} />
{#if asked && !action.awaitingStepUp}
  <FormDialog
    title={asked.title}
    act={t('send.go')}
    cancel={t('cancel')}
    {action}
    onact={() => send()}
    onclose={() => (asked = null)}
  >
    {#if asked.about}<p>{asked.about}</p>{/if}
    <Field
      label={asked.label ?? t('text')}
      hint={t('final')}
      rows={5}
      maxlength={asked.maxlength ?? 4000}
      bind:value={drafts[draft]}
    />
    {#if asked.sign}
      <p class="meta">{t(canSign ? 'personal.how' : 'personal.none')}</p>
      {#if canSign && action.error}
        <Button small onclick={() => action.run(() => send(asked?.send))}>
          {t('personal.without')}
        </Button>
      {/if}
    {/if}
  </FormDialog>
{/if}
<StepUp {action} />
