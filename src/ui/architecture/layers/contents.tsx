/** What the larger cards show inside. */
import { IdCard, KeyRound, ListChecks } from 'lucide-react';
import { useCallback } from 'react';
import { nameIn } from '../../../protocol/cluster-id.ts';
import {
  bottomOf,
  centreOf,
  inflate,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
  rowOf,
  squaresOf,
} from '../../diagram/geometry.ts';
import { fitText } from '../../diagram/text-width.ts';
import { useText } from '../../kit/i18n.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { nodeStateAt } from '../../scene/cluster/model/node-state.ts';
import { podView } from '../../scene/cluster/model/pod-view.ts';
import type { Machine } from '../../scene/cluster/model/topology.ts';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import { GATE_XS, HUB, PLACES } from '../../scene/layout.ts';
import { Box, Glyph, Icon, Label, mix } from '../../scene/shapes/basics.tsx';
import { FAILED, WELL } from '../../scene/shapes/block.tsx';
import { useSession, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { ETCD_LAYERS } from '../focus.ts';
import { type Card, trackOf } from '../layout.ts';

const GATES = [
  ['authentication', IdCard],
  ['authorization', KeyRound],
  ['admission', ListChecks],
] as const;

export function Gates() {
  const t = useText();
  return (
    <>
      <path d={`M${PLACES.apiserver.x} ${HUB.y}H${HUB.x}`} stroke="var(--line2)" strokeWidth={1.5} />
      <circle cx={HUB.x} cy={HUB.y} r={5} fill="var(--s2)" stroke="var(--line3)" strokeWidth={1.5} />
      {GATES.map(([name], i) => (
        <Label key={name} x={GATE_XS[i] ?? 0} y={HUB.y + 44} size={17} anchor="middle" fill="var(--t2)">
          {t(`architecture.gate.${name}`)}
        </Label>
      ))}
    </>
  );
}

/** Drawn above the trails, which pass through them. */
export function GateIcons() {
  return GATES.map(([name, icon], i) => {
    const at = point(GATE_XS[i] ?? 0, HUB.y);
    return (
      <g key={name}>
        <Box
          box={rectAround(at, 38, 50)}
          radius={6}
          fill="var(--s3)"
          stroke="var(--line3)"
          strokeWidth={1.4}
        />
        <Icon icon={icon} {...at} size={20} />
      </g>
    );
  });
}

/** A member's Raft role, and the four layers that a write passes. */
export function EtcdMember({ card: { id, box }, fault }: { readonly card: Card; readonly fault: string }) {
  const t = useText();
  const role = useThrottledAtPlayhead(
    (trace, us) => viewStateDetailOf(trace.viewStateAt(id, us), 'etcd')?.role,
  );
  const isLeader = role === 'Leader' && fault === '';
  const note = fault || (role?.endsWith('Candidate') ? t('canvas.members.votes') : '');
  const cells = [30, 54].flatMap((y) => rowOf(rect(box.x + 5, box.y + y, box.width - 10, 21), 2, 3));
  const size = Math.min(16, box.width / 7);
  const middle = { x: centreOf(box).x, anchor: 'middle' } as const;
  return (
    <>
      <Box
        box={box}
        fill={fault ? WELL : 'var(--s3)'}
        stroke={fault ? FAILED : isLeader ? 'var(--w-raft)' : 'var(--line2)'}
      />
      <Label x={box.x + 8} y={box.y + 16} size={size + 4} weight={600}>
        {id}
      </Label>
      {isLeader && (
        <Icon icon={iconOf('leader')} x={rightOf(box) - 15} y={box.y + 15} size={19} colour="var(--w-raft)" />
      )}
      {note ? (
        <Label
          {...middle}
          y={box.y + 52}
          size={size + 2}
          weight={600}
          fill={fault ? FAILED : 'var(--st-warning)'}
        >
          {fitText(note, box.width, size + 2)}
        </Label>
      ) : (
        ETCD_LAYERS.map((layer, i) => (
          <g key={layer}>
            <Box box={cells[i] as Rect} radius={4} fill={WELL} />
            <Label {...centreOf(cells[i] as Rect)} size={size} anchor="middle" fill="var(--t2)">
              {t(`architecture.etcd.${layer}`)}
            </Label>
          </g>
        ))
      )}
    </>
  );
}

interface NodeNote {
  readonly text: string;
  readonly isBroken: boolean;
  readonly isUsual: boolean;
}

export function useNodeNote(machine: Machine): NodeNote {
  const t = useText();
  const { word, fault, isHeard, isCordoned } = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => nodeStateAt(t, trace, us, machine), [t, machine]),
  );
  const text = [fault, word, isCordoned ? t('canvas.node.cordoned') : ''].filter(Boolean).join(' · ');
  return { text, isBroken: fault !== '' || !isHeard, isUsual: text === 'Ready' };
}

export function NodeContents({ box, note }: { readonly box: Rect; readonly note: NodeNote }) {
  const room = box.width - 220;
  return (
    <>
      <Box
        box={inflate(trackOf(box), 3)}
        radius={11}
        fill={mix('var(--s2)', WELL, 0.6)}
        stroke="var(--line)"
      />
      {!note.isUsual && (
        <Label
          x={rightOf(box) - 16}
          y={box.y + 22}
          size={18}
          weight={600}
          anchor="end"
          fill={note.isBroken ? FAILED : 'var(--st-warning)'}
        >
          {fitText(note.text, room, 18)}
        </Label>
      )}
    </>
  );
}

const RESPONSES_MAX = 5;

/** Whether the users' latest requests succeeded. */
export function Responses({ box }: { readonly box: Rect }) {
  const codes = useThrottledAtPlayhead(
    (trace, us) => clientsAt(trace, us)?.recent.slice(-RESPONSES_MAX) ?? [],
  );
  return codes.map((code, i) => (
    <Glyph
      key={i}
      status={/^[23]/.test(code) ? 'ready' : 'failed'}
      x={box.x + 16 + i * 17}
      y={bottomOf(box) - 19}
      size={15}
    />
  ));
}

/** The user's Pods in another member of the federation. */
export function MemberPods({ card: { name, box } }: { readonly card: Card }) {
  const session = useSession();
  const colours = useAppColours();
  const pods = useThrottledAtPlayhead((_, us) =>
    session.wholeTrace
      .objectsAt(us, nameIn(name, 'pods/'))
      .map(({ key, object }) => podView(key, object, undefined, true))
      .filter(({ isSystem }) => !isSystem),
  );
  const squares = squaresOf(rect(box.x + 16, box.y + 56, box.width - 24, box.height - 62), pods.length);
  return pods.map(({ key, app, status }, i) => (
    <Box
      key={key}
      box={squares[i] as Rect}
      fill={status === 'ready' ? colours(app) : 'none'}
      stroke={colours(app)}
    />
  ));
}
