import { memo } from 'react';
import { ANYONE } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { partName, partLocationOf } from '../../narration/captions/caption-names.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import type { Route } from '../graph/lanes.ts';
import type { GraphEdge, EdgePattern } from '../graph/graph-edge.ts';
import type { Point } from '../graph/path.ts';
import { useEdgeFault } from './edge-fault.ts';
import { type EdgeState, type EdgeStates, useEdgeState } from './edge-state.ts';
import { CLIENTS_CARD_ID, stopAt } from '../graph/request-path-graph.ts';
import { captionFocusAt } from '../../scene/cluster/model/caption-focus.ts';
import css from './wire-edge.module.css';
import { subjectAttribute } from '../../kit/subject.ts';

export interface WireProps {
  readonly route: Route;
  readonly states: EdgeStates;
  /** True where a quiet watch says so beside its wire. */
  readonly says: boolean;
  /** The wire subjects of the current lesson step that it draws, as in `data-subject`. */
  readonly subjects: string;
  /** Of the request path: requests on it fail, or this is the link at which they do. */
  readonly failure?: 'failing' | 'broken' | undefined;
}

const PATTERNS: Readonly<
  Record<EdgePattern, { readonly width: number; readonly dash?: string; readonly cap?: 'round' }>
> = {
  http: { width: 1.75 },
  watch: { width: 2, dash: '1 5', cap: 'round' },
  etcd: { width: 3 },
  raft: { width: 2, dash: '9 4' },
  cri: { width: 2, dash: '10 3 2 3' },
  netlink: { width: 2, dash: '2 4' },
  syscall: { width: 2 },
  packet: { width: 2.5, dash: '12 4' },
  docker: { width: 1.75 },
  task: { width: 1.75 },
  exec: { width: 1.75 },
};

/** The subject of a lesson step is lit even while nothing travels on it. */
const useWireState = (states: EdgeStates, edge: GraphEdge, isSubject: boolean): EdgeState =>
  useEdgeState(states, edge.id) ?? (isSubject ? edge.pattern : null);

/** A wire: thin and grey while idle, in its colour while a message is on it or a request is open. */
export const WireEdge = memo(function WireEdge({ route, states, says, subjects, failure }: WireProps) {
  const t = useText();
  const session = useSession();
  const state = useWireState(states, route.edge, subjects !== '');
  const fault = useEdgeFault(route.edge);
  const id = selectionOf(route.edge);
  const selected = useSessionState(
    (current) => current.selection?.kind === 'edge' && current.selection.id === id,
  );
  const pointedAt = useSessionState((current) => current.highlight.includes(id));
  const spoken = useAtPlayhead((_, us) => isBetween(route.edge, captionFocusAt(session, us)));
  const lit = pointedAt || spoken;
  if (isQuiet(route) && !state && !selected && !lit && fault === '') return null;
  return (
    <g
      role="button"
      tabIndex={-1}
      className={css.wire}
      aria-label={labelOf(t, route.edge, fault)}
      aria-pressed={selected}
      aria-current={spoken ? 'step' : undefined}
      data-focus={`edge:${route.edge.id}`}
      data-state={fault === 'cut' ? 'cut' : (state ?? 'idle')}
      {...pointerHandlers(session, { kind: 'edge', id }, { kind: 'edge', id })}
    >
      {(selected || lit) && <path d={route.d} className={css.lamp} />}
      <path d={route.d} className={css.touch} />
      <g data-subject={`${subjectAttribute(...route.edge.pairs.map((pair) => pair.join('~')))} ${subjects}`}>
        <Line route={route} state={state} cut={fault === 'cut'} failure={failure} />
      </g>
      {fault !== '' && <FaultOnWire t={t} fault={fault} route={route} />}
      {says && !state && fault === '' && <Quiet route={route} t={t} />}
    </g>
  );
});

/** Many idle branches would be a web: the trunk stands for them. */
const isQuiet = ({ trunkInPx, edge }: Route): boolean => trunkInPx > 0 || edge.isQuiet === true;

export function Line({
  route,
  state,
  cut: isCut,
  failure,
}: {
  readonly route: Route;
  readonly state: EdgeState;
  readonly cut: boolean;
  readonly failure?: WireProps['failure'];
}) {
  const cut = isCut || failure === 'broken';
  const pattern = PATTERNS[state ?? route.edge.pattern];
  const idle = state ? `var(--w-${route.edge.wire})` : 'var(--line3)';
  const colour = cut || (failure && state) ? 'var(--st-failed)' : idle;
  return (
    <>
      <path
        d={route.d}
        fill="none"
        stroke={colour}
        strokeWidth={state ? pattern.width : 1.25}
        strokeDasharray={cut ? '4 5' : pattern.dash}
        strokeLinecap={cut ? undefined : pattern.cap}
      />
      <Port at={route.points[0]} colour={colour} stop={state ? stopAt(route.edge, route.edge.a) : 0} />
      <Port at={route.points.at(-1)} colour={colour} stop={state ? stopAt(route.edge, route.edge.b) : 0} />
    </>
  );
}

