/** The right rail's buttons as controls, for a phone's row and its menu. */
import ClipboardList from '@lucide/svelte/icons/clipboard-list';
import Files from '@lucide/svelte/icons/files';
import Hand from '@lucide/svelte/icons/hand';
import MessageSquare from '@lucide/svelte/icons/message-square';
import { t } from '$texts/vi/chair';
import type { ConsoleController, PanelName } from '$features/session/console/controller.svelte';
import type { Control } from '../stage/controls';

const opener = (
  controller: ConsoleController,
  name: PanelName,
  icon: Control['icon'],
): Control => ({
  id: name,
  label: t(`panel.${name}`),
  icon,
  pressed: controller.panel === name,
  press: () => controller.toggle(name),
});

export function queueControl(controller: ConsoleController): Control {
  const n = controller.view.queue.length;
  return { ...opener(controller, 'queue', Hand), state: n ? t('rail.waiting', { n }) : undefined };
}

export const panelControls = (controller: ConsoleController): Control[] => [
  opener(controller, 'papers', Files),
  ...(controller.may('give-task') ? [opener(controller, 'tasks', ClipboardList)] : []),
  ...(controller.view.chat_allowed ? [opener(controller, 'chat', MessageSquare)] : []),
];
