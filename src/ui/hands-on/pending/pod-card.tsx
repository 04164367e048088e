/** The waiting Pod with what it asks for. It is dragged onto a node, or picked up with a click. */
import { Hand } from 'lucide-react';
import { type PointerEvent, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { stored } from '../../../protocol/evidence.ts';
import type { Explanation } from '../../../scheduling/explanation.ts';
import { ofKind } from '../../../scheduling/obstacles.ts';
import { type Box, row, wrapped } from '../../diagram/box.ts';
import { clamp, type Point } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { formatMemory, milliCpuToCores } from '../../narration/decision/captions.ts';
import { type AppColours, useAppColours } from '../../widgets/objects/app-colour.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Mark } from '../../shapes/poses/pose.ts';
import { LARGE, MEDIUM, TONES } from '../../shapes/basics.ts';
import { markBox } from '../../shapes/nodes/marks.ts';
import { blankBlock, trackBlockBox } from '../../shapes/nodes/track.ts';
import { hostPortsOf, shortLabelKey } from '../../story/poses/constraints.ts';
import { selectorsOf } from '../../story/poses/rejection.ts';
import { BoxView, appStyle } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { podNameOf, podNamesOf } from '../fit/obstacles.ts';
import css from './pending.module.css';
import { infoOf } from '../../../scheduling/cluster.ts';
import { resourceAmountText } from '../fit/group-chart.ts';

const DRAG_FROM_IN_PX = 6;
const MARK_WIDTH = 170;

/** The Pods that anti-affinity keeps away from, as a block with its waves. */
export function repellerBox(
  keys: readonly string[],
  explanation: Explanation,
  colours: AppColours,
  height: number,
): Box | undefined {
  const first = explanation.nodes.flatMap(({ pods }) => pods).find(({ key }) => key === keys[0]);
  const name = podNamesOf(keys, explanation);
  return (
    first &&
    row(
      { gap: 4 },
      trackBlockBox(
        {
          ...blankBlock('repeller', 0, colours(appOf(first.pod)), stored(first.key, first.pod)),
          name,
          emphasis: 'normal',
        },
        { width: clamp(name.length * 10 + 22, 56, 96), height },
        height > 30 ? LARGE : MEDIUM,
      ),
      row({
        width: height * 0.5,
        height: height - 4,
        paint: { kind: 'barrier', shape: 'waves', colour: TONES.bad },
      }),
    )
  );
}

function Demands({ explanation }: { readonly explanation: Explanation }) {
  const t = useText();
  const { pod, requests, priority, spread, nodes } = explanation;
  const avoided = nodes.flatMap((node) =>
    ofKind('anti-affinity', node).flatMap((one) => (one.isTheirs ? [] : one.pods)),
  );
  const repeller = repellerBox(avoided, explanation, useAppColours(), 26);
  const { nodeSelector = {}, tolerations = [], affinity } = pod.spec;
  const marks = [
    ...claimKeysOf(pod).map((key): Mark => ({ kind: 'volume', text: podNameOf(key), state: 'set' })),
    ...Object.entries(nodeSelector).map(
      ([key, value]): Mark => ({ kind: 'label', text: `${shortLabelKey(key)}=${value}`, state: 'set' }),
    ),
    ...tolerations
      .filter(({ key }) => !key?.startsWith('node.kubernetes.io/'))
      .map(({ key }): Mark => ({ kind: 'taint', text: shortLabelKey(key || '*'), state: 'set' })),
  ];
  const [apart, together] = [selectorsOf(affinity?.podAntiAffinity), selectorsOf(affinity?.podAffinity)];
  const size = [
    requests.milliCpu > 0 && t('scene.cpus', { cpu: milliCpuToCores(requests.milliCpu) }),
    requests.memoryInBytes > 0 && formatMemory(requests.memoryInBytes),
  ].filter(Boolean);
  const lines = [
    ...Object.entries(infoOf(pod).requests.scalars).map(([name, amount]) =>
      resourceAmountText(name, amount, t),
    ),
    repeller ? '' : apart && t('hands.out.avoids', { pods: apart }),
    together && t('hands.near', { pods: together }),
    ...spread.flatMap(({ topologyKey, maxSkew }) => [
      t('hands.spreadBy', { key: shortLabelKey(topologyKey) }),
      `maxSkew: ${maxSkew}`,
    ]),
    hostPortsOf(pod).length === 0 ? '' : `hostPort ${hostPortsOf(pod).join(', ')}`,
    priority === 0 ? '' : t('hands.priority', { n: priority }),
  ];
  return (
    <>
      {size.length > 0 && <span className={controls.ghost}>{size.join(' · ')}</span>}
      {marks.length > 0 && (
        <BoxView
          box={wrapped(
            MARK_WIDTH,
            5,
            marks.slice(0, 4).map((mark) => markBox(mark, 14, MARK_WIDTH)),
          )}
        />
      )}
      {repeller && (
        <span className={css.avoids}>
          {t('hands.avoids')} <BoxView box={repeller} />
        </span>
      )}
      {[...new Set(lines)].filter(Boolean).map((line) => (
        <span key={line}>{line}</span>
      ))}
    </>
  );
}

export interface Placing {
  readonly isHeld: boolean;
  readonly hold: (isHeld: boolean) => void;
  readonly pointed: string | undefined;
  readonly point: (node: string | undefined) => void;
  readonly drop: (node: string) => void;
}

const nodeUnder = ({ clientX, clientY }: PointerEvent): string | undefined =>
  document.elementFromPoint(clientX, clientY)?.getAttribute('data-node') ?? undefined;

/** Without `placing`, it cannot be moved. */
export function PodCard({
  explanation,
  pod,
  colour,
  placing,
}: {
  readonly explanation: Explanation;
  /** As it is now. */
  readonly pod: Pod;
  readonly colour: string;
  readonly placing: Placing | undefined;
}) {
  const t = useText();
  const { name = '' } = explanation.pod.metadata;
  const press = useRef({ x: 0, y: 0, hasMoved: false });
  const [at, setAt] = useState<Point>();
  const start = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent) => {
    currentTarget.setPointerCapture(pointerId);
    press.current = { x: clientX, y: clientY, hasMoved: false };
  };
  const move = (event: PointerEvent) => {
    const { currentTarget, pointerId, clientX: x, clientY: y } = event;
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    press.current.hasMoved ||= Math.hypot(x - press.current.x, y - press.current.y) > DRAG_FROM_IN_PX;
    if (!press.current.hasMoved) return;
    setAt({ x, y });
    placing?.hold(true);
    placing?.point(nodeUnder(event));
  };
  const end = (event: PointerEvent) => {
    if (!press.current.hasMoved) return;
    const node = event.type === 'pointerup' ? nodeUnder(event) : undefined;
    setAt(undefined);
    if (node === undefined) placing?.hold(false);
    else placing?.drop(node);
  };
  return (
    <>
      <button
        type="button"
        className={css.pod}
        disabled={!placing}
        aria-pressed={placing?.isHeld}
        {...(placing && {
          onPointerDown: start,
          onPointerMove: move,
          onPointerUp: end,
          onPointerCancel: end,
        })}
        onClick={({ detail }) => (detail === 0 || !press.current.hasMoved) && placing?.hold(!placing.isHeld)}
      >
        {placing && <span className="unseen">{t('hands.pickUp', { name })}</span>}
        <span>
          Pod <code title={name}>{elide(name, 12)}</code>
        </span>
        <span className={css.status}>
          <StatusGlyph
            status={objectStatus(pod)?.glyph ?? 'pending'}
            word={printedPodStatus(pod).status}
            size={16}
          />
          {placing && (
            <em>
              <Hand size={16} aria-hidden /> {t('hands.drag')}
            </em>
          )}
        </span>
        <Demands explanation={explanation} />
      </button>
      {at &&
        createPortal(
          <div
            className={`${controls.paper} ${css.dragged}`}
            style={{ ...appStyle(colour), left: at.x, top: at.y }}
          >
            {elide(name, 16)}
          </div>,
          document.body,
        )}
    </>
  );
}
