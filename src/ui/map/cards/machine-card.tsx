import { memo } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import type { GraphNode } from '../graph/graph-node.ts';
import card from './card.module.css';
import type { CardProps } from './card-data.ts';
import { MachineFaultNote } from './machine-fault-note.tsx';
import css from './machine-card.module.css';
import { PodSlots } from './pod-slots.tsx';
import { SystemPodsToggle } from './system-pods.tsx';
import { type MachineView, useMachine } from './use-machine.ts';
import { type PartFault } from '../../scene/cluster/model/part-fault.ts';
import { useIsHighlighted, useIsSelected, useIsCaptionFocus } from '../../scene/cluster/input/use-part.ts';
import { mapElementOf } from '../../scene/cluster/model/map-element.ts';
import { subjectAttribute } from '../../kit/subject.ts';

/** Where a card's Pods begin, and the room below them, in px. */
function podBand({ form, machineForm, isLow }: CardProps['data']): { top: number; bottom: number } {
  if (machineForm === 'row' || form === 'small-road') return { top: isLow ? 26 : 28, bottom: isLow ? 3 : 4 };
  if (form === 'road') return { top: 60, bottom: 8 };
  if (isLow) return { top: 61, bottom: 6 };
  return { top: 70, bottom: form === 'wide' ? 27 : 7 };
}

const SIDE_PADDING = 12;

/** How much room a card's header has for the system Pods' toggle. */
type Toggle = 'none' | 'brief' | 'full';

function toggleOf({ form, isLow }: CardProps['data'], hasFoot: boolean): Toggle {
  if (hasFoot || form === 'small-road' || form === 'pair') return 'none';
  return form === 'compact' && !isLow ? 'brief' : 'full';
}

/** A node of the cluster: what runs on it, and how full it is. */
export const MachineCard = memo(function MachineCard({ data, width = 0, height = 0 }: CardProps) {
  const t = useText();
  const machine = useMachine(data.node);
  const key = `nodes/${data.node.machines[0] ?? ''}`;
  const lit = useIsHighlighted([key]);
  // Where its parts have no chips, the card stands for them.
  const spokenOf = useIsCaptionFocus(data.machineForm === 'row' ? [key, ...data.node.parts] : [key]);
  const row = data.machineForm === 'row';
  const { top, bottom } = podBand(data);
  const hasFoot = data.form === 'wide' && !row;
  const hasProxy = data.machineForm === 'road';
  const chips = row ? [] : [machine.kubelet, machine.runtime, hasProxy ? machine.proxy : ''];
  return (
    <section
      className={[css.machine, row ? css.asRow : '', lit ? card.lit : '', spokenOf ? card.spokenOf : ''].join(
        ' ',
      )}
      aria-label={labelOf(t, data.node, machine)}
      aria-current={spokenOf ? 'step' : undefined}
      data-low={data.isLow}
      data-subject={subjectAttribute(key, ...data.node.parts.filter((part) => !chips.includes(part)))}
    >
      <Header
        node={data.node}
        machine={machine}
        row={row}
        hasBars={hasFoot}
        hasProxy={hasProxy}
        toggle={toggleOf(data, hasFoot)}
      />
      {!row && <Parts machine={machine} isWhole={hasProxy} />}
      <div className={css.pods} style={{ top }}>
        <PodSlots
          machine={machine}
          area={{ width: width - 2 * SIDE_PADDING, height: height - top - bottom - 2, fontSize: 12 }}
          keepsLegible={data.form !== 'pair'}
        />
      </div>
      {hasFoot && <Foot machine={machine} />}
    </section>
  );
});

function Foot({ machine }: { readonly machine: MachineView }) {
  const t = useText();
  return (
    <div className={css.foot}>
      <span className="mono">{machine.node.podCidr || machine.kubeletDetail?.podCidr}</span>
      <SystemPodsToggle count={machine.systemPodCount} />
      <span>
        {t('canvas.node.pods', {
          n: machine.storedPodCount,
          max: machine.node.maxPods || (machine.kubeletDetail?.allocatable.pods ?? 0),
        })}
      </span>
    </div>
  );
}

/** Any other status needs the whole header. */
const isCalm = ({ kubeletFault, runtimeFault, proxyFault, silent, node }: MachineView): boolean =>
  !(kubeletFault ?? runtimeFault ?? proxyFault) && !silent && !node.unschedulable && node.status === 'ready';

