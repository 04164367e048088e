/** Places the nodes in a column, with kube-apiserver on their left and the outside on their right, or both above them. */
import { allOf, counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../../diagram/box.ts';
import { point, rect, rightOf } from '../../../diagram/geometry.ts';
import { TONES, word } from '../../../shapes/basics.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { hasBridges, nodeBoxes } from './open-node.ts';
import { hasBypass } from './paths.ts';
import { packetSizeOf, routeBox } from './request.ts';
import { isSync, type Scene } from './scene.ts';
import { outsideBox } from './stream.ts';
import { sourceBox } from './sync.ts';

/** The nodes take spare height, up to this multiple of what they need. */
const STRETCH_MAX = { wide: 1.5, stacked: 1.3 } as const;

/** Room for the links between the nodes. */
const linksBox = (scene: Scene): Child =>
  hasBridges(scene) && row({ width: scene.scale.subject * (hasBypass(scene) ? 2.9 : 1.8) });

function beyondBox({ beyond, scale, t, reading }: Scene): Child {
  const { nodes = [], pods: keys = [] } = beyond ?? {};
  const label = [
    nodes.length > 0 && t('entrance.moreNodes', { n: nodes.length }),
    keys.length > 0 && t('packet.podsBeyond', { n: keys.length }),
  ]
    .filter(Boolean)
    .join(' · ');
  const target = { kind: 'group', id: 'beyond', label, keys } as const;
  const pods = keys.map((key) => ({ evidence: reading.cluster.evidenceOf(key) }));
  const evidence = allOf(counted(nodes), counted(pods));
  return (
    label !== '' && row({ id: 'beyond', padding: 2, target, evidence }, word(label, scale.label, TONES.plain))
  );
}

export function placeNodes(scene: Scene): void {
  const { sketch, step, rows, isStacked } = scene;
  const {
    area,
    scale: { subject, gap },
  } = sketch;
  const [outside, source] = [outsideBox(scene), isSync(step) && sourceBox(scene)];
  const isEntered = step.connection?.client === '';
  const inlet = row({ id: 'inlet', ...packetSizeOf(scene), grow: Number(isStacked) });
  const above = (i: number): Child => {
    if (isEntered && !isStacked && rows[i]?.node === step.connection?.node)
      return column({ padding: 2 }, inlet);
    if (source && !isStacked) return row({ height: subject * 0.8 });
    return i > 0 && column({ height: gap * 2, align: 'end' }, i === 1 && routeBox(scene));
  };
  const nodes = column(
    { grow: 1 },
    ...nodeBoxes(scene).flatMap((box, i) => [above(i), box]),
    beyondBox(scene),
  );
  const links = linksBox(scene);
  const body = (...boxes: readonly Child[]): Box => row({ grow: 1, align: 'stretch' }, ...boxes);
  const whole = isStacked
    ? column(
        { gap: gap * 2 },
        source,
        outside && (isEntered ? row({}, inlet, outside) : row({ gap: subject }, outside, inlet, links)),
        body((isEntered || source) && row({ width: source ? 16 : 9 }), nodes, links),
      )
    : body(
        source && column({}, SPACER, source, SPACER),
        nodes,
        links,
        outside && row({ width: outside.width }),
      );
  const height = Math.min(area.height, whole.height * STRETCH_MAX[isStacked ? 'stacked' : 'wide']);
  const at = sketch.fill(whole, rect(area.x, area.y + (area.height - height) / 2, area.width, height));
  if (outside && !isStacked) {
    const y = sketch.rectOf(nodeId(step.connection?.node ?? '')).y + gap;
    sketch.place('outside', outside, point(rightOf(at), y), [1, 0]);
  }
}
