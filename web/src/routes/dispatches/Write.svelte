<!-- The dialog for a dispatch's text. An unsent text is still there when it opens again. -->
<script lang="ts">
  import { Action } from '$lib/action.svelte';
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import StepUp from '../member/StepUp.svelte';

  interface Asked {
    /** Tells one draft from another. */
    draft: string;
    title: string;
    about?: string;
    send: (text: string) => Promise<unknown>;
  }
  const t = texts(dispatches);
  const action = new Action({ stepUp: true });
  const drafts = $state<Record<string, string>>({});
  let asked = $state.raw<Asked | null>(null);
  let draft = $state('');

  export function open(what: Asked) {
    action.error = '';
    draft = what.draft;
    drafts[draft] ??= '';
    asked = what;
  }

  async function send() {
    await asked?.send(drafts[draft] ?? '');
    drafts[draft] = '';
    asked = null;
  }
</script>

<Unsaved when={() => Object.values(drafts).some(Boolean)} />
{#if asked && !action.awaitingStepUp}
  <FormDialog
    title={asked.title}
    act={t('send.go')}
    cancel={t('cancel')}
    {action}
    onact={send}
    onclose={() => (asked = null)}
  >
    {#if asked.about}<p>{asked.about}</p>{/if}
    <Field
      label={t('text')}
      hint={t('final')}
      rows={5}
      maxlength={4000}
      bind:value={drafts[draft]}
    />
  </FormDialog>
{/if}
<StepUp {action} />
