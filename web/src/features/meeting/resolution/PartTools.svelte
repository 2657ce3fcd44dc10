<!-- What chair and session secretary can do with the part that they have tapped. -->
<script lang="ts">
  import type { Draft } from '$features/session/protocol/draft';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/draft-stage';
  import PutButton from './PutButton.svelte';

  interface Props {
    live: LiveSession;
    draft: Draft;
    id: string;
    onedit: () => void;
    onpropose: () => void;
  }
  let { live, draft, id, onedit, onpropose }: Props = $props();
  const puts = $derived(live.may('put-point') && live.view?.current_item === draft.id);
</script>

<div {@attach (tools) => tools.scrollIntoView({ block: 'nearest' })}>
  <Button kind="quiet" small onclick={onedit}>{t('editPart')}</Button>
  {#if live.may('propose-amendment')}
    <Button kind="quiet" small onclick={onpropose}>{t('enterProposal')}</Button>
  {/if}
  {#if puts}
    {const body = $derived({ item: draft.id, version: draft.version, part: id })}
    <PutButton {live} command="put-point" {body} label={t('putPoint')} />
    <p class="meta">{t('putPointWhy')}</p>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
    padding: 8px 0;
  }
</style>
