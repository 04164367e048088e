/** One card as a button, drawn with the cluster scene's frames and tiles. */
import { ChartColumn, Layers, type LucideIcon, PanelTop } from 'lucide-react';
import { memo, type ReactNode, useCallback } from 'react';
import { bottomOf, centreOf, type Rect, rightOf } from '../../diagram/geometry.ts';
import { fitText, monoWidth, textWidth } from '../../diagram/text-width.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { subjectAttribute } from '../../kit/subject.ts';
import type { Pods } from '../../scene/cluster/model/pod-names.ts';
import type { Machine } from '../../scene/cluster/model/topology.ts';
import { Box, Glyph, Icon, Label, mix } from '../../scene/shapes/basics.tsx';
import { FAILED } from '../../scene/shapes/block.tsx';
import { Hatch } from '../../scene/shapes/hatch.tsx';
import { Target } from '../../scene/stage/canvas/target.tsx';
import { useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import { canBreak, faultOn, lookInside, selectionOf } from '../card-actions.ts';
import { subjectsOfCard } from '../focus.ts';
import { type Card, KERNEL_LABEL_WIDTH, linesOf, NAME_SIZE } from '../layout.ts';
import { type ComponentKind, isPodKind } from '../model/components.ts';
import { CardFrame } from './card-frame.tsx';
import { EtcdMember, Gates, MemberPods, NodeContents, Responses, useNodeNote } from './contents.tsx';
import { PodBlock } from './pod-block.tsx';

export function nameOf({ name, kind, aliases }: Card, t: Translate): string {
  return name || t.say({ code: `architecture.name.${kind}`, params: { n: aliases.length } });
}

/** The cards that have the scene's frame, with the kind of their icon. */
const FRAMED: Partial<Record<ComponentKind, string>> = {
  kubectl: 'kubectl',
  apiserver: 'kube-apiserver',
  scheduler: 'kube-scheduler',
  'controller-manager': 'kube-controller-manager',
  node: 'node',
  member: 'kube-apiserver',
};

const ICONS: Partial<Record<ComponentKind, LucideIcon>> = {
  users: iconOf('clients'),
  'cloud-load-balancer': iconOf('load-balancer'),
  browser: PanelTop,
  kibana: ChartColumn,
  karmada: Layers,
};

const TITLE_SIZE = 22;
const FRAME_TITLE_SIZE_MAX = 24;
const SCALE_MAX = 1.4;

interface FaceProps {
  readonly card: Card;
  readonly name: string;
  /** The fault or the status, if there is something wrong. */
  readonly problem: string;
  readonly isLit: boolean;
  readonly sizeMin?: number;
}

function Lines({
  box,
  lines,
  size,
  fill,
}: {
  box: Rect;
  lines: readonly string[];
  size: number;
  fill: string;
}) {
  const { x, y } = centreOf(box);
  return lines.map((line, i) => (
    <Label
      key={i}
      x={x}
      y={y + (i - (lines.length - 1) / 2) * (size + 1)}
      size={size}
      weight={600}
      anchor="middle"
      fill={fill}
    >
      {fitText(line, box.width, size)}
    </Label>
  ));
}

function nameSizeOf({ kind, isReplica, box }: Card, name: string): number {
  if (isPodKind(kind)) return NAME_SIZE;
  return isReplica ? 16 : Math.min(TITLE_SIZE, (box.width - 10) / textWidth(name, 1));
}

/** An add-on's Pod, a program on a node, or a replica. */
function Tile({ card, name, problem, isLit }: FaceProps) {
  const { box, kind } = card;
  const isPod = isPodKind(kind);
  const isSolid = isPod && isLit && problem === '';
  const fill = isSolid ? mix('var(--t2)', 'var(--t1)', 0.15) : isPod ? 'var(--line2)' : 'var(--s3)';
  const isFailing = problem !== '' && card.pods?.[0]?.status !== 'pending';
  return (
    <>
      <Box
        box={box}
        fill={problem ? 'var(--bg)' : fill}
        stroke={isFailing ? FAILED : isLit ? 'var(--t3)' : 'var(--line2)'}
      />
      <Lines
        box={kind === 'kernel' ? { ...box, width: KERNEL_LABEL_WIDTH } : box}
        lines={linesOf(card, name)}
        size={nameSizeOf(card, name)}
        fill={isSolid ? 'var(--bg)' : isFailing ? FAILED : 'var(--t1)'}
      />
      {problem && (
        <Glyph status={isFailing ? 'stopped' : 'pending'} x={box.x + box.width - 3} y={box.y + 1} size={18} />
      )}
    </>
  );
}

/** Something outside the cluster. */
function Emblem({ card, name, problem, icon }: FaceProps & { readonly icon: LucideIcon }) {
  const { box, kind, isAbsent } = card;
  const words = textWidth(name, 20) > box.width ? name.split(' ') : [name];
  const size = Math.min(20, ...words.map((word) => (20 * box.width) / textWidth(word, 20)));
  const colour = problem ? FAILED : 'var(--t1)';
  return (
    <>
      <Box
        box={box}
        radius={14}
        fill="var(--s2)"
        stroke={problem ? FAILED : 'var(--line3)'}
        strokeDasharray={isAbsent ? '5 6' : undefined}
      />
      <Icon icon={icon} x={centreOf(box).x} y={box.y + 23} size={26} colour={colour} />
      <Lines
        box={{ ...box, y: box.y + 38, height: words.length * 24 + 4 }}
        lines={words}
        size={size}
        fill={colour}
      />
      {kind === 'users' && <Responses box={box} />}
    </>
  );
}

function Framed({ card, name, problem, kind, sizeMin = 0 }: FaceProps & { readonly kind: string }) {
  const t = useText();
  const { box } = card;
  const role = `architecture.role.${card.isAbsent ? 'absent' : card.kind}`;
  const note = problem || (t.has(role) ? t.say({ code: role }) : '');
  const isApiserver = card.kind === 'apiserver';
  return (
    <>
      <CardFrame
        {...{ box, kind }}
        title={name}
        titleSize={card.kind === 'node' ? TITLE_SIZE : Math.min(sizeMin, FRAME_TITLE_SIZE_MAX)}
        isBroken={problem !== ''}
        isStack={card.kind !== 'apiserver' && card.aliases.length > 0}
      />
      {isApiserver && <Gates />}
      {card.kind === 'member' && !card.isAbsent && <MemberPods card={card} />}
      {card.kind !== 'node' && note && (
        <Label
          x={isApiserver ? box.x + 230 : box.x + 16}
          y={isApiserver ? box.y + 25 : Math.min(box.y + 54, bottomOf(box) - 15)}
          size={17}
          fill={problem ? FAILED : 'var(--t2)'}
        >
          {fitText(note, box.width - 16, 17)}
        </Label>
      )}
    </>
  );
}

function Face(props: FaceProps) {
  const { card, problem } = props;
  const [kind, icon] = [FRAMED[card.kind], ICONS[card.kind]];
  if (card.kind === 'etcd') return <EtcdMember card={card} fault={problem} />;
  if (kind !== undefined && !card.isReplica) return <Framed {...props} kind={kind} />;
  return icon === undefined ? <Tile {...props} /> : <Emblem {...props} icon={icon} />;
}

function useFault(card: Card) {
  return useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => faultOn(trace, us, card), [card]),
  );
}

