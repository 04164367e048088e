/** Functions that change labels and look at no value. Models evalLabelReplace and evalLabelJoin of promql/functions.go of Prometheus. */
import { type Labels, valueOf, withLabel } from '../labels.ts';
import { compileAnchored } from '../../../../../base/go/regexp.ts';
import { merged, QueryProblem, type Row } from './rows.ts';

function relabelled(rows: readonly Row[], change: (labels: Labels) => Labels): readonly Row[] {
  return merged(rows.map((row) => ({ ...row, labels: change(row.labels) })));
}

function checkName(name: string, which: string, by: string): void {
  if (name === '') throw new QueryProblem(`invalid ${which} label name in ${by}(): ${name}`);
}

export function labelReplace(rows: readonly Row[], texts: readonly string[]): readonly Row[] {
  const [target = '', replacement = '', source = '', pattern = ''] = texts;
  const regex = compileAnchored(pattern);
  if ('error' in regex) throw new QueryProblem(`invalid regular expression in label_replace(): ${pattern}`);
  checkName(target, 'destination', 'label_replace');
  return relabelled(rows, (labels) => {
    const match = regex.find(valueOf(labels, source));
    return match === null ? labels : withLabel(labels, target, regex.expand(replacement, match));
  });
}

export function labelJoin(rows: readonly Row[], texts: readonly string[]): readonly Row[] {
  const [target = '', separator = '', ...sources] = texts;
  for (const source of sources) checkName(source, 'source', 'label_join');
  checkName(target, 'destination', 'label_join');
  return relabelled(rows, (labels) =>
    withLabel(labels, target, sources.map((source) => valueOf(labels, source)).join(separator)),
  );
}
