/** The storyline of the log pipeline: one line, and what each stage adds to it. */
import { timeText } from '../../../kube/notation/time.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { logJourneyOf } from '../../forms/parts/log-journey.ts';
import { showForm } from '../../narration/direction.ts';
import type { Field } from '../../pictures/map/map-pose.ts';
import type { IconName } from '../../shapes/icons.ts';
import { cardOfPart, lastHop, lastSegmentOf } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { colourOfName } from '../../widgets/objects/app-colour.ts';
import { recentCallsAt } from '../model/recent-calls.ts';
import { appNameOf } from './requests.ts';
import { type StorylineReader, stepOf } from './step.ts';

/** The kubelet links each log as `POD_NAMESPACE_CONTAINER-ID.log`. */
const LOG_FILE = /^\/var\/log\/containers\/([^_]+)_([^_]+)_(.+)-[0-9a-f]+\.log/;
const READ_WINDOW_IN_SECONDS = 120;

/** A Pod behind the Ingress comes first, because it keeps its place on the map. */
function chooseRead(trace: TraceWindow, us: number): HopEvent | undefined {
  const nodeOf = (key: string) => (trace.objectAt(key, us)?.object as Pod | undefined)?.spec.nodeName ?? '';
  const [front] = recentCallsAt(trace, us)
    .flatMap(([from, to]) => (from.includes('ingress') && to.startsWith('pods/default/') ? to : []))
    .toSorted((a, b) => nodeOf(a).localeCompare(nodeOf(b)));
  const find = (part: string) =>
    lastHop(trace, us, READ_WINDOW_IN_SECONDS, ({ verb, label }) => verb === 'read' && label.includes(part));
  return (
    (front && find(`/${lastSegmentOf(front)}_default_`)) ||
    (find('_default_') ?? find('/var/log/containers/'))
  );
}

function indexFieldsOf(trace: TraceWindow, indexed: HopEvent | undefined, us: number): readonly Field[] {
  const detail = indexed && viewStateDetailOf(trace.viewStateAt(indexed.to, us), 'elasticsearch');
  return (detail?.indices ?? []).slice(0, 1).map(({ name }) => ({ name: '_index', value: name }));
}

export const logStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const read = chooseRead(trace, beginUs);
  const [, name = '', namespace = '', container] = LOG_FILE.exec(read?.label ?? '') ?? [];
  const pod = `pods/${namespace}/${name}`;
  const line = read && trace.logsOf(`${pod}/${container}`, read.atUs).at(-1);
  if (read === undefined || line === undefined) return [];
  const { read: first, received, indexed, searchableUs } = logJourneyOf(trace, line, nowUs);
  const app = appNameOf(trace, pod, read.atUs);
  const message = { name: 'message', value: line.text };
  const file = [
    { name: 'time', value: timeText(line.atUs, EPOCH_SECONDS) },
    { name: 'stream', value: line.stream },
    { name: 'path', value: '/var/log/pods' },
  ];
  const origin = [
    { name: 'pod', value: name, colour: colourOfName(trace, app) },
    { name: 'namespace', value: namespace },
  ];
  const sender = [{ name: 'from', value: `Filebeat, ${lastSegmentOf(read.to)}` }];
  const stored = indexFieldsOf(trace, indexed, nowUs);
  const at = (title: string, icon: IconName, kept: readonly Field[], added: readonly Field[]) => ({
    params: { app },
    form: showForm('log', pod, {
      flags: [`reached:${title === 'stdout' ? 'file' : title}`],
      following: String(line.id),
    }),
    corner: {
      kind: 'listing',
      title,
      icon,
      fields: [...kept, ...added.map((one) => ({ ...one, isNew: true }))],
    } as const,
  });
  const [event, document] = [
    [message, ...origin],
    [message, ...origin, ...stored],
  ];
  return [
    ...stepOf(first, 'print', {
      ...at('stdout', 'client', [], [message]),
      atUs: line.atUs,
      stops: [pod],
      pinned: [pod],
    }),
    ...stepOf(first, 'file', { ...at('file', 'file', [message], file), stops: [pod, read.to] }),
    ...stepOf(first, 'read', {
      ...at('filebeat', 'packet', [message], origin),
      stops: [read.to, cardOfPart(read.from)],
      peers: 'filebeat',
    }),
    ...stepOf(received, 'ship', at('logstash', 'filter', event, sender)),
    ...stepOf(indexed, 'index', at('shard', 'etcd', event, stored)),
    ...stepOf(searchableUs === undefined ? undefined : indexed, 'search', {
      ...at('search', 'search', document, [{ name: 'query', value: app }]),
      stops: [cardOfPart(indexed?.to ?? ''), 'kibana'],
      isLast: true,
    }),
  ];
};
