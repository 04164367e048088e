/** Which colour and line is which kind of message. Live and Replay have no legend. */
import { type ReactFlowState, useStore } from '@xyflow/react';
import type { PlacedCards } from '../../diagram/card-offsets.ts';
import { overlaps, point, rect } from '../../diagram/geometry.ts';
import { useIsBesideTerminal } from '../../kit/beside-terminal.ts';
import { useText } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { WireView } from '../frame-view.tsx';
import css from './message-legend.module.css';

const ROWS = [
  { text: 'canvas.legend.http', wire: 'http' },
  { text: 'clusterScene.legend.response', wire: 'http', isResponse: true },
  { text: 'canvas.legend.watch', wire: 'http', isWatch: true },
  { text: 'canvas.legend.etcd', wire: 'etcd' },
  { text: 'canvas.legend.raft', wire: 'raft' },
  { text: 'canvas.legend.cri', wire: 'cri' },
  { text: 'canvas.legend.packet', wire: 'packet' },
] as const;
const SAMPLE = [point(2, 6), point(26, 6)];
/** Above the Send requests button. */
const PLACE = { left: 12, bottom: 48, width: 144, height: 140 } as const;

/** The view switch and the zoom buttons reach this far down. */
const TOP_MIN = 220;

/** Below kubectl, or else above it. Undefined if neither place is free. */
function freeBottomOf(
  { cards }: PlacedCards,
  { transform: [x, y, zoom], height }: ReactFlowState,
  topMin: number,
): number | undefined {
  const aboveClient = Math.round(height - y - (cards.get(KUBECTL)?.y ?? 0) * zoom + 12);
  return [PLACE.bottom, Math.max(PLACE.bottom, aboveClient)].find((bottom) => {
    const top = height - bottom - PLACE.height;
    const covered = rect((PLACE.left - x) / zoom, (top - y) / zoom, PLACE.width / zoom, PLACE.height / zoom);
    return top >= topMin && ![...cards.values()].some((card) => overlaps(card, covered));
  });
}

export function MessageLegend({ layout }: { readonly layout: PlacedCards }) {
  const t = useText();
  const isWanted = useSessionState(
    ({ depth, pace, replay }) => depth === 2 && pace !== 'live' && replay === null,
  );
  const hasToolbar = useIsBesideTerminal();
  const bottom = useStore((flow) =>
    isWanted ? freeBottomOf(layout, flow, hasToolbar ? 0 : TOP_MIN) : undefined,
  );
  if (bottom === undefined) return null;
  return (
    <ul className={css.legend} style={{ ...PLACE, bottom }} aria-label={t('canvas.legend')}>
      {ROWS.map((row) => {
        const colour = `var(--w-${row.wire})`;
        return (
          <li key={row.text}>
            <svg width={36} height={12} fill="none" strokeLinecap="round" aria-hidden>
              <WireView
                wire={{ id: row.text, points: SAMPLE, colour, width: 2.5, isDotted: 'isWatch' in row }}
              />
              <rect
                {...rect(18, 1, 17, 10)}
                rx={5}
                fill={'isResponse' in row ? 'var(--bg)' : colour}
                stroke={colour}
              />
            </svg>
            {t(row.text)}
          </li>
        );
      })}
    </ul>
  );
}
