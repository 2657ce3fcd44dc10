<!-- The floor: who speaks and for how long, then the queue. -->
<script lang="ts">
  import Hand from '@lucide/svelte/icons/hand';
  import Medal from '@lucide/svelte/icons/medal';
  import MessageSquareText from '@lucide/svelte/icons/message-square-text';
  import Volume from '@lucide/svelte/icons/volume-2';
  import type { Person } from '$lib/api/types';
  import { duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import { t } from '$texts/vi/chair';
  import { secondsSince } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const floor = $derived(controller.view.floor);
  const dropped = $derived(floor && controller.person(floor.person)?.attendance === 'dropped');
  const spent = $derived(floor ? secondsSince(floor.counted_from, controller.now) : 0);
  const left = $derived(floor ? floor.limit_seconds - spent : 0);

  function waited(person: Person): string {
    if (person.attendance === 'dropped') return t('floor.dropped');
    const where = person.place === 'in_room' ? t('place.in_room') : t('place.remote');
    if (!person.asked_floor_at) return where;
    const seconds = secondsSince(person.asked_floor_at, controller.now);
    const time =
      seconds < 60
        ? t('floor.seconds', { n: seconds })
        : t('floor.minutes', { n: Math.floor(seconds / 60) });
    return t('floor.waited', { where, time });
  }
</script>

<div class="panel">
  <div class="rows">
    {#if floor}
      <div class="row now">
        <span class="lead"><Volume size={22} /></span>
        <div class="who">
          <b>{controller.name(floor.person)}</b>
          <span>{t(dropped ? 'floor.dropped' : 'floor.speaking')}</span>
        </div>
        <div class={['time', { over: left < 0 }]}>
          <span class="bar" aria-hidden="true">
            <i style:width="{Math.min(100, (100 * spent) / floor.limit_seconds)}%"></i>
          </span>
          <span>
            {#if left < 0}
              {t('floor.over', { time: duration(-left) })}
            {:else}
              <Digits text="{duration(spent)} / {duration(floor.limit_seconds)}" />
            {/if}
          </span>
        </div>
        {#if controller.may('end-floor')}
          {#key floor.person}
            <Button
              small
              kind="quiet"
              onclick={() => controller.do('end-floor', { person: floor.person })}
            >
              {t('floor.end')}
            </Button>
          {/key}
        {/if}
      </div>
    {/if}
    <ol>
      {#each controller.view.queue as id, place (id)}
        {const person = $derived(controller.person(id))}
        {#if person}
          <li class="row">
            <span class="lead">{place + 1}</span>
            <div class="who">
              <b id="asks-{id}">{person.name}</b>
              <span class="detail">
                {waited(person)}
                {#if person.honour}<span class="honour">
                    <Medal size={16} />{person.honour}
                  </span>{/if}
              </span>
            </div>
            {#if controller.may('lower-hand')}
              <Button
                small
                kind="quiet"
                aria-describedby="asks-{id}"
                onclick={() => controller.do('lower-hand', { person: id })}
              >
                {t('floor.lower')}
              </Button>
            {/if}
            {#if person.attendance !== 'dropped' && controller.may('give-floor')}
              <Button
                small
                kind="quiet"
                aria-describedby="asks-{id}"
                onclick={() => controller.do('give-floor', { person: id })}
              >
                {#snippet icon()}<Hand size={20} />{/snippet}
                {t('floor.invite')}
              </Button>
            {/if}
          </li>
        {/if}
      {/each}
    </ol>
    {#if !floor && !controller.view.queue.length}
      <p class="none">{t('floor.none')}</p>
    {/if}
  </div>
  <footer>
    <MessageSquareText size={22} />
    <span>{t('floor.spoke', { n: controller.view.spoke_on_item })}</span>
    {#if controller.may('ask-floor') && !floor && controller.view.me && !controller.view.queue.includes(controller.view.me)}
      <span class="self">
        <Button
          small
          kind="quiet"
          onclick={() => controller.do('give-floor', { person: controller.view.me })}
        >
          {t('floor.ask_self')}
        </Button>
      </span>
    {/if}
  </footer>
</div>

<style>
  .panel {
    display: flex;
    flex-direction: column;
    flex: 1 0 auto;
    background: var(--surface);
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    padding: 8px 20px;
    min-height: 44px;
  }
  footer {
    border-top: 1px solid var(--line);
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  .self {
    margin-left: auto;
  }
  .rows {
    flex: 1;
    container-type: inline-size;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 18px;
    min-height: 61px;
    padding: 6px 12px 6px 20px;
    border-bottom: 1px solid var(--line);
  }
  .now {
    background: var(--sunken);
  }
  .lead {
    display: grid;
    place-items: center;
    width: 24px;
    font-size: 1.125rem;
    font-weight: 600;
    color: var(--ink-3);
  }
  .who {
    flex: 1;
    min-width: 160px;
    display: flex;
    flex-direction: column;
    line-height: 1.35;
  }
  .who b {
    font-size: 1.125rem;
  }
  .who span {
    font-size: 1rem;
    color: var(--ink-3);
  }
  .detail {
    display: flex;
    flex-wrap: wrap;
    gap: 0 14px;
  }
  .who .honour {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    font-weight: 600;
    color: var(--gold-ink);
  }
  .time {
    display: flex;
    align-items: center;
    gap: 14px;
    font-weight: 600;
    font-size: 1.0625rem;
  }
  .over {
    color: var(--warn);
  }
  .bar {
    width: 100px;
    height: 8px;
    border-radius: 4px;
    background: var(--line);
    overflow: hidden;
  }
  .bar i {
    display: block;
    height: 100%;
    background: var(--ink);
  }
  .over .bar i {
    background: var(--warn);
  }
  .none {
    padding: 18px 20px;
    color: var(--ink-3);
  }
  /* Name, time and button stay in one line. */
  @container (max-width: 625px) {
    .bar {
      display: none;
    }
  }
</style>
