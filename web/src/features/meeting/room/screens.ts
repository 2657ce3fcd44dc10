/** The screens that the member's room loads ahead, besides those of the stage. */
export const ROOM_SCREENS = [
  () => import('$features/accounts/identity/FactorPrompt.svelte'),
  () => import('./SpeakerStrip.svelte'),
  ...Object.values(import.meta.glob('./*Sheet.svelte')),
  () => import('../stage/ReadMinutes.svelte'),
  () => import('$features/session/draft/DraftText.svelte'),
  () => import('../followup/InRoom.svelte'),
  () => import('./PaperNotice.svelte'),
  () => import('./Ended.svelte'),
];
