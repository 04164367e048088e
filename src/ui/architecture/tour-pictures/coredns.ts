/** A Pod asks CoreDNS for a Service's name, and gets its IP. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { connect } from '../../forms/parts/connect.ts';
import { keepTop, moreLine } from '../../forms/parts/fold.ts';
import { flow, lane } from '../../forms/parts/layout.ts';
import { envelope, HIGHLIGHT } from '../../forms/parts/marks.ts';
import { FLOOR, nodePanel, panel, titleRow } from '../../forms/parts/panels.ts';
import { PACKET_COLOUR } from '../../forms/parts/traffic.ts';
import type { Translate } from '../../kit/i18n.ts';
import { centred, code, inkOf, type Scale, word } from '../../shapes/basics.ts';
import type { Drawing } from '../../shapes/sketch.ts';
import { podId } from '../../shapes/things/pod.ts';
import type { Lookup } from '../../trace/traffic/dns-lookup.ts';
import { runningBox, tourPodOf } from './parts.ts';

const RECORDS_MAX = 3;

function recordRow(service: Service, isFound: boolean, colour: string, scale: Scale): Box {
  const { name = '', namespace } = service.metadata;
  return row(
    { gap: scale.padding * 2, padding: scale.gap, ...(isFound && { paint: HIGHLIGHT }) },
    column(
      {},
      code(elide(name, 14), scale.subject, inkOf(colour)),
      word(`.${namespace}.svc.cluster.local`, scale.label, 'var(--t2)'),
    ),
    SPACER,
    code(service.spec.clusterIP ?? '', scale.subject),
  );
}

/** Undefined unless the lookup has found a Service. */
export function lookupDrawing(
  { pod: key, name, rungs }: Lookup,
  cluster: Snapshot,
  t: Translate,
): Drawing | undefined {
  const [pod, found] = [cluster.index.get<Pod>(key), rungs.find(({ outcome }) => outcome === 'found')];
  const address = found?.query?.records?.[0];
  if (pod === undefined || found === undefined || address === undefined) return undefined;
  const all = cluster.index.list<Service>('services');
  const rankOf = (own: string) =>
    Number(own === found.service) + Number(own.includes(`/${pod.metadata.namespace}/`));
  const shown = keepTop(all, RECORDS_MAX, (one) => rankOf(one.key));
  const block = tourPodOf(pod, cluster);
  const node = pod.spec.nodeName ?? '';

  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const client = nodePanel(
      node,
      scale,
      {},
      centred({ grow: 1 }, runningBox(block, scale, { height: scale.subject * (isNarrow ? 3 : 7) })),
    );
    const server = panel(
      { id: 'coredns' },
      scale,
      titleRow('dns', 'CoreDNS', scale),
      word(t('architecture.dns.records'), scale.label, 'var(--t2)'),
      column(
        { gap: scale.gap, padding: scale.gap, paint: FLOOR },
        ...shown.map(({ key: own, object }) =>
          recordRow(object, own === found.service, cluster.colourOf(object), scale),
        ),
        moreLine(all.length - shown.length, scale, t),
      ),
    );
    sketch.fill(
      column({ justify: 'centre' }, flow(sketch, {}, client, lane(scale.subject * 13, 96), server)),
    );
    const trail = (index: number, verb: string, at: number) => ({
      verb,
      at,
      colour: PACKET_COLOUR,
      turn: { index, count: 2 },
      cargo: envelope(`packet:${index}`, PACKET_COLOUR, scale.subject),
    });
    const [query, answer] = isNarrow
      ? [`${elide(name, 8)}?`, address]
      : [t('architecture.dns.query', { name: elide(name, 14) }), t('architecture.dns.answer', { address })];
    connect(sketch, podId(key), 'coredns', trail(0, query, isNarrow ? 0.05 : 0.25));
    connect(sketch, 'coredns', podId(key), trail(1, answer, isNarrow ? 0.95 : 0.8));
  };
}
