import type { Plugin } from 'vite';

export function anchorOf(words: string): string;
export function guidePages(): Plugin;
