/** What a step's evidence is about in the scene, so that the picture shows the things that the text describes. */
import { objectsMatching } from '../../lessons/format/condition.ts';
import type { Exhibit } from '../../protocol/step-view.ts';
import { latestCommandContaining } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { podsOf } from '../trace/pods-of.ts';
import { hasKubectlFailed, kubectlCallsOf } from '../trace/program-calls.ts';
import { relationsAt } from '../trace/relations-at.ts';

/** The kinds whose names a command or its output may mention, most specific first. */
const NAMED = ['pods/default/', 'nodes/', 'services/default/', 'deployments.apps/default/'] as const;
/** These have a shape of their own beside their Pods. */
const DRAWN = /^(?:services\/default|persistentvolumes|persistentvolumeclaims)\//;

/** An object that governs Pods is shown by them. Any other stands for itself. */
function withPods(trace: TraceWindow, us: number, key: string): readonly string[] {
  if (/^(?:pods|nodes|namespaces)\//.test(key)) return [key];
  const { index, relations } = relationsAt(trace, us);
  const pods = podsOf(key, index, relations);
  return pods.length === 0 || DRAWN.test(key) ? [key, ...pods] : pods;
}

function sourcesOfOutput(trace: TraceWindow, us: number, { of, marks }: Exhibit): readonly string[] {
  const command = latestCommandContaining(trace, us, of);
  if (command && kubectlCallsOf(command).some(hasKubectlFailed)) return ['kubectl', 'kube-apiserver'];
  const lines = command?.output.flatMap(({ text }) => text.split('\n')) ?? [];
  const marked = lines.filter((line) => marks.length === 0 || marks.some((mark) => line.includes(mark)));
  const words = new Set([command?.prompt.text ?? '', ...marked].flatMap((line) => line.split(/[^\w-]+/)));
  const named = NAMED.flatMap((prefix) => trace.objectsAt(us, prefix))
    .map(({ key }) => key)
    .filter((key) => words.has(key.slice(key.lastIndexOf('/') + 1)) && !key.endsWith('/kubernetes'));
  return named.length === 0 ? ['kubectl'] : named.flatMap((key) => withPods(trace, us, key));
}

/** In a quiz, an object stands for itself, because its Pods might give the answer away. */
export function exhibitSourcesOf(
  trace: TraceWindow,
  us: number,
  exhibit: Exhibit,
  isQuiz = false,
): readonly string[] {
  const { kind, of } = exhibit;
  if (kind === 'output') return sourcesOfOutput(trace, us, exhibit);
  // A manifest file belongs to kubectl, and a container's log to its Pod.
  if (!of.includes('/')) return ['kubectl'];
  const pattern = kind === 'logs' ? of.split('/').slice(0, 3).join('/') : of;
  const found = objectsMatching(trace, us, pattern);
  // What does not exist is missing from the nodes, or from etcd.
  if (found.length === 0) return [of.startsWith('pods/') ? 'nodes/*' : 'etcd'];
  const shown = kind === 'table' || of.startsWith('pods/') ? found : found.slice(0, 1);
  return shown.flatMap(({ key }) => (isQuiz ? [key] : withPods(trace, us, key)));
}
