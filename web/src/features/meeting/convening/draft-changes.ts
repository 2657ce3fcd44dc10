/** Puts another person's change of a draft into words. */
import { texts } from '$lib/i18n';
import type { Change } from '$lib/state/merge';
import { convene } from '$texts/vi/convene';
import { fieldValue, t as edit } from '$texts/vi/edit';
import { t as kinds } from '$texts/vi/kinds';
import { inWords } from '$lib/ui/date-input';
import { type Draft, type DraftItem } from '$features/session/agenda';
import { monthInWords } from './months';

const t = texts(convene);
const changed = (label: string) => edit('field', { label, value: edit('changed') });

function describeItem({ path: [, key, field], before, after }: Change, theirs: Draft): string {
  if (!key) return changed(t('draft.order'));
  const at = theirs.lines.findIndex((line) => line.key === key);
  const line = theirs.lines[at];
  if (!line)
    return fieldValue(`${t('draft.agenda')}, ${edit('removed')}`, (before as DraftItem).title);
  const item = t('draft.item', { number: at + 1 });
  switch (field) {
    case undefined:
      return fieldValue(`${item}, ${edit(before ? 'changed' : 'added')}`, line.title);
    case 'title':
      return fieldValue(item, after);
    case 'minutes':
    case 'motion':
      return fieldValue(`${item}, ${t(`draft.item.${field}`)}`, after);
    case 'kind':
      return fieldValue(`${item}, ${t('draft.item.kind')}`, t(`draft.item.kind.${line.kind}`));
    case 'presenter':
      return changed(`${item}, ${t('draft.item.presenter')}`);
    case 'content':
      return fieldValue(
        `${item}, ${kinds('declare.item')}`,
        kinds(`content.${line.content || 'none'}`),
      );
    default:
      return changed(`${item}, ${t('draft.item.decision')}`);
  }
}

export function describeChange(change: Change, theirs: Draft): string {
  const fields: Record<keyof Draft, () => string> = {
    title: () => fieldValue(t('draft.name'), theirs.title),
    starts: () => fieldValue(t('draft.starts'), inWords(theirs.starts)),
    month: () => fieldValue(t('draft.month'), monthInWords(theirs.month ?? theirs.starts)),
    place: () => fieldValue(t('draft.place'), theirs.place),
    mode: () => fieldValue(t('draft.mode'), t(`draft.mode.${theirs.mode}`)),
    kind: () => fieldValue(kinds('kind'), kinds(theirs.kind)),
    participants: () => changed(t('draft.participants')),
    chair: () => changed(t('draft.presides')),
    minuteTaker: () => changed(t('draft.minute_taker')),
    lines: () => describeItem(change, theirs),
  };
  return fields[change.path[0] as keyof Draft]();
}
