import { groupBy } from '../../base/collections/group-by.ts';
import { clickText } from '../../protocol/addons/dashboard.ts';
import type { Fault } from '../../protocol/fault.ts';
import { editorRequestText } from '../../protocol/terminal.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import type { Translate } from '../kit/i18n.ts';
import { describeFault } from '../narration/fault-labels.ts';
import type { Input } from '../session/input.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

const componentOf = (part: string): string => part.split('/')[0] ?? part;

/** The same fault on several replicas is named once: `etcd ×3 stopped`. */
function faultsLabel(faults: readonly Fault[], t: Translate, nameOf: (part: string) => string): string {
  const keyOf = (fault: Fault, i: number) =>
    'part' in fault ? `${fault.kind} ${componentOf(fault.part)}` : `${i}`;
  const groups = groupBy([...faults.entries()], ([i, fault]) => keyOf(fault, i));
  return [...groups.values()]
    .flatMap((group) => {
      const nameOfAll = (part: string) => `${componentOf(part)} ×${group.length}`;
      return group
        .slice(0, 1)
        .map(([, fault]) => t.say(describeFault(fault, group.length > 1 ? nameOfAll : nameOf)));
    })
    .join(', ');
}

/** A short description of any input. */
export function actionLabel(action: Input, t: Translate, nameOf: (part: string) => string): string {
  switch (action.kind) {
    case 'kubectl':
      return action.line;
    case 'editor':
      return editorRequestText(action);
    case 'download':
      return action.url;
    case 'http':
      return `${action.request.method} ${action.request.uri}`;
    case 'interrupt':
    case 'http-cancel':
      return '^C';
    case 'traffic':
      return `${action.traffic.perSecond}/s ${action.traffic.url}`;
    case 'dashboard':
      return clickText(action.click);
    case 'fault':
      return t.say(describeFault(action.fault, nameOf));
    case 'faults':
      return (
        faultsLabel(action.begin, t, nameOf) || t(action.heal.length > 1 ? 'fault.healAll' : 'fault.heal')
      );
    case 'heal':
      return t('fault.heal');
    case 'heal-all':
      return t('fault.healAll');
    default:
      return t(`storage.action.${action.kind}`, 'machine' in action ? { machine: action.machine } : {});
  }
}

/** A repair has only the ID of its fault, which the trace turns into a name. */
export function entryLabel({ action, atUs }: JournalEntry, trace: TraceWindow, t: Translate): string {
  const healed = action.kind === 'heal' && trace.faultsAt(atUs - 1).find(({ id }) => id === action.fault);
  if (!healed) return actionLabel(action, t, (part) => part);
  const { fault } = healed;
  if (fault.kind === 'stop' || fault.kind === 'crash') return t('fault.healed.stop', { part: fault.part });
  return fault.kind === 'power-off'
    ? t('fault.healed.power-off', { part: fault.machine })
    : t('fault.healed', { fault: t.say(describeFault(fault, (part) => part)) });
}
