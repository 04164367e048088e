/** Each node's chain from its kubelet to a container, in columns, so that a shorter chain shows what it skips. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Box, row } from '../../../diagram/box.ts';
import {
  boundsOf,
  centreOf,
  inflate,
  point,
  type Rect,
  rect,
  rightOf,
  rowOf,
} from '../../../diagram/geometry.ts';
import { spanOf } from '../layout/timing.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  INK,
  LINE,
  panelSurface,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../shapes/basics.ts';
import { partId } from '../shapes/card.ts';
import { nodeId } from '../shapes/node.ts';
import type { Form, FormReading } from './form.ts';
import { type FormPod, formPodOf, podBlock } from './parts.ts';
import type { Sketch } from './sketch.ts';

const NODES_MAX = 4;
const CRI = 'var(--w-cri)';
/** The kinds of part that may stand in each column. */
const COLUMNS = [
  ['kubelet', ['kubelet']],
  ['adapter', ['dockershim', 'cri-dockerd']],
  ['docker', ['dockerd']],
  ['runtime', ['containerd', 'cri-o']],
  ['oci', ['runc']],
] as const;

interface Link {
  readonly part: string;
  readonly name: string;
  readonly column: number;
  readonly isSubject: boolean;
  readonly isRestarted: boolean;
}

interface Chain {
  readonly node: string;
  readonly version: string;
  readonly links: readonly Link[];
  readonly pod: (FormPod & { readonly note: string }) | undefined;
}

function chainsOf(reading: FormReading): readonly Chain[] {
  const { trace, topology, cluster, subjects, sinceUs, us, t } = reading;
  const parts = new Set(trace.parts());
  const restarted = trace.notes.flatMap(({ code, atUs, params }) =>
    code === 'root.fault' && params['fault'] === 'restart' && atUs >= sinceUs && atUs <= us
      ? params['part']
      : [],
  );
  return topology.machines.slice(0, NODES_MAX).map(({ name: node }) => {
    const links = COLUMNS.flatMap(([, kinds], column) =>
      kinds.flatMap((kind) => {
        const part = `${kind}/${node}`;
        const name = column === 0 ? kind : (trace.viewStateAt(part, us)?.title ?? kind);
        return parts.has(part)
          ? { part, name, column, isSubject: subjects.includes(part), isRestarted: restarted.includes(part) }
          : [];
      }),
    );
    const pod = cluster.index
      .list<Pod>('pods')
      .find(
        ({ object }) => object.spec.nodeName === node && isPodActive(object) && !isSystemObject(object),
      )?.object;
    const restarts = pod?.status?.containerStatuses?.[0]?.restartCount ?? 0;
    const { status } = (cluster.get(`nodes/${node}`) ?? {}) as {
      status?: { nodeInfo?: { kubeletVersion?: string } };
    };
    return {
      node,
      links,
      version: status?.nodeInfo?.kubeletVersion?.replace(/\.\d+$/, '') ?? '',
      pod: pod && {
        ...formPodOf(pod, reading),
        isSubject: false,
        note: restarts > 0 ? t('form.restarts', { count: restarts }) : (pod.spec.containers[0]?.image ?? ''),
      },
    };
  });
}

const transposed = ({ x, y, width, height }: Rect): Rect => rect(y, x, height, width);

function linkBox(
  { part, name, isSubject, isRestarted }: Link,
  note: string,
  restarted: string,
  { scale, isNarrow }: Sketch,
): Box {
  const stroke = isRestarted ? TONES.bad : isSubject ? INK : LINE;
  return centred(
    {
      id: partId(part),
      target: { kind: 'part', id: part, label: part },
      paint: surface(isSubject ? tint('var(--barrier)', 0.35) : 'var(--s2)', {
        stroke,
        strokeWidth: isSubject || isRestarted ? 2.5 : 1.5,
        radius: 9,
      }),
    },
    bold(name, isNarrow ? 13 : Math.min(scale.subject, 21)),
    note !== '' && word(note, Math.max(13, scale.label - 2), 'var(--t2)'),
    isRestarted &&
      row(
        { gap: 3 },
        !isNarrow && icon('fault', scale.label, TONES.bad),
        bold(restarted, scale.label, TONES.bad),
      ),
  );
}

