/** A new endpoint reaches the kube-proxy of every node, which adds it to the kernel's rule. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Box, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { connect } from '../../forms/parts/connect.ts';
import { keepTop, moreLine } from '../../forms/parts/fold.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import { FLOOR, nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import { paper } from '../../forms/parts/records.ts';
import type { Translate } from '../../kit/i18n.ts';
import { bold, code, type Scale, word } from '../../shapes/basics.ts';
import type { Drawing, Sketch } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { endpointsOf } from '../../story/poses/fields.ts';
import { API_COLOUR, servedBox, middle, newTag, SOFT, type TourPod } from './parts.ts';

const ADDRESSES_MAX = 4;
const FOLDED_MAX = 2;

export interface RuleChange {
  readonly service: string;
  readonly serviceAddress: string;
  readonly slice: KubeObject;
  readonly added: TourPod;
  /** Those whose kube-proxy has written the rule. */
  readonly nodes: readonly string[];
}

function addressBoxes({ slice, added }: RuleChange, cue: number, scale: Scale, t: Translate): readonly Box[] {
  const all = endpointsOf(slice).flatMap(({ addresses }) => addresses.slice(0, 1));
  const rankOf = (address: string) => Number(address === added.address);
  const shown = keepTop(all, ADDRESSES_MAX, rankOf).toSorted((a, b) => rankOf(a) - rankOf(b));
  const boxes = shown.map((address) =>
    row(
      { gap: scale.gap, padding: [1, 4], ...(rankOf(address) > 0 && { paint: HIGHLIGHT, cue }) },
      code(address, scale.label),
      rankOf(address) > 0 && newTag(t('architecture.added'), scale),
    ),
  );
  const more = moreLine(all.length - shown.length, scale, t);
  return more ? [...boxes, more] : boxes;
}

function openNodeBox(change: RuleChange, node: string, sketch: Sketch, t: Translate): Box {
  const { scale } = sketch;
  const rule = panel(
    { id: 'rule', paint: FLOOR, gap: 2 },
    scale,
    titleRow('kernel', t('architecture.name.kernel'), scale),
    row({ gap: scale.gap }, word('Service IP', scale.label, SOFT), code(change.serviceAddress, scale.label)),
    word(t('architecture.rule.oneOf'), scale.label, SOFT),
    ...(sketch.isNarrow
      ? [wrapped(sketch.area.width - 5 * scale.padding, scale.gap, addressBoxes(change, 0.9, scale, t))]
      : addressBoxes(change, 0.9, scale, t)),
  );
  const proxy = middle(panel({ id: 'kube-proxy' }, scale, titleRow('proxy', 'kube-proxy', scale)));
  return nodePanel(node, scale, {}, flow(sketch, {}, proxy, lane(scale.subject * 5.5, 36), rule));
}

export const rulesDrawing =
  (change: RuleChange, t: Translate): Drawing =>
  (sketch) => {
    const [{ scale, isNarrow }, { service, serviceAddress, slice, added, nodes }] = [sketch, change];
    const [open = '', ...others] = nodes;
    const folded = others.slice(0, isNarrow ? 0 : FOLDED_MAX);
    const record = (kind: string, name: string, ...content: readonly Box[]) =>
      paper({ key: kind, kind, name, colour: added.colour }, scale, ...content);
    const addresses = addressBoxes(change, 0.2, scale, t);
    const records = (isNarrow ? row : column)(
      { gap: scale.gap, grow: 1, align: 'stretch' },
      record('Service', service, code(serviceAddress, scale.label)),
      {
        ...record('EndpointSlice', slice.metadata.name ?? '', ...addresses),
        grow: 1,
      },
    );
    const same = (n: number) => bold(t('architecture.sameRule', { n }), scale.label, SOFT);
    const right = column(
      { gap: scale.gap, grow: 2 },
      { ...openNodeBox(change, open, sketch, t), grow: 1 },
      ...folded.map((node) => nodePanel(node, scale, { padding: [scale.gap, scale.padding], note: same(0) })),
      others.length > folded.length && row({}, SPACER, same(others.length - folded.length)),
    );
    sketch.fill(middle(flow(sketch, {}, servedBox(scale, t, records), lane(scale.subject * 5.5, 36), right)));
    const watch = { colour: API_COLOUR, isDotted: true, turn: { index: 0, count: 2 } };
    connect(sketch, 'apiserver', isNarrow ? nodeId(open) : 'kube-proxy', { ...watch, verb: t('map.watch') });
    for (const node of folded) connect(sketch, 'apiserver', nodeId(node), watch);
    connect(sketch, 'kube-proxy', 'rule', {
      verb: t('map.write'),
      colour: API_COLOUR,
      turn: { index: 1, count: 2 },
    });
  };
