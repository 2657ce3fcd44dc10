<!-- Opens the vote on one part or amendment. Where the law first wants a reason, it asks for it. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import MissedSound from '$features/session/MissedSound.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { t } from '$texts/vi/draft-stage';

  interface Props {
    live: LiveSession;
    command: 'put-point' | 'put-amendment';
    body: Record<string, unknown>;
    label: string;
  }
  let { live, command, body, label }: Props = $props();
  const action = new Action();
  const reasons = $state({ why_ordinary: '', why_unheard: '' });
  let wanted = $state<keyof typeof reasons | null>(null);
  let warned = $state(false);
  let tellsOfSound = $state(false);
  const close = () => ([wanted, warned, tellsOfSound] = [null, false, false]);

  function press() {
    tellsOfSound = !!live.view?.missed_sound.length;
    if (!tellsOfSound) void action.run(put);
  }

  async function put() {
    await live.give(command, { ...body, ...reasons, warn: !warned });
    close();
  }

  $effect(() => {
    if (action.code.startsWith('wording_')) wanted = 'why_ordinary';
    else if (action.code.includes('unheard')) wanted = 'why_unheard';
    else if (action.code === 'warning') warned = true;
  });
</script>

<Button kind="quiet" small busy={action.busy} onclick={press}>{label}</Button>
{#if wanted || warned || tellsOfSound}
  <FormDialog
    title={label}
    act={t('putAnyway')}
    cancel={t('cancel')}
    {action}
    onact={put}
    onclose={close}
  >
    {#if live.view}<MissedSound view={live.view} />{/if}
    {#if wanted}<Field
        label={t(wanted)}
        rows={2}
        maxlength={500}
        bind:value={reasons[wanted]}
      />{/if}
  </FormDialog>
{:else}<ErrorText text={action.error} />{/if}
