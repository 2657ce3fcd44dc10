<!-- The demo's start page: three roles with a tour, and every fictional person without one. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Header from '$lib/ui/Header.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Languages from './Languages.svelte';
  import RoleCard from './RoleCard.svelte';
  import { entryLink, language, ROLES, t } from './tour';

  // The one-time codes change, and at the first start the people appear one by one.
  const demo = resource(() => get('/api/demo/people')).poll(10_000);
</script>

<main lang={language}>
  <Header>
    {#snippet end()}
      <Languages />
    {/snippet}
  </Header>
  <div>
    <h1>{t('title')}</h1>
    <p class="second">{t('lead')} {t('invented')}</p>
  </div>
  <Loaded of={demo}>
    {#snippet children({ people })}
      <ul>
        {#each ROLES as role (role)}
          {const person = $derived(people.find((person) => person.tour === role))}
          {#if person}<RoleCard {role} {person} />{/if}
        {/each}
      </ul>
      <details class="people">
        <summary>{t('people', { count: people.length })}</summary>
        <ul>
          {#each people as person (person.phone)}
            {const { phone, password, code } = $derived(person)}
            <li>
              <Button small wide href={entryLink(person)}>{person.name}</Button>
              <p lang="vi">{person.title}</p>
              <p class="meta">{t('credentials', { phone, password, code })}</p>
              {#if person.messages.length}
                <details>
                  <summary>{t('messages')}</summary>
                  {#each person.messages as message, index (index)}
                    <p class="message" lang="vi">{message}</p>
                  {/each}
                </details>
              {/if}
            </li>
          {/each}
        </ul>
      </details>
    {/snippet}
  </Loaded>
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: 20px;
    width: 100%;
    max-width: 82rem;
    margin: 0 auto;
    padding: 12px var(--side) 24px;
  }
  h1 {
    max-width: 30em;
    margin-bottom: 8px;
    font-size: clamp(1.25rem, 2.6vw, 2.25rem);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(17rem, 100%), 1fr));
    gap: 20px;
  }
  .people {
    padding: 0 20px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
  .message {
    margin-bottom: 8px;
    padding: 10px 14px;
    border-radius: var(--r-control);
    background: var(--sunken);
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
</style>
