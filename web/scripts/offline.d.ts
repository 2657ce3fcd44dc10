import type { Plugin, PluginOption } from 'vite';

export function offlinePage(plugins: (svelteConfig: string) => PluginOption[]): Plugin;
