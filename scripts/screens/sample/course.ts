/** Turns a course's documents into commands that have their files and the commands before them. */
import { posix } from 'node:path';
import { HOME } from '../../../src/protocol/terminal.ts';
import { byDistanceFrom, type Checkout, findPath, solved } from './checkout.ts';
import { hasPlaceholder, type Item, itemsOf, variablesSetBy } from './markdown.ts';

export interface Line {
  readonly text: string;
  /** By the names that the line uses. They are read on demand. */
  readonly files: () => Readonly<Record<string, string>>;
}

export interface CourseCommand extends Line {
  readonly course: Course;
  readonly document: string;
  /** The earlier lines of its document that change something. */
  readonly setup: readonly Line[];
}

export interface Course {
  readonly checkout: Checkout;
  readonly commands: readonly CourseCommand[];
}

/** One document can be a whole book. */
const SETUP_MAX = 30;
const FOLDER_FILES_MAX = 100;

const CHANGING_VERB =
  /^(?:apply|create|run|expose|scale|autoscale|label|annotate|set|patch|replace|delete|taint|(?:un)?cordon|drain|certificate|rollout (?:undo|restart|pause|resume)|config set-(?:context|credentials)|(?:un)?install|upgrade|rollback|repo add|pull)\b/;
/** The first leaves nothing behind, and the second switches to credentials that only the author has. */
const NO_SETUP = / --rm\b| --current\b.* --user\b/;

/** What follows `kubectl` or `helm` and their leading flags, for each of them in the line. */
export const invocationsOf = (text: string): readonly string[] =>
  [
    ...text.matchAll(
      /(?<=^|[|&;] *)(?:kubectl|helm)(?: +(?:-n|--namespace|--context) +\S+| +-\S+)* +([^|&;\n]*)/g,
    ),
  ].map(([, rest = '']) => rest);

const writtenBy = (text: string): readonly string[] =>
  [...(text.split('\n')[0] ?? '').matchAll(/(?: >>? *| -out +| tee +)([\w~.][\w./-]*)/g)].map(
    ([, name = '']) => name,
  );

function changesState(text: string): boolean {
  const invocations = invocationsOf(text);
  const isChanging = invocations.length === 0 || invocations.some((one) => CHANGING_VERB.test(one));
  return (isChanging || writtenBy(text).length > 0) && !NO_SETUP.test(text);
}

