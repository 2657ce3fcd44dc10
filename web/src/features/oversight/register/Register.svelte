<!-- One cell in the committee's register: its members, its permits and every change. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { cellPath } from '../desk/measures';
  import OfficerPage from '../portal/OfficerPage.svelte';
  import EnrolSummary from '../enrolment/EnrolSummary.svelte';
  import MemberDevices from '../enrolment/MemberDevices.svelte';
  import History from './History.svelte';
  import Member from './Member.svelte';
  import Offices from './Offices.svelte';
  import Permits from './Permits.svelte';
  import { t } from './register';

  let { peer, cell }: { peer: string; cell: string } = $props();
  const path = $derived(cellPath({ peer_id: peer, cell_id: cell }));
  const found = resource(() => get(`/api/officer/cells/${path}/register`)).poll(10_000);
  const base = $derived(`/api/officer/cells/${path}` as const);
  const enrolments = resource(() => get(`${base}/enrolments`)).poll(10_000);
</script>

<OfficerPage title={found.value?.cell.name ?? t('title')} detail={found.value ? t('title') : ''}>
  <Loaded of={found}>
    {#snippet children(register)}
      {@const { server, key, changed_at } = register.cell}
      {#if !register.intact}<Banner title={t('damaged')}>{t('damaged.why')}</Banner>{/if}
      {#if key}<Banner title={t('namesake')}>{t('origin', { server, key })}</Banner>{/if}
      <div class="columns">
        <div>
          <Permits {register} onchange={(next) => (found.value = next)} />
          {#if register.offices.length}<Offices offices={register.offices} />{/if}
          {#if register.history.length}<History
              lines={register.history}
              head={register.head}
            />{/if}
        </div>
        <div class="members">
          {#if changed_at}
            <h2>{t('members', { n: register.members.length })}</h2>
            <p class="second">{t('supplied')}</p>
            <EnrolSummary {base} {enrolments} />
            <Rows>
              {#each register.members as member (member.id)}
                <li>
                  <Member {member} /><MemberDevices {base} {enrolments} memberId={member.id} />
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
</OfficerPage>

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
