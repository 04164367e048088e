/** The nodes, each with its kubelet, the app's Pods, their volumes and the kernel's rules. */
import { type Cited, counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, firstFitting, row, SPACER } from '../../../diagram/box.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  clipped,
  GROUND,
  icon,
  INK,
  inkOf,
  paragraph,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { fittedCode } from '../../../shapes/fitted-code.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../../shapes/things/node.ts';
import { panelPaint } from '../../../shapes/things/panel.ts';
import { closedPod, podInk, podTarget } from '../../../shapes/things/pod.ts';
import { keepTop, moreBox } from '../../parts/fold.ts';
import { EMPTY, outcomeMark } from '../../parts/marks.ts';
import { foldPods, type FormPod, morePods } from '../../parts/pods.ts';
import type { Layout } from './layout.ts';
import type { AppNode, PodRow, Running, Volume } from './read-nodes.ts';

export const PACKET = 'var(--w-packet)';
export const kubeletId = (node: string): string => `app:kubelet:${node}`;
export const rulesId = (node: string): string => `app:rules:${node}`;

const PROBE_LANE = 52;

interface Fit {
  /** The font size of a Pod's name. */
  readonly size: number;
  readonly nodesMax: number;
  readonly rowsMax: number;
  readonly isStacked: boolean;
  readonly t: Translate;
}

const podsOn = ({ rows }: Pick<AppNode, 'rows'>): readonly FormPod[] => rows.flatMap(({ pods }) => pods);

const urgencyOf = (pods: readonly FormPod[]): number =>
  Math.max(0, ...pods.map(({ state }) => (state === 'failing' ? 4 : state === 'starting' ? 3 : 1)));

function block(pod: FormPod, app: string, width: number, { size, isStacked }: Fit): Box {
  const ink = podInk(pod);
  // In a narrow block, the Pod's own suffix says more than a stub of its app's name.
  const name = width < 80 && app.length * 8 > width ? pod.name : app;
  const hasSuffix = size >= 18 && pod.app !== '' && width > 50 && name === app;
  const isFailing = pod.state === 'failing';
  return closedPod(
    pod.key,
    pod,
    {
      target: podTarget(pod.key),
      width,
      height: size * (isStacked ? 1.45 : 1.7),
      padding: [isStacked && !hasSuffix ? 0 : size * 0.15, 0],
    },
    row(
      { gap: 2 },
      isFailing && outcomeMark(false, 14),
      fittedCode(name, size, width - (isFailing ? 22 : 6), ink),
    ),
    hasSuffix && fittedCode(pod.name, Math.max(13, size * 0.6), width - 6, ink),
  );
}

function blocks({ id, app, pods }: PodRow, width: number, fit: Fit): Box {
  const more = (folded: readonly FormPod[]) => {
    const box = morePods(folded, SMALL, fit.t);
    return (
      box &&
      centred(
        { ...box, width: 0, height: 0 },
        bold(`+${folded.length}`, 13, urgencyOf(folded) > 1 ? inkOf(TONES.bad) : 'var(--t2)'),
      )
    );
  };
  const places = Math.max(1, Math.floor((width + 4) / 44));
  const [shown, folded] = foldPods(pods, pods.length > places ? Math.max(1, places - 1) : places);
  const rest = more(folded);
  const each = Math.min(fit.size * 9, (width - (rest ? rest.width + 4 : 0) + 4) / shown.length - 4);
  return row({ id, gap: 4, align: 'stretch' }, ...shown.map((pod) => block(pod, app, each, fit)), rest);
}

function disk(
  { key, claim, size, colour, evidence }: Volume,
  id: string,
  name: string,
  width: number,
  isFlat: boolean,
): Box {
  const target = { kind: 'object', id: key, label: `${claim} (PersistentVolume)` } as const;
  const amount = word(size, 13, 'var(--t2)');
  const room = width - amount.width - (isFlat ? 10 : 22);
  const texts = row({ gap: 4 }, fittedCode(name, isFlat ? 13 : 15, room), amount);
  const look = { fill: tint(colour, 0.14), stroke: colour, strokeWidth: isFlat ? 1.2 : 2 };
  return isFlat
    ? centred({ id, target, evidence, padding: [0, 3], paint: { ...look, kind: 'rect', radius: 9 } }, texts)
    : centred(
        { id, target, evidence, padding: [4, 9], paint: { ...look, kind: 'disk' } },
        row({ height: 14 }),
        texts,
      );
}

