/** Finds the commands that made checks pass. */
import type { Action } from '../../../protocol/action.ts';
import type { LabTask } from '../state/store.ts';

const KUBECTL_READ =
  /^(?:kubectl|k)\s+(?:(?:-n|--namespace)\s+\S+\s+|-\S+\s+)*(?:get|describe|logs|events|top|explain|wait|diff|api-\w+|version|auth can-i|rollout (?:status|history)|exec\s.*--\s+(?:curl|wget|nslookup|cat|ls|env|nc))\b/;
const SHELL_READ =
  /^(?:cat|ls|cd|pwd|echo|grep|head|tail|wc|jq|sort|curl|wget|sleep|watch|exit|journalctl|systemctl status|crictl (?:ps|logs|pods)|ssh \S+$)(?:\s|$)/;

const onlyReads = (line: string): boolean =>
  !/\s>/.test(line) &&
  line.split(/\|+|&&|;|\n/).every((part) => KUBECTL_READ.test(part.trim()) || SHELL_READ.test(part.trim()));

function mayChangeCluster(action: Action): boolean {
  if (action.kind === 'http') return action.request.method !== 'GET';
  return action.kind === 'kubectl' && !onlyReads(action.line);
}

/** How many checks each command made pass, by its instant. A check goes to the last change before it passed. */
export function checksByCommand(
  { attempt, passingSinceUs }: Pick<LabTask, 'attempt' | 'passingSinceUs'>,
  startUs: number,
): ReadonlyMap<number, number> {
  const changes = attempt.actions.filter(({ action }) => mayChangeCluster(action));
  const counts = new Map<number, number>();
  for (const sinceUs of Object.values(passingSinceUs).filter((us) => us > startUs)) {
    // A check sees the commands that were entered at its own instant.
    const cause = changes.findLast(({ atUs }) => atUs <= sinceUs);
    if (cause !== undefined) counts.set(cause.atUs, (counts.get(cause.atUs) ?? 0) + 1);
  }
  return counts;
}