function labelOf(t: Translate, edge: GraphEdge, fault: string): string {
  const [a = '', b = ''] = edge.pairs[0] ?? [];
  const wire = t(`canvas.legend.${edge.pattern}`);
  if (fault === '') return t('canvas.label.edge', { wire, a, b });
  return t('canvas.label.edgeFault', { wire, a, b, fault: faultWord(t, fault) });
}

/** True for `a~b` of a link that the edge stands for, in either way. */
const isBetween = (edge: GraphEdge, key: string): boolean =>
  key.includes('~') && edge.pairs.some(([a, b]) => key === `${a}~${b}` || key === `${b}~${a}`);

/** Id under which an edge is selected: the two parts that it joins first. */
const selectionOf = (edge: GraphEdge): string => edge.pairs[0]?.join('~') ?? edge.id;

interface PortProps {
  readonly at: Point | undefined;
  readonly colour: string;
  /** Which stop on the road of a request it is; 0 = none. */
  readonly stop: number;
}

function Port({ at, colour, stop }: PortProps) {
  if (!at) return null;
  if (stop === 0) return <circle cx={at.x} cy={at.y} r={4} className={css.port} stroke={colour} />;
  return (
    <g className={css.stop}>
      <circle cx={at.x} cy={at.y} r={9} fill={colour} />
      <text x={at.x} y={at.y + 4} textAnchor="middle">
        {stop}
      </text>
    </g>
  );
}

/** A short lane is filled by its token: there the mark stands above it. */
const SHORT_RUN = 120;

/** Scissors or a zap on the wire; what exactly is wrong stands in its tooltip, because messages pass over this place. */
function FaultOnWire({
  t,
  fault,
  route,
}: {
  readonly t: Translate;
  readonly fault: string;
  readonly route: Route;
}) {
  const Icon = iconOf(fault.startsWith('cut') ? 'cut' : 'fault');
  const { x, y } = route.label;
  const above =
    route.edge.wire === 'http' &&
    route.points.length === 2 &&
    route.points[0]?.y === y &&
    route.runInPx < SHORT_RUN;
  return (
    <g className={css.fault} transform={`translate(${x} ${above ? y - 25 : y})`}>
      <title>{faultWord(t, fault)}</title>
      <circle r={11} />
      <Arrow fault={fault} route={route} />
      <Icon x={-7} y={-7} width={14} height={14} size={14} strokeWidth={1.75} aria-hidden />
    </g>
  );
}

/** The direction of a one-way fault. */
function Arrow({ fault, route }: { readonly fault: string; readonly route: Route }) {
  const [, from = '', to = '', direction] = fault.split('|');
  const isEnd = (end: string, part: PartId) => end === ANYONE || end === part;
  if (direction !== '→') return null;
  const isAlong = route.edge.pairs.some(([a, b]) => isEnd(from, a) && isEnd(to, b));
  const isAgainst = route.edge.pairs.some(([a, b]) => isEnd(from, b) && isEnd(to, a));
  if (isAlong === isAgainst) return null;
  const turn = degreesAt(route) + (isAlong ? 0 : 180);
  return <path d="M14 -5L20 0L14 5" className={css.way} transform={`rotate(${turn})`} />;
}

/** Which way the run goes on which the mark stands: 0 = to the right, 90 = down. */
function degreesAt({ points, label }: Route): number {
  const isBetween = (x: number, one: number, other: number) =>
    x >= Math.min(one, other) - 1 && x <= Math.max(one, other) + 1;
  const at = points.findIndex((end, i) => {
    const start = points[i - 1];
    return start !== undefined && isBetween(label.x, start.x, end.x) && isBetween(label.y, start.y, end.y);
  });
  const [start, end] = [points[at - 1], points[at]];
  if (start === undefined || end === undefined) return 0;
  return (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI;
}

function faultWord(t: Translate, fault: string): string {
  const [what = '', from, to = '', direction] = fault.split('|');
  const [kind = '', amount = ''] = what.split(' ');
  const word =
    kind === 'cut'
      ? t('canvas.edge.cut')
      : kind === 'delay'
        ? t('canvas.edge.delay', { delay: Number(amount) })
        : t('canvas.edge.loss', { share: Math.round(Number(amount) * 100) });
  return from === undefined ? word : `${endWord(t, from)} ${direction} ${endWord(t, to)}: ${word}`;
}

function endWord(t: Translate, end: PartId): string {
  if (end === ANYONE) return t('fault.anyone');
  if (end === CLIENTS_CARD_ID) return t('traffic.clients');
  return end.startsWith('kernel/') ? partLocationOf(end) : end.startsWith('kube-') ? end : partName(end);
}

/** Beside a watch on which nothing moves: how many it stands for, and that it is quiet. */
function Quiet({ route, t }: { readonly route: Route; readonly t: Translate }) {
  const clients = route.edge.pairs.flat();
  const n = useAtPlayhead((trace, us) => {
    let open = 0;
    for (const part of clients) {
      const detail = trace.viewStateAt(part, us)?.detail;
      if (detail?.kind === 'kube-apiserver')
        open += detail.watches.filter((watch) => clients.includes(watch.client)).length;
    }
    return open;
  });
  if (n === 0) return null;
  return (
    <text x={route.label.x + 12} y={route.label.y + 4} className={css.quiet}>
      {t('canvas.edge.watches', { n })}
    </text>
  );
}
