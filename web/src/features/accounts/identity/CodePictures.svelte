<!-- Three drawings that explain an authenticator app. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { entry } from '$texts/vi/entry';

  const e = texts(entry);
</script>

<ol>
  <li>
    <svg viewBox="0 0 96 120" aria-hidden="true">
      <rect class="phone" x="16" y="4" width="64" height="112" rx="10" />
      {#each [0, 1, 2] as row (row)}
        {#each [0, 1, 2] as column (column)}
          <rect
            class={row === 1 && column === 1 ? 'hit' : 'app'}
            x={25 + column * 17}
            y={22 + row * 20}
            width="12"
            height="12"
            rx="3"
          />
        {/each}
      {/each}
      <circle class="ring" cx="48" cy="48" r="15" />
    </svg>
    <p><b>1.</b> {e('help1')}</p>
  </li>
  <li>
    <svg viewBox="0 0 96 120" aria-hidden="true">
      <rect class="phone" x="16" y="4" width="64" height="112" rx="10" />
      <rect class="app" x="24" y="22" width="48" height="22" rx="4" />
      <rect class="card" x="24" y="50" width="48" height="30" rx="4" />
      <rect class="hit" x="28" y="55" width="26" height="4" rx="2" />
      <text x="48" y="75" text-anchor="middle">407 918</text>
      <rect class="app" x="24" y="86" width="48" height="22" rx="4" />
    </svg>
    <p><b>2.</b> {e('help2')}</p>
  </li>
  <li>
    <svg viewBox="0 0 96 120" aria-hidden="true">
      <rect class="phone" x="16" y="4" width="64" height="112" rx="10" />
      {#each [0, 1, 2, 3, 4, 5] as cell (cell)}
        <rect class="card" x={22 + cell * 9} y="36" width="7" height="14" rx="2" />
      {/each}
      <rect class="press" x="22" y="60" width="52" height="14" rx="4" />
    </svg>
    <p><b>3.</b> {e('help3')}</p>
  </li>
</ol>
<p class="clock">{e('helpClock')}</p>

<style>
  ol {
    display: flex;
    flex-direction: column;
    gap: 16px;
    padding: 8px 0 16px;
  }
  li {
    display: flex;
    align-items: center;
    gap: 16px;
  }
  .clock {
    padding-bottom: 16px;
  }
  svg {
    width: 96px;
    height: 120px;
  }
  .phone {
    fill: var(--surface);
    stroke: var(--ink);
    stroke-width: 2;
  }
  .app {
    fill: var(--line);
  }
  .hit {
    fill: var(--ink);
  }
  .ring {
    fill: none;
    stroke: var(--red);
    stroke-width: 2.5;
  }
  .card {
    fill: var(--paper);
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .press {
    fill: var(--red);
  }
  text {
    font-size: 11px;
    font-weight: 600;
    fill: var(--ink);
  }
</style>
