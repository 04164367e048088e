import { type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { nodeNameOfPart, podNameOfProcess } from '../../narration/captions/caption-names.ts';
import { useAtPlayhead, useFaults, useSession, useSessionState } from '../../session/hooks.ts';
import { MessagePill } from '../lanes/message-pill.tsx';
import {
  isFaultOnWire,
  activeWires,
  NODES_SHOWN,
  type BoxPosition,
  type StripBox,
  type StripScene,
  stripBoxesOf,
  stripMessages,
  wiresOf,
} from './strip-model.ts';
import { StripWires } from './strip-wires.tsx';
import css from './strip.module.css';
import { observeResize } from '../../kit/resize.ts';

/** Lines of the strip, in px from its top. */
const ABOVE = 15;
const LEVEL = 44;
const UNDER = 74;
const LINE_OF = { above: ABOVE, level: LEVEL, inside: UNDER } as const;

/** Parts whose views need the height more than the messages inside other parts. */
const TALL_VIEWS = /^kube-(apiserver|controller-manager)/;

/** The map on one line while a part is open: the same order, the same wires, the messages of this instant. */
export function Strip({ part }: { readonly part: string }) {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((s) => s.roster);
  const stops = useMemo(() => stripBoxesOf(roster), [roster]);
  const nodes = roster.filter((entry) => entry.kind === 'kubelet').length;
  const row = useRef<HTMLElement>(null);
  const places = useBoxPositions(row, stops);
  const programNode = podNameOfProcess(part) === undefined ? '' : nodeNameOfPart(part);
  return (
    <nav ref={row} className={css.strip} aria-label={t('xray.strip')} data-compacts={TALL_VIEWS.test(part)}>
      <Traffic stops={stops} places={places} />
      {stops.map((stop) => (
        <button
          key={stop.key}
          type="button"
          className={css.stop}
          data-stop={stop.key}
          data-kind={stop.kind}
          aria-current={stop.parts.includes(part) || stop.key === programNode ? 'page' : undefined}
          onClick={() => session.set({ xray: stop.parts.find((p) => p === part) ?? stop.parts[0] ?? null })}
        >
          <PartIcon kind={stop.kind} size={14} />
          {stop.title}
        </button>
      ))}
      {nodes > NODES_SHOWN && <span className="t3">+{nodes - NODES_SHOWN}</span>}
    </nav>
  );
}

/** Where the boxes stand, measured after they are laid out and whenever the strip changes its size. */
function useBoxPositions(
  row: RefObject<HTMLElement | null>,
  stops: readonly StripBox[],
): ReadonlyMap<string, BoxPosition> {
  const [places, setPlaces] = useState<ReadonlyMap<string, BoxPosition>>(new Map());
  useLayoutEffect(() => {
    const element = row.current;
    if (!element || stops.length === 0) return undefined;
    const measure = () => {
      const found = new Map<string, BoxPosition>();
      for (const box of element.querySelectorAll<HTMLElement>('[data-stop]'))
        found.set(box.dataset['stop'] ?? '', { left: box.offsetLeft, width: box.offsetWidth });
      setPlaces(found);
    };
    // The first widths may be those of a stand-in font.
    void document.fonts.ready.then(measure);
    return observeResize([element], measure);
  }, [row, stops]);
  return places;
}

interface TrafficProps {
  readonly stops: readonly StripBox[];
  readonly places: ReadonlyMap<string, BoxPosition>;
}

const lostIn = (trace: TraceWindow, hop: HopEvent): boolean =>
  trace.notes.some((note) => note.code === 'fault.lost' && note.of === hop.id);

/** Requests without an answer. Who waits for whom changes with an event, not with every pixel. */
function useOpenRequests(): readonly HopEvent[] {
  const known = useRef<{ readonly at: string; readonly open: readonly HopEvent[] }>({ at: '', open: [] });
  return useAtPlayhead((trace, us) => {
    const at = `${trace.version} ${trace.eventCount(us)}`;
    if (known.current.at !== at) known.current = { at, open: trace.openRequests(us) };
    return known.current.open;
  });
}

/** The wires and what travels on them. */
function Traffic({ stops, places }: TrafficProps) {
  const session = useSession();
  const faults = useFaults();
  const wires = useMemo(() => wiresOf(stops), [stops]);
  const still = useSessionState((s) => s.reducedMotion);
  const everything = useSessionState((s) => s.depth === 3);
  useSessionState((s) => s.playing);
  const { playhead, trace } = session;
  const sceneAt = (us: number): StripScene => ({
    stops,
    wires,
    places,
    us,
    still,
    paused: !playhead.playing,
    flying: trace
      .hopsInFlight(us)
      .filter((hop) => everything || playhead.ambient || !hop.background)
      .filter((hop) => us < (hop.atUs + hop.dueAtUs) / 2 || !lostIn(trace, hop)),
  });
  // A new text only when something has moved by a pixel, so that React draws no more often than a person can see.
  useAtPlayhead((_, us) =>
    stripMessages(sceneAt(us))
      .flatMap((lane) => lane.tokens.map((token) => `${token.hops[0]?.id}@${Math.round(token.x)}`))
      .join(' '),
  );
  const open = useOpenRequests();
  const scene = sceneAt(playhead.us);
  const lit = activeWires(scene, open);
  const broken = new Set(
    wires
      .filter((wire) => faults.some(({ fault }) => isFaultOnWire(fault, wire, stops)))
      .map((wire) => wire.key),
  );
  return (
    <>
      <StripWires
        wires={wires}
        places={places}
        lit={lit}
        broken={broken}
        above={ABOVE}
        level={LEVEL}
        under={UNDER}
      />
      {stripMessages(scene).flatMap(({ key, way, tokens }) =>
        tokens.map((token) => (
          <span key={`${key} ${token.hops[0]?.id}`} className={css.message} data-way={way}>
            <MessagePill token={token} y={LINE_OF[way]} />
          </span>
        )),
      )}
    </>
  );
}
