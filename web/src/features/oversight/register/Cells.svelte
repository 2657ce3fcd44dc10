<!-- The place "Chi bộ": the cells whose register the officer may read. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import { desk } from '$texts/vi/desk';
  import CellLinks from './CellLinks.svelte';
  import { t } from './register';

  const say = texts(desk);
  let text = $state('');
</script>

<WorkPage title={t('cells')}>
  {#snippet chips()}<Button small kind="quiet" href="/quy-dinh">
      {say('board.rules')}
    </Button>{/snippet}
  <Field type="search" label={say('board.search')} bind:value={text} />
  <CellLinks {text} empty={text ? say('board.search.none', { text }) : t('none')} />
</WorkPage>
