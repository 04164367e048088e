/** Draws the wire subjects that no edge stands for: Pod to Pod, inside a node, or between etcd members. */
import { useStoreApi } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { isOnLink } from '../../../protocol/fault.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { subjectAttribute, subjectSelector } from '../../kit/subject.ts';
import { useAtPlayhead } from '../../session/hooks.ts';
import { type SubjectWire, subjectWires } from '../../widgets/subjects/subject-keys.ts';
import { longestRun } from '../graph/lanes.ts';
import { type LinkEnd, linkRoute } from '../graph/link-route.ts';
import { type Point, roundedPath, svgPath } from '../graph/path.ts';
import type { Rect } from '../graph/rect.ts';
import css from './wire-edge.module.css';

interface Link {
  readonly wire: SubjectWire;
  readonly points: readonly Point[];
}

/** Cards place their Pods and chips with CSS, so the ends are measured. */
function measureLinks(layer: Element, root: Element, zoom: number, subjects: readonly string[]): Link[] {
  const origin = layer.getBoundingClientRect();
  const rectOf = (element: Element): Rect => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const scaled = (length: number) => Math.round(length / zoom);
    return { x: scaled(x - origin.x), y: scaled(y - origin.y), width: scaled(width), height: scaled(height) };
  };
  const endOf = (key: string): LinkEnd | undefined => {
    const element = root.querySelector(subjectSelector(key));
    const card = element?.closest('.react-flow__node');
    return element && card ? { rect: rectOf(element), card: rectOf(card) } : undefined;
  };
  const node = root.querySelector('.react-flow__node[data-id^="machine/"]');
  const nodesX = node === null ? 0 : rectOf(node).x;
  const isDrawnElsewhere = (wire: SubjectWire) =>
    [...root.querySelectorAll(subjectSelector(wire.join('~')))].some((element) => !layer.contains(element));
  return subjectWires(subjects)
    .filter((wire) => !isDrawnElsewhere(wire))
    .flatMap((wire, index) => {
      const [from, to] = wire.map(endOf);
      return from && to ? [{ wire, points: linkRoute(from, to, nodesX, index) }] : [];
    });
}

export function SubjectLinks({ subjects }: { readonly subjects: readonly string[] }) {
  const flow = useStoreApi();
  const [layer, setLayer] = useState<SVGSVGElement | null>(null);
  const [links, setLinks] = useState<readonly Link[]>([]);
  useEffect(() => {
    const root = layer?.closest('.react-flow__viewport');
    if (!layer || !root) return undefined;
    let frame = 0;
    const measure = () => {
      frame = 0;
      const next = measureLinks(layer, root, flow.getState().transform[2], subjects);
      setLinks((last) => (JSON.stringify(last) === JSON.stringify(next) ? last : next));
    };
    const observer = new MutationObserver(() => {
      frame ||= requestAnimationFrame(measure);
    });
    observer.observe(root, { subtree: true, childList: true, attributeFilter: ['style', 'data-subject'] });
    measure();
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [layer, flow, subjects]);
  return (
    <svg ref={setLayer} className={css.layer} width="1" height="1" aria-hidden>
      {links.map((link) => (
        <SubjectLink key={link.wire.join('~')} {...link} />
      ))}
    </svg>
  );
}

/** The wire's colour, by the first of these that one of its ends starts with. */
const WIRES = [
  ['kube-apiserver', 'http'],
  ['etcd', 'raft'],
  ['kubelet', 'cri'],
  ['kube-proxy', 'netlink'],
] as const;

function SubjectLink({ wire, points }: Link) {
  const isCut = useAtPlayhead((trace, us) =>
    trace
      .faultsAt(us)
      .some(({ fault }) =>
        fault.kind === 'isolate'
          ? wire.includes(fault.part)
          : fault.kind === 'cut' && isOnLink(fault, ...wire),
      ),
  );
  const [start, before, tip] = [points[0], points.at(-2), points.at(-1)];
  if (!start || !before || !tip) return null;
  const kind = WIRES.find(([prefix]) => wire.some((end) => end.startsWith(prefix)))?.[1] ?? 'packet';
  const colour = isCut ? 'var(--st-failed)' : `var(--w-${kind})`;
  const turn = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  const { label } = longestRun(points);
  const Scissors = iconOf('cut');
  return (
    <g data-subject={subjectAttribute(wire.join('~'))}>
      <path
        d={svgPath(roundedPath(points))}
        fill="none"
        stroke={colour}
        strokeWidth={2.5}
        strokeDasharray={isCut ? '4 5' : undefined}
      />
      <circle cx={start.x} cy={start.y} r={4.5} fill={colour} />
      <path d="M3 0L-9 -7V7Z" fill={colour} transform={`translate(${tip.x} ${tip.y}) rotate(${turn})`} />
      {isCut && (
        <g className={css.fault} transform={`translate(${label.x} ${label.y})`}>
          <circle r={13} />
          <Scissors x={-8} y={-8} size={16} strokeWidth={1.75} />
        </g>
      )}
    </g>
  );
}
