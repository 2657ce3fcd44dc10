<!-- A roll call or vote in playback: the figures so far, and every voter's face. -->
<script lang="ts">
  import type { RecordedCount } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import { t } from '$texts/vi/player';
  import CountFace from './CountFace.svelte';
  import CountFigures from './CountFigures.svelte';
  import { columnsFor, lastChange, roomCameras, standingAt } from './counts';
  import type { Player } from './player.svelte';
  import { cameraAt, trackKey } from './timeline';

  /** More videos than this would hold up the sound. */
  const MAX_VIDEOS = 40;

  let { player, count }: { player: Player; count: RecordedCount } = $props();
  let width = $state(0);
  let height = $state(0);

  // Both change rarely, so the faces are not worked out again with every frame.
  const changedAt = $derived(lastChange(count, player.at));
  const second = $derived(Math.floor(player.at / 1000) * 1000);
  const voters = $derived(count.voters.filter((voter) => !voter.absent));
  const rooms = $derived(roomCameras(player.recording, count));
  const columns = $derived(columnsFor(voters.length + rooms.length, width, height));
  const isRoll = $derived(count.kind === 'roll');
  const result = $derived(!isRoll && player.at >= count.end_ms ? player.vote?.mark.detail : '');
  const cameraOf = (person: string) =>
    cameraAt(player.recording, person, second + 999) ?? cameraAt(player.recording, person, second);
  const cameras = $derived(
    voters.flatMap((voter) => cameraOf(voter.person) ?? []).slice(0, MAX_VIDEOS),
  );
</script>

<section aria-label={isRoll ? t('kind.roll') : texts(desk)('player.vote')}>
  <p class="motion" title={count.text}><b>{t(`kind.${count.kind}`)}</b> {count.text}</p>
  {#if count.kind !== 'paper'}<CountFigures {player} {count} at={changedAt} />{/if}
  {#if result}<p class="result">{result}</p>{/if}
  <div class="faces" style:--columns={columns} bind:clientWidth={width} bind:clientHeight={height}>
    {#each voters as voter (voter.person)}
      <CountFace
        {player}
        key={voter.person}
        name={voter.name}
        label={player.shortName(voter.person, voter.name)}
        track={cameras.find((camera) => camera.person === voter.person) ?? null}
        standing={standingAt(voter, changedAt)}
        {isRoll}
      />
    {/each}
    {#each rooms as track (track.id)}
      <CountFace {player} key={trackKey(track)} name={track.name} label={track.name} {track} />
    {/each}
  </div>
</section>

<style>
  section {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    gap: 4px;
    overflow-y: auto;
    background: var(--stage);
    font-size: 1rem;
    line-height: 1.3;
  }
  p {
    flex: none;
    padding-inline: 4px;
  }
  .motion {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .motion b {
    margin-right: 6px;
  }
  .faces {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(44px, 1fr);
    gap: 4px;
    min-height: 0;
  }
  /* Where the page scrolls, the faces take the height that they need. */
  @media (max-width: 1099px) {
    section {
      flex: none;
    }
    .motion {
      white-space: normal;
    }
    .faces {
      grid-template-columns: repeat(auto-fill, minmax(6rem, 1fr));
      grid-auto-rows: 4.25rem;
    }
  }
</style>
