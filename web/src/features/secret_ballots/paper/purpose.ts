/** Which matter the chair's dialog proposes at an agenda item. */
import type { AgendaItem, MatterOffer } from '$lib/api/types';
import { foldText } from '$lib/i18n/search';

/** By which an agenda tells matters of one kind of decision apart; without marks. */
const WORDS: Partial<Record<MatterOffer['purpose'], RegExp>> = {
  committee: /chi uy|ban chap hanh/,
  secretary: /(^|[^o] |[^h]o )bi thu/,
  deputy: /pho bi thu/,
  delegates: /(bau|cu)( \S+){0,2} dai bieu|dai bieu (di )?du/,
  reprimand: /khien trach/,
  warning: /canh cao/,
  removal: /cach chuc/,
};

/** The first open one of those that its title names, or else its motion, or else of its kind. */
export function purposeOf(item: AgendaItem | undefined, offers: MatterOffer[]): string {
  const ofKind = offers.filter((one) => one.decision === item?.decision && !one.of);
  const namedIn = (text?: string | null) =>
    ofKind.filter((one) => WORDS[one.purpose]?.test(foldText(text ?? '')));
  const fitting = [namedIn(item?.title), namedIn(item?.motion)].find((found) => found.length);
  // An item that elects the committee goes on to its leaders, whether it says so or not.
  const goesOn = !fitting || fitting.some((one) => one.purpose === 'committee');
  return [...(fitting ?? []), ...(goesOn ? ofKind : [])].find((one) => !one.refused)?.purpose ?? '';
}
