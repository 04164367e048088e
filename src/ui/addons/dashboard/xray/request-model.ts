/** The request behind the latest click, with the kubectl command that would send the same. */
import { readClick } from '../../../../protocol/addons/dashboard.ts';
import { type ProxiedClick, proxiedClickAt } from '../../../trace/api-requests/dashboard-click.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { kubectlEquivalent } from '../panel/kubectl-equivalents.ts';

export interface ClickRequest extends ProxiedClick {
  readonly kubectl: string;
}

function kubectlOf(line: string): string {
  const click = readClick(line);
  if (click?.do === 'sign-in') return 'kubectl auth can-i --list';
  // The line has neither an edit's patch nor a shell's command.
  return click === undefined || click.do === 'edit' || click.do === 'exec' ? '' : kubectlEquivalent(click);
}

export function clickRequestAt(trace: TraceWindow, us: number): ClickRequest | null {
  const request = proxiedClickAt(trace, us);
  return request && { ...request, kubectl: kubectlOf(request.click) };
}
