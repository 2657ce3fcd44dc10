/** The places in a dossier that `?phan=` can name, and the tab that holds each. */
export const TABS = ['tong-quan', 'ban-ghi', 'co-mat', 'van-ban'] as const;
export type Tab = (typeof TABS)[number];

/** Each is also the id of its element. Released links name them, because most were once tabs. */
const TAB_OF_SECTION = {
  'bieu-quyet': 'tong-quan',
  'xac-nhan': 'tong-quan',
  'nhan-xet': 'tong-quan',
  'cac-to': 'tong-quan',
  'viec-khac': 'van-ban',
} as const;
export type Section = keyof typeof TAB_OF_SECTION;

export interface Place {
  tab: Tab;
  section: Section | null;
}

const isSection = (name: string): name is Section => Object.hasOwn(TAB_OF_SECTION, name);

export function placeOf(search: string, defaultTab: Tab): Place {
  const name = new URLSearchParams(search).get('phan') ?? '';
  if (isSection(name)) return { tab: TAB_OF_SECTION[name], section: name };
  return { tab: TABS.find((tab) => tab === name) ?? defaultTab, section: null };
}
