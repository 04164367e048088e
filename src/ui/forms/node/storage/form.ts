/** A Pod, its claim and its volume as records, above the node that has the disk. Data never passes through the records. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import { type Box, column, row, SPACER, text } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { claimNameOf, pinnedNodeOf } from '../../../cluster-model/pods/volumes.ts';
import type { Field, Note } from '../../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  paragraph,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { isUnschedulable } from '../../../cluster-model/objects/effect.ts';
import { etcdShape, etcdTitle } from '../../../shapes/things/etcd.ts';
import { nodeShape, nodeTitle } from '../../../shapes/things/node.ts';
import { blockLook, podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { barriersOf } from '../../../story/poses/nodes.ts';
import { defineForm } from '../../declare.ts';
import type { FormReading } from '../../form.ts';
import { statusBox } from '../../parts/marks.ts';
import { panel } from '../../parts/panels.ts';
import { type FormPod, formPodOf, podBlock, podKeyOf } from '../../parts/pods.ts';
import { fieldRow, type FormRecord, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const NODES_MAX = 3;
const FILES_MAX = 2;

interface Card extends FormRecord {
  readonly fields: readonly Field[];
}

interface Disk {
  readonly node: string;
  readonly isGone: boolean;
  readonly files: readonly (readonly [name: string, text: string])[];
}

export function diskOf(
  { trace, us, sinceUs, topology }: FormReading,
  volume: PersistentVolume,
  isGone: boolean,
  pod: Pod | undefined,
): Disk | undefined {
  const node = pinnedNodeOf(volume) ?? pod?.spec.nodeName;
  const runtime = topology.machines.find(({ name }) => name === node)?.runtime ?? '';
  const { path = '?' } = (volume.spec['hostPath'] ?? volume.spec['local'] ?? {}) as {
    readonly path?: string;
  };
  const files = (
    viewStateDetailOf(trace.viewStateAt(runtime, isGone ? sinceUs : us), 'runtime')?.volumeFiles ?? []
  ).flatMap(([own, content]) =>
    own.startsWith(`${path}/`) ? [[own.slice(path.length + 1), content] as const] : [],
  );
  return node === undefined ? undefined : { node, isGone, files: files.slice(0, FILES_MAX) };
}

function diskBox({ files, isGone }: Disk, colour: string, scale: Scale, t: Translate): Box {
  const stroke = isGone ? TONES.bad : 'var(--t2)';
  return centred(
    {
      id: 'disk',
      gap: scale.gap,
      width: scale.subject * 8,
      height: scale.subject * 6.4,
      padding: [scale.subject * 0.6, scale.gap],
      paint: { kind: 'disk', fill: GROUND, stroke, strokeWidth: 2, isDashed: isGone },
    },
    row({ height: scale.subject }),
    (files.length === 0 || isGone) &&
      bold(
        t(isGone ? 'form.storage.dataGone' : 'form.storage.empty'),
        scale.label,
        isGone ? TONES.bad : QUIET,
      ),
    ...files.map(([name, content]) =>
      centred(
        { id: `file:${name}`, cue: 0.7, padding: [2, scale.gap], paint: surface(tint(colour, 0.16)) },
        row(
          { gap: 4 },
          icon('file', scale.label, 'var(--t2)'),
          word(elide(name, 12), scale.label, 'var(--t2)'),
        ),
        text(elide(content.trim().split('\n')[0] ?? '', 11), {
          size: scale.subject,
          colour: isGone ? TONES.bad : inkOf(colour),
          isBold: true,
          isMono: true,
          isStruck: isGone,
        }),
      ),
    ),
  );
}

/** A node before there is a disk. A question may add a Pod whose data needs one. */
function vacancyBox(reading: Reading, colour: string, { scale, isNarrow }: Sketch): Box {
  const [{ t }, { subject, label, gap }] = [reading, scale];
  const hasData = reading.has('with:data');
  const { paint, ink } = blockLook({ state: 'starting', isOutdated: false }, colour);
  return (isNarrow ? column : row)(
    { grow: 1, gap, align: 'centre', justify: 'centre' },
    hasData &&
      centred(
        { gap, padding: scale.padding, paint },
        code('Pod', subject, ink),
        row({ gap: 4 }, icon('file', label, INK), bold(t('form.storage.data'), label)),
      ),
    hasData && !isNarrow && icon('plain', subject * 1.3, INK),
    centred(
      {
        width: subject * 4.8,
        height: subject * 4.8,
        paint: { kind: 'disk', fill: GROUND, stroke: QUIET, strokeWidth: 2, isDashed: true },
      },
      row({ height: subject }),
      reading.has('hide:states')
        ? bold('?', subject * 1.4)
        : word(t('form.storage.noDisk'), label, 'var(--t2)'),
    ),
  );
}