function Button({ card, label, children }: { card: Card; label: string; children: ReactNode }) {
  const session = useSession();
  const selection = selectionOf(card);
  return (
    <Target
      {...{ label, selection }}
      box={card.box}
      radius={card.box.height > 60 ? 14 : 8}
      menu={canBreak(session, card) ? selection : null}
      keys={[card.id]}
      onDoubleClick={() => lookInside(session, card)?.()}
    >
      {children}
    </Target>
  );
}

interface CardProps {
  readonly card: Card;
  readonly machine: Machine | undefined;
  readonly opacity: number;
  /** The font size that its name needs, or 0. */
  readonly sizeMin: number;
}

function NodeCard({ card, machine }: { readonly card: Card; readonly machine: Machine }) {
  const note = useNodeNote(machine);
  return (
    <Button card={card} label={[card.name, note.text].join(', ')}>
      <Face card={card} name={card.name} problem={note.isBroken ? note.text : ''} isLit />
      <NodeContents box={card.box} note={note} />
    </Button>
  );
}

/** A healthy Pod shows only its app's name. Any other, and a Pod in a lesson, is the scene's tile with its status. */
function AppCard({ card, isDead }: { card: Card; isDead: boolean }) {
  const t = useText();
  const colours = useAppColours();
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const { box } = card;
  const pods = card.pods as Pods;
  const [{ app, name, status, word, restarts }] = pods;
  const isRest = card.kind === 'more-pods';
  if (isInLesson || isRest || isDead || status !== 'ready' || word !== 'Running' || restarts > 0)
    return <PodBlock {...{ box, pods, isRest, isDead }} size={TITLE_SIZE} />;
  const text = `${app.name.slice(0, 10)}${pods.length > 1 ? ` ×${pods.length}` : ''}`;
  const size = Math.min(24, (box.width - 12) / monoWidth(text, 1));
  return (
    <Button card={card} label={t('canvas.label.pod', { name, status: word })}>
      <Box box={box} fill={colours(app)} />
      <Label {...centreOf(box)} size={size} weight={700} anchor="middle" fill="var(--pill-ink)" isMono>
        {text}
      </Label>
    </Button>
  );
}

