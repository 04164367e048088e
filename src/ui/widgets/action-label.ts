import { clickText } from '../../protocol/addons/dashboard.ts';
import { editorRequestText } from '../../protocol/terminal.ts';
import type { Translate } from '../kit/i18n.ts';
import { describeFault } from '../narration/fault-labels.ts';
import type { Input } from '../session/input.ts';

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
      return action.begin.map((fault) => t.say(describeFault(fault, nameOf))).join(', ') || t('fault.heal');
    case 'heal':
      return t('fault.heal');
    case 'heal-all':
      return t('fault.healAll');
    default:
      return t(`storage.action.${action.kind}`, 'machine' in action ? { machine: action.machine } : {});
  }
}
