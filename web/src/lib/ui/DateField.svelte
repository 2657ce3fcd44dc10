<!-- A date or date-and-time input in Vietnamese order. A browser's own field follows the
     browser's language, and an English one shows 12/03 for the third of December. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { texts } from '$lib/i18n';
  import { deviceClock } from '$lib/i18n/written';
  import { later } from '$texts/vi/ui-later';
  import Field from './Field.svelte';
  import { parseDate, formatDate, moment } from './date-input';

  interface Props {
    label: string;
    /** `2026-12-03`, with `hour` `2026-12-03T19:30`; empty while what is written is neither. */
    value: string;
    hour?: boolean;
    hint?: string;
    error?: string;
    required?: boolean;
    /** Something is written that is no date. */
    unreadable?: boolean;
  }
  let {
    label,
    value = $bindable(),
    hour = false,
    hint = '',
    error = '',
    required,
    unreadable = $bindable(),
  }: Props = $props();
  const t = texts(later);
  let text = $state(untrack(() => formatDate(value)));
  let left = $state(false);

  $effect(() => {
    const read = parseDate(text, hour);
    if (read !== untrack(() => value)) value = read;
    unreadable = !read && !!text.trim();
  });
  $effect(() => {
    if (value !== untrack(() => parseDate(text, hour))) text = formatDate(value);
  });

  /** On a device in another time zone: which clock the field means. */
  const zone = $derived.by(() => {
    const here = hour && deviceClock(value ? moment(value) : new Date());
    if (!here) return '';
    return value ? t('when.abroad', { here }) : t('when.abroad.empty');
  });

  function leave() {
    left = true;
    if (value) text = formatDate(value);
  }
</script>

<Field
  {label}
  hint={[hint || t(hour ? 'when.hour' : 'when.day'), zone].filter(Boolean).join('. ')}
  bind:value={text}
  error={error || (left && text.trim() && !value ? t(hour ? 'when.no_hour' : 'when.no_day') : '')}
  autocomplete="off"
  spellcheck={false}
  {required}
  onblur={leave}
/>
