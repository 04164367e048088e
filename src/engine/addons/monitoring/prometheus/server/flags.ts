/** Command line of cmd/prometheus, as far as the model heeds it. */
import { scanFlags } from '../../../../../base/getopt.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';

export interface Flags {
  readonly configFile: string;
  readonly port: number;
  readonly retentionInMs: number;
  readonly externalUrl: string;
  /** `POST /-/reload` and `/-/quit` are allowed. */
  readonly hasLifecycle: boolean;
  /** How often the files are looked at by themselves; 0: never. */
  readonly reloadIntervalInMs: number;
  readonly lookbackInMs: number;
}

const DAY_IN_MS = 86_400_000;

export function readFlags(argv: readonly string[], hostname: string): Flags {
  const values = new Map(scanFlags(argv));
  const duration = (name: string, otherwiseInMs: number) => {
    const read = parseDuration(values.get(name) ?? '');
    return 'error' in read ? otherwiseInMs : read.milliseconds;
  };
  const port = Number(/:(\d+)$/.exec(values.get('web.listen-address') ?? '')?.[1] ?? 9090);
  const isReloading = (values.get('enable-feature') ?? '').split(',').includes('auto-reload-config');
  const externalUrl = values.get('web.external-url') ?? '';
  return {
    configFile: values.get('config.file') ?? '/etc/prometheus/prometheus.yml',
    port,
    retentionInMs: duration('storage.tsdb.retention.time', 15 * DAY_IN_MS),
    externalUrl: (externalUrl || `http://${hostname}:${port}`).replace(/\/$/, ''),
    hasLifecycle: values.has('web.enable-lifecycle'),
    reloadIntervalInMs: isReloading ? duration('config.auto-reload-interval', 30_000) : 0,
    lookbackInMs: duration('query.lookback-delta', 300_000),
  };
}
