<!-- The account page's choices for this device: installation, push messages, offline reading. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, get } from '$lib/api/client';
  import { device } from './device.svelte';
  import { installation } from './install.svelte';
  import { canPush } from './push';
  import { self } from '$lib/state/me.svelte';
  import { inApp, systemOf } from '$lib/browser/in-app';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import InApp from '$lib/ui/InApp.svelte';
  import { t } from '$texts/vi/app';

  const ios = systemOf(navigator.userAgent) === 'ios';
  const offer = resource(() => get('/api/me/app'));
  const serverKey = $derived(offer.value?.push_key ?? null);
  const describe = (sentence: string) => (error: unknown) =>
    error instanceof ApiError ? error.message : sentence;
  const pushing = new Action({ describe: describe(t('pushFailed')) });
  const keeping = new Action({ describe: describe(t('offlineFailed')) });
  const summonses = $derived(device.kept?.summonses ?? []);
  const papers = $derived(summonses.flatMap((one) => one.papers).length);

  const switchPush = () =>
    pushing.run(async () => {
      if (device.push) return device.setPush(null);
      // At once: Safari asks only during the press.
      if ((await Notification.requestPermission()) === 'granted') await device.setPush(serverKey);
      else pushing.error = t('pushDenied');
    });
</script>

<section>
  <h2>{t('title')}</h2>
  {#if inApp(navigator.userAgent)}
    <InApp why={(browser) => t('inApp', { browser })} />
  {:else}
    <Card rows>
      <ul>
        <li>
          <h3>{t('install')}</h3>
          {#if installation.done}
            <p class="meta">{t('installed')}</p>
          {:else if installation.prompt}
            <p class="meta">{t('installLead')}</p>
            <Button small onclick={() => installation.ask()}>{t('installPress')}</Button>
          {:else}
            <p class="meta">{t(ios ? 'installIos' : 'installMenu')}</p>
          {/if}
        </li>
        {#if serverKey}
          <li>
            <h3>{t('push')}</h3>
            {#if canPush()}
              <p class="meta" role="status">{t(device.push ? 'pushIsOn' : 'pushLead')}</p>
              <Button small busy={pushing.busy} onclick={switchPush}>
                {t(device.push ? 'pushOff' : 'pushOn')}
              </Button>
              <ErrorText text={pushing.error} />
            {:else}
              <p class="meta">
                {t(ios && !installation.done ? 'pushNeedsInstall' : 'pushUnsupported')}
              </p>
            {/if}
          </li>
        {/if}
        {#if 'serviceWorker' in navigator && (self.me?.member_id || device.offline)}
          <li>
            <h3>{t('offline')}</h3>
            <p class="meta" role="status">
              {#if !device.offline}{t('offlineLead')}
              {:else if keeping.busy}{t('offlineSaving')}
              {:else if !summonses.length}{t('offlineEmpty')}
              {:else}{t('offlineKept', { summonses: summonses.length, papers })}{/if}
            </p>
            <Button
              small
              busy={keeping.busy}
              onclick={() => keeping.run(() => device.setOffline(!device.offline))}
            >
              {t(device.offline ? 'offlineOff' : 'offlineOn')}
            </Button>
            <ErrorText text={keeping.error} />
          </li>
        {/if}
      </ul>
    </Card>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding-top: 8px;
  }
  li {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 6px;
    padding: 14px 18px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  h3 {
    font-size: 1em;
  }
</style>
