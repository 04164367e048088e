/** What a scenario's author can rely on. Event IDs, times, the trace hash and most fields are left out. */
import type { TraceEvent } from '../../../src/protocol/trace.ts';

export interface ScenarioOutcome {
  /** Each command with its output and exit code, a line at a time. */
  readonly terminal: readonly string[];
  /** The state of the nodes and of the objects in the default namespace at the end, by key. */
  readonly objects: Readonly<Record<string, string>>;
}

interface Fields {
  readonly spec?: { readonly nodeName?: string; readonly replicas?: number };
  readonly status?: {
    readonly phase?: string;
    readonly readyReplicas?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

function stateOf({ spec, status }: Fields): string {
  return Object.entries({
    phase: status?.phase,
    ready: status?.conditions?.find(({ type }) => type === 'Ready')?.status,
    node: spec?.nodeName,
    replicas: spec?.replicas,
    readyReplicas: status?.readyReplicas,
  })
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${value}`]))
    .join(' ');
}

const isKept = (key: string): boolean =>
  /\bnodes\/|\/default\//.test(key) && !/\b(events|leases|csinodes)\b/.test(key);

export function outcomeOf(
  events: readonly TraceEvent[],
  objects: readonly { readonly key: string; readonly object: unknown }[],
): ScenarioOutcome {
  const lines = events.filter((event) => event.kind === 'log').filter(({ part }) => part === 'kubectl');
  return {
    terminal: lines.flatMap(({ source, stream, text }) =>
      text.split('\n').map((line) => `${source} ${stream} ${line}`),
    ),
    objects: Object.fromEntries(
      objects.filter(({ key }) => isKept(key)).map(({ key, object }) => [key, stateOf(object as Fields)]),
    ),
  };
}