/** The words of a line that may name a file or a folder. */
const pathsIn = (text: string): readonly string[] =>
  (text.split('\n')[0] ?? '').split(/\s+/).flatMap((word, i, words) => {
    const path = word.replaceAll(/^-[\w-]+=(?:[\w.-]+=)?|^-f|["']/g, '');
    const isPath = /[./]/.test(path) || /^-[fk]$/.test(words[i - 1] ?? '') || (words[0] === 'helm' && i > 1);
    return isPath && /^[\w~./]/.test(path) ? [path] : [];
  });

/** What a reader knows at one point of a document. */
interface Reading {
  readonly document: string;
  /** The checkout's folder that the reader was last sent to. */
  readonly folder: string | undefined;
  readonly manifests: readonly Extract<Item, { kind: 'manifest' }>[];
  /** Files that earlier commands wrote. */
  readonly written: readonly string[];
}

function filesAt(checkout: Checkout, path: string, name: string): readonly (readonly [string, string])[] {
  const below = checkout.paths.filter((one) => one === path || one.startsWith(`${path}/`));
  return (below.length > FOLDER_FILES_MAX ? [] : below)
    .map((one) => [name.replace(/\/$/, '') + one.slice(path.length), checkout.read(one)] as const)
    .filter(([, text]) => !text.includes('\0'));
}

function filesOf(checkout: Checkout, text: string, reading: Reading): Readonly<Record<string, string>> {
  const { document, folder, manifests, written } = reading;
  const entries = pathsIn(text)
    .filter((word) => ![...written, ...writtenBy(text)].includes(word))
    .flatMap((word) => {
      const name = word.replace(/^~/, HOME);
      const titled = manifests.findLast((manifest) => manifest.name === posix.basename(word));
      if (titled) return [[name, titled.text] as const];
      const path = /^\.\/?$/.test(word)
        ? (folder ?? posix.dirname(document))
        : findPath(checkout, word, `${folder ?? document}/`);
      if (path !== undefined) return filesAt(checkout, path, name);
      // The reader was told to save the last manifest under this name.
      const last = manifests.at(-1);
      return last && /^[^:]*\.ya?ml$/.test(word) && text.startsWith('kubectl')
        ? [[name, last.text] as const]
        : [];
    });
  return Object.fromEntries(entries);
}

/** A manifest that is nowhere in the course, such as `my-file.yaml`, is a placeholder too. */
function lacksManifest(checkout: Checkout, text: string, reading: Reading): boolean {
  const [, name] =
    /^kubectl .*\b(?:apply|create|replace|delete)\b.* -[fk] +([\w~.][^\s:]*)(?:\s|$)/.exec(text) ?? [];
  return (
    name !== undefined &&
    !reading.written.includes(name) &&
    Object.keys(filesOf(checkout, text, reading)).length === 0
  );
}

function folderNamed(checkout: Checkout, written: string, { folder, document }: Reading): string | undefined {
  const path = findPath(checkout, written, `${folder ?? document}/`);
  return path === undefined || checkout.paths.includes(path) ? undefined : path;
}

function commandsOf(course: Course, document: string): readonly CourseCommand[] {
  const { checkout } = course;
  const commands: CourseCommand[] = [];
  const setup: Line[] = [];
  const variables = new Set<string>();
  let reading: Reading = { document, folder: undefined, manifests: [], written: [] };
  for (const item of itemsOf(checkout.read(document))) {
    const { kind, text } = item;
    if (kind === 'manifest') reading = { ...reading, manifests: [...reading.manifests, item] };
    if (kind === 'path')
      reading = { ...reading, folder: folderNamed(checkout, text, reading) ?? reading.folder };
    if (kind !== 'command' || hasPlaceholder(text, variables) || lacksManifest(checkout, text, reading))
      continue;
    const [, target] = /^cd +(\S+)$/.exec(text) ?? [];
    if (target !== undefined) {
      reading = { ...reading, folder: folderNamed(checkout, target, reading) };
      setup.push({ text: `mkdir -p ${target} && ${text}`, files: () => ({}) });
      continue;
    }
    const here = reading;
    const line = { text, files: () => filesOf(checkout, text, here) };
    if (/^(?:kubectl|helm|cat .*\| *kubectl) /.test(text))
      commands.push({ ...line, course, document, setup: setup.slice(-SETUP_MAX) });
    if (changesState(text)) setup.push(line);
    for (const name of variablesSetBy(text)) variables.add(name);
    reading = { ...reading, written: [...reading.written, ...writtenBy(text)] };
  }
  return commands;
}

export function readCourse(checkout: Checkout): Course {
  const commands: CourseCommand[] = [];
  const course = { checkout, commands };
  // The README of a Helm chart is not the course's own text.
  const charts = checkout.paths.flatMap((path) => /^.+\/(?=Chart\.yaml$)/.exec(path)?.[0] ?? []);
  for (const path of checkout.paths)
    if (path.endsWith('.md') && !charts.some((chart) => path.startsWith(chart)))
      commands.push(...commandsOf(course, path));
  return course;
}

/** `resource` is in the plural, as in the API's errors. */
const isKindOf = (kind: string, resource: string): boolean =>
  kind.length > 2 && resource.startsWith(kind.toLowerCase().slice(0, -1));

const defines = (manifests: string, resource: string, name: string): boolean =>
  manifests
    .split(/^---/m)
    .some(
      (manifest) =>
        isKindOf(/^kind: *(\w+)/m.exec(manifest)?.[1] ?? '', resource) &&
        /^metadata:[^]*?^ {2}name: *["']?([\w.-]+)/m.exec(manifest)?.[1] === name,
    );

function creates(text: string, resource: string, name: string): boolean {
  const [verb, first = '', second] = invocationsOf(text)[0]?.split(/[\s/]+/) ?? [];
  if (/--dry-run|--rm|\$/.test(text)) return false;
  if (verb === 'run') return resource === 'pods' && first === name;
  return (
    second === name &&
    (verb === 'expose' ? resource === 'services' : verb === 'create' && isKindOf(first, resource))
  );
}

/** A line that creates an object which the document takes for granted, from the nearest manifest or another chapter. */
export function lineCreating(
  { course, document }: CourseCommand,
  resource: string,
  name: string,
): Line | undefined {
  const { checkout, commands } = course;
  const path = checkout.paths
    .filter((one) => /\.ya?ml$/.test(one) && solved(checkout, one) === one)
    .toSorted(byDistanceFrom(document))
    .find((one) => defines(checkout.read(one), resource, name));
  if (path === undefined) return commands.find(({ text }) => creates(text, resource, name));
  const file = `/tmp/${path}`;
  return { text: `kubectl apply -f ${file}`, files: () => ({ [file]: checkout.read(path) }) };
}
