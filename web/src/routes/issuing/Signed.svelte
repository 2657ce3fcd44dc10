<!-- In the officer's dossier: the signed documents as this server found them, and what is owed. -->
<script lang="ts">
  import { Acting } from '$lib/acting.svelte';
  import { post } from '$lib/api/client';
  import type { IssuedDocuments } from '$lib/api/types';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Trouble from '$lib/ui/Trouble.svelte';
  import { Loading } from '../admin/loading.svelte';
  import Part from '../admin/Part.svelte';
  import Due from './Due.svelte';
  import Findings from './Findings.svelte';
  import { lacks, named, t, watch } from './issued';

  /** `lacking` is a sentence for who is about to accept; empty when all is here and sound. */
  let { base, lacking = $bindable() }: { base: string; lacking: string } = $props();
  const all = $derived(new Loading<IssuedDocuments>(`${base}/issued`));
  const acting = new Acting();
  const check = (url: string) =>
    acting.run(async () => (all.value = await post(`${url}/check`)), url);
  const checking = $derived(
    all.value?.documents.some((one) => one.versions.some(({ findings }) => !findings.length)),
  );
  $effect(() => {
    if (checking) return watch(all.load);
    if (lacking) return all.follow(); // it may come while the dossier is read
  });
  $effect(() => {
    const titles = all.value?.documents
      .filter(lacks)
      .map(({ title }) => title)
      .join(', ');
    lacking = titles ? t('officer.lacks', { titles }) : '';
  });
</script>

<section aria-labelledby="signed-title">
  <h2 id="signed-title">{t('officer.title')}</h2>
  <p class="second">{t('officer.help')}</p>
  <Part of={all}>
    {#snippet children(value)}
      <Due of={value} />
      {#each value.documents as one (one.name)}
        <Card>
          <h3>{named(one)}</h3>
          {#each one.versions as version (version.version)}
            {@const at = version.received_at ?? version.issued_at}
            <p class="meta">
              {t('officer.version', { n: version.version, time: clock(at), day: day(at) })}
            </p>
            <Findings {version} />
            {#if !version.findings.length}<p>{t('officer.checking')}</p>{/if}
            <div>
              <Button small href="{version.url}.pdf" target="_blank"
                >{t('pdf')}<span class="sr"> {one.title}</span></Button
              >
              <Button
                small
                kind="quiet"
                busy={acting.doing === version.url}
                onclick={() => check(version.url)}>{t('officer.again')}</Button
              >
            </div>
          {:else}
            <p class="second">{t('officer.missing')}</p>
          {/each}
        </Card>
      {/each}
    {/snippet}
  </Part>
  <Trouble text={acting.trouble} />
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 16px 20px;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 8px 0;
  }
</style>
