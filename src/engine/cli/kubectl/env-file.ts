/** Files of `KEY=VALUE` lines. Models kubectl pkg/cmd/util/env_file.go, and kustomize api/kv, which reads them alike. */
import { rawBytes } from '../../../base/encoding/decode-text.ts';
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

/** The error for a line that is not UTF-8. `bytes` is the line as Go prints a slice. */
type InvalidLineError = (line: { number: number; text: string; bytes: string }) => string;

/**
 * Its pairs in order. A name without `=` takes its value from `variables`, the shell's own. Without `errorOf`, a
 * line may have any bytes.
 */
export function readEnvFile(
  text: string,
  variables: Readonly<Record<string, string>>,
  errorOf: InvalidLineError | undefined,
): readonly (readonly [string, string])[] | string {
  const out: (readonly [string, string])[] = [];
  for (const [i, raw] of text.split(/\r?\n|\r$/).entries()) {
    if (errorOf && /[\udc80-\udcff]/u.test(raw))
      return errorOf({ number: i + 1, text: raw, bytes: `[${rawBytes(raw).join(' ')}]` });
    const line = raw.trimStart();
    if (line === '' || line.startsWith('#')) continue;
    const equals = line.indexOf('=');
    const name = equals < 0 ? line : line.slice(0, equals);
    const error = envNameError(name);
    if (error !== undefined) return error;
    out.push([name, equals < 0 ? (ownValue(variables, name) ?? '') : line.slice(equals + 1)]);
  }
  return out;
}
