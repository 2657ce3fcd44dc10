<!-- In a dossier: its figures, the officer's findings, the cell's answers, the conclusion. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Ground, RemarkBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clockSeconds } from '$lib/i18n/format';
  import { inEnglish } from '$lib/i18n/language';
  import { getCredential } from '$lib/browser/passkey';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import { exchange } from '$texts/vi/exchange';
  import ThreadList from '../dispatches/ThreadList.svelte';
  import Write from '../dispatches/Write.svelte';
  import type { Player } from '$features/recordings/playback/player.svelte';
  import { passing } from '../exchange/passing';
  import Summary from './Summary.svelte';

  interface Props {
    base: DossierUrl;
    player: Player | null;
    /** The cell is in another body. */
    readOnly?: boolean;
  }
  let { base, player, readOnly = false }: Props = $props();
  const t = texts(dispatches);
  const figures = resource(() => get(`${base}/figures`));
  const sent = resource(() => get(`${base}/dispatches`));
  sent.poll(10_000);
  let write: Write;
  /** These compare several sessions, so they are not among the verdict's points. */
  const TRENDS = ['fall', 'absences'];

  export const petitions = () => sent.value?.petitions.filter((one) => !one.waits_at).length ?? 0;

  const threads = $derived(sent.value?.threads ?? []);
  const moment = $derived(
    player && new Date(Date.parse(player.recording.started_at) + player.at).toISOString(),
  );
  const finding = $derived(moment ? t('find.at', { time: clockSeconds(moment) }) : t('find'));

  const ask = (title: string, body: Omit<RemarkBody, 'text'>, about = '') =>
    write.open({
      draft: `${body.kind} ${body.petition}`,
      title,
      about,
      send: (text) => post(`${base}/dispatches`, { ...body, text }).finally(sent.reload),
      sign:
        body.kind === 'conclusion'
          ? (text) => sign({ ...body, text }).finally(sent.reload)
          : undefined,
    });

  const pass = (petition: Parameters<typeof passing>[0]) =>
    write.open(passing(petition, (body) => post(`${base}/referrals`, body).finally(sent.reload)));

  export const asked = () => threads.some((one) => one.dispatch.kind === 'finding');
  export const explained = () => threads.some((one) => one.dispatch.kind === 'explanation');
  export const find = () => ask(finding, { kind: 'finding', moment }, moment ? '' : t('find.how'));
  export const remarkOn = (point: Ground) =>
    write.open({
      draft: point.sentence,
      title: t('find'),
      about: point.sentence,
      send: async (text) =>
        post(`${base}/dispatches`, {
          kind: 'finding',
          moment: point.at,
          text: text.trim() && (await quotation(point)) + text,
        }).finally(sent.reload),
    });

  /** The cell reads the point in Vietnamese. One that the verdict no longer has is not quoted. */
  async function quotation(point: Ground): Promise<string> {
    const quoted = inEnglish
      ? (await get(`${base}/verdict?language=vi`)).answers?.points.find(
          ({ key, seq, english }) =>
            key === point.key && seq === point.seq && english === point.english,
        )
      : point;
    return quoted ? `${quoted.sentence}\n\n` : '';
  }

  async function sign(body: RemarkBody) {
    const { options } = await post(`${base}/signing-question`, body);
    const credential = options && (await getCredential({ options }));
    await post(`${base}/dispatches`, { ...body, credential });
  }

  function conclude() {
    const findings = threads.filter((one) => one.dispatch.kind === 'finding');
    const seen = threads.flatMap((one) => [one.dispatch, ...one.answers]).map((one) => one.id);
    const n = findings.filter((one) => !one.answers.length && !one.concluded).length;
    ask(t('conclude'), { kind: 'conclusion', seen }, n ? t('conclude.open', { n }) : '');
  }
</script>

<section aria-label={t('findings')}>
  <header>
    <h2>{t('findings')}</h2>
    {#if !readOnly}
      <Button small onclick={find}>{finding}</Button>
      <Button small onclick={conclude}>{t('conclude')}</Button>{/if}
  </header>
  <ErrorText text={sent.error || figures.error} />
  {#each figures.value?.sessions ?? [] as session (session.session_id)}<Summary
      session={{
        ...session,
        anomalies: session.anomalies.filter(({ kind }) => TRENDS.includes(kind)),
      }}
    />{/each}
  {#if sent.value?.petitions.length}
    {const title = $derived(t('kind.petition_answer'))}
    <Rows>
      {#each sent.value.petitions as petition (petition.id)}
        {const { id, text, above, waits_at } = $derived(petition)}
        <li>
          <div><b>{t('petition')}</b>{text}</div>
          {#if !readOnly}<Button
              small
              onclick={() => ask(title, { kind: 'petition_answer', petition: id }, text)}
            >
              {title}
            </Button>{/if}
          {#if waits_at}<Chip>{texts(exchange)('waits', { body: waits_at })}</Chip>
          {:else if above && !readOnly}
            <Button small kind="quiet" onclick={() => pass(petition)}>
              {texts(exchange)('pass', { body: above })}
            </Button>
          {/if}
        </li>
      {/each}
    </Rows>
  {/if}
  {#if threads.length}<ThreadList {threads} {player} />{/if}
</section>
<Write bind:this={write} />

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 16px var(--side);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  h2 {
    flex: 1 1 240px;
    font-size: 1.125rem;
  }
</style>
