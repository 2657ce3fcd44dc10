<!-- One enrolled device: how it came, whom else it serves, and the officer's acts. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { enrolOfficer } from '$texts/vi/enrol-officer';
  import type { EnrolledDevice } from './enrolments';

  interface Props {
    device: EnrolledDevice;
    mayChange: boolean;
    onrevoke: (disowned: boolean) => Promise<unknown>;
  }
  let { device, mayChange, onrevoke }: Props = $props();
  const t = texts(enrolOfficer);
  let revoking = $state(false);
  const sharers = $derived([
    ...device.shared_with,
    ...(device.shared_elsewhere ? [t('elsewhere', { n: device.shared_elsewhere })] : []),
  ]);
  const revoke = (disowned: boolean) => onrevoke(disowned).then(() => (revoking = false));
</script>

<li>
  <div>
    <b>{device.label}</b>
    <span class="meta">
      {t(`by.${device.way}`, {
        by: device.issued_by,
        time: clock(device.enrolled_at),
        day: day(device.enrolled_at),
      })}
    </span>
    {#if sharers.length}<span>{t('shared', { names: sharers.join(', ') })}</span>{/if}
    {#if device.doubt && !device.revoked_at}
      <span class="doubt">{t(`doubt.${device.doubt}`, { name: device.enrolled_as })}</span>
    {:else if device.checked_by}
      <span class="meta">{t('checked', { by: device.checked_by })}</span>
    {/if}
    {#if device.revoked_at}
      <span>{t(device.disowned ? 'disowned' : 'revoked', { day: day(device.revoked_at) })}</span>
    {/if}
    {#if mayChange && !device.disowned}
      <span class="acts">
        {#if revoking}
          {#if !device.revoked_at}
            <Button small onclick={() => revoke(false)}>{t('revoke.lost')}</Button>
          {/if}
          <Button small onclick={() => revoke(true)}>{t('revoke.disown')}</Button>
          <Button small kind="quiet" onclick={() => (revoking = false)}>{t('cancel')}</Button>
        {:else}
          <Button small kind="quiet" onclick={() => (revoking = true)}>
            {t(device.revoked_at ? 'revoke.more' : 'revoke')}
          </Button>
        {/if}
      </span>
    {/if}
  </div>
</li>

<style>
  .doubt {
    color: var(--warn);
    font-weight: 600;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding-top: 8px;
  }
</style>
