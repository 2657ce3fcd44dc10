<!-- One cell in the committee's register: its members, its permits and every change. -->
<script lang="ts">
  import type { Resource } from '$lib/state/resource.svelte';
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import History from './History.svelte';
  import Member from './Member.svelte';
  import Offices from './Offices.svelte';
  import Permits from './Permits.svelte';
  import { t, type CellRegister } from './register';

  interface Props {
    found: Resource<CellRegister>;
    /** The address of the page on which members' phones are enrolled. */
    hall: string;
  }
  let { found, hall }: Props = $props();
</script>

<Loaded of={found}>
  {#snippet children(register)}
    {const { server, key, changed_at } = $derived(register.cell)}
    {#if !register.intact}<Banner title={t('damaged')}>{t('damaged.why')}</Banner>{/if}
    {#if key}<Banner title={t('namesake')}>{t('origin', { server, key })}</Banner>{/if}
    <div class="columns">
      <div>
        <Permits {register} onchange={(next) => (found.value = next)} />
        {#if register.offices.length}<Offices offices={register.offices} />{/if}
        {#if register.history.length}<History lines={register.history} head={register.head} />{/if}
      </div>
      <div class="members">
        {#if changed_at}
          <h2>{t('members', { n: register.members.length })}</h2>
          <p class="second">{t('supplied')}</p>
          <div><Button small href={hall}>{texts(enrolOfficer)('hall')}</Button></div>
          <Rows>
            {#each register.members as member (member.id)}
              <li>
                <Member {member} />
              </li>
            {/each}
          </Rows>
        {:else}
          <Banner kind="quiet" title="{t('unsent')}.">{t('unsent.why')}</Banner>
        {/if}
      </div>
    </div>
  {/snippet}
</Loaded>

<style>
  .columns {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: 24px;
  }
  .columns > div {
    flex: 2 1 18em;
    min-width: 0;
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  .columns > .members {
    flex: 3 1 26em;
  }
</style>
