<!-- The user's device keys in this session's log, and the revocation of a lost one. -->
<script lang="ts">
  import KeyRound from '@lucide/svelte/icons/key-round';
  import { resource } from '$lib/state/resource.svelte';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { inGroups } from '$lib/ui/fingerprint';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { self } from '$lib/state/me.svelte';
  import { storedKey } from '$features/session/protocol/keys';
  import { deviceKeys } from '$texts/vi/device-keys';

  let { id }: { id: string } = $props();
  const t = texts(deviceKeys);
  const view = resource(() => get(`/api/sessions/${id}/view`));
  const keys = $derived(view.value?.my_keys ?? []);
  /** Where the browser stores nothing, no key is this device's. */
  const stored = resource(() => storedKey(id, self.me?.account_id ?? ''));
  const here = $derived(stored.value?.keyId);
  const action = new Action();
  const trouble = $derived(action.error || view.outage);

  const revoke = (key_id: string) =>
    action.run(async () => {
      const command_id = crypto.randomUUID();
      await post(`/api/sessions/${id}/commands/revoke-device`, { command_id, key_id });
      void view.reload();
    }, key_id);
</script>

{#if keys.length}
  <Card>
    <h2><KeyRound size={22} /> {t('title')}</h2>
    <p class="second">{t('why')}</p>
    {#if trouble}<Banner title={trouble} urgent />{/if}
    <ul>
      {#each keys as key (key.key_id)}
        <li>
          <span>
            <span>
              <b>{key.label || t('unnamed')}</b>{#if key.key_id === here}, {t('here')}{/if}
            </span>
            <span class="meta">
              {t('key', { key: inGroups(key.key_id), time: clock(key.certified_at) })}
            </span>
          </span>
          {#if key.revoked_at}
            <span class="meta">{t('revoked', { time: clock(key.revoked_at) })}</span>
          {:else}
            <Button
              small
              kind="quiet"
              busy={action.running === key.key_id}
              onclick={() => revoke(key.key_id)}
            >
              {t('revoke')}
            </Button>
          {/if}
        </li>
      {/each}
    </ul>
  </Card>
{:else}
  <ErrorText text={trouble} />
{/if}

<style>
  h2 {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  ul {
    display: grid;
    gap: 12px;
    list-style: none;
  }
  .second {
    padding: 4px 0 12px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
    padding-top: 12px;
    border-top: 1px solid var(--line);
  }
  li > span:first-child {
    display: grid;
    flex: 1 1 240px;
    min-width: 0;
  }
</style>
