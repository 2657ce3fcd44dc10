<!-- New recovery codes, to be copied or printed. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { entry } from '$texts/vi/entry';

  interface Props {
    codes: string[];
    error: string;
    busy: boolean;
    ondone: () => void;
  }
  let { codes, error, busy, ondone }: Props = $props();
  const t = texts(entry);
</script>

<h1>{t('recoveryCodesTitle')}</h1>
<p class="second">{t('recoveryCodesLead')}</p>
<ol class="codes">
  {#each codes as code (code)}<li>{code}</li>{/each}
</ol>
<ErrorText text={error} />
<Button kind="primary" wide {busy} onclick={ondone}>{t('recoveryCodesDone')}</Button>
<Button kind="quiet" wide onclick={() => print()}>{t('print')}</Button>

<style>
  .codes {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
    gap: 8px;
    padding: 16px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1.125rem;
    font-weight: 600;
    white-space: nowrap;
  }
</style>
