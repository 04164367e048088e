/** Builds the fact that a line's exit code carries about the user's computer. */
import { commandOf } from '../../../../kube/cli/kubectl-grammar.ts';
import {
  type ChangedFile,
  type KubeconfigSummary,
  type LocalFact,
  withoutLogin,
} from '../../../../protocol/local-fact.ts';
import { HOME, isLabSession } from '../../../../protocol/terminal.ts';
import { inodeOf } from '../../../os/files/tree.ts';
import { listOfFlag, parseCommand, positionalArgs } from '../command-line.ts';
import { helmFactOf } from '../helm/helm.ts';
import { contextOf, fieldOf, globalFlagOf, KUBECONFIG_PATH } from '../kubeconfig.ts';
import { readLocalFile } from '../local-files.ts';
import type { DiskFiles, Kubeconfig, Shell } from '../types.ts';
import type { Draft } from './draft.ts';
import { loadFiles } from './load-kubeconfig.ts';
import type { Session } from './state.ts';

const FILES_MAX = 30;
const EXCERPTS_MAX = 2;
const LINES_MAX = 60;
const LETTERS_MAX = 120;
const ENTRIES_MAX = 30;
const CLIENT_STATE = [`${HOME}/.cache`, `${HOME}/.config`, '/tmp/kubectl-edit-'];

type CallFact = Omit<LocalFact, 'files'>;

/** Long runs of base64 may be keys or tokens. They are left out, without suggesting that the file masks them. */
function excerptOf(text: string): readonly string[] {
  const isManifest = /^[ "]*apiVersion"?:/m.test(text) && !/current-context|kind"?: *"?Config\b/.test(text);
  return (isManifest ? text.trimEnd().split('\n', LINES_MAX) : []).map((line) =>
    line
      .slice(0, 2 * LETTERS_MAX)
      .replace(/(?:eyJ|[A-Za-z\d+/]{40})[\w+/.=-]*/g, '…')
      .slice(0, LETTERS_MAX),
  );
}

function changedFilesOf({ image, layer }: DiskFiles, before: DiskFiles['layer']): readonly ChangedFile[] {
  const entryIn = (files: DiskFiles['layer'], path: string) =>
    (files.has(path) ? files.get(path) : image.get(path)) ?? undefined;
  let excerpts = 0;
  return [...new Set([...layer.keys(), ...before.keys()])].flatMap((path): readonly ChangedFile[] => {
    const [was, now] = [entryIn(before, path), entryIn(layer, path)];
    if (was === now || CLIENT_STATE.some((prefix) => path.startsWith(prefix))) return [];
    const { type, text } = inodeOf(now ?? was ?? '');
    const change = was === undefined ? 'created' : now === undefined ? 'removed' : 'changed';
    if (type === 'directory') return change === 'changed' ? [] : [{ path: `${path}/`, change, lines: [] }];
    excerpts += 1;
    return [{ path, change, lines: now !== undefined && excerpts <= EXCERPTS_MAX ? excerptOf(text) : [] }];
  });
}

const summaryOf = ({ currentContext, contexts, clusters, users }: Kubeconfig): KubeconfigSummary => ({
  current: currentContext,
  contexts: contexts.slice(0, ENTRIES_MAX).map((one) => [one.name, one.cluster, one.user, one.namespace]),
  clusters: clusters.slice(0, ENTRIES_MAX).map((one) => [one.name, withoutLogin(fieldOf(one, 'server'))]),
  users: users.slice(0, ENTRIES_MAX).map(({ name, fields }) => [name, Object.keys(fields).join(', ')]),
});

function kubectlFactOf(draft: Draft, { words, environment: { kubeconfig, source } }: Shell): CallFact {
  const context = globalFlagOf(words, 'context') || kubeconfig.currentContext;
  const isConfig = commandOf(positionalArgs(words))?.name.startsWith('config ');
  if (!isConfig && contextOf(words, kubeconfig) !== undefined) return {};
  const paths = source.files.map(({ path }) => path);
  return {
    kubeconfig: {
      path: paths[0] ?? KUBECONFIG_PATH,
      context,
      before: summaryOf(kubeconfig),
      after: summaryOf(paths.length > 0 ? loadFiles(draft, source.machine, paths).kubeconfig : kubeconfig),
    },
  };
}

function inputsOf(shell: Shell): NonNullable<LocalFact['inputs']> {
  const line = parseCommand(shell.words);
  return (typeof line === 'object' ? listOfFlag(line, 'filename') : [])
    .slice(0, EXCERPTS_MAX)
    .map((path) => ({ path: withoutLogin(path), lines: excerptOf(readLocalFile(shell, path) ?? '') }));
}

function callFactOf(draft: Draft, { client }: Session, hasFailed: boolean): CallFact {
  if (client === undefined) return {};
  const { name, invocation } = client;
  const disk = draft.state.disks.get(invocation.machine) ?? invocation.disk;
  if (name === 'helm') return helmFactOf(invocation, disk);
  return { ...kubectlFactOf(draft, invocation), ...(hasFailed && { inputs: inputsOf(invocation) }) };
}

export function localFactOf(draft: Draft, session: Session, code: number): LocalFact | undefined {
  const { id, client, firstWrite } = session;
  if (isLabSession(id) || (client === undefined && firstWrite === undefined)) return undefined;
  const disk = firstWrite && draft.state.disks.get(firstWrite.machine);
  const call = callFactOf(draft, session, code !== 0);
  const files = (firstWrite && disk ? changedFilesOf(disk, firstWrite.layer) : []).filter(
    ({ path }) => path !== call.kubeconfig?.path,
  );
  const depthOf = ({ path }: ChangedFile) => path.split('/').length;
  return { ...call, files: files.toSorted((a, b) => depthOf(a) - depthOf(b)).slice(0, FILES_MAX) };
}
