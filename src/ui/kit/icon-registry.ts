/** Icons that add-ons register. Separate from part-icon.tsx, whose built-in icons are not in the first load. */
import type { LucideIcon } from 'lucide-react';

export interface PartIconSpec {
  readonly icon: LucideIcon;
  /** The protocol that the part speaks. A coloured icon uses the theme's `--w-WIRE`. */
  readonly wire?: string;
}

const registered: Record<string, PartIconSpec> = {};

export function registerPartIcons(byKind: Readonly<Record<string, PartIconSpec>>): void {
  Object.assign(registered, byKind);
}

export const registeredIconOf = (kind: string): PartIconSpec | undefined => registered[kind];
