<!-- The number to call and a new code: the reader's own, or, given `members`, one of theirs. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { Summons } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Select from '$lib/ui/Select.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import GuideLink from '$features/guide/GuideLink.svelte';
  import { telephoneCode } from '$texts/vi/telephone-code';

  let { id, members }: { id: string; members?: Summons[] } = $props();
  const t = texts(telephoneCode);
  const access = resource(() => get(`/api/sessions/${id}/telephone`));
  const action = new Action({ stepUp: true });
  let chosen = $state('');
  /** By member id; the reader's own is under the empty id. */
  const codes = $state<Record<string, string>>({});
  const name = $derived(members?.find((member) => member.member_id === chosen)?.name);
  const replaces = $derived(!members && access.value?.has_code);

  const issue = (member_id: string) =>
    action.run(async () => {
      const { code } = await (members
        ? post(`/api/sessions/${id}/telephone/codes`, { member_id })
        : post(`/api/sessions/${id}/telephone/my-code`));
      codes[member_id] = code;
    });
</script>

{#if access.value?.offered}
  {const { number } = $derived(access.value)}
  <Card>
    <div class="parts">
      <h2>{t('title')}</h2>
      <p>{number ? t('dial', { number }) : t('dialUnknown')}</p>
      {#if members}
        <Select
          label={t('member')}
          empty={t('choose')}
          options={members.map((member) => ({ value: member.member_id, label: member.name }))}
          bind:value={chosen}
        />
      {/if}
      {#if codes[chosen]}
        <p class="code" role="status">{t('code', { code: codes[chosen]! })}</p>
        <p class="second">{name ? t('tell', { name }) : t('once')}</p>
      {:else if replaces}
        <p class="second">{t('replaces')}</p>
      {/if}
      <ErrorText text={action.error} />
      <div class="buttons">
        {#if !codes[chosen] && (chosen || !members)}
          <Button small busy={action.busy} onclick={() => issue(chosen)}>
            {t(members ? 'issue' : replaces ? 'replace' : 'get')}
          </Button>
        {/if}
        <GuideLink to="goi-dien" />
      </div>
    </div>
  </Card>
  <StepUp {action} />
{/if}

<style>
  .parts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
  }
  .code {
    font-size: 1.75rem;
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
</style>
