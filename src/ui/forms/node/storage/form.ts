/** A Pod, its claim and its volume as records, above the node that has the disk. Data never passes through the records. */
import { LOCAL_PATH } from '../../../../kube/api/storage-class.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { PROVISIONED_BY } from '../../../../kube/pods/volumes.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from '../../../../kube/types/storage.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { latestHop, createRequestOf, together, latestEvidence, citeNodes } from '../../parts/sources.ts';
import {
  absent,
  allOf,
  type Cited,
  counted,
  deleted,
  observed,
  stateOf,
  stored,
} from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER, text } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { APISERVER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { claimNameOf, pinnedNodeOf } from '../../../cluster-model/pods/volumes.ts';
import type { Field } from '../../../shapes/poses/pose.ts';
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
import { etcdShape } from '../../../shapes/things/etcd.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../../shapes/things/node.ts';
import { blockLook, podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { plain } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { barriersOf } from '../../../story/poses/nodes.ts';
import { defineForm } from '../../declare.ts';
import type { FormReading } from '../../form.ts';
import { connect } from '../../parts/connect.ts';
import { keep, moreBox } from '../../parts/fold.ts';
import { statusBox } from '../../parts/marks.ts';
import { etcdPanel, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { foldPods, type FormPod, formPodOf, morePods, podBlock, podKeyOf } from '../../parts/pods.ts';
import { fieldRow, type FormRecord, paper, stackedField } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const NODES_MAX = 3;
const FILES_MAX = 2;
const BINDING_MODE = 'volumeBindingMode';

interface Card extends FormRecord {
  readonly fields: readonly Field[];
}

interface Disk extends Cited {
  readonly node: string;
  readonly isGone: boolean;
  readonly files: readonly (readonly [name: string, text: string])[];
  /** A node does not report the files of a volume that was created by hand. */
  readonly isKnown: boolean;
}

const isProvisioned = (volume: PersistentVolume | undefined): boolean =>
  volume?.metadata.annotations?.[PROVISIONED_BY] !== undefined;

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
  const atUs = isGone ? sinceUs : us;
  const detail = viewStateDetailOf(trace.viewStateAt(runtime, atUs), 'runtime');
  const evidence = together(
    (isGone ? deleted : stored)(`persistentvolumes/${volume.metadata.name}`, volume),
    detail && stateOf(runtime, atUs),
  );
  const files = (detail?.volumeFiles ?? []).flatMap(([own, content]) =>
    own.startsWith(`${path}/`) ? [[own.slice(path.length + 1), content] as const] : [],
  );
  const isKnown = files.length > 0 || (isProvisioned(volume) && path !== '?');
  return node === undefined ? undefined : { node, isGone, files, isKnown, evidence };
}

function diskBox(
  { files, isGone, isKnown, evidence }: Disk,
  colour: string,
  scale: Scale,
  t: Translate,
): Box {
  const stroke = isGone ? TONES.bad : 'var(--t2)';
  return centred(
    {
      id: 'disk',
      evidence,
      gap: scale.gap,
      width: scale.subject * 8,
      height: scale.subject * 6.4,
      padding: [scale.subject * 0.6, scale.gap],
      paint: { kind: 'disk', fill: GROUND, stroke, strokeWidth: 2, isDashed: isGone },
    },
    row({ height: scale.subject }),
    (files.length === 0 || isGone) &&
      bold(
        t(isGone ? 'form.storage.dataGone' : isKnown ? 'form.storage.empty' : 'form.storage.unknown'),
        scale.label,
        isGone ? TONES.bad : QUIET,
      ),
    ...files.slice(0, FILES_MAX).map(([name, content]) =>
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
    moreBox('files', files.length - FILES_MAX, scale, t),
  );
}

/** A node before there is a disk. A question may add a Pod whose data needs one. */
function vacancyBox(reading: Reading, colour: string, isBound: boolean, { scale, isNarrow }: Sketch): Box {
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
        : word(t(isBound ? 'form.storage.unmounted' : 'form.storage.noDisk'), label, 'var(--t2)'),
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
    ? { ...plain(BINDING_MODE, volumeBindingMode), look: 'stamp' }
    : plain('reclaimPolicy', reclaimPolicy ?? 'Delete');

const sizeField = (label: string, amounts: Readonly<Record<string, unknown>> | undefined): Field =>
  plain(label, String(amounts?.['storage'] ?? ''));

function volumeFields(
  reading: Reading,
  volume: PersistentVolume,
  classPolicy: string | undefined,
): readonly Field[] {
  const [node, policy] = [pinnedNodeOf(volume), volume.spec.persistentVolumeReclaimPolicy];
  return [
    volume.status?.phase === 'Released'
      ? phaseField(volume.status.phase)
      : sizeField(reading.t('form.storage.capacity'), volume.spec.capacity),
    ...(node && !reading.has('hide:affinity') ? [plain(reading.t('form.storage.pinned'), node)] : []),
    // The volume's own policy is the one that applies.
    ...(policy && policy !== classPolicy && !reading.has('hide:policy')
      ? [plain('reclaimPolicy', policy)]
      : []),
  ];
}

function policyFields(reading: Reading, storageClass: StorageClass | undefined, hasVolume: boolean) {
  return storageClass && !reading.has('hide:policy') ? [classField(storageClass, hasVolume)] : [];
}

function cardsOf(reading: Reading, { claim, volume, pod }: Storage, colour: string): readonly Card[] {
  const { key, cluster, t, trace, us } = reading;
  const { storageClassName = '', resources } = claim.spec;
  const classKey = `storageclasses.storage.k8s.io/${storageClassName}`;
  const storageClass = cluster.index.get<StorageClass>(classKey);
  const volumeKey = `persistentvolumes/${volume?.metadata.name}`;
  const contentOf = (own: string, fields: readonly Field[], absence = t('stage.gone')) =>
    cluster.index.get(own)
      ? { fields, evidence: cluster.evidenceOf(own) }
      : {
          isAbsent: true,
          evidence: evidenceAt(trace, own, us),
          fields: [{ ...plain('', absence), tone: 'bad' } as const],
        };

  const none = { name: t('form.storage.none'), isAbsent: true, fields: [] };
  const policy = policyFields(reading, storageClass, volume !== undefined);
  return [
    {
      kind: 'Pod',
      colour,
      ...(pod
        ? { key: podKeyOf(pod), ...citePod(pod), name: nameOf(pod), fields: [phaseField(pod.status?.phase)] }
        : {
            ...none,
            key: 'pod',
            evidence: counted([]),
            fields: policy
              .filter(({ value }) => value === 'WaitForFirstConsumer' && !reading.has('hide:states'))
              .map((field) => ({ ...field, name: '', value: t('form.storage.consumer') })),
          }),
    },
    {
      key,
      kind: t('form.storage.claim'),
      name: claim.metadata.name ?? '',
      colour,
      ...contentOf(key, [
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
            ...contentOf(volumeKey, volumeFields(reading, volume, storageClass?.reclaimPolicy)),
          }
        : {
            ...none,
            key: 'volume',
            evidence: absent(`persistentvolumes/${claim.spec.volumeName || `pvc-${claim.metadata.uid}`}`),
            ...(reading.has('hide:states') && { name: '?' }),
          }),
    },
    // A class that does not exist matters only while the claim waits for a volume.
    ...(storageClass || (storageClassName && !volume)
      ? [
          {
            key: classKey,
            kind: 'StorageClass',
            name: storageClassName,
            colour: 'var(--t2)',
            ...contentOf(classKey, policy, t('form.config.missing')),
          },
        ]
      : []),
  ];
}

function isWaitingForConsumer(pod: Card, claim: Card): boolean {
  return pod.isAbsent === true && pod.fields.length > 0 && !claim.isAbsent;
}

const bothExist = (left: Card, right: Card): boolean => !left.isAbsent && !right.isAbsent;

function drawLinks(sketch: Sketch, cards: readonly Card[], t: Translate): void {
  for (const [i, name] of (['uses', 'bound'] as const).entries()) {
    const [left, right] = [cards[i], cards[i + 1]];
    // On a phone, the claim and the volume are in different rows.
    if (left === undefined || right === undefined || (name === 'bound' && sketch.isNarrow)) continue;
    const isAwaited = name === 'uses' && isWaitingForConsumer(left, right);
    const isLinked = bothExist(left, right);
    const [from, to] = isAwaited ? [right, left] : [left, right];
    const verb = sketch.isNarrow ? '' : t(`form.storage.${isAwaited ? 'waits' : name}`);
    // A claim waits for a Pod because its class says so.
    const other = isAwaited ? (cards[3] as Card) : to;
    const look = {
      colour: INK,
      verb,
      evidence: allOf(from.evidence, other.evidence),
      isHeadless: name === 'bound',
    };
    connect(sketch, recordId(from.key), recordId(to.key), {
      id: `link:${i}`,
      ...(!isLinked && { isDotted: true }),
      ...(isLinked || isAwaited ? look : { evidence: undefined }),
    });
  }
}

/** The program that has created the volume, or will. A StorageClass only names it. */
function provisionerOf({ cluster }: Reading, { claim, volume }: Storage): string | undefined {
  if (volume) return volume.metadata.annotations?.[PROVISIONED_BY];
  const key = `storageclasses.storage.k8s.io/${claim.spec.storageClassName}`;
  // No other provisioner runs in the cluster.
  return cluster.index.get<StorageClass>(key)?.provisioner === LOCAL_PATH ? LOCAL_PATH : undefined;
}

interface Action extends Cited {
  readonly verb: 'creates' | 'deletes';
}

/** What the provisioner has just done. A volume that is merely in use, or retained, needs nothing from it. */
function actionOn(reading: Reading, volume: PersistentVolume | undefined): Action | undefined {
  const { cluster, trace, sinceUs } = reading;
  if (volume === undefined) return undefined;
  const key = `persistentvolumes/${volume.metadata.name}`;
  const isGone = cluster.index.get(key) === undefined;
  if (!isGone && (trace.objectAt(key, sinceUs)?.object || volume.status?.phase === 'Released'))
    return undefined;
  const request = isGone
    ? latestHop(
        reading,
        ({ subject, verb, role }) => subject === key && verb === 'DELETE' && role === 'request',
      )
    : createRequestOf(reading, key);
  if (request === undefined || request.from === KUBECTL) return undefined;
  return { verb: isGone ? 'deletes' : 'creates', evidence: observed(request) };
}

const provisionerBox = (name: string, { scale, isNarrow }: Sketch, t: Translate): Box =>
  panel(
    { id: 'provisioner', padding: [scale.gap / 2, scale.padding] },
    scale,
    titleRow(
      'controllers',
      t('form.storage.provisioner'),
      { ...scale, subject: scale.label },
      !isNarrow && code(elide(name, 22), scale.label, 'var(--t2)'),
    ),
  );

/** The provisioner is above the class, or on a phone below it. It writes through kube-apiserver. */
function drawProvisioning(
  sketch: Sketch,
  [, , volume]: readonly Card[],
  action: Action | undefined,
  t: Translate,
): void {
  if (volume === undefined) return;
  const { isNarrow, scale } = sketch;
  const [from, to] = [sketch.rectOf('provisioner'), sketch.rectOf(recordId(volume.key))];
  const [x, { y }] = [
    Math.min(to.x + to.width * (isNarrow ? 0.8 : 0.3), from.x - scale.label * 3),
    centreOf(from),
  ];
  const server = panel(
    { id: 'apiserver', padding: [scale.gap / 2, scale.gap], target: standsFor(APISERVER) },
    scale,
    titleRow('apiserver', isNarrow ? 'API' : APISERVER, { ...scale, subject: scale.label }),
  );
  const api = sketch.place(
    'apiserver',
    server,
    point(Math.min(x + server.width / 2, from.x - scale.label * 2), y),
    ANCHORS.right,
  );
  const look = {
    width: 2.5,
    ...(action ? { colour: INK, evidence: action.evidence } : { colour: QUIET, isDotted: true }),
  };
  sketch.wire('provisions', [point(from.x, y), point(rightOf(api), y)], look);
  sketch.wire(
    'stores',
    isNarrow ? [point(x, api.y), point(x, bottomOf(to))] : [point(x, bottomOf(api)), point(x, to.y)],
    look,
  );
  if (action && !isNarrow)
    sketch.label(
      'provisions',
      { ...bold(t(`form.storage.${action.verb}`), scale.label), evidence: action.evidence },
      point(api.x - scale.gap, y),
      ANCHORS.right,
    );
}

/** Until it has a volume, a claim points at its class. */
function drawRequest(sketch: Sketch, [, claim, , storageClass]: readonly Card[], t: Translate): void {
  if (claim === undefined || storageClass === undefined) return;
  const [from, to] = [sketch.rectOf(recordId(claim.key)), sketch.rectOf(recordId(storageClass.key))];
  const [a, b] = [centreOf(from).x, centreOf(to).x];
  const y = bottomOf(sketch.rectOf('etcd')) + sketch.scale.subject * 0.55;
  const points = [point(a, bottomOf(from)), point(a, y), point(b, y), point(b, bottomOf(to))];
  const evidence = allOf(claim.evidence, storageClass.evidence);
  sketch.wire('request', points, { colour: claim.colour, width: 3, evidence });
  sketch.label(
    'request',
    row(
      { evidence, padding: [0, 8], paint: surface(GROUND, { stroke: claim.colour, radius: 12 }) },
      bold(t('form.storage.asks'), sketch.scale.label, inkOf(claim.colour)),
    ),
    point((a + b) / 2, y),
  );
}

function drawMount(sketch: Sketch, pod: FormPod, disk: Rect, path: string): void {
  const block = sketch.rectOf(podId(pod.key));
  const { y } = centreOf(block);
  sketch.wire(`mount:${pod.key}`, [point(rightOf(block), y), point(disk.x, y)], {
    colour: tint(pod.colour, 0.55),
    width: sketch.scale.subject * 0.7,
    span: [0.4, 0.7],
    evidence: pod.evidence,
    isHeadless: true,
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
  const users = usersAt(us);
  const [[first], others] = foldPods(
    users.map((one) => ({ ...formPodOf(one, reading), object: one })),
    1,
  );
  const pod = first?.object;
  const former = usersAt(sinceUs).find(
    ({ spec, metadata }) => spec.nodeName && users.every((one) => one.metadata.uid !== metadata.uid),
  );
  const colour = cluster.colourOf(claim);
  const cards = cardsOf(reading, { claim, volume, pod }, colour);
  const provisioner = provisionerOf(reading, { claim, volume, pod });
  const action = actionOn(reading, volume);
  const disk = volume && diskOf(reading, volume, cluster.index.get(volumeKey) === undefined, pod);
  const blockOf = (own: Pod): FormPod => ({
    ...formPodOf(own, reading),
    colour,
    evidence: latestEvidence(reading, podKeyOf(own), own),
  });
  const mounted = pod?.spec.nodeName === disk?.node ? pod : undefined;
  const own = mounted?.spec.volumes?.find((one) => claimNameOf(one) === name)?.name;
  const path =
    [...(mounted?.spec.containers ?? []), ...(mounted?.spec.initContainers ?? [])]
      .flatMap(({ volumeMounts = [] }) => volumeMounts)
      .find((one) => one.name === own)?.mountPath ?? '';
  const nodes = cluster.index
    .list('nodes')
    .map(({ object }) => ({ name: object.metadata.name ?? '', notes: barriersOf(object, t) }));

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const card = (one: Card) => ({
      ...paper(
        one,
        scale,
        ...one.fields.map((field) =>
          (field.name === BINDING_MODE ? stackedField : fieldRow)(
            field,
            colour,
            field.value.length > 13 ? { ...scale, subject: scale.label } : scale,
          ),
        ),
        one.kind === 'Pod' && morePods(others, scale, t),
      ),
      grow: 1,
    });
    const line = (some: readonly Card[]) =>
      row({ gap: isNarrow ? 22 : scale.label * 4.4, align: 'stretch' }, ...some.map(card));
    const host = ({ name: node, notes }: (typeof nodes)[number]) => {
      const isHome = node === disk?.node;
      const isRuledOut =
        disk !== undefined &&
        !isHome &&
        pod !== undefined &&
        isUnschedulable(pod) &&
        !reading.has('hide:verdicts');
      // The note stays beside the name, because the wire to the disk comes down on the right.
      return panel(
        { ...nodeShape(node), target: nodeTarget(node), grow: isHome ? 3 : 1 },
        scale,
        row(
          { gap: scale.gap },
          nodeTitle(node, scale.subject),
          isHome && notes[0] && statusBox(notes[0], scale),
        ),
        disk === undefined && vacancyBox(reading, colour, volume !== undefined, sketch),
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
    const hosts = keep(
      nodes,
      isNarrow && disk ? 1 : NODES_MAX,
      (one) => one.name === disk?.node,
      ({ notes }) => notes.length === 0,
    );
    const program =
      provisioner !== undefined && row({ justify: 'end' }, provisionerBox(provisioner, sketch, t));
    const records = etcdPanel(
      { ...scale, subject: scale.label },
      { ...etcdShape({ emphasis: 'normal' }), padding: [scale.gap, scale.padding] },
      ...(isNarrow ? [cards.slice(0, 2), cards.slice(2)] : [cards]).map(line),
    );
    sketch.fill(
      column(
        { gap: scale.subject * 1.3 },
        column({ gap: scale.gap }, ...(isNarrow ? [records, program] : [program, records])),
        column(
          { grow: 1, gap: scale.gap },
          row({ gap: scale.padding, align: 'stretch', grow: 1 }, ...hosts.map(host)),
          moreBox(
            'nodes',
            citeNodes(
              reading,
              nodes.filter((one) => !hosts.includes(one)),
            ),
            scale,
            t,
          ),
        ),
      ),
    );
    drawLinks(sketch, cards, t);
    if (program) drawProvisioning(sketch, cards, action, t);
    if (volume === undefined && !isNarrow) drawRequest(sketch, cards, t);
    if (disk === undefined) return;
    const [from, to] = [sketch.rectOf(recordId(volumeKey)), sketch.rectOf('disk')];
    const y = bottomOf(sketch.rectOf(isNarrow && program ? 'provisioner' : 'etcd')) + scale.subject * 0.6;
    if (!disk.isGone)
      sketch.wire(
        'describes',
        [
          point(centreOf(from).x, bottomOf(from)),
          point(centreOf(from).x, y),
          point(centreOf(to).x, y),
          point(centreOf(to).x, to.y),
        ],
        { colour: 'var(--t2)', width: 2.5, evidence: disk.evidence },
      );
    if (mounted) drawMount(sketch, blockOf(mounted), to, path);
  };
});
