<!-- The sheet of names for the dues of some months: mark all, then tap the exceptions. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/dues';
  import NameGrid from '$features/session/console/NameGrid.svelte';
  import { allPaid, choose, chosen, counted, stored, tapped } from './sheet';
  import type { Line, Marks, State } from './sheet';

  interface Props {
    lines: Line[];
    months: number[];
    marks: Marks;
    /** How many have paid, in words. */
    counted: string;
    onmark: (marks: Marks) => void;
  }
  let { lines, months, marks, counted: count, onmark }: Props = $props();
  const columns: { value: State; label: string; icon: typeof Check }[] = [
    { value: 'paid', label: t('paid'), icon: Check },
    { value: 'unpaid', label: t('unpaid'), icon: X },
    { value: 'exempt', label: t('exempt'), icon: Minus },
  ];
  const people = $derived(lines.filter((line) => tapped(line, months).length));
  const begun = $derived(people.some((line) => chosen(line, months, marks) === 'paid'));

  /** What is recorded already, where the months differ. */
  function note(line: Line): string {
    const own = counted(line, months);
    if (!own.length) return t('note.none');
    if (new Set(own.map((month) => stored(line, month))).size < 2) return '';
    return (['paid', 'exempt'] as const)
      .flatMap((state) => {
        const those = own.filter((month) => stored(line, month) === state);
        return those.length ? t(`note.${state}`, { months: those.join(', ') }) : [];
      })
      .join('. ');
  }
</script>

<NameGrid
  label={t('title')}
  {people}
  {columns}
  {note}
  usual={begun ? 'paid' : 'unpaid'}
  chosen={(line) => chosen(line, months, marks)}
  onchoose={(line, state) => onmark(choose(line, months, marks, state))}
>
  {#snippet head()}
    <Button small onclick={() => onmark(allPaid(lines, months, marks))}>{t('all')}</Button>
    <span class="meta" role="status">{count}</span>
  {/snippet}
</NameGrid>
