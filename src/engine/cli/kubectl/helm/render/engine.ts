/** Renders the templates of a chart and its subcharts. Models pkg/engine/engine.go. */
import { quote } from '../../../../../base/go/quote.ts';
import { charge, withBudget } from '../../../../../base/go/step-budget.ts';
import { type Definition, executeInSet, type TemplateSet } from '../../../../../base/go/template/execute.ts';
import { BUILT_IN, CallProblem, type TemplateFunction } from '../../../../../base/go/template/functions.ts';
import type { Template } from '../../../../../base/go/template/nodes.ts';
import { parseTemplate } from '../../../../../base/go/template/parse.ts';
import { fromJson, type GoValue, withType } from '../../../../../base/go/value.ts';
import { ownValue } from '../../../../../base/lookup.ts';
import type { Chart, SourceFile } from '../charts/chart.ts';
import { baseName } from '../charts/glob.ts';
import { HelmError, logLine, notSimulated, type Warn } from '../errors.ts';
import { type Dict, isDict } from '../values/values.ts';
import type { Capabilities } from './capabilities.ts';
import { COLLECTION_FUNCTIONS } from './collections.ts';
import { ENCODING_FUNCTIONS } from './encodings.ts';
import { generatedFunctions } from './generated.ts';
import { metered } from './metering.ts';
import { NUMBER_FUNCTIONS } from './numbers.ts';
import {
  capabilitiesObject,
  chartObject,
  filesObject,
  methodOf,
  VALUES_TYPE,
  VERSION_FUNCTIONS,
} from './objects.ts';
import { fn, type Functions, int, variadic } from './signature.ts';
import { STRING_FUNCTIONS } from './strings.ts';
import { timeFunctions } from './times.ts';

export type LookupArguments = readonly [apiVersion: string, kind: string, namespace: string, name: string];

export interface RenderOptions {
  readonly release: {
    readonly name: string;
    readonly namespace: string;
    readonly revision: number;
    readonly isUpgrade: boolean;
  };
  readonly capabilities: Capabilities;
  readonly seed: number;
  readonly nowEpochUs: number;
  readonly warn: Warn;
  /** Shared by all passes over the chart, since `lookup` repeats the rendering. */
  readonly budget: TemplateSet['budget'];
  /** Returns the object or list as JSON, or an error as a string. Without it, nothing is found. */
  readonly lookup?: (...args: LookupArguments) => unknown;
  /** `required` and `fail` only log. */
  readonly isLint?: boolean;
}

const NOT_SIMULATED =
  'abbrevboth b32dec b32enc decryptAES derivePassword durationRound encryptAES fromToml'.split(' ');

/** These also have a `must` form, which differs only in how Go passes the error on. */
const WITH_MUST =
  `append chunk compact dateModify deepCopy first has initial last merge mergeOverwrite prepend push regexFind
  regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toDate toJson toPrettyJson toRawJson
  toToml toYaml uniq without`.split(/\s+/);

/** Lower than Helm's 1,000, so that the JavaScript stack never decides. */
const INCLUDE_DEPTH_MAX = 100;
const [FAILURE_START, FAILURE_END] = ['HELM_ERR_START', 'HELM_ERR_END'];

const withoutNoValue = (text: string) => text.replaceAll('<no value>', '');

function helmFunctions({ isLint, warn, lookup }: RenderOptions): Functions {
  const fail = (message: string, logged: string) => {
    if (!isLint) throw new CallProblem(FAILURE_START + message + FAILURE_END);
    warn(logged);
    return '';
  };
  return {
    required: fn(['string', 'any'], (message, value) =>
      value === undefined || value === ''
        ? fail(message, logLine('WARN', `missing required value${value === '' ? 's' : ''}`, { message }))
        : value,
    ),
    fail: fn(['string'], (message) => fail(message, logLine('INFO', 'funcMap fail', { message }))),
    getHostByName: fn(['string'], () => ''),
    lookup: fn(['string', 'string', 'string', 'string'], (...args) => {
      const found = lookup?.(...args) ?? {};
      if (typeof found === 'string') throw new CallProblem(found);
      return fromJson(found);
    }),
    ...Object.fromEntries(
      NOT_SIMULATED.map((name) => [
        name,
        variadic([], 'any', () => {
          throw notSimulated(`the template function ${name}`);
        }),
      ]),
    ),
  };
}

class Engine {
  private definitions = new Map<string, Definition>();
  private includeDepth = 0;
  private readonly functions: Functions;
  private readonly functionNames: ReadonlySet<string>;
  private readonly set: TemplateSet;

  constructor(options: RenderOptions) {
    options.budget.depth = 0;
    this.set = {
      find: (name) => this.definitions.get(name),
      methodOf: (receiver, name) => {
        const method = methodOf(receiver, name);
        return method && metered(name, method);
      },
      budget: options.budget,
    };
    const all: Record<string, TemplateFunction> = {
      ...BUILT_IN,
      ...STRING_FUNCTIONS,
      ...COLLECTION_FUNCTIONS,
      ...NUMBER_FUNCTIONS,
      ...ENCODING_FUNCTIONS,
      ...VERSION_FUNCTIONS,
      ...timeFunctions(options.nowEpochUs),
      ...generatedFunctions(options.seed, Math.floor(options.nowEpochUs / 1_000_000), options.warn),
      ...helmFunctions(options),
      include: fn(['string', 'any'], (name, data) => this.include(name, data)),
      tpl: fn(['string', 'any'], (text, data) => this.tpl(text, data)),
    };
    for (const name of WITH_MUST)
      all[`must${name.charAt(0).toUpperCase()}${name.slice(1)}`] = all[name] as TemplateFunction;
    this.functions = Object.fromEntries(Object.entries(all).map(([name, one]) => [name, metered(name, one)]));
    this.functionNames = new Set(Object.keys(all));
  }

