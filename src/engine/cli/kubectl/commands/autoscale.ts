/** Models kubectl pkg/cmd/autoscale. */
import { lookupTable } from '../../../../base/lookup.ts';
import { canonicalText, tryParseQuantity } from '../../../../kube/notation/quantity.ts';
import { apiVersionOf, type KubeObject } from '../../../../kube/json/value.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { dryRunOf } from '../output.ts';
import { missingArgument } from '../results.ts';
import { endWithErrors, fail, printNotice } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { postObject } from './post.ts';

/** What a bare number counts in. */
const UNITS: Readonly<Record<string, string>> = lookupTable({ cpu: 'm', memory: 'Mi' });

/** `80%` of the request, or an average amount such as `500m`. */
function targetOf(name: string, text: string): object | string {
  if (text.endsWith('%')) {
    const percent = text.slice(0, -1);
    return /^\d+$/.test(percent)
      ? { type: 'Utilization', averageUtilization: Number(percent) }
      : `invalid percentage value: ${percent}`;
  }
  const quantity = tryParseQuantity(Number.isFinite(Number(text)) ? `${Number(text)}${UNITS[name]}` : text);
  return typeof quantity === 'string'
    ? `invalid resource ${name} value: ${text}`
    : { type: 'AverageValue', averageValue: canonicalText(quantity) };
}

function metricsOf(line: CommandLine): readonly object[] | string {
  const out: object[] = [];
  const percent = valueOfFlag(line, 'cpu-percent');
  const wanted = [
    ['cpu', Number(percent) > 0 ? `${percent}%` : ''],
    ['cpu', valueOfFlag(line, 'cpu').trim()],
    ['memory', valueOfFlag(line, 'memory').trim()],
  ] as const;
  for (const [name, text] of wanted) {
    if (text === '') continue;
    const target = targetOf(name, text);
    if (typeof target === 'string') return target;
    out.push({ type: 'Resource', resource: { name, target } });
  }
  return out;
}

interface Range {
  readonly min: number;
  readonly max: number;
}

function lineError(line: CommandLine, { min, max }: Range): string | undefined {
  if (max < 1)
    return missingArgument(`--max=MAXPODS is required and must be at least 1, max: ${max}`, '--max');
  if (max < min) return `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`;
  return Number(valueOfFlag(line, 'cpu-percent')) > 0 && line.flags.has('cpu')
    ? '--cpu-percent and --cpu are mutually exclusive'
    : undefined;
}

function* autoscaleOne(
  line: CommandLine,
  { resource, object }: Found,
  { min, max }: Range,
  metrics: readonly object[],
): Step<readonly string[]> {
  const { group, version, kind, plural } = resource;
  if (!resource.subresources?.some((sub) => sub.name === 'scale'))
    return [
      `error: cannot autoscale a ${kind}: could not find scale subresource for ${group}/${version}, Resource=${plural} in discovery information`,
    ];
  const name = object.metadata.name ?? '';
  const scaler: KubeObject = {
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: valueOfFlag(line, 'name') || name },
    spec: {
      scaleTargetRef: { apiVersion: apiVersionOf(group, version), kind, name },
      maxReplicas: max,
      ...(min > 0 ? { minReplicas: min } : {}),
      ...(metrics.length > 0 ? { metrics } : {}),
    },
    status: { currentMetrics: null, desiredReplicas: 0 },
  };
  const done = dryRunOf(line) === 'client' ? 'created' : 'autoscaled';
  const error = yield* postObject(line, { object: scaler, manager: 'kubectl-autoscale', done });
  return error === undefined ? [] : [error];
}

/** kubectl autoscale deployment NAME --min=1 --max=5 --cpu=80%. */
export function* autoscale(line: CommandLine, shell: Shell): Script {
  if (line.flags.has('cpu-percent'))
    yield* printNotice(
      "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    );
  const range = { min: Number(valueOfFlag(line, 'min') || '-1'), max: Number(valueOfFlag(line, 'max')) };
  const wrong = lineError(line, range);
  if (wrong !== undefined) return yield* fail(`error: ${wrong}`);
  const metrics = metricsOf(line);
  if (typeof metrics === 'string') return yield* fail(`error: ${metrics}`);
  const search = { args: line.args, asWritten: true };
  return yield* endWithErrors(
    yield* visitObjects(line, shell, search, (one) => autoscaleOne(line, one, range, metrics)),
  );
}