function drawChain(
  sketch: Sketch,
  { node, version, links, pod }: Chain,
  band: Rect,
  columns: readonly Rect[],
  [restarted, builtIn]: readonly [string, string],
): void {
  const { scale, isNarrow } = sketch;
  // On a phone, the chains run downward.
  const turn = (own: Rect) => (isNarrow ? transposed(own) : own);
  const pointAt = (x: number, y: number) => (isNarrow ? point(y, x) : point(x, y));
  const height = isNarrow ? band.height - 6 : Math.min(band.height - 2 * scale.gap, scale.subject * 2.9);
  const cell = (column: number) => ({
    ...(columns[column] as Rect),
    y: centreOf(band).y - height / 2,
    height,
  });
  sketch.paint(nodeId(node), panelSurface(true), turn(band));
  // dockershim is part of the kubelet's process.
  const isBuiltIn = links.some(({ name }) => name === 'dockershim');
  if (isBuiltIn)
    sketch.paint(
      `process:${node}`,
      surface(tint(CRI, 0.12), { stroke: CRI, strokeWidth: 2, radius: 12 }),
      turn(inflate(boundsOf([cell(0), cell(1)]), isNarrow ? 2 : 6)),
    );
  for (const [i, link] of links.entries()) {
    const { part, name, column } = link;
    const at = cell(column);
    sketch.fill(
      linkBox(
        link,
        name === 'dockershim' ? builtIn : column > 0 ? '' : isNarrow ? node : `${node} · ${version}`,
        restarted,
        sketch,
      ),
      turn(at),
    );
    const [next, { y }] = [cell(links[i + 1]?.column ?? COLUMNS.length), centreOf(at)];
    const isCri = i === 0;
    sketch.wire(`call:${part}`, [pointAt(rightOf(at), y), pointAt(next.x, y)], {
      colour: isCri ? CRI : QUIET,
      width: isCri ? 5 : 3,
      hasArrow: true,
      span: spanOf(i, links.length),
    });
    if (isCri && next.x - rightOf(at) > scale.subject * 4)
      sketch.label(
        `call:${part}`,
        row(
          { padding: [1, scale.gap], paint: surface(GROUND, { stroke: CRI, radius: 12 }) },
          bold('CRI', scale.subject, CRI),
        ),
        pointAt((rightOf(at) + next.x) / 2, y),
      );
  }
  if (pod)
    sketch.fill(
      podBlock({ ...pod, name: pod.app || pod.name }, scale, pod.note, {
        padding: 0,
        height: 0,
        cue: 0.85,
      }),
      turn(cell(COLUMNS.length)),
    );
}

export const runtimesForm: Form = (reading) => {
  const chains = chainsOf(reading);
  const { t } = reading;
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const area = isNarrow ? transposed(sketch.area) : sketch.area;
    const inset = isNarrow ? 3 : scale.padding;
    const columns = rowOf(
      { ...area, x: area.x + inset, width: area.width - 2 * inset },
      COLUMNS.length + 1,
      scale.subject * 1.4,
    );
    const top = isNarrow ? 0 : scale.label * 1.8;
    for (const [i, name] of (isNarrow
      ? []
      : [...COLUMNS.map(([own]) => own), 'container' as const]
    ).entries())
      if (i > 0)
        sketch.place(
          `heading:${name}`,
          bold(t(`form.runtimes.${name}`), scale.label, 'var(--t2)'),
          point(centreOf(columns[i] as Rect).x, area.y + top / 2 - 2),
        );
    if (!isNarrow)
      sketch.place(
        'heading:cri',
        bold('CRI', scale.label, CRI),
        point((rightOf(columns[0] as Rect) + (columns[1] as Rect).x) / 2, area.y + top / 2 - 2),
      );
    const pitch = (area.height - top + scale.gap) / Math.max(3, chains.length);
    for (const [i, chain] of chains.entries())
      drawChain(
        sketch,
        chain,
        rect(area.x, area.y + top + i * pitch, area.width, pitch - scale.gap),
        columns,
        [t('form.runtimes.restarted'), t('form.runtimes.builtIn')],
      );
  };
};
