import type { Plugin } from 'vite';

export function trimSvelte(): Plugin;
