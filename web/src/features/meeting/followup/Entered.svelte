<!-- The tasks and petitions of this session. -->
<script lang="ts">
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/course';
  import type { Work } from '$features/session/types';

  interface Props {
    work: Work;
    onremove?: (what: string, id: string) => void;
    /** Numbers of the items whose adopted text gave their tasks: these stay. */
    adopted?: (number | null)[];
  }
  let { work, onremove, adopted = [] }: Props = $props();
</script>

{#snippet row(what: string, id: string, text: string, detail: string, fixed = false)}
  <li>
    <div><b>{text}</b><span class="meta">{detail}</span></div>
    {#if onremove && !fixed}
      <Button small kind="quiet" onclick={() => onremove(what, id)}>
        {t('remove')}<span class="sr">: {text}</span>
      </Button>
    {/if}
  </li>
{/snippet}

{#if work.tasks.length || work.petitions.length}
  <Rows>
    {#each work.tasks as { id, text, name, due, item } (id)}
      {@render row(
        'task',
        id,
        text,
        t('task.line', { name, day: day(due) }),
        adopted.includes(item),
      )}
    {/each}
    {#each work.petitions as { id, text, name } (id)}
      {@render row('petition', id, text, name ? t('petition.line', { name }) : t('petition.text'))}
    {/each}
  </Rows>
{/if}