function CardBody({ card, machine, opacity, sizeMin }: CardProps) {
  const t = useText();
  const fault = useFault(card);
  const { kind, box, pods } = card;
  if (machine !== undefined && kind === 'node') return <NodeCard card={card} machine={machine} />;
  if (machine !== undefined && (kind === 'app' || kind === 'more-pods'))
    return <AppCard card={card} isDead={fault === 'power-off'} />;
  const name = nameOf(card, t);
  const status = pods?.find((pod) => pod.status !== 'ready')?.word ?? '';
  const problem = fault === null ? status : t(`canvas.fault.${fault}`);
  const label = [card.isReplica ? `kube-apiserver ${name}` : name, problem, machine?.name]
    .filter(Boolean)
    .join(', ');
  return (
    <Button card={card} label={label}>
      <Face {...{ card, name, problem, sizeMin }} isLit={opacity === 1} />
      {fault === 'power-off' && <Hatch box={box} />}
    </Button>
  );
}

/** A frame has room for a larger title. A Pod or an emblem grows as a whole. */
function enlargementOf({ card: { kind, box }, sizeMin }: CardProps): string | undefined {
  const scale = Math.min(SCALE_MAX, sizeMin / (isPodKind(kind) ? NAME_SIZE : 20));
  if (scale <= 1 || !(isPodKind(kind) || kind in ICONS)) return undefined;
  const { x, y } = centreOf(box);
  // An emblem is at the picture's edge, so it grows inwards.
  const originX = kind === 'karmada' || isPodKind(kind) ? x : rightOf(box);
  return `translate(${originX * (1 - scale)} ${y * (1 - scale)}) scale(${scale})`;
}

export const CardView = memo(function CardView(props: CardProps) {
  const { card, opacity } = props;
  return (
    <g
      data-card
      data-id={card.id}
      data-kind={card.kind}
      data-absent={card.isAbsent}
      data-subject={subjectAttribute(...subjectsOfCard(card))}
      opacity={opacity}
      transform={enlargementOf(props)}
    >
      <CardBody {...props} />
    </g>
  );
});