  /** Returns the template, or the parser's error. An empty definition does not replace an earlier one. */
  add(name: string, text: string): Template | string {
    const source = parseTemplate(name, text, this.functionNames);
    if ('error' in source) return source.error;
    for (const [defined, nodes] of [[name, source.nodes] as const, ...source.definitions]) {
      const isEmpty = nodes.every((node) => node.kind === 'text' && node.text.trim() === '');
      if (!isEmpty || !this.definitions.has(defined)) this.definitions.set(defined, { source, nodes });
    }
    return source;
  }

  execute(
    name: string,
    data: GoValue,
    definition = this.definitions.get(name),
  ): ReturnType<typeof executeInSet> {
    return definition === undefined
      ? { text: '', error: `template: no template ${quote(name)} associated with template "gotpl"` }
      : executeInSet(name, definition, data, {
          set: this.set,
          functions: this.functions,
          missingKey: 'zero',
        });
  }

  private include(name: string, data: GoValue, definition?: Definition, errorPrefix = ''): string {
    if (this.includeDepth >= INCLUDE_DEPTH_MAX)
      throw new CallProblem(
        `rendering template has a nested reference name: ${name}: unable to execute template`,
      );
    this.includeDepth += 1;
    const { text, error } = this.execute(name, data, definition);
    this.includeDepth -= 1;
    if (error !== undefined) throw new CallProblem(errorPrefix + error);
    return text;
  }

  /** What the text defines is forgotten afterwards. */
  private tpl(text: string, data: GoValue): string {
    if (!text.includes('{{')) return withoutNoValue(text);
    const outer = this.definitions;
    if (/define|block/.test(text)) {
      charge(outer.size / 4);
      this.definitions = new Map(outer);
    }
    const source = this.add('gotpl', text);
    if (typeof source === 'string') throw new CallProblem(`cannot parse template ${quote(text)}: ${source}`);
    const prefix = `error during tpl function execution for ${quote(text)}: `;
    const result = this.include('gotpl', data, { source, nodes: source.nodes }, prefix);
    this.definitions = outer;
    return withoutNoValue(result);
  }
}

interface Renderable extends SourceFile {
  readonly scope: Dict;
  readonly basePath: string;
}

/** Collects the templates, and returns the chart's `.`. */
function collect(chart: Chart, path: string, values: GoValue, shared: Dict, into: Renderable[]): Dict {
  const own = withType(VALUES_TYPE, isDict(values) ? values : {});
  const subcharts = chart.subcharts.map((subchart) => {
    const { name } = subchart.metadata;
    return [name, collect(subchart, `${path}/charts/${name}`, ownValue(own, name), shared, into)];
  });
  const scope = withType(VALUES_TYPE, {
    ...shared,
    Chart: chartObject(chart.metadata, !path.includes('/')),
    Files: filesObject(chart.files),
    Values: own,
    Subcharts: Object.fromEntries(subcharts) as Dict,
  });
  for (const [name, text] of chart.templates)
    if (chart.metadata.type !== 'library' || baseName(name).startsWith('_'))
      into.push({ path: `${path}/${name}`, text, scope, basePath: `${path}/templates` });
  return scope;
}

/** Shortens a `fail`, and puts each template of a chain of includes on lines of its own. */
function executionError(error: string): string {
  const [from, to] = [error.indexOf(FAILURE_START), error.lastIndexOf(FAILURE_END)];
  if (from >= 0 && to > from)
    return `execution error at (${error.split(': ')[1]}): ${error.slice(from + FAILURE_START.length, to)}`;
  const links = error.split(/(?:^| )template: /).slice(1);
  if (links.at(-1)?.includes('error calling ') || error.includes('error calling tpl')) return error;
  const lines = links.map((link) =>
    link.startsWith('no template')
      ? `template: ${link}`
      : link.replace(': executing ', '\n  executing ').replace('>: ', '>:\n    '),
  );
  return lines.join('\n');
}

/** The output of every template that is not a partial. Templates may change `values`. */
export function renderChart(chart: Chart, values: Dict, options: RenderOptions): readonly SourceFile[] {
  const { name, namespace, revision, isUpgrade } = options.release;
  const Release = {
    Name: name,
    Namespace: namespace,
    Revision: int(revision),
    IsUpgrade: isUpgrade,
    IsInstall: !isUpgrade,
    Service: 'Helm',
  };
  const all: Renderable[] = [];
  collect(
    chart,
    chart.metadata.name,
    values,
    { Release, Capabilities: capabilitiesObject(options.capabilities) },
    all,
  );
  // The deepest files come first, so that a parent's definitions replace those of its subcharts.
  all.sort((a, b) => b.path.split('/').length - a.path.split('/').length || (a.path < b.path ? 1 : -1));
  const engine = new Engine(options);
  for (const { path, text } of all) {
    const parsed = engine.add(path, text);
    const parts = typeof parsed === 'string' ? parsed.split(': ') : undefined;
    if (parts) throw new HelmError(`parse error at (${parts[1]}): ${parts.at(-1)}`);
  }
  return all
    .filter(({ path }) => !baseName(path).startsWith('_'))
    .map(({ path, scope, basePath }) => {
      scope['Template'] = withType(VALUES_TYPE, { Name: path, BasePath: basePath });
      const { text, error } = withBudget(options.budget, () => engine.execute(path, scope));
      if (error !== undefined) throw new HelmError(executionError(error));
      return { path, text: withoutNoValue(text) };
    })
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
