<!-- A console's dialog that gives one command. -->
<script lang="ts" generics="Stored extends { revision: string }, Form extends object">
  import type { Snippet } from 'svelte';
  import { ApiError } from '$lib/api/client';
  import type { Edit } from '$lib/state/edit.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from './controller.svelte';

  interface Props {
    controller: ConsoleController;
    title: string;
    /** The button's label, if not "save". */
    act?: string;
    command: string;
    /** What the command carries, or a sentence on what is missing. */
    body: () => Record<string, unknown> | string;
    /** The form, if the command overwrites an entry that somebody else can change too. */
    edit?: Edit<Stored, Form>;
    onclose: () => void;
    children: Snippet;
  }
  let {
    controller,
    title,
    act = t('save'),
    command,
    body,
    edit,
    onclose,
    children,
  }: Props = $props();

  async function send(revision?: string) {
    const filled = body();
    if (typeof filled === 'string') throw new ApiError('incomplete', filled);
    if (await controller.send(command, revision ? { ...filled, revision } : filled)) return;
    const refusal = new ApiError(controller.refusedAs, controller.refused);
    controller.refused = '';
    throw refusal;
  }

  async function give() {
    await (edit ? edit.save((_, read) => send(read.revision)) : send());
    onclose();
  }
</script>

<FormDialog {title} {act} cancel={t('cancel')} onact={give} {onclose}>
  {@render children()}
  {#if edit}<OthersChanges {edit} />{/if}
</FormDialog>