const dataWarning = (width: number, t: Translate): Box =>
  centred(
    {
      width,
      padding: [5, 4],
      paint: surface(tint(TONES.warning), { stroke: TONES.warning, isDashed: true }),
    },
    row(
      { gap: 4 },
      icon('volume', 14, inkOf(TONES.warning)),
      clipped(t('app-step.noVolume'), 14, width - 26, inkOf(TONES.warning), true),
    ),
    paragraph(t('app-step.losesData'), 14, width - 8, INK),
  );

/** Below the Pods that mount it. A volume that is elsewhere has only its path here. */
function mount({ id, volumes, losesData }: PodRow, width: number, { isStacked, size, t }: Fit): Child {
  if (losesData && !isStacked) return column({ padding: [4, 0] }, dataWarning(width, t));
  const [volume] = volumes;
  if (volume === undefined) return undefined;
  const { colour, mountPath, isLocal } = volume;
  const others = new Set(volumes.map(({ key }) => key)).size - 1;
  const name = others > 0 ? `${mountPath} +${others}` : mountPath;
  return centred(
    {},
    row({ width: 26, height: isStacked ? 2 : 6, paint: surface(tint(colour, 0.4), { radius: 0 }) }),
    isLocal || isStacked
      ? disk(volume, `${id}:volume`, name, width, isStacked || size < 16)
      : row({ gap: 3 }, icon('volume', 14, colour), fittedCode(name, 14, width - 17, inkOf(colour))),
  );
}

function podColumn(node: AppNode, width: number, fit: Fit): Box {
  const shown = keepTop(node.rows, fit.rowsMax, ({ pods }) => urgencyOf(pods));
  const folded = podsOn({ rows: node.rows.filter((one) => !shown.includes(one)) });
  const line = (one: PodRow) => {
    const probe = fit.isStacked && one.isProbeOk !== undefined && outcomeMark(one.isProbeOk, 14);
    return centred(
      {},
      row({ gap: 3 }, probe, blocks(one, width - (probe ? 17 : 0), fit)),
      mount(one, width, fit),
    );
  };
  return centred(
    { grow: 1, gap: fit.isStacked ? 2 : 6 },
    ...shown.map(line),
    morePods(folded, SMALL, fit.t),
    shown.length === 0 && word(fit.t('manifest-step.noPods'), 14),
  );
}

/** In Chinese, the space only marks where the name breaks. */
export const oneLine = (name: string, t: Translate): string =>
  t.locale === 'en' ? name : name.replace(' ', '');

/** On a phone, one box below the Pods stands for all rules of a node. */
const rulesBar = ({ name }: AppNode, t: Translate): Box =>
  centred(
    { id: rulesId(name), paint: surface(GROUND, { stroke: PACKET, strokeWidth: 1.5, radius: 7 }) },
    word(oneLine(t('app-step.rules'), t), 13, inkOf(PACKET)),
  );

const outageWord = (outage: AppNode['outage'], t: Translate): Box =>
  bold(outage === 'power-off' ? t('canvas.fault.power-off') : 'NotReady', 13, inkOf(TONES.bad));

