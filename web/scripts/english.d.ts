import type { Plugin } from 'vite';

export function englishScript(): string;
export function englishTexts(): { plugin: Plugin; reader: Plugin; loader: string };
