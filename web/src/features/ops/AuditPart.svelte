<!-- The audit log, newest first. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { lookUp, texts } from '$lib/i18n';
  import { clockSeconds, day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { admin } from '$texts/vi/admin';
  import Loaded from '$lib/ui/Loaded.svelte';

  const t = texts(admin);
  const audit = resource(() => get('/api/admin/audit'));
</script>

<Loaded of={audit}>
  {#snippet children(value)}
    {#if value.lines.length}
      <Card rows>
        <!-- Wide tables scroll by keyboard. -->
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="scroll" tabindex="0" role="group" aria-label={t('tab.audit')}>
          <table>
            <thead>
              <tr>
                <th>{t('audit.at')}</th>
                <th>{t('audit.who')}</th>
                <th>{t('audit.action')}</th>
                <th>{t('audit.subject')}</th>
              </tr>
            </thead>
            <tbody>
              {#each value.lines as line, i (i)}
                <tr>
                  <td>{clockSeconds(line.at)}, {day(line.at)}</td>
                  <td>{line.who}</td>
                  <td>{lookUp(admin, `audit.do.${line.action}`) ?? line.action}</td>
                  <td>{line.subject}</td>
                </tr>
              {/each}
            </tbody>
          </table>
        </div>
      </Card>
    {:else}
      <p class="second">{t('audit.none')}</p>
    {/if}
  {/snippet}
</Loaded>

<style>
  .scroll {
    overflow-x: auto;
  }
  .scroll:focus-visible {
    outline-offset: -3px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 1.0625rem;
  }
  th,
  td {
    padding: 8px 14px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
  th {
    background: var(--sunken);
    font-weight: 600;
  }
  td:first-child,
  td:nth-child(2) {
    white-space: nowrap;
  }
  /* On a phone each line of the table is a small block of its own. */
  @media (max-width: 599px) {
    thead {
      display: block;
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    tr {
      display: block;
      padding: 10px 18px;
      border-bottom: 1px solid var(--line);
    }
    td {
      display: block;
      padding: 0;
      border: 0;
    }
    td:first-child {
      font-size: 1rem;
      color: var(--ink-3);
    }
    td:nth-child(3) {
      font-weight: 600;
    }
  }
</style>
