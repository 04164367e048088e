/** The values of `-f` and the `--set` flags, in Helm's order of precedence. Models pkg/cli/values. */
import { readJson } from '../../../../../kube/json/json-text.ts';
import { readLocalFile } from '../../local-files.ts';
import { missingFile } from '../../results.ts';
import type { Step } from '../../types.ts';
import { HelmError, messageOf, withPrefix } from '../errors.ts';
import { readFileOrUrl, type Run } from '../run.ts';
import { parseSetInto, typedValue, type ValueSyntax } from './set-parser.ts';
import { copyValue, type Dict, fromPlain, mergeMaps, readValues } from './values.ts';

function withJson(values: Dict, text: string): Dict {
  if (text.trim().startsWith('{')) {
    const read = readJson(text);
    if ('problem' in read) throw new HelmError(`failed parsing --set-json data JSON: ${text}`);
    return mergeMaps(values, fromPlain(read.value) as Dict);
  }
  try {
    parseSetInto(values, text, 'json');
    return values;
  } catch (error) {
    messageOf(error);
    throw new HelmError(`failed parsing --set-json data ${text}`);
  }
}

export function* userValues(run: Run): Step<Dict> {
  const { line, shell } = run;
  let values: Dict = {};
  for (const name of line.list('values')) {
    const text = yield* readFileOrUrl(run, name);
    values = mergeMaps(
      values,
      withPrefix(`failed to parse ${name}`, () => readValues(text)),
    );
  }
  values = line.all('set-json').reduce(withJson, values);
  const fileText = (name: string) => {
    const text = readLocalFile(shell, name);
    if (text === undefined) throw new HelmError(missingFile(name, `open ${name}: no such file or directory`));
    return text;
  };
  const syntaxes: Record<string, ValueSyntax> = {
    set: typedValue,
    'set-string': String,
    'set-file': fileText,
    'set-literal': 'literal',
  };
  for (const [flag, syntax] of Object.entries(syntaxes))
    for (const text of line.all(flag))
      withPrefix(`failed parsing --${flag} data`, () => parseSetInto(values, text, syntax));
  return copyValue(values);
}
