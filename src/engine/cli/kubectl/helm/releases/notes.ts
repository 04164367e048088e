/** Records in the trace what a revision is made of, for the replay. */
import { textOfBase64 } from '../../../../../base/encoding/base64.ts';
import { ownValue } from '../../../../../base/lookup.ts';
import { HELM_NOTE, type ReleaseContent, type SuppliedValue } from '../../../../../protocol/helm.ts';
import type { Yield } from '../../types.ts';
import { list, record, text } from '../charts/metadata.ts';
import type { Release } from './release.ts';

function leavesOf(values: unknown, defaults: unknown, prefix = ''): readonly SuppliedValue[] {
  return Object.entries(record(values)).flatMap(([key, value]) => {
    const [path, fallback] = [prefix + key, ownValue(record(defaults), key)];
    return Object.keys(record(value)).length > 0
      ? leavesOf(value, fallback, `${path}.`)
      : [{ path, value: JSON.stringify(value), chartDefault: JSON.stringify(fallback) ?? '' }];
  });
}

function templateLinesOf(chart: unknown, values: readonly SuppliedValue[]): ReleaseContent['templateLines'] {
  const lines = list(record(chart)['templates'])
    .map(record)
    .filter(({ name }) => /\.ya?ml$/.test(text(name)))
    .flatMap(({ data }) => textOfBase64(text(data)).split('\n'))
    .map((line) => line.trim())
    .filter((line) => !line.startsWith('{{'));
  return Object.fromEntries(
    values.flatMap(({ path }) => {
      const found = lines.find((line) => line.split(/[\s{}()|]/).includes(`.Values.${path}`));
      return found === undefined ? [] : [[path, found]];
    }),
  );
}

interface Origin {
  readonly previous?: Release;
  readonly restored?: number;
  /** `--reuse-values` replaces the defaults that the release stores. */
  readonly defaults?: unknown;
}

export function releaseNote(
  kind: 'revision' | 'uninstall',
  { name, namespace, version, chart, config, manifest }: Release,
  { previous, restored = 0, defaults = chart.values }: Origin = {},
): Yield {
  const values = leavesOf(config, defaults);
  const data: ReleaseContent = {
    values,
    templateLines: templateLinesOf(chart, values),
    manifest,
    previous: previous?.manifest ?? '',
  };
  const { metadata } = chart;
  const params = {
    release: name,
    namespace,
    revision: version,
    chart: `${metadata.name}-${metadata.version}`,
    restored,
  };
  return { do: 'note', code: HELM_NOTE[kind], params, data };
}
