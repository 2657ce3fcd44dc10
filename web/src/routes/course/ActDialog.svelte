<!-- A console's dialog that gives one command. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { Acting } from '$lib/acting.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { t } from '$texts/vi/course';
  import type { Desk } from '../chair/desk.svelte';

  interface Props {
    desk: Desk;
    title: string;
    command: string;
    /** What the command carries, or a sentence on what is missing. */
    body: () => Record<string, unknown> | string;
    onclose: () => void;
    children: Snippet;
  }
  let { desk, title, command, body, onclose, children }: Props = $props();
  const acting = new Acting();

  async function give() {
    const filled = body();
    if (typeof filled === 'string') acting.trouble = filled;
    else if (await desk.send(command, filled)) onclose();
    else [acting.trouble, desk.refused] = [desk.refused, ''];
  }
</script>

<FormDialog {title} act={t('save')} cancel={t('cancel')} {acting} onact={give} {onclose}>
  {@render children()}
</FormDialog>