function nodeCard(node: AppNode, width: number, fit: Fit): Box {
  const { name, outage, hasRules } = node;
  const { size, isStacked, t } = fit;
  const [padding, titleSize] = isStacked ? [4, 13] : [8, size > 18 ? 17 : 15];
  const room = width - 2 * padding;
  const options = { grow: 1, width, gap: 2, padding: [isStacked ? 3 : 5, padding] } as const;
  if (name === '') {
    const title = clipped(t('manifest-step.unplaced'), titleSize, room, 'var(--t2)', true);
    return column({ ...options, id: 'app:unplaced', paint: EMPTY }, title, podColumn(node, room, fit));
  }
  const shape = {
    ...options,
    ...nodeShape(name, { isBroken: outage !== undefined }),
    target: nodeTarget(name),
  };
  const state = outage && outageWord(outage, t);
  const title = nodeTitle(name, titleSize, { lettersMax: isStacked ? Math.floor(room / 10) : 16 });
  if (isStacked)
    return column(shape, title, podColumn(node, room, fit), state || (hasRules && rulesBar(node, t)));
  const kubelet = centred(
    { id: kubeletId(name), padding: [6, room > 400 ? 14 : 5], paint: { ...panelPaint({}), radius: 8 } },
    bold('kubelet', room > 400 ? 17 : 14, outage ? 'var(--t3)' : INK),
  );
  // Each row of Pods gets its own rule here, once its place is known.
  const rules = hasRules && row({ id: rulesId(name), width: 48 });
  const podsWidth = room - kubelet.width - PROBE_LANE - (rules ? rules.width + 18 : 0);
  return column(
    shape,
    row({}, title, SPACER, state),
    row(
      { grow: 1, align: 'stretch', padding: [2, 0] },
      kubelet,
      row({ width: PROBE_LANE }),
      podColumn(node, podsWidth, fit),
      rules && row({ width: 18 }),
      rules,
    ),
  );
}

function countBox(kind: 'nodes' | 'volumes', things: readonly Cited[], t: Translate): Child {
  const box = moreBox(kind, things.length, SMALL, t);
  return box && { ...box, evidence: counted(things) };
}

/** The volumes that are on no node. */
function remoteDisks(nodes: readonly AppNode[], width: number, { t }: Fit): Child {
  const all = nodes.flatMap(({ rows }) =>
    rows.flatMap(({ volumes }) => volumes.filter(({ isLocal }) => !isLocal)),
  );
  const [first, ...others] = new Map(all.map((volume) => [volume.key, volume])).values();
  return (
    first &&
    row(
      { gap: 6, justify: 'centre' },
      disk(first, 'app:volume', first.claim, width * 0.55, false),
      countBox('volumes', others, t),
    )
  );
}

const shownOf = (nodes: readonly AppNode[], max: number): readonly AppNode[] =>
  keepTop(nodes, max, (node) => urgencyOf(podsOn(node)) + (node.outage ? 1.5 : 0) + node.rows.length / 100);

function nodesBox(nodes: readonly AppNode[], width: number, fit: Fit): Box {
  const { isStacked, t } = fit;
  const shown = shownOf(nodes, fit.nodesMax);
  const folded = nodes.filter((node) => !shown.includes(node));
  const counts = [
    countBox(
      'nodes',
      folded.filter(({ name }) => name !== ''),
      t,
    ),
    morePods(folded.flatMap(podsOn), SMALL, t, { id: 'app:morePods' }),
  ].filter((one) => one !== false && one !== undefined);
  const more = counts.length > 0 && (isStacked ? column : row)({ gap: 4, justify: 'centre' }, ...counts);
  const each = isStacked ? (width - (more ? more.width + 6 : 0) + 6) / shown.length - 6.01 : width;
  const cards = shown.map((node) => nodeCard(node, each, fit));
  return isStacked
    ? row({ id: 'app:nodes', gap: 6, align: 'stretch' }, ...cards, more)
    : column({ id: 'app:nodes', gap: 7 }, ...cards, more, remoteDisks(nodes, width, fit));
}

/** Returns the nodes that got a place. */
export function drawNodes(
  sketch: Sketch,
  { nodes: area, isStacked }: Layout,
  { nodes }: Running,
  t: Translate,
): readonly AppNode[] {
  const across = Math.floor(area.width / 112);
  const counts = isStacked ? [nodes.length > across ? across - 1 : across] : [4, 3, 2, 1];
  const sizes = isStacked ? [20, 17, 15, 13] : [26, 22, 20, 18, 16, 14];
  const fits = counts.flatMap((nodesMax) => [
    ...sizes.map((size) => ({ size, nodesMax, rowsMax: 4, isStacked, t })),
    ...[3, 2, 1].map((rowsMax) => ({ size: 13, nodesMax, rowsMax, isStacked, t })),
  ]);
  sketch.fill(
    firstFitting(fits, area, (fit) => nodesBox(nodes, area.width, fit)),
    area,
  );
  return nodes.filter(({ name }) => sketch.items.some(({ id }) => id === nodeId(name)));
}
