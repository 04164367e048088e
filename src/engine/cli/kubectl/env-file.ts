/** Files of `KEY=VALUE` lines. Models kubectl pkg/cmd/util/env_file.go, and kustomize api/kv, which reads them alike. */
import { ownValue } from '../../../base/lookup.ts';

const ENV_NAME = /^[-._a-zA-Z][-._a-zA-Z0-9]*$/;

/** What is wrong with the name of a variable. Models apimachinery validation.IsEnvVarName. */
export function envNameError(name: string): string | undefined {
  const errors: string[] = [];
  if (!ENV_NAME.test(name))
    errors.push(
      "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')",
    );
  if (name === '.') errors.push("must not be '.'");
  else if (name === '..') errors.push("must not be '..'");
  else if (name.startsWith('..')) errors.push("must not start with '..'");
  return errors.length === 0
    ? undefined
    : `${JSON.stringify(name)} is not a valid key name: ${errors.join(';')}`;
}

/** Its pairs in order. A name without `=` takes its value from `variables`, the shell's own. */
export function readEnvFile(
  text: string,
  variables: Readonly<Record<string, string>>,
): readonly (readonly [string, string])[] | string {
  const out: (readonly [string, string])[] = [];
  for (const raw of text.split('\n')) {
    const line = raw.trimStart().replace(/\r$/, '');
    if (line === '' || line.startsWith('#')) continue;
    const equals = line.indexOf('=');
    const name = equals < 0 ? line : line.slice(0, equals);
    const error = envNameError(name);
    if (error !== undefined) return error;
    out.push([name, equals < 0 ? (ownValue(variables, name) ?? '') : line.slice(equals + 1)]);
  }
  return out;
}
