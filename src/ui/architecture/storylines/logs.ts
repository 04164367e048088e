/** The storyline of the log pipeline: one line, and what each stage adds to it. */
import { timeText } from '../../../kube/notation/time.ts';
import { allOf, type Evidence, inferred, observed } from '../../../protocol/evidence.ts';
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
import { frontPodAt } from '../model/recent-calls.ts';
import { appNameOf, citedAppOf } from './requests.ts';
import { type StorylineReader, stepOf } from './step.ts';

/** The kubelet links each log as `POD_NAMESPACE_CONTAINER-ID.log`. */
const LOG_FILE = /^\/var\/log\/containers\/([^_]+)_([^_]+)_(.+)-[0-9a-f]+\.log/;
const READ_WINDOW_IN_SECONDS = 120;

function chooseRead(trace: TraceWindow, us: number): HopEvent | undefined {
  const front = frontPodAt(trace, us);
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
  const lines = read ? trace.logsOf(`${pod}/${container}`, read.atUs) : [];
  // The line of a scrape would recall the Metrics layer.
  const line = lines.findLast(({ text }) => !text.includes('/metrics')) ?? lines.at(-1);
  if (read === undefined || line === undefined) return [];
  const { read: first, received, indexed, searchableUs } = logJourneyOf(trace, line, nowUs);
  const app = appNameOf(trace, pod, read.atUs);
  const source = { name: 'pod', value: name, colour: colourOfName(trace, app) };
  const printed = observed(line);
  const at = (
    title: string,
    icon: IconName,
    evidence: Evidence,
    kept: readonly Field[],
    added: readonly Field[],
  ) => ({
    evidence,
    variables: { app: citedAppOf(trace, pod, read.atUs) },
    form: showForm('log', pod, {
      flags: [`reached:${title === 'stdout' ? 'file' : title}`],
      following: String(line.id),
    }),
    corner: {
      kind: 'listing',
      title,
      icon,
      text: line.text,
      evidence: allOf(printed, ...(evidence === printed ? [] : [evidence])),
      fields: [...kept, ...added.map((one) => ({ ...one, isNew: true }))],
    } as const,
  });
  const file = [
    { name: 'time', value: timeText(line.atUs, EPOCH_SECONDS) },
    { name: 'path', value: '/var/log/pods' },
  ];
  const cite = (hop: HopEvent | undefined) => observed(hop ?? first ?? read);
  const sender = { name: 'from', value: `Filebeat, ${lastSegmentOf(read.to)}` };
  return [
    ...stepOf(first, 'print', {
      ...at('stdout', 'client', printed, [], []),
      atUs: line.atUs,
      stops: [pod, read.to],
      at: pod,
      pinned: [pod],
    }),
    ...stepOf(first, 'file', { ...at('file', 'file', printed, [], file), stops: [read.to] }),
    ...stepOf(first, 'read', {
      ...at(
        'filebeat',
        'packet',
        cite(first && trace.answerOf(first.id)),
        [],
        [source, { name: 'namespace', value: namespace }],
      ),
      stops: [read.to, cardOfPart(read.from)],
      peers: 'filebeat',
    }),
    ...stepOf(received, 'ship', at('logstash', 'filter', cite(received), [source], [sender])),
    ...stepOf(
      indexed,
      'index',
      at('shard', 'etcd', cite(indexed), [source], indexFieldsOf(trace, indexed, nowUs)),
    ),
    ...stepOf(searchableUs === undefined ? undefined : indexed, 'search', {
      // Kibana has no Pod in the model, so no query is sent.
      ...at(
        'search',
        'search',
        inferred('illustration', [cite(indexed)]),
        [source],
        [{ name: 'query', value: app }],
      ),
      stops: [cardOfPart(indexed?.to ?? ''), 'kibana'],
      isLast: true,
    }),
  ];
};
