import type { Wire } from '../../../protocol/ids.ts';
import { colourAt } from '../../kit/theme-colours.ts';

/** Colours that the overlay paints with, read once per theme from the page's variables. */
export interface Palette {
  readonly bg: string;
  readonly surface: string;
  readonly now: string;
  readonly nowdim: string;
  readonly ink: string;
  readonly text: string;
  readonly failed: string;
  readonly wires: Readonly<Record<Wire, string>>;
  readonly mono: string;
  readonly ui: string;
}

/** Reads the theme in force at an element. */
export function readPalette(element: Element): Palette {
  const style = getComputedStyle(element);
  const of = (name: string): string => colourAt(element, name);
  return {
    bg: of('--bg'),
    surface: of('--s1'),
    now: of('--now'),
    nowdim: of('--nowdim'),
    ink: of('--pill-ink'),
    text: of('--t2'),
    failed: of('--st-failed'),
    wires: {
      http: of('--w-http'),
      etcd: of('--w-etcd'),
      raft: of('--w-raft'),
      cri: of('--w-cri'),
      netlink: of('--w-netlink'),
      syscall: of('--w-packet'),
      packet: of('--w-packet'),
      docker: of('--w-http'),
      task: of('--w-cri'),
      exec: of('--w-cri'),
    },
    mono: style.getPropertyValue('--font-mono').trim() || 'monospace',
    ui: style.getPropertyValue('--font-ui').trim() || 'sans-serif',
  };
}
