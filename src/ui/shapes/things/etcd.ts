/** The definition of etcd. A picture only chooses its size and contents. */
import type { Box, BoxOptions } from '../../diagram/box.ts';
import { type PanelLook, panelPaint, panelTitle, type TitleStyle } from './panel.ts';

export const etcdShape = (look: PanelLook = {}): BoxOptions => ({ id: 'etcd', paint: panelPaint(look) });

export const etcdTitle = (size: number, style: TitleStyle = {}): Box =>
  panelTitle('etcd', 'etcd', size, style);
