/** Loads the room's code before the member enters. The browser keeps it until the next release. */
import { importMediaRoom } from '$lib/media/code.svelte';

/** What sound needs. A failure is left to the room, which asks again. */
export async function loadSoundAhead(): Promise<void> {
  await Promise.allSettled([import('./DeviceTest.svelte'), importMediaRoom()]);
}

export async function loadStageAhead(): Promise<void> {
  await import('./RoomStage.svelte').catch(() => {});
}