const phaseField = (phase: string | undefined): Field => ({
  ...plain('', phase ?? 'Pending'),
  tone: phase === 'Bound' || phase === 'Running' ? 'good' : 'warning',
});

/** A claim that waits is no cause for a warning. */
const claimField = (phase: string, isUnknown: boolean): Field =>
  isUnknown || phase === 'Pending' ? plain('status', isUnknown ? '?' : phase) : phaseField(phase);

interface Storage {
  readonly claim: PersistentVolumeClaim;
  readonly volume: PersistentVolume | undefined;
  readonly pod: Pod | undefined;
}

const classField = ({ volumeBindingMode, reclaimPolicy }: StorageClass, isBound: boolean): Field =>
  !isBound && volumeBindingMode === 'WaitForFirstConsumer'
    ? { ...plain('', volumeBindingMode), look: 'stamp' }
    : plain('reclaimPolicy', reclaimPolicy ?? 'Delete');

const sizeField = (label: string, amounts: Readonly<Record<string, unknown>> | undefined): Field =>
  plain(label, String(amounts?.['storage'] ?? ''));

function affinityFields(reading: Reading, volume: PersistentVolume): readonly Field[] {
  const node = pinnedNodeOf(volume);
  return node && !reading.has('hide:affinity') ? [plain(reading.t('form.storage.pinned'), node)] : [];
}

function cardsOf(reading: Reading, { claim, volume, pod }: Storage, colour: string): readonly Card[] {
  const { key, cluster, t } = reading;
  const { storageClassName = '', resources } = claim.spec;
  const classKey = `storageclasses.storage.k8s.io/${storageClassName}`;
  const storageClass = cluster.index.get<StorageClass>(classKey);
  const volumeKey = `persistentvolumes/${volume?.metadata.name}`;
  const stored = (own: string, fields: readonly Field[]) =>
    cluster.index.get(own)
      ? { fields }
      : { isAbsent: true, fields: [{ ...plain('', t('stage.gone')), tone: 'bad' } as const] };

  const none = { name: t('form.storage.none'), isAbsent: true, fields: [] };
  const policy =
    storageClass && !reading.has('hide:policy') ? [classField(storageClass, volume !== undefined)] : [];
  return [
    {
      kind: 'Pod',
      colour,
      ...(pod
        ? { key: podKeyOf(pod), name: nameOf(pod), fields: [phaseField(pod.status?.phase)] }
        : {
            ...none,
            key: 'pod',
            fields: policy
              .filter(({ value }) => value === 'WaitForFirstConsumer')
              .map((field) => ({ ...field, value: t('form.storage.consumer') })),
          }),
    },
    {
      key,
      kind: t('form.storage.claim'),
      name: claim.metadata.name ?? '',
      colour,
      ...stored(key, [
        sizeField(t('form.storage.requests'), resources?.requests),
        claimField(claim.status?.phase ?? 'Pending', reading.has('hide:states')),
      ]),
    },
    {
      kind: t('form.storage.volume'),
      colour,
      ...(volume
        ? {
            key: volumeKey,
            name: nameOf(volume),
            ...stored(volumeKey, [
              sizeField(t('form.storage.capacity'), volume.spec.capacity),
              ...affinityFields(reading, volume),
            ]),
          }
        : { ...none, key: 'volume', ...(reading.has('hide:states') && { name: '?' }) }),
    },
    ...(storageClass
      ? [{ key: classKey, kind: 'StorageClass', name: storageClassName, colour: 'var(--t2)', fields: policy }]
      : []),
  ];
}

const isAwaitedBy = (pod: Card, claim: Card): boolean =>
  pod.isAbsent === true && pod.fields.length > 0 && !claim.isAbsent;

