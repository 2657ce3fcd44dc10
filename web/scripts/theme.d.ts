import type { Plugin } from 'vite';

export function themeScript(more: string): Plugin;
