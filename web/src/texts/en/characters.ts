export const characters = {
  converted: 'Symbols pasted from Word will become: {signs}',
  unreadable: 'The symbol after “{words}” cannot be read. Retype it or use words.',
  unreadableFirst: 'The symbol at the start cannot be read. Retype it or use words.',
  unprintable: 'The signed copy will print □ instead of {signs}. Use the Vietnamese alphabet.',
};