function drawLinks(sketch: Sketch, cards: readonly Card[], t: Translate): void {
  const words = [t('form.storage.uses'), t('form.storage.bound'), t('form.storage.creates')];
  for (const [i, verb] of words.entries()) {
    const [left, right] = [cards[i], cards[i + 1]];
    if (left === undefined || right === undefined) continue;
    const [a, b] = [sketch.rectOf(recordId(left.key)), sketch.rectOf(recordId(right.key))];
    if (b.x < rightOf(a)) continue;
    const [y, isLinked] = [centreOf(a).y + sketch.scale.label / 2, !left.isAbsent && !right.isAbsent];
    const ends = [point(rightOf(a), y), point(b.x, y)];
    const isAwaited = i === 0 && isAwaitedBy(left, right);
    sketch.wire(
      `link:${i}`,
      i === 2 || isAwaited ? ends.toReversed() : ends,
      isLinked
        ? { colour: INK, width: 2.5, hasArrow: i !== 1 }
        : { colour: isAwaited ? INK : QUIET, width: 2.5, isDotted: true, hasArrow: isAwaited },
    );
    if ((isLinked || isAwaited) && !sketch.isNarrow)
      sketch.place(
        `link:${i}`,
        bold(isAwaited ? t('form.storage.waits') : verb, Math.max(13, sketch.scale.label - 2), 'var(--t2)'),
        point((rightOf(a) + b.x) / 2, y - 8),
        ANCHORS.bottom,
      );
  }
}

/** Until it has a volume, a claim points at its class. */
function drawRequest(sketch: Sketch, [, claim, , storageClass]: readonly Card[], t: Translate): void {
  if (claim === undefined || storageClass === undefined) return;
  const [from, to] = [sketch.rectOf(recordId(claim.key)), sketch.rectOf(recordId(storageClass.key))];
  const [a, b] = [centreOf(from).x, centreOf(to).x];
  const y = bottomOf(sketch.rectOf('etcd')) + sketch.scale.subject * 0.55;
  const points = [point(a, bottomOf(from)), point(a, y), point(b, y), point(b, bottomOf(to))];
  sketch.wire('request', points, { colour: claim.colour, width: 3, hasArrow: true });
  sketch.label(
    'request',
    row(
      { padding: [0, 8], paint: surface(GROUND, { stroke: claim.colour, radius: 12 }) },
      bold(t('form.storage.asks'), sketch.scale.label, inkOf(claim.colour)),
    ),
    point((a + b) / 2, y),
  );
}

interface Host {
  readonly name: string;
  readonly notes: readonly Note[];
}

function drawMount(sketch: Sketch, pod: FormPod, disk: Rect, path: string): void {
  const block = sketch.rectOf(podId(pod.key));
  const { y } = centreOf(block);
  sketch.wire(`mount:${pod.key}`, [point(rightOf(block), y), point(disk.x, y)], {
    colour: tint(pod.colour, 0.55),
    width: sketch.scale.subject * 0.7,
    span: [0.4, 0.7],
  });
  sketch.place(
    `mount:${pod.key}`,
    { ...code(elide(path, 10), sketch.scale.subject, inkOf(pod.colour)), cue: 0.5 },
    point((rightOf(block) + disk.x) / 2, y - sketch.scale.subject * 0.5),
    ANCHORS.bottom,
  );
}

