<!-- A console's dialog that gives one command. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Action } from '$lib/action.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { t } from '$texts/vi/course';
  import type { ConsoleController } from '../chair/controller.svelte';

  interface Props {
    controller: ConsoleController;
    title: string;
    command: string;
    /** What the command carries, or a sentence on what is missing. */
    body: () => Record<string, unknown> | string;
    onclose: () => void;
    children: Snippet;
  }
  let { controller, title, command, body, onclose, children }: Props = $props();
  const action = new Action();

  async function give() {
    const filled = body();
    if (typeof filled === 'string') action.error = filled;
    else if (await controller.send(command, filled)) onclose();
    else [action.error, controller.refused] = [controller.refused, ''];
  }
</script>

<FormDialog {title} act={t('save')} cancel={t('cancel')} {action} onact={give} {onclose}>
  {@render children()}
</FormDialog>
