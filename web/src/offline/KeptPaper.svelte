<!-- A kept paper in the usual reader. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import { keptPicture, keptText, type KeptSummons } from '$features/notebook/app/kept';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/offline';
  import Reader from '$features/documents/papers/Reader.svelte';

  let { paper, onback }: { paper: KeptSummons['papers'][number]; onback: () => void } = $props();

  function found<T>(value: T | undefined): T {
    if (!value) throw new ApiError('not_kept', t('missing'), 404);
    return value;
  }

  const text = async () => found(await keptText(paper.id));
  const picture = async (page: number) =>
    URL.createObjectURL(found(await keptPicture(paper.id, page)));
</script>

<main>
  <div>
    <Button kind="quiet" small onclick={onback}>{t('back')}</Button>
    <h1>{paper.name}</h1>
  </div>
  <Reader paper={{ ...paper, text, picture }} />
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    flex: 1;
    contain: size;
    min-height: 24rem;
    background: var(--surface);
  }
  div {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 4px 16px 0;
  }
  h1 {
    flex: 1;
    font-size: 1.0625rem;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
</style>
