import type { Plugin } from 'vite';

export const SELDOM: string;
export function chunkOf(id: string, graph: unknown): string | null;
export function startFirst(): Plugin;
export function mediaFiles(): Plugin;
