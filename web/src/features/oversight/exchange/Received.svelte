<!-- The papers and notices of the higher committee. One press passes one on. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import { exchange } from '$texts/vi/exchange';

  interface Props {
    root: string;
    list: components['schemas']['ReceivedDispatch'][];
    onchange: () => unknown;
  }
  let { root, list, onchange }: Props = $props();
  const t = texts(exchange);
  const say = texts(dispatches);
  const action = new Action();
  const url = (id: string) => `/api/officer/bodies/${root}/received/${id}` as const;
  const forward = (id: string) => action.run(() => post(`${url(id)}/forward`).then(onchange));
</script>

<ErrorText text={action.error} />
<Rows>
  {#each list as { dispatch: one, forwarded, remaining } (one.id)}
    <li>
      <div>
        <b id="received-{one.id}">{say(`kind.${one.kind}`)}: {one.title}</b>
        {#if one.number}<p>{say('numbered', { number: one.number })}</p>{/if}
        <p class="text">{one.text}</p>
        {#if one.intact}
          <p class="meta">
            {t('from', { by: one.by, issuer: one.issuer, day: day(one.at) })}
            <a href="{url(one.id)}.json" download>{say('envelope')}</a>
          </p>
        {:else}<ErrorText text={say('broken')} />{/if}
      </div>
      {#if one.file}
        <Button small kind="quiet" href="{url(one.id)}.pdf" target="_blank">
          {say('enclosure')}
        </Button>
      {/if}
      {#if remaining && one.intact}
        <Button
          small
          busy={action.busy}
          onclick={() => forward(one.id)}
          aria-describedby="received-{one.id}"
        >
          {t('forward', { n: remaining })}
        </Button>
      {:else if forwarded}<Chip kind="ok">{t('forwarded', { n: forwarded })}</Chip>{/if}
    </li>
  {/each}
</Rows>

<style>
  .text {
    white-space: pre-line;
  }
  a {
    display: flex;
    width: fit-content;
    align-items: center;
    min-height: 48px;
  }
</style>
