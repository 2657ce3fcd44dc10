<!-- The demo's page of fictional people, each with an address, a password and the current code. -->
<script lang="ts">
  import { resource } from '$lib/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { phone } from '$lib/i18n/phone';
  import { reactiveNow } from '$lib/clock.svelte';
  import { entry } from '$texts/vi/entry';
  import EntryPage from './EntryPage.svelte';

  const e = texts(entry);
  const demo = resource(async () => {
    const { people } = await get('/api/demo/people');
    return { people, until: Date.now() + 1000 * (people[0]?.code_seconds_left ?? 30) };
  });
  const people = $derived(demo.value?.people ?? []);
  const trouble = $derived(demo.error || (demo.value && !people.length ? e('demoEmpty') : ''));
  const left = $derived(Math.max(0, Math.ceil(((demo.value?.until ?? 0) - reactiveNow()) / 1000)));

  demo.poll(() => !!demo.error && 5000);
  $effect(() => {
    if (demo.value && left === 0) void demo.reload();
  });
</script>

<EntryPage>
  <h1>{e('demoTitle')}</h1>
  <p class="second">{e('demoLead')}</p>
  {#if trouble}<p role="alert">{trouble}</p>{/if}
  <ul>
    {#each people as person (person.url)}
      <li>
        <Card>
          <h2>{person.name}</h2>
          <p class="meta">{person.title}, {phone(person.phone)}</p>
          <dl>
            <div>
              <dt>{e('demoPassword')}</dt>
              <dd>{person.password}</dd>
            </div>
            <div>
              <dt>{e('demoCode')}</dt>
              <dd>
                <Digits text={person.code} />
                <span class="meta">{e('seconds', { seconds: left })}</span>
              </dd>
            </div>
          </dl>
          {#if person.messages.length}
            <details>
              <summary>{e('demoMessages')}</summary>
              {#each person.messages as message, i (i)}
                <p class="message">{message}</p>
              {/each}
            </details>
          {/if}
          <Button small wide href={person.url}>{e('demoOpen', { name: person.name })}</Button>
        </Card>
      </li>
    {/each}
  </ul>
</EntryPage>

<style>
  ul {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  dl {
    margin: 8px 0 12px;
  }
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  .message {
    margin: 4px 0 8px;
    padding: 10px 14px;
    border-radius: var(--r-control);
    background: var(--sunken);
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  dl div {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 12px;
  }
  dt {
    color: var(--ink-3);
  }
  dd {
    font-weight: 600;
  }
</style>