export const storageForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, trace, us, sinceUs } = reading;
  const claim = lastVersionOf(trace, key, us) as PersistentVolumeClaim | undefined;
  if (claim === undefined) return undefined;
  const { name, namespace } = claim.metadata;
  const volumeKey = `persistentvolumes/${claim.spec.volumeName}`;
  const volume = lastVersionOf(trace, volumeKey, us) as PersistentVolume | undefined;
  const usersAt = (at: number) =>
    trace
      .objectsAt(at, `pods/${namespace}/`)
      .map(({ object }) => object as Pod)
      .filter((pod) => isPodActive(pod) && pod.spec.volumes?.some((one) => claimNameOf(one) === name));
  const [pod] = usersAt(us);
  const former = usersAt(sinceUs).find((one) => one.spec.nodeName && one.metadata.uid !== pod?.metadata.uid);
  const colour = cluster.colourOf(claim);
  const cards = cardsOf(reading, { claim, volume, pod }, colour);
  const disk = volume && diskOf(reading, volume, cluster.index.get(volumeKey) === undefined, pod);
  const blockOf = (own: Pod): FormPod => ({ ...formPodOf(own, reading), colour });
  const mounted = pod?.spec.nodeName === disk?.node ? pod : undefined;
  const own = mounted?.spec.volumes?.find((one) => claimNameOf(one) === name)?.name;
  const path =
    mounted?.spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts).find((one) => one.name === own)
      ?.mountPath ?? '';
  const nodes = cluster.index
    .list('nodes')
    .map(({ object }): Host => ({ name: object.metadata.name ?? '', notes: barriersOf(object, t) }));
  const first = Math.max(0, nodes.findIndex((one) => one.name === disk?.node) - NODES_MAX + 1);

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const card = (one: Card) => ({
      ...paper(
        one,
        scale,
        ...one.fields.map((field) =>
          fieldRow(field, colour, field.value.length > 13 ? { ...scale, subject: scale.label } : scale),
        ),
      ),
      grow: 1,
    });
    const line = (some: readonly Card[]) =>
      row({ gap: isNarrow ? 22 : scale.label * 4.2, align: 'stretch' }, ...some.map(card));
    const host = ({ name: node, notes }: Host) => {
      const isHome = node === disk?.node;
      const isRuledOut =
        disk !== undefined &&
        !isHome &&
        pod !== undefined &&
        isUnschedulable(pod) &&
        !reading.has('hide:verdicts');
      return panel(
        { ...nodeShape(node), grow: isHome ? 3 : 1 },
        scale,
        row(
          { gap: scale.gap },
          nodeTitle(node, scale.subject),
          ...notes.slice(0, isHome ? 1 : 0).map((note) => statusBox(note, scale)),
        ),
        disk === undefined && vacancyBox(reading, colour, sketch),
        isRuledOut &&
          centred(
            { grow: 1, gap: scale.gap, cue: 0.6 },
            icon('bad', scale.subject * 1.5, TONES.bad),
            paragraph(t('form.storage.elsewhere'), scale.label, scale.subject * 6, inkOf(TONES.bad)),
          ),
        isHome &&
          row(
            { grow: 1 },
            column(
              { gap: scale.gap, width: scale.subject * 5.5 },
              former &&
                podBlock({ ...blockOf(former), state: 'off' }, scale, t('stage.gone'), {
                  padding: [0, scale.gap],
                }),
              mounted &&
                podBlock(blockOf(mounted), scale, former ? t('form.storage.newPod') : '', {
                  cue: 0.35,
                  padding: [0, scale.gap],
                }),
            ),
            row({ width: scale.subject * 5 }),
            SPACER,
            diskBox(disk, colour, scale, t),
          ),
      );
    };
    const hosts = nodes
      .slice(first, first + NODES_MAX)
      .filter((one) => !isNarrow || disk === undefined || one.name === disk.node);
    sketch.fill(
      column(
        { gap: scale.subject * 1.3 },
        column(
          { ...etcdShape({ emphasis: 'normal' }), padding: [scale.gap, scale.padding], gap: scale.gap },
          etcdTitle(scale.label),
          ...(isNarrow ? [cards.slice(0, 2), cards.slice(2)] : [cards]).map(line),
        ),
        row({ gap: scale.padding, align: 'stretch', grow: 1 }, ...hosts.map(host)),
      ),
    );
    drawLinks(sketch, cards, t);
    if (disk === undefined) return isNarrow ? undefined : drawRequest(sketch, cards, t);
    const [from, to] = [sketch.rectOf(recordId(volumeKey)), sketch.rectOf('disk')];
    const y = bottomOf(sketch.rectOf('etcd')) + scale.subject * 0.6;
    if (!disk.isGone)
      sketch.wire(
        'describes',
        [
          point(centreOf(from).x, bottomOf(from)),
          point(centreOf(from).x, y),
          point(centreOf(to).x, y),
          point(centreOf(to).x, to.y),
        ],
        { colour: 'var(--t2)', width: 2.5, hasArrow: true },
      );
    if (mounted) drawMount(sketch, blockOf(mounted), to, path);
  };
});
