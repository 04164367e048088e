/** `-o go-template`. Models cli-runtime printers/template.go. */
import { base64Error, textOfBase64 } from '../../../base/encoding/base64.ts';
import { quote } from '../../../base/go/quote.ts';
import { executeTemplate, type Functions } from '../../../base/go/template/execute.ts';
import { BUILT_IN, CallProblem, indexed } from '../../../base/go/template/functions.ts';
import type { Template } from '../../../base/go/template/nodes.ts';
import { parseTemplate } from '../../../base/go/template/parse.ts';
import { fromJson, type GoValue, valueText } from '../../../base/go/value.ts';
import { goJson } from '../../../kube/json/go-json.ts';

function exists(item: GoValue, ...keys: readonly GoValue[]): boolean {
  try {
    return indexed(item, keys) !== undefined;
  } catch (error) {
    if (error instanceof CallProblem) return false;
    throw error;
  }
}

function base64decode(text: GoValue): string {
  const error = base64Error(text as string);
  if (error !== undefined) throw new CallProblem(`base64 decode failed: ${error}`);
  return textOfBase64(text as string);
}

const FUNCTIONS: Functions = {
  ...BUILT_IN,
  exists: { takes: ['any', 'any'], isVariadic: true, call: exists },
  base64decode: { takes: ['string'], call: base64decode },
};

/** A string is kubectl's error. */
export function parseGoTemplate(text: string): Template | string {
  const template = parseTemplate('output', text, new Set(Object.keys(FUNCTIONS)));
  return 'error' in template ? `error: error parsing template ${text}, ${template.error}` : template;
}

/** After an error, the text ends with kubectl's debugging aids. */
export function printGoTemplate(
  template: Template,
  object: unknown,
  allowsMissingKeys: boolean,
): { readonly text: string; readonly error?: string } {
  const data = fromJson(object);
  const { text, error } = executeTemplate(template, FUNCTIONS, data, allowsMissingKeys ? 'default' : 'error');
  if (error === undefined) return { text };
  const aids = [
    `Error executing template: ${error}. Printing more information for debugging the template:`,
    `\ttemplate was:\n\t\t${template.text}`,
    `\traw data was:\n\t\t${goJson(object)}`,
    `\tobject given to template engine was:\n\t\t${valueText(data)}\n\n`,
  ];
  return {
    text: text + aids.join('\n'),
    error: `error: error executing template ${quote(template.text)}: ${error}`,
  };
}
