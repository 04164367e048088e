import {
  Ban,
  CircleCheck,
  FileSearch,
  LogOut,
  type LucideIcon,
  Pencil,
  RotateCw,
  Scaling,
  ScanSearch,
  ScrollText,
  Terminal,
  Trash2,
  Undo2,
} from 'lucide-react';
import { Popover as Radix } from 'radix-ui';
import { useRef, useState } from 'react';
import type { KubeObject } from '../../../kube/json/value.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { Popover } from '../../kit/popover.tsx';
import { Tooltip } from '../../kit/tooltip.tsx';
import { useAtPlayhead, useSession } from '../../session/hooks.ts';
import { DecisionButton } from '../../widgets/decision-button.tsx';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { runInTerminal } from '../../widgets/kubectl/run-in-terminal.ts';
import { editObject } from '../../widgets/terminal-input/kubectl-edit.ts';
import css from './inspector.module.css';
import { actionsFor, type ObjectAction, replicasOf, scaleCommand } from './object-actions.ts';
import own from './object.module.css';

const ICONS: Readonly<Record<ObjectAction['id'], LucideIcon>> = {
  scale: Scaling,
  restart: RotateCw,
  undo: Undo2,
  logs: ScrollText,
  shell: Terminal,
  cordon: Ban,
  uncordon: CircleCheck,
  drain: LogOut,
  describe: FileSearch,
  edit: Pencil,
  delete: Trash2,
};

interface ObjectProps {
  readonly id: string;
  readonly object: KubeObject;
}

/** The usual operations on an object. Each shows its kubectl command and runs it in the terminal. */
export function ActionBar({ id, object }: ObjectProps) {
  const t = useText();
  const session = useSession();
  const actions = actionsFor(id, object).map((action) => ({
    ...action,
    title: t(`object.action.${action.id}`),
  }));
  const xray = useAtPlayhead((trace, us) => trace.dynamicComponents.addonInPod(id, us));
  return (
    <div className={`${css.buttons} ${own.actions}`}>
      {xray !== undefined && (
        <Button size="small" icon={ScanSearch} onClick={() => session.set({ xray })}>
          {t('inspector.xray')}
        </Button>
      )}
      <DecisionButton pod={id} size="small" />
      {actions.map(({ id: action, line, title }) =>
        action === 'scale' ? (
          <Popover
            key={action}
            label={title}
            trigger={
              <Button size="small" icon={ICONS.scale}>
                {title}
              </Button>
            }
          >
            <ScaleForm id={id} object={object} />
          </Popover>
        ) : (
          <Tooltip key={action} text={<span className="mono">{line}</span>}>
            <Button
              size="small"
              icon={ICONS[action]}
              onClick={() =>
                action === 'edit' ? editObject(session, id) : void runInTerminal(session, line)
              }
            >
              {title}
            </Button>
          </Tooltip>
        ),
      )}
      <CommandButton size="small" commands={actions} />
    </div>
  );
}

function ScaleForm({ id, object }: ObjectProps) {
  const t = useText();
  const session = useSession();
  const [replicas, setReplicas] = useState(String(replicasOf(object)));
  const close = useRef<HTMLButtonElement>(null);
  const line = scaleCommand(id, object, Number(replicas));
  return (
    <form
      className={own.scale}
      onSubmit={(event) => {
        event.preventDefault();
        void runInTerminal(session, line);
        close.current?.click();
      }}
    >
      <label>
        {t('object.action.replicas')}
        <input
          type="number"
          required
          min={0}
          value={replicas}
          onChange={(event) => setReplicas(event.target.value)}
        />
      </label>
      <Button type="submit">{t('object.action.scale')}</Button>
      <Radix.Close asChild>
        <Button ref={close} look="quiet">
          {t('object.action.cancel')}
        </Button>
      </Radix.Close>
      <code>{line}</code>
    </form>
  );
}
