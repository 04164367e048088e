/** A small drawing of what a suggestion will do. */
import { FileText, HeartPulse, type LucideIcon, Power } from 'lucide-react';
import type { SuggestionIconKind as Kind } from './suggestions.ts';
import css from './ending.module.css';

/** Nodes as boxes; a Pod is solid, one that comes or goes is dashed. */
const POD = { width: 36, height: 28, rx: 6 };
const SLOTS = [16, 117, 218];

function Pod({ slot, dashed = false }: { readonly slot: number; readonly dashed?: boolean }) {
  return <rect x={(SLOTS[slot] ?? 0) + 25} y={36} {...POD} className={dashed ? css.ahead : css.solid} />;
}

const pods: Partial<Record<Kind, readonly ('solid' | 'dashed' | '')[]>> = {
  scale: ['solid', 'dashed', 'dashed'],
  replace: ['dashed', 'solid', ''],
  one: ['', 'solid', ''],
  gone: ['', 'dashed', ''],
};
const icons: Partial<Record<Kind, LucideIcon>> = { off: Power, heal: HeartPulse, look: FileText };

/** Says in three boxes what will happen. */
export function SuggestionIcon({ kind }: { readonly kind: Kind }) {
  const Icon = icons[kind];
  return (
    <svg className={css.picture} viewBox="0 0 320 100" aria-hidden>
      {SLOTS.map((x, i) => (
        <rect
          key={x}
          x={x}
          y={16}
          width={86}
          height={68}
          rx={8}
          className={kind === 'off' && i === 0 ? css.nodeOff : css.node}
        />
      ))}
      {pods[kind]?.map(
        (look, slot) => look !== '' && <Pod key={SLOTS[slot]} slot={slot} dashed={look === 'dashed'} />,
      )}
      {kind === 'replace' && <path d="M80 50h58m-7-6 7 6-7 6" className={css.way} />}
      {Icon !== undefined && <Icon x={kind === 'off' ? 45 : 146} y={36} size={28} strokeWidth={2} />}
    </svg>
  );
}
