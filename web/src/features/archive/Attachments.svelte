<!-- A session's attachments in the officer's dossier. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { archive } from '$texts/vi/archive';

  let { base }: { base: DossierUrl } = $props();
  const t = texts(archive);
  const all = resource(() => get(`${base}/papers`));
</script>

<ErrorText text={all.error} />
{#if all.value && (all.value.papers.length || !all.value.is_complete)}
  <section aria-labelledby="papers-title">
    <h2 id="papers-title">{t('papers')}</h2>
    {#if !all.value.is_complete}<p class="second">{t('papers.incomplete')}</p>{/if}
    {#each all.value.papers as one, i (i)}
      <div>
        <p><b>{one.name}</b> <span class="meta">{t('papers.pages', { n: one.pages })}</span></p>
        {#if one.state === 'here'}
          <Button small href="{base}/papers/{one.sha256}" download="">
            {t('papers.take')}<span class="sr"> {one.name}</span>
          </Button>
        {:else}
          <span class="meta">{t(`papers.${one.state}`)}</span>
        {/if}
      </div>
    {/each}
    {#if all.value.papers.some((one) => one.state === 'at_the_cell')}<p class="second">
        {t('papers.help')}
      </p>{/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 10px;
    padding: 16px 20px;
    overflow-wrap: anywhere;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
</style>
