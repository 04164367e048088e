/** What a step of the tour writes on the map: its stations' actions, and an example in the corner. */
import { stateOf } from '../../../protocol/evidence.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Corner, Sheet, StationId, Stop } from '../../pictures/map/map-pose.ts';
import { colourOfName } from '../../widgets/objects/app-colour.ts';
import { logStoryline } from '../storylines/logs.ts';
import { scrapeStoryline } from '../storylines/metrics.ts';
import { appNameOf } from '../storylines/requests.ts';
import type { Reading } from './reading.ts';

/** Each subject's station with an action, and that action's text in a layer. */
const ACTIONS: Partial<Readonly<Record<StationId, readonly [station: StationId, text: string]>>> = {
  'metrics-server': ['kubelet', 'scrape.kubelet'],
  filebeat: ['runtime', 'file.action'],
  elasticsearch: ['elasticsearch', 'index.action'],
  kibana: ['kibana', 'search.action'],
};

export function tourActionsOf({ t }: Reading, subject: StationId): Readonly<Record<string, Stop>> {
  const [station, text] = ACTIONS[subject] ?? [];
  return station ? { [station]: { action: t.say({ code: `architecture.step.${text}` }) } } : {};
}

/** The corner keeps one example for this long. */
const EXAMPLE_IN_US = 20_000_000;
const APPS_MAX = 3;

/** Early enough for a log line to be searchable. */
const exampleUsOf = ({ us }: Reading): number => (Math.floor(us / EXAMPLE_IN_US) - 0.25) * EXAMPLE_IN_US;

type CornerReader = (reading: Reading, record: Sheet | undefined) => Corner | undefined;

/** The corner of a stop of the Logs layer, with its Pod's short name. */
const logCornerOf =
  (stop: string, isBeside = false): CornerReader =>
  (reading) => {
    const steps = logStoryline(reading.world.trace, exampleUsOf(reading), reading.us);
    const corner = steps.find(({ id }) => id === stop)?.corner;
    if (corner?.kind !== 'listing') return undefined;
    const fields = corner.fields.map((field) =>
      field.name === 'pod' ? { ...field, value: field.value.replace(/-\w+(?=-\w{5}$)/, '') } : field,
    );
    return { ...corner, fields, isBeside };
  };

const usageCornerOf: CornerReader = ({ world: { trace }, us }) => {
  const part = trace.dynamicComponents.presentAt(us).find(({ kind }) => kind === 'metrics-server');
  const { milliCpu = {} } = viewStateDetailOf(trace.viewStateAt(part?.id ?? '', us), 'metrics-server') ?? {};
  const totals = new Map<string, number>();
  for (const [pod, value] of Object.entries(milliCpu)) {
    const app = appNameOf(trace, `pods/${pod}`, us);
    if (pod.startsWith('default/')) totals.set(app, (totals.get(app) ?? 0) + value);
  }
  const fields = [...totals]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, APPS_MAX)
    .map(([name, total]) => ({ name, value: `${total}m`, colour: colourOfName(trace, name) }));
  return part && fields.length > 0
    ? { kind: 'listing', title: 'usage', icon: 'gauge', fields, evidence: stateOf(part.id) }
    : undefined;
};

const CORNERS: Partial<Readonly<Record<StationId, CornerReader>>> = {
  coredns: (_, service) =>
    service && {
      kind: 'listing',
      title: 'lookup',
      icon: 'dns',
      evidence: service.evidence,
      fields: [
        { name: 'name', value: service.name, colour: service.colour },
        { name: 'answer', value: service.fields[0]?.[1] ?? '', isNew: true },
      ],
    },
  'metrics-server': usageCornerOf,
  prometheus: ({ world: { trace }, us }) =>
    scrapeStoryline(trace, us - 1_000_000, us).find(({ corner }) => corner?.kind === 'series')?.corner,
  filebeat: logCornerOf('print'),
  logstash: () => ({ kind: 'none' }),
  elasticsearch: logCornerOf('index', true),
  kibana: logCornerOf('search', true),
  karmada: () => ({ kind: 'federation' }),
};

/** Undefined where the corner keeps the key. */
export const tourCornerOf = (
  reading: Reading,
  subject: StationId,
  record: Sheet | undefined,
): Corner | undefined => CORNERS[subject]?.(reading, record);
