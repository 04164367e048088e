/** The other components that write to kube-apiserver after a command. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { observedAll } from '../../../../protocol/evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { CONTROLLERS } from '../../../cluster-model/components/topology.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point } from '../../../diagram/geometry.ts';
import { bold, code, type Scale } from '../../../shapes/basics.ts';
import { isApiRequest } from '../../../cluster-model/objects/writes.ts';
import { requestModelOf } from '../../../trace/api-requests/request-model.ts';
import { resourceOfLabel, subresourceOfLabel } from '../../../trace/hop-path.ts';
import { bounded } from '../../parts/fold.ts';
import { panel } from '../../parts/panels.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { pathSegmentsOf } from './path-segments.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const isRoutine = (label: string): boolean =>
  ['events', 'leases', 'nodes'].includes(resourceOfLabel(label)) || subresourceOfLabel(label) === 'token';

const WRITERS_MAX = 4;

/** The objects that other components have created since an instant, and the first report of a kubelet. */
export function writersBox({ trace, us, t, cluster }: Reading, sinceUs: number, scale: Scale): Box {
  const requests = trace
    .eventsBetween(sinceUs, us)
    .filter(isApiRequest)
    .filter(({ from, label }) => from !== 'kubectl' && !isRoutine(label));
  const writes = [
    ...requests.filter(({ verb }) => verb === 'POST'),
    ...requests.filter(({ verb, from }) => verb === 'PATCH' && from.startsWith('kubelet/')).slice(0, 1),
  ];
  const controllerOf = (request: HopEvent) =>
    request.from.startsWith(CONTROLLERS) &&
    cluster.get(requestModelOf(trace, request, us).written?.key ?? '')?.metadata.ownerReferences?.[0]?.kind;
  const groups = groupBy(writes, (request) => {
    const kind = controllerOf(request);
    const name = kind ? t('stage.controller', { kind }) : request.from.replace(/\/.*/, '');
    return `${name}\n${request.verb} ${pathSegmentsOf(request.label).at(-1)?.text.slice(1)}`;
  });
  const boxes = [...groups].map(([lines, own], i) => {
    const { length } = own;
    const [name = '', request = ''] = lines.split('\n');
    return panel(
      { id: `writer:${i}`, evidence: observedAll(own), grow: 1, cue: 0.25 + 0.15 * i, gap: 0 },
      scale,
      bold(name, scale.label),
      code(length > 1 ? `${request} ×${length}` : request, scale.label, REQUEST_COLOUR),
    );
  });
  const cards = row({ gap: scale.gap, align: 'stretch' }, ...bounded(boxes, WRITERS_MAX, scale, t));
  return column({}, row({ height: scale.padding * 2.4 }), cards);
}

export function drawWriters(sketch: Sketch): void {
  const server = sketch.rectOf('apiserver');
  const cards = sketch.items.filter(({ id }) => /^writer:\d$/.test(id));
  for (const [i, { id, rect, evidence }] of cards.entries()) {
    const end = point(server.x + (server.width * (i + 1)) / (cards.length + 1), bottomOf(server));
    const x = centreOf(rect).x;
    const y = end.y + 16 + 10 * (x < end.x ? i : cards.length - 1 - i);
    sketch.wire(id, [point(x, rect.y), point(x, y), point(end.x, y), end], {
      colour: REQUEST_COLOUR,
      width: 2.5,
      evidence,
      span: [0.25 + 0.15 * i, 0.4 + 0.15 * i],
    });
  }
}
