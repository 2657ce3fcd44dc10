/** The tour of this tab. It is apart from `tour.ts`, so that the badge loads none of its texts. */
import type { DemoTour } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';

export const START_PAGE = '/trinh-dien';
export const ALTER_PAGE = '/thu-sua-ho-so';
export const GUEST_PAGE = '/du-hop';
export const tour = new Remembered<DemoTour | null>('demo-tour', null, 'tab');
