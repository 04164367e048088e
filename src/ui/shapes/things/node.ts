/** The definition of a node. A picture only chooses its size and contents. */
import type { Box, BoxOptions } from '../../diagram/box.ts';
import type { Target } from '../../diagram/frame.ts';
import { type PanelLook, panelPaint, panelTitle, type TitleStyle } from './panel.ts';

export const nodeId = (name: string): string => `node:${name}`;

export const nodeTarget = (name: string, ...details: readonly (string | undefined)[]): Target => ({
  kind: 'object',
  id: `nodes/${name}`,
  label: [name, ...details].filter(Boolean).join(', '),
});

export const nodeShape = (name: string, look: PanelLook = {}): BoxOptions => ({
  id: nodeId(name),
  paint: panelPaint(look),
});

export const nodeTitle = (name: string, size: number, style: TitleStyle = {}): Box =>
  panelTitle('node', name, size, { lettersMax: 16, ...style });
