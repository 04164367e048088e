import {
  ChevronDown,
  FileSearch,
  type LucideIcon,
  Pencil,
  RotateCw,
  ScanSearch,
  ScrollText,
  Terminal,
  Trash2,
} from 'lucide-react';
import { withDefaultNamespace } from '../../../kube/cli/default-namespace.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu } from '../../kit/menu.tsx';
import { Tooltip } from '../../kit/tooltip.tsx';
import { ActionsButton } from '../../hands-on/menus/actions-menu.tsx';
import { FormButtons } from '../../hands-on/menus/form-items.tsx';
import { hasActions } from '../../canvas/input/open-menu.ts';
import { WhyPendingButton } from '../../hands-on/pending/why-pending-button.tsx';
import { setInside } from '../../session/change-canvas.ts';
import { useAtPlayhead, useSession, usePermits } from '../../session/hooks.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { runInTerminal } from '../../widgets/kubectl/run-in-terminal.ts';
import { editObject } from '../../widgets/terminal-input/kubectl-edit.ts';
import css from './inspector.module.css';
import { actionsFor, type ObjectAction } from './object-actions.ts';
import own from './object.module.css';
import { useContextNamespace } from '../../widgets/kubectl/use-context-namespace.ts';

const ICONS: Readonly<Record<ObjectAction['id'], LucideIcon>> = {
  restart: RotateCw,

  logs: ScrollText,
  shell: Terminal,

  describe: FileSearch,
  edit: Pencil,
  delete: Trash2,
};

interface ObjectProps {
  readonly id: string;
  readonly object: KubeObject;
}

function useCommands({ id, object }: ObjectProps) {
  const t = useText();
  const session = useSession();
  const hasMenu = usePermits('anyAction') && hasActions(id);
  const contextNamespace = useContextNamespace();
  const actions = actionsFor(id, object, hasMenu).map((action) => {
    const line = withDefaultNamespace(action.line, contextNamespace);
    return {
      id: action.id,
      line,
      title: t(`object.action.${action.id}`),
      run: () => (action.id === 'edit' ? editObject(session, id) : void runInTerminal(session, line)),
    };
  });
  return { hasMenu, actions };
}

/** The menu that a Pod, a node or an app has on the scene. For other objects, it has their commands. */
export function ActionsMenuButton(props: ObjectProps) {
  const t = useText();
  const { hasMenu, actions } = useCommands(props);
  if (hasMenu) return <ActionsButton subject={props.id} size="medium" />;
  const lines = actions.map(
    ({ id, title, run }) => ({ kind: 'item', id, label: title, icon: ICONS[id], onSelect: run }) as const,
  );
  return (
    <Menu label={t('hands.actions')} side="top" lines={lines}>
      <Button icon={ChevronDown}>{t('hands.actions')}</Button>
    </Menu>
  );
}

/** The usual operations on an object. Each shows its kubectl command and runs it in the terminal. */
export function ActionBar({ id, object }: ObjectProps) {
  const t = useText();
  const session = useSession();
  const { actions } = useCommands({ id, object });
  const xray = useAtPlayhead((trace, us) => trace.dynamicComponents.addonInPod(id, us));
  return (
    <div className={`${css.buttons} ${own.actions}`}>
      {xray !== undefined && (
        <Button size="small" icon={ScanSearch} onClick={() => setInside(session, { part: xray })}>
          {t('inspector.xray')}
        </Button>
      )}
      {!hasActions(id) && <FormButtons subject={id} />}
      <WhyPendingButton pod={id} />
      {actions.map(({ id: action, line, title, run }) => (
        <Tooltip key={action} text={line} isCode>
          <Button size="small" icon={ICONS[action]} onClick={run}>
            {title}
          </Button>
        </Tooltip>
      ))}
      <CommandButton size="small" commands={actions} />
    </div>
  );
}
