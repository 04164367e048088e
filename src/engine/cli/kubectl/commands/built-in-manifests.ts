/** Commands whose URL stands for a built-in manifest of an add-on. */
import type { KubeList, KubeObject } from '../../../../kube/json/value.ts';
import { addOnAtUrl, MANIFEST_URLS } from '../../../../protocol/addons/release-manifests.ts';
import { type CommandLine, listOfFlag } from '../command-line.ts';
import { dryRunOf } from '../output.ts';
import { print, printNotice, sleep } from '../script.ts';
import type { Script, Shell } from '../types.ts';

/** Time for a new CustomResourceDefinition to be established. */
const ESTABLISH_IN_US = 1_000_000;

/** Undefined if the manifest has no object of a kind that it defines. */
function split(text = ''): { readonly first: string; readonly second: string } | undefined {
  if (!text.startsWith('{"apiVersion":"v1","kind":"List"')) return undefined;
  const list = JSON.parse(text) as KubeList<KubeObject>;
  const kinds = list.items.flatMap(({ kind, spec }) =>
    kind === 'CustomResourceDefinition' ? [(spec as { names: { kind: string } }).names.kind] : [],
  );
  const part = (isCustom: boolean) =>
    JSON.stringify({ ...list, items: list.items.filter(({ kind }) => kinds.includes(kind) === isCustom) });
  return list.items.some(({ kind }) => kinds.includes(kind))
    ? { first: part(false), second: part(true) }
    : undefined;
}

/**
 * A built-in manifest may define a kind and also use it, which kubectl cannot apply at once. The real ones are
 * published as two files, so these are used in two steps.
 */
function* inTwoSteps(
  line: CommandLine,
  shell: Shell,
  command: (line: CommandLine, shell: Shell) => Script,
): Script {
  const { name } = line.command;
  const parts = (['apply', 'create', 'delete'].includes(name) ? listOfFlag(line, 'filename') : []).flatMap(
    (url) => {
      const both = addOnAtUrl(url) === undefined ? undefined : split(shell.files[url]);
      return both === undefined ? [] : [{ url, ...both }];
    },
  );
  if (parts.length === 0) return yield* command(line, shell);
  const filesOf = (step: 'first' | 'second') => ({
    ...shell.files,
    ...Object.fromEntries(parts.map((part) => [part.url, part[step]])),
  });
  const code = yield* command(line, { ...shell, files: filesOf('first') });
  // Deleting a definition deletes its objects, and a dry run defines nothing.
  if (name === 'delete' || dryRunOf(line) !== 'none' || code !== 0) return code;
  yield* sleep(ESTABLISH_IN_US);
  const flags = new Map(line.flags).set(
    'filename',
    parts.map(({ url }) => url),
  );
  return yield* command({ ...line, flags }, { ...shell, files: filesOf('second'), discovered: false });
}

/** Any release or provider of an add-on installs the one that the model has. */
function substitutionNoticeOf(url: string): string {
  const own = MANIFEST_URLS.find(({ addOn }) => addOn === addOnAtUrl(url))?.url ?? url;
  return own === url
    ? ''
    : `kube-orrery: the manifest at this URL is not simulated. The built-in one is used instead, so objects and Service types may differ from your instructions. It models ${own}`;
}

const EXISTS = /missing the kubectl\.kubernetes\.io\/last-applied-configuration|\(AlreadyExists\)/;
const INSTALLED =
  'kube-orrery: this cluster already had the add-on, which explains the messages above. You can go on to the next step.';

export function* withBuiltInManifests(
  line: CommandLine,
  shell: Shell,
  command: (line: CommandLine, shell: Shell) => Script,
): Script {
  const script = inTwoSteps(line, shell, command);
  const files = ['apply', 'create'].includes(line.command.name) ? listOfFlag(line, 'filename') : [];
  if (files.length === 0 || files.some((url) => addOnAtUrl(url) === undefined)) return yield* script;
  let existing = 0;
  let step = script.next();
  for (; !step.done; step = script.next(yield step.value))
    if (step.value.do === 'print') existing += step.value.text.split(EXISTS).length - 1;
  for (const url of files) yield* printNotice(substitutionNoticeOf(url));
  // One object may be only a namespace that the user created first.
  if (existing > 1) yield* print(INSTALLED, 'stderr');
  return step.value;
}