function Header({
  node,
  machine,
  row,
  hasBars,
  hasProxy,
  toggle,
}: {
  readonly node: GraphNode;
  readonly machine: MachineView;
  readonly row: boolean;
  readonly hasBars: boolean;
  readonly hasProxy: boolean;
  readonly toggle: Toggle;
}) {
  const t = useText();
  const session = useSession();
  const key = `nodes/${node.machines[0] ?? ''}`;
  const selected = useSessionState((state) => mapElementOf(state.selection?.id ?? '') === key);
  const names = [css.header, selected ? card.selected : ''];
  const fault = machine.kubeletFault ?? machine.runtimeFault;
  // Only the request path has a chip for kube-proxy.
  const proxyFault = hasProxy || fault ? null : machine.proxyFault;
  return (
    <div className={css.headRow}>
      <button
        type="button"
        tabIndex={-1}
        className={names.join(' ')}
        aria-pressed={selected}
        data-focus={key}
        {...pointerHandlers(session, { kind: 'object', id: key }, { kind: 'part', id: machine.kubelet })}
      >
        {machine.machineFault ? (
          <MachineFaultNote fault={machine.machineFault} isBare />
        ) : (
          <PartIcon kind="node" />
        )}
        <span className="type-card">{node.title}</span>
        {machine.node.word !== '' && <NodeStatus machine={machine} />}
        {machine.node.unschedulable && <span className={card.third}>{t('canvas.node.cordoned')}</span>}
      </button>
      {row && fault && <span className={card.end}>{t(`canvas.fault.${fault}`)}</span>}
      {proxyFault && (
        <span className={`${card.end} ${card.fault}`}>
          {t('canvas.story.partFault', { part: 'kube-proxy', word: t(`canvas.fault.${proxyFault}`) })}
        </span>
      )}
      {hasBars && !proxyFault && <Bars machine={machine} />}
      {toggle !== 'none' && isCalm(machine) && (
        <SystemPodsToggle count={machine.systemPodCount} isBrief={toggle === 'brief'} />
      )}
    </div>
  );
}

/** As kubectl prints it; a silent node's word is old, and its tooltip says why it is not newer. */
function NodeStatus({ machine }: { readonly machine: MachineView }) {
  const t = useText();
  const { node, silent } = machine;
  if (!silent) return <StatusGlyph status={node.status} word={node.word} tiny />;
  const title = node.status === 'ready' ? t('canvas.node.unmarked') : undefined;
  return (
    <span title={title}>
      <StatusGlyph status="unknown" word={t('canvas.pod.unheard', { word: node.word })} tiny />
    </span>
  );
}

function Bars({ machine }: { readonly machine: MachineView }) {
  const detail = machine.kubeletDetail;
  if (!detail) return null;
  return (
    <span className={css.bars}>
      <Bar name="cpu" used={detail.requested.milliCpu} whole={detail.allocatable.milliCpu} />
      <Bar name="mem" used={detail.requested.memoryInBytes} whole={detail.allocatable.memoryInBytes} />
    </span>
  );
}

function Bar({
  name,
  used,
  whole,
}: {
  readonly name: 'cpu' | 'mem';
  readonly used: number;
  readonly whole: number;
}) {
  const t = useText();
  const share = whole === 0 ? 0 : Math.min(1, used / whole);
  const said = t(`canvas.node.${name}Requested`, { share: Math.round(share * 100) });
  return (
    <span className={css.barWithName} title={said}>
      {t(`canvas.node.${name}`)}
      <span className={css.bar} role="img" aria-label={said}>
        <span style={{ width: `${share * 100}%` }} />
      </span>
    </span>
  );
}

/** `isWhole`: with kube-proxy, which has something to do only while requests come. */
function Parts({ machine, isWhole }: { readonly machine: MachineView; readonly isWhole: boolean }) {
  return (
    <div className={css.parts}>
      <PartChips machine={machine} />
      {isWhole && machine.proxy !== '' && (
        <PartChip part={machine.proxy} kind="kube-proxy" name="kube-proxy" fault={machine.proxyFault} />
      )}
    </div>
  );
}

/** What runs on a node beside its Pods. */
export function PartChips({ machine }: { readonly machine: MachineView }) {
  return (
    <>
      <PartChip part={machine.kubelet} kind="kubelet" name="kubelet" fault={machine.kubeletFault} />
      {machine.runtime !== '' && (
        <PartChip
          part={machine.runtime}
          kind="runtime"
          name={machine.runtimeName}
          fault={machine.runtimeFault}
        />
      )}
    </>
  );
}

interface PartChipProps {
  readonly part: PartId;
  readonly kind: 'kubelet' | 'runtime' | 'kube-proxy';
  readonly name: string;
  readonly fault: PartFault | null;
}

function PartChip({ part, kind, name, fault }: PartChipProps) {
  const t = useText();
  const session = useSession();
  const selected = useIsSelected([part]);
  const lit = useIsHighlighted([part]);
  const spokenOf = useIsCaptionFocus([part]);
  const down = fault === 'stop' || fault === 'crash';
  const names = [
    css.part,
    css[kind],
    selected ? card.selected : '',
    lit ? card.lit : '',
    spokenOf ? card.spokenOf : '',
    fault ? css.faulty : '',
    down ? css.stopped : '',
  ];
  const word = fault ? t(`canvas.fault.${fault}`) : '';
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={
        word === ''
          ? t('canvas.label.part', { name, part })
          : t('canvas.label.partFault', { name, part, word })
      }
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      title={word === '' ? part : `${part}: ${word}`}
      data-focus={`part:${part}`}
      data-subject={part}
      {...pointerHandlers(session, { kind: 'part', id: part }, { kind: 'part', id: part })}
    >
      <PartIcon kind={fault ? 'fault' : kind} size={14} coloured={!fault} />
      <span className={card.clip}>{fault ? word : name}</span>
    </button>
  );
}

function labelOf(t: Translate, node: GraphNode, machine: MachineView): string {
  return t('canvas.label.node', { name: node.title, status: machine.node.word, pods: machine.podsInAll });
}
