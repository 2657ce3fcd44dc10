<!-- In the officer's dossier: the signed documents as this server found them, and what is owed. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { IssuedDocument, IssuedVersion } from '$lib/api/types';
  import { clock, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Changes from './Changes.svelte';
  import Due from './Due.svelte';
  import Findings from './Findings.svelte';
  import { lacks, named, t } from './issued';
  import VotedText from './VotedText.svelte';

  /** `lacking` is a sentence for who is about to accept; empty when all is here and sound. */
  let {
    base,
    inRound = false,
    lacking = $bindable(),
  }: { base: DossierUrl; inRound?: boolean; lacking: string } = $props();
  const all = resource(() => get(`${base}/issued`));
  const action = new Action();
  const check = ({ name }: IssuedDocument, { version, url }: IssuedVersion) =>
    action.run(
      async () => (all.value = await post(`${base}/issued/${name}/${version}/check`)),
      url,
    );
  const checking = $derived(
    all.value?.documents.some((one) => one.versions.some(({ findings }) => !findings.length)),
  );
  // What is lacking may come while the dossier is read.
  all.poll(() => (checking ? 5000 : !!lacking && 10_000));
  $effect(() => {
    const titles = all.value?.documents
      .filter(lacks)
      .map(({ title }) => title)
      .join(', ');
    lacking = titles ? t('officer.lacks', { titles }) : '';
  });
</script>

<VotedText {base} {inRound} />
<section aria-labelledby="signed-title">
  <h2 id="signed-title">{t('officer.title')}</h2>
  <p class="second">{t('officer.help')}</p>
  <Loaded of={all}>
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
            <Changes {version} />
            <Findings {version} />
            {#if !version.findings.length}<p>{t('officer.checking')}</p>{/if}
            <div>
              <Button small href="{version.url}.pdf" target="_blank"
                >{t('pdf')}<span class="sr"> {one.title}</span></Button
              >
              <Button
                small
                kind="quiet"
                busy={action.running === version.url}
                onclick={() => check(one, version)}>{t('officer.again')}</Button
              >
            </div>
          {:else}
            <p class="second">{t('officer.missing')}</p>
          {/each}
        </Card>
      {/each}
    {/snippet}
  </Loaded>
  <ErrorText text={action.error} />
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
