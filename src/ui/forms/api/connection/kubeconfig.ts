/** The settings that kubectl takes from its kubeconfig file. */
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { stateOf } from '../../../../protocol/evidence.ts';
import { KUBECONFIG } from '../../../../protocol/kubeconfig.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { latestCommand } from '../../../trace/latest-command.ts';
import { bold, code, icon, QUIET, type Scale, word } from '../../../shapes/basics.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import { HIGHLIGHT } from '../../parts/marks.ts';
import { contextNamespaceOf } from '../kubectl-request.ts';
import type { Reading } from './declaration.ts';

export function kubeconfigBox(reading: Reading, { label, subject, gap }: Scale): Box {
  const [{ trace, us }, namespace] = [reading, contextNamespaceOf(reading)];
  const isOverridden = latestCommand(trace, us)?.programs.some(
    ({ command, flags }) =>
      command !== 'kubectl config set-context' && ('namespace' in flags || 'all-namespaces' in flags),
  );
  // Only a changed namespace is highlighted, unless a flag overrides it.
  const isUsed = namespace !== 'default' && !isOverridden;
  const line = (name: string, value: Box) =>
    row({ gap }, word(name, Math.max(13, label - 1), 'var(--t2)'), SPACER, value);
  return column(
    { id: 'kubeconfig', evidence: stateOf(KUBECTL), gap: 2, padding: gap, paint: sheetSurface(QUIET, 0.06) },
    row({ gap: 4 }, icon('file', label, 'var(--t2)'), bold('kubeconfig', label)),
    line('server', code(KUBECONFIG.server, Math.max(13, label - 1))),
    line('user', code(KUBECONFIG.user, Math.max(13, label - 1))),
    line(
      'namespace',
      row(
        { padding: [0, 4], ...(isUsed && { paint: HIGHLIGHT }), cue: 0.6 },
        code(elide(namespace, 12), Math.max(13, subject * 0.9)),
      ),
    ),
  );
}
