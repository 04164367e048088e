/** `/metrics` as components of Kubernetes write it (Prometheus' text format 0.0.4): families in the order of their names, each with its type. Their prose is left out. */
import type { Context, Delivery } from '../sim/part.ts';
import type { HttpMessage, HttpResponse } from '../wires/http.ts';

export const METRICS_TYPE = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';

export interface MetricFamily {
  readonly name: string;
  /** How much a component of Kubernetes promises of it; others say nothing. */
  readonly stability?: 'ALPHA' | 'BETA' | 'STABLE';
  readonly type: 'gauge' | 'counter';
  readonly samples: readonly MetricSample[];
}

export interface MetricSample {
  readonly labels?: Readonly<Record<string, string>>;
  readonly value: number;
}

const escaped = (text: string) => text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');

/** Go's shortest form: an exponent has two digits at least, and begins at 21 figures. */
function valueText(value: number): string {
  if (value === Number.POSITIVE_INFINITY) return '+Inf';
  if (value === Number.NEGATIVE_INFINITY) return '-Inf';
  const size = Math.abs(value);
  const text = size >= 1e6 || (size > 0 && size < 1e-4) ? value.toExponential() : String(value);
  return text.replace(/e([+-])(\d)$/, 'e$10$2');
}

function sampleText(name: string, { labels = {}, value }: MetricSample): string {
  const pairs = Object.entries(labels)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([label, text]) => `${label}="${escaped(text).replaceAll('"', '\\"')}"`);
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${valueText(value)}\n`;
}

/** Families without a sample are left out, as client_golang does. */
export function metricsText(families: readonly MetricFamily[]): string {
  return families
    .filter(({ samples }) => samples.length > 0)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, stability, type, samples }) =>
      [
        `${stability === undefined ? '' : `# HELP ${name} [${stability}]\n`}# TYPE ${name} ${type}\n`,
        ...samples.map((sample) => sampleText(name, sample)).sort(),
      ].join(''),
    )
    .join('');
}

/** Answers whoever asks a component for its metrics; false for all other deliveries. */
export function handleMetricsRequest(
  delivery: Delivery,
  context: Context,
  families: () => readonly MetricFamily[],
): boolean {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return false;
  const request = delivery.body as HttpMessage;
  if (request.kind !== 'request' || request.path !== '/metrics') return false;
  const body: HttpResponse = {
    kind: 'response',
    id: request.id,
    code: 200,
    contentType: METRICS_TYPE,
    warnings: [],
    body: metricsText(families()),
  };
  context.send({
    to: delivery.from,
    wire: 'http',
    verb: '200',
    label: request.path,
    body,
    role: 'answer',
    exchange: delivery.exchange,
  });
  return true;
}

/** Whether this instance is the one of several that works. */
export const leaderMetric = (name: string, isLeader: boolean): MetricFamily => ({
  name: 'leader_election_master_status',
  stability: 'ALPHA',
  type: 'gauge',
  samples: [{ labels: { name }, value: isLeader ? 1 : 0 }],
});
