<!-- Under a point that assigns work: the offer to enter it in the table of tasks. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { newId, type EditedTask } from '$features/session/draft/editing';
  import { t } from '$texts/vi/draft-editor';

  let { part, onadd }: { part: string; onadd: (task: EditedTask) => void } = $props();

  function add() {
    onadd({ id: newId(), person: null, text: '', due: null, part });
  }
</script>

<div>
  <p class="meta">{t('assigns')}</p>
  <Button small kind="quiet" onclick={add}>{t('track')}</Button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
</style>
