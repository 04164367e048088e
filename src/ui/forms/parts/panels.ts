/** The panels of components and nodes. */
import { stateOf } from '../../../protocol/evidence.ts';
import { APISERVER, ETCD } from '../../cluster-model/components/topology.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import type { Target } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, code, type Scale, TONES, word } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../shapes/things/etcd.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { podId } from '../../shapes/things/pod.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import type { FormReading } from '../form.ts';

/** A card that stands for a subject, but cannot be selected. */
export const standsFor = (subject: string): Target => ({ kind: 'group', id: subject, label: subject });

export const titleRow = (symbol: IconName, name: string, scale: Scale, ...rest: readonly Child[]): Box =>
  row({ gap: scale.gap }, panelTitle(symbol, name, scale.subject, { lettersMax: scale.lettersMax }), ...rest);

/** A component or a node. */
export const panel = (
  { isBroken = false, ...options }: BoxOptions & { readonly isBroken?: boolean },
  scale: Scale,
  ...content: readonly Child[]
): Box =>
  column(
    {
      gap: scale.gap,
      padding: [scale.padding * 0.8, scale.padding],
      paint: panelPaint({ isBroken }),
      ...options,
    },
    ...content,
  );

export const partOptions = (part: string): BoxOptions => ({
  id: partId(part),
  target: { kind: 'part', id: part, label: part },
});

interface PanelOptions extends BoxOptions {
  readonly isBroken?: boolean;
  /** At the end of its heading. */
  readonly note?: Child;
}

const headed = (
  title: Box,
  scale: Scale,
  { note, ...options }: PanelOptions,
  content: readonly Child[],
): Box => panel(options, scale, row({ gap: scale.gap }, title, note && SPACER, note), ...content);

export const apiserverPanel = (scale: Scale, options: PanelOptions, ...content: readonly Child[]): Box =>
  headed(
    panelTitle('apiserver', APISERVER, scale.subject),
    scale,
    { id: 'apiserver', target: standsFor(APISERVER), ...options },
    content,
  );

export const etcdPanel = (scale: Scale, options: PanelOptions, ...content: readonly Child[]): Box =>
  headed(
    etcdTitle(scale.subject),
    scale,
    { ...etcdShape(options), target: standsFor(ETCD), ...options },
    content,
  );

export const nodePanel = (
  name: string,
  scale: Scale,
  options: PanelOptions,
  ...content: readonly Child[]
): Box =>
  headed(
    nodeTitle(name, scale.subject),
    scale,
    { ...nodeShape(name, options), target: nodeTarget(name), ...options },
    content,
  );

export const kernelPanel = (
  node: string,
  options: BoxOptions,
  scale: Scale,
  t: Translate,
  ...content: readonly Child[]
): Box =>
  panel(
    { id: 'kernel', ...options },
    scale,
    titleRow('kernel', node === '' ? t('form.kernel') : t('form.kernel.of', { node }), scale),
    ...content,
  );

export const clientsPanel = ({ scale }: Sketch, t: Translate, ...content: readonly Child[]): Box =>
  panel(
    { id: 'users', target: standsFor(CLIENTS) },
    scale,
    titleRow('users', t('form.clients'), scale),
    ...content,
  );

/** A program of an add-on, with the node that its Pod is on. */
export function addonPanel(
  {
    id,
    symbol,
    name,
    part,
    ...options
  }: BoxOptions & Readonly<{ id: string; symbol: IconName; name: string; part: string | undefined }>,
  scale: Scale,
  t: Translate,
  ...content: readonly Child[]
): Box {
  const key = part && cardOfPart(part);
  return panel(
    {
      id: key ? podId(key) : id,
      isBroken: key === undefined,
      evidence: part ? stateOf(part) : undefined,
      target: key ? { kind: 'pod', id: key, label: name } : standsFor(id),
      ...options,
    },
    scale,
    column(
      {},
      scale.subject > 16 ? titleRow(symbol, name, scale) : bold(name, scale.subject),
      part
        ? word(t('form.podOn', { node: part.split('/')[1] ?? '' }), scale.label, 'var(--t2)')
        : bold(t('form.noPod'), scale.label, TONES.bad),
    ),
    ...content,
  );
}

export const addonsAt = ({ trace, us }: FormReading, kind: string): readonly string[] =>
  trace.dynamicComponents.presentAt(us).flatMap((entry) => (entry.kind === kind ? [entry.id] : []));

export const floorTitle = (namespace: string, scale: Scale, t: Translate): Box =>
  (scale.subject > 16 ? row : column)(
    { gap: scale.subject > 16 ? scale.gap : 0 },
    word(t('form.namespace'), scale.label, 'var(--t2)'),
    code(elide(namespace, 14), scale.subject),
  );
