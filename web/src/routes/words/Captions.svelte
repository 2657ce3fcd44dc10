<!-- Large words in a box that never changes its height, so that nothing moves under a finger. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import { merged } from './lines';
  import type { CaptionLine } from './types';

  const AGAIN_MS = 2000;
  /** The server says something every five seconds. */
  const SILENCE_MS = 15_000;
  let { session }: { session: string } = $props();
  const t = texts(captions);
  let lines = $state.raw<CaptionLine[]>([]);
  let away = $state(false);

  $effect(() => {
    const address = `${location.origin.replace('http', 'ws')}/api/sessions/${session}/captions`;
    let socket: WebSocket;
    let timer = 0;
    function later(act: () => void, ms: number) {
      clearTimeout(timer);
      timer = window.setTimeout(act, ms);
    }
    function end() {
      clearTimeout(timer);
      socket.onclose = socket.onmessage = null;
      socket.close();
    }
    function lost() {
      end();
      away = true;
      later(open, AGAIN_MS);
    }
    function open() {
      socket = new WebSocket(address);
      socket.onclose = lost;
      socket.onmessage = ({ data }) => {
        away = false;
        lines = merged(lines, (JSON.parse(data) as { lines: CaptionLine[] }).lines);
        later(lost, SILENCE_MS);
      };
      later(lost, SILENCE_MS);
    }
    open();
    return end;
  });
</script>

<section class="on-stage" aria-label={t('captions')}>
  <!-- The name stays in sight when a long speech has pushed its beginning out. -->
  <header><b>{lines.at(-1)?.name ?? ''}</b><span>{t(away ? 'away' : 'machine')}</span></header>
  <div>
    {#each lines as line, n (line.id)}
      <p>
        {#if line.name !== lines[n - 1]?.name}<b>{line.name}:</b>{/if}
        {line.text}
      </p>
    {:else}
      <p><span>{t('quiet')}</span></p>
    {/each}
  </div>
</section>

<style>
  section {
    flex: none;
    padding: 8px 16px 10px;
    background: var(--stage-2);
    color: var(--on-stage);
  }
  header {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    font-size: min(0.9375rem, 17px);
    white-space: nowrap;
  }
  header b {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  b {
    color: var(--gold);
  }
  span {
    color: var(--on-stage-2);
  }
  div {
    display: flex;
    flex-direction: column;
    justify-content: flex-end;
    height: calc(3 * 1.4em);
    overflow: hidden;
    font-size: 1.5rem;
    line-height: 1.4;
  }
  p {
    /* Prettier ways of breaking lines move words that were read already. */
    text-wrap: wrap;
  }
</style>
