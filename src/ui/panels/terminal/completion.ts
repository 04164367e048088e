import { complete } from '../../../kube/cli/kubectl-grammar.ts';
import { isShellLine, SHELL_COMMANDS } from '../../../kube/cli/shell-commands.ts';
import type { InputLine } from './line-editor.ts';

/** What Tab may put in place of the word at the cursor. */
export interface Completion {
  /** The line with as much as all candidates agree on. */
  readonly line: InputLine;
  readonly candidates: readonly string[];
}

export const BUILT_INS = ['clear', 'help', 'redo', 'reset', 'undo'] as const;
export type BuiltIn = (typeof BUILT_INS)[number];

export function builtInOf(text: string): BuiltIn | undefined {
  return BUILT_INS.find((name) => name === text.trim());
}

/** The line as the cluster gets it: `get pods` and `k get pods` mean `kubectl get pods`; a line for the shell is left as it is. */
export function normalizeKubectlLine(text: string): string {
  const line = text.trim();
  const end = line.indexOf(' ');
  const first = end < 0 ? line : line.slice(0, end);
  if (first === 'kubectl' || isShellLine(line)) return line;
  if (first === 'k') return `kubectl${line.slice(1)}`;
  return `kubectl ${line}`;
}

/** Programs that people try here, each with what does the same in this terminal. */
const INSTEAD: Readonly<Record<string, string>> = {
  'docker ps': 'kubectl get pods',
  'docker run': 'kubectl run web --image=nginx',
  'docker logs': 'kubectl logs web',
  'docker images': 'kubectl describe node node-1',
  docker: 'kubectl get pods',
  podman: 'kubectl get pods',
  crictl: 'ssh node-1 crictl ps',
  ctr: 'ssh node-1 ctr -n k8s.io containers ls',
  systemctl: 'ssh node-1 systemctl status kubelet',
  journalctl: 'ssh node-1 systemctl status kubelet',
  nerdctl: 'kubectl get pods -o wide',
  helm: 'kubectl apply -f',
  minikube: 'kubectl get nodes',
  kind: 'kubectl get nodes',
  k3s: 'kubectl get nodes',
  kubeadm: 'kubectl get nodes',
  etcdctl: 'ssh cp-1 etcdctl member list',
  ls: 'ssh node-1 ls',
  ps: 'ssh node-1 ps aux',
  curl: 'kubectl get pods -o wide',
  ping: 'kubectl get pods -o wide',
  sudo: 'ssh node-1',
  man: 'help',
};

/** For a line that begins with a program that is not here: its name, and what to type in its place. */
export function suggestAlternative(text: string): { readonly name: string; readonly line: string } | null {
  const [name = '', verb = ''] = text.trim().split(/\s+/);
  const line = Object.hasOwn(INSTEAD, `${name} ${verb}`)
    ? INSTEAD[`${name} ${verb}`]
    : Object.hasOwn(INSTEAD, name)
      ? INSTEAD[name]
      : undefined;
  return line === undefined ? null : { name, line };
}

/** Candidates for the word that ends at the cursor. `objects` are the keys of the objects that exist at the playhead. */
export function completeLine(line: InputLine, objects: readonly string[]): Completion {
  const before = line.text.slice(0, line.cursor);
  const start = before.lastIndexOf(' ') + 1;
  const word = before.slice(start);
  const leading = before.trimStart();
  const names = [
    ...new Set([
      ...(/^ssh\s+\S*$/.test(leading)
        ? machineNames(objects, word)
        : complete(kubectlPrefix(leading), objects)),
      ...(start === before.length - leading.length ? firstWords(word) : []),
    ]),
  ].sort();
  if (names.length === 0) return { line, candidates: [] };
  const shared = sharedPrefix(names);
  const only = names.length === 1;
  const ending =
    only && !shared.endsWith('=') && !shared.endsWith('/') && line.text[line.cursor] !== ' ' ? ' ' : '';
  const grown = shared.length >= word.length ? shared : word;
  return {
    line: {
      text: before.slice(0, start) + grown + ending + line.text.slice(line.cursor),
      cursor: start + grown.length + ending.length,
    },
    candidates: only ? [] : names,
  };
}

/** Machines that are nodes. */
const machineNames = (objects: readonly string[], word: string): readonly string[] =>
  objects.flatMap((key) => {
    const name = key.startsWith('nodes/') ? key.slice('nodes/'.length) : '';
    return name !== '' && name.startsWith(word) ? [name] : [];
  });

/** The grammar wants the word kubectl in front. */
function kubectlPrefix(text: string): string {
  const first = text.split(' ', 1)[0] ?? '';
  if (first === 'kubectl' && text.includes(' ')) return text;
  if (first === 'k' && text.includes(' ')) return `kubectl${text.slice(1)}`;
  return `kubectl ${text}`;
}

function firstWords(word: string): readonly string[] {
  return word === ''
    ? []
    : [...BUILT_INS, ...SHELL_COMMANDS, 'kubectl'].filter((name) => name.startsWith(word) && name !== word);
}

function sharedPrefix(names: readonly string[]): string {
  let shared = names[0] ?? '';
  for (const name of names) {
    let at = 0;
    while (at < shared.length && shared[at] === name[at]) at += 1;
    shared = shared.slice(0, at);
  }
  return shared;
}
