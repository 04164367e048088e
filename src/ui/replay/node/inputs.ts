/** A kubelet reads a Pod's ConfigMaps, Secrets and claims, and the container gets them as variables and files. */
import { keyOf } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolumeClaim } from '../../../kube/types/storage.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { allOf, observed, stored } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { lerpPoint } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { nodePanel } from '../../forms/parts/panels.ts';
import { podKeyOf } from '../../forms/parts/pods.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  type Scale,
  SMALL,
  surface,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { countWord } from '../../shapes/count.ts';
import { fittedCode } from '../../shapes/fitted-code.ts';
import { programBox } from '../../shapes/nodes/tracked-node.ts';
import { podLabel } from '../../shapes/pods/pod.ts';
import { diskBox } from '../../shapes/pods/volume.ts';
import { cueOf, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { blockLook, openPodShape, podId } from '../../shapes/things/pod.ts';
import { nameOf } from '../../story/poses/names.ts';
import type { Input, InputsWork } from '../../story/poses/node-work.ts';
import { podNameOf } from '../../story/poses/nodes.ts';
import { drawOpenNodes, fieldRow, isRoomy, recordCard } from './plane.ts';

const SOURCES_MAX = 3;
const PASSED = { index: 1, count: 2 } as const;
const SYMBOLS = { env: 'client', file: 'file', volume: 'volume' } as const;

const capacityOf = ({ source }: Input): string =>
  (source as PersistentVolumeClaim).status?.capacity?.['storage'] ?? '';

/** Each entry's name and value, in at most `count` lines. The name gets its room first. */
function entryRows(
  { entries, kind }: Input,
  side: 'name' | 'target',
  count: number,
  width: number,
  size: number,
  t: Translate,
): readonly Child[] {
  const shown = entries.slice(0, entries.length > count ? count - 1 : count);
  const rows = shown.map((entry) => {
    const name = fittedCode(entry[side], size, width * 0.75);
    const room = width - name.width - 10;
    const value = `${side === 'target' && kind === 'env' ? '= ' : ''}${entry.value.trim().replaceAll(/\s+/g, ' ')}`;
    return row({ gap: 10 }, name, room > size * 3 && clipped(value, size, room, 'var(--t2)'));
  });
  const more = entries.length - shown.length;
  return [
    ...rows,
    more > 0 && word(t('scene.inputs.more', { count: more }), Math.max(SMALL.label, size * 0.8)),
  ];
}

function targetBox(input: Input, pod: Pod, count: number, width: number, scale: Scale, t: Translate): Box {
  const { key, kind, source, path, entries } = input;
  const inner = width - 2 * scale.padding;
  const title = row(
    { gap: 5 },
    icon(SYMBOLS[kind], scale.label, INK),
    bold(t(`stage.copy.${kind}`), scale.label),
  );
  const origin = t('scene.inputs.from', {
    kind: kind === 'volume' ? 'PVC' : source.kind,
    name: nameOf(source),
  });
  return column(
    {
      id: `input:${key}`,
      evidence: allOf(stored(key, source), stored(podKeyOf(pod), pod)),
      cue: cueOf(PASSED),
      padding: [scale.gap, scale.padding],
      gap: 2,
      paint: surface(GROUND),
    },
    row({ gap: 8 }, title, SPACER, clipped(origin, scale.label, inner - title.width - 16, 'var(--t2)')),
    ...entryRows(input, 'target', count, inner, scale.subject, t),
    entries.length === 0 &&
      row(
        { gap: 8 },
        path !== '' && fittedCode(path, scale.subject, inner * 0.75),
        SPACER,
        kind !== 'volume' && word(t('scene.inputs.empty'), scale.label),
      ),
  );
}

function podBox(
  { pod, container }: InputsWork,
  targets: readonly Child[],
  colour: string,
  width: number,
  scale: Scale,
  t: Translate,
): Box {
  const { paint, ink } = blockLook({ state: 'ready' }, colour);
  const size = scale.label;
  return column(
    {
      ...openPodShape({ key: podKeyOf(pod), evidence: stored(podKeyOf(pod), pod) }, colour),
      padding: scale.gap,
      gap: scale.gap,
    },
    row(
      { gap: 6 },
      word('Pod', size, 'var(--t2)'),
      podLabel(podNameOf(pod), scale, width - size * 3, inkOf(colour)),
    ),
    column(
      { paint, padding: scale.gap, gap: scale.gap },
      row(
        { gap: 6 },
        icon('container', size, ink),
        word(t('scene.inputs.container'), size, ink),
        fittedCode(container, size, width - size * 7, ink),
      ),
      ...targets.map((target) => target && { ...target, width }),
    ),
  );
}

/** What the kubelet has received of these sources since `sinceUs`, and its call that creates the container. */
function messagesOf(
  { pod, container }: InputsWork,
  shown: readonly Input[],
  { trace, us }: Snapshot,
  sinceUs: number,
) {
  const kubelet = `kubelet/${pod.spec.nodeName}`;
  const hops = trace.eventsBetween(sinceUs, us).filter((event) => event.kind === 'hop');
  const received = hops.filter(({ to }) => to === kubelet);
  // A claim is fetched, and the subject of that request is the Pod.
  const readOf = ({ key, kind, source: { metadata } }: Input) => {
    if (kind !== 'volume') return received.findLast(({ subject }) => subject === key);
    const path = `/api/v1/namespaces/${metadata.namespace}/persistentvolumeclaims/${metadata.name}`;
    return received.findLast(
      ({ role, exchange }) => role === 'answer' && trace.hopById(exchange)?.label === path,
    );
  };
  return {
    reads: shown.flatMap((input) => readOf(input) ?? []),
    creation: hops.findLast(
      ({ from, verb, label }) =>
        from === kubelet && verb === 'CreateContainer' && label === `${keyOf(pod)}/${container}`,
    ),
  };
}

function drawPass(
  sketch: Sketch,
  pod: Pod,
  creation: HopEvent,
  verb: string,
  reads: readonly HopEvent[],
): void {
  const turn = reads.length > 0 ? PASSED : { index: 0, count: 1 };
  const way = wayBetween(sketch.rectOf(partId(creation.from)), sketch.rectOf(podId(podKeyOf(pod))));
  sketch.trail('pass', way, {
    ...turn,
    verb,
    evidence: observed(creation),
    colour: INK,
    at: lerpPoint(...way, 0.44),
  });
}

/** `sinceUs` is when the story began. A kubelet that already watches a source does not read it again. */
export const inputsDrawing =
  (work: InputsWork, cluster: Snapshot, sinceUs: number, t: Translate): Drawing =>
  (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const { pod, inputs } = work;
    const [node, colour] = [pod.spec.nodeName ?? '', cluster.colourOf(pod)];
    const shown = inputs.slice(0, isNarrow ? 1 : SOURCES_MAX);
    const count = isNarrow ? 2 : Math.floor(6 / shown.length);
    const [cardWidth, width] = isNarrow
      ? [area.width - 70, area.width - 60]
      : [area.width * 0.22, area.width * (isRoomy(sketch) ? 0.42 : 0.3)];
    const isSparse = isRoomy(sketch) && shown.length < SOURCES_MAX;
    const large = isSparse
      ? { ...scale, subject: scale.subject * 1.2, label: scale.label * 1.1, gap: scale.gap * 1.4 }
      : scale;
    const records = shown.map((input) =>
      recordCard(
        input.key,
        input.source,
        { colour: cluster.colourOf(input.source), width: cardWidth },
        sketch,
        ...entryRows(input, 'name', count, cardWidth, scale.label, t),
        input.kind === 'volume'
          ? fieldRow('capacity', bold(capacityOf(input), scale.label), sketch)
          : input.entries.length === 0 && word(t('scene.inputs.empty'), scale.label),
      ),
    );
    const hidden = inputs.slice(shown.length).map(({ key, source }) => ({ evidence: stored(key, source) }));
    const more = hidden.length > 0 && countWord('+', hidden, scale.label, GROUND);
    const targets = [...shown.map((input) => targetBox(input, pod, count, width, large, t)), more];
    const last = shown.at(-1) as Input;
    const target = { kind: 'image', id: last.key, label: 'PersistentVolume' } as const;
    const disk =
      last.kind === 'volume' &&
      centred(
        { cue: cueOf(PASSED), evidence: stored(last.key, last.source) },
        row({ width: 4, height: scale.label, paint: surface(colour, { radius: 0 }) }),
        diskBox(
          {
            id: 'disk',
            name: capacityOf(last),
            note: target.label,
            colour,
            target,
            isSubject: true,
            pods: [],
          },
          scale,
        ),
      );
    const verb = t(shown.some(({ kind }) => kind === 'env') ? 'scene.inputs.pass' : 'scene.inputs.mount');
    const kubelet = programBox(`kubelet/${node}`, 'kubelet', scale.subject, true);
    const body = (isNarrow ? column : row)(
      { grow: 1, align: 'centre' },
      kubelet,
      row(isNarrow ? { height: scale.label + 34 } : { width: scale.label * 7.5, grow: 1 }),
      column({}, podBox(work, targets, colour, width, large, t), disk),
    );
    const { reads, creation } = messagesOf(work, shown, cluster, sinceUs);
    drawOpenNodes(sketch, {
      cluster,
      t,
      records,
      nodes: new Map([
        [node, nodePanel(node, scale, { grow: 1 }, body, !isNarrow && row({ height: scale.subject * 1.25 }))],
      ]),
      delivery: reads.length > 0 ? { messages: reads, verb: t('scene.inputs.read'), colour } : undefined,
    });
    if (creation) drawPass(sketch, pod, creation, verb, reads);
  };
