/** Tells kubectl's commands from the shell's, for a terminal in which the word `kubectl` may be omitted. */
import { ALIASES, COMMANDS } from './kubectl-grammar.ts';

/** The everyday commands, which Tab completes. The shell has more. */
export const SHELL_COMMANDS: readonly string[] =
  `alias apt-cache apt-get apt-mark awk base64 basename bash cat cd chmod column cp crictl ctr cut date
  diff dirname docker echo env etcdctl etcdutl exit export false find grep head helm history hostname iptables iptables-save ipvsadm
  journalctl jq k3d kind kubeadm kubectl ls minikube mkdir mv nano nft openssl orrery printf ps pwd rm scp sed seq sleep sort source ssh sudo systemctl tail tar tee
  timeout touch tr true unalias uniq unset vi vim watch wc which xargs yq`.split(/\s+/);

const OTHER_KUBECTL_COMMANDS = 'alpha help kuberc options plugin'.split(' ');

export function isKubectlCommand(word: string): boolean {
  const names = [...COMMANDS.map(({ name }) => name), ...Object.keys(ALIASES), ...OTHER_KUBECTL_COMMANDS];
  return names.some((name) => name.split(' ', 1)[0] === word);
}

/** The shell has these commands too. They are kubectl's only in the forms that match. */
const SHARED_NAMES: ReadonlyMap<string, RegExp> = new Map([
  ['cp', /\s[^\s-][^\s:]*:/],
  ['diff', /\s(?:-[fk]|--filename|--kustomize)\b/],
  ['kustomize', /^kustomize(?!\s+(?:build|cfg|completion|create|edit|fn|localize|version)(?:[\s|;&]|$))/],
  ['set', /^set\s+[a-z]/],
  ['wait', /^wait\s+(?:--|[a-z]|-[lfA])/],
]);

/** Whether a line is a kubectl command without the word `kubectl`, such as `get pods` or `-n shop get pods`. */
export function omitsKubectl(line: string): boolean {
  const text = line.trimStart();
  const [first = ''] = text.split(/[\s|;&]/, 1);
  if (first.startsWith('-')) return true;
  return (
    isKubectlCommand(first) && !/^\S+\s*\(\)/.test(text) && (SHARED_NAMES.get(first)?.test(text) ?? true)
  );
}
