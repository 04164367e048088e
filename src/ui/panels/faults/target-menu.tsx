import { Ellipsis } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandFold } from '../../widgets/kubectl/command-button.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Selection } from '../../session/state.ts';
import { openSsh, sshCommand, sshMachineOf } from '../commands/ssh.ts';
import type { FaultOption } from './fault-option.ts';
import { applyFaultOption, FaultOptionGroup } from './fault-options.tsx';
import { faultGroups } from './fault-targets.ts';
import css from './faults.module.css';
import { useFaultContext } from './use-fault-context.ts';
import { commandsOf } from '../../widgets/kubectl/command.ts';

/** What breaks is looked at from within its machine, too. */
const terminalOption = (machine: string): FaultOption => ({
  id: 'terminal',
  kind: 'kubectl',
  label: { code: 'terminal.on', params: { name: machine } },
  hint: { code: 'fault.hint.kubectl', params: { line: sshCommand(machine) } },
  action: null,
});

/** A node offers the faults of all its programs. A menu that long starts with only its first groups. */
const OPTIONS_MAX = 40;
const FIRST_GROUPS = 2;

interface TargetMenuProps {
  readonly target: Selection;
  readonly onDone: () => void;
}

/** The menu of one thing. */
export function TargetMenu({ target, onDone }: TargetMenuProps) {
  const t = useText();
  const session = useSession();
  const scene = useFaultContext();
  const box = useRef<HTMLDivElement>(null);
  const groups = faultGroups(target, scene);
  const [unfolded, setUnfolded] = useState<string>();
  const isLong = groups.flatMap(({ options }) => options).length > OPTIONS_MAX;
  const shown = isLong && unfolded !== target.id ? groups.slice(0, FIRST_GROUPS) : groups;
  const unfold = () => {
    flushSync(() => setUnfolded(target.id));
    box.current
      ?.querySelectorAll('[role="menu"] > [role="group"]')
      [FIRST_GROUPS]?.querySelector('button')
      ?.focus();
  };
  const machine = sshMachineOf(target, scene.roster);
  useEffect(() => {
    const frame = requestAnimationFrame(() => box.current?.querySelector<HTMLElement>('button')?.focus());
    return () => cancelAnimationFrame(frame);
  }, [target]);
  return (
    <div ref={box}>
      <PassedMessage target={target} onDone={onDone} />
      <CommandFold
        commands={groups.flatMap(({ options }) =>
          options.flatMap(({ action, label }) => commandsOf([action], t.say(label))),
        )}
      />
      {groups.length === 0 ? (
        <p className={css.nothing}>{t('fault.menu.none')}</p>
      ) : (
        <div
          className={css.menu}
          role="menu"
          tabIndex={-1}
          aria-label={t('fault.how')}
          onKeyDown={(event) => moveFocus(event, event.currentTarget)}
        >
          {shown.map((group) => (
            <FaultOptionGroup
              key={group.id}
              title={t.say(group.title)}
              options={group.options}
              onChoose={(option) => {
                onDone();
                applyFaultOption(session, option);
              }}
            />
          ))}
          {shown.length < groups.length && (
            <button type="button" role="menuitem" className={css.option} onClick={unfold}>
              <Ellipsis size={16} strokeWidth={1.75} aria-hidden />
              <span className={css.optionName}>{t('fault.menu.more')}</span>
            </button>
          )}
          {machine !== '' && (
            <FaultOptionGroup
              title={t('shell.tab.terminal')}
              options={[terminalOption(machine)]}
              onChoose={() => {
                onDone();
                openSsh(session, machine);
              }}
            />
          )}
        </div>
      )}
    </div>
  );
}

/** A message can only be broken while it is on its way: offers to go there. */
function PassedMessage({ target, onDone }: { readonly target: Selection; readonly onDone: () => void }) {
  const t = useText();
  const session = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const hop =
    target.kind === 'hop' || target.kind === 'event' ? session.trace.hopById(Number(target.id)) : undefined;
  if (hop === undefined || (us >= hop.atUs && us < hop.dueAtUs)) return null;
  const goThere = () => {
    onDone();
    session.playhead.pause();
    session.playhead.seek(hop.atUs + Math.floor((hop.dueAtUs - hop.atUs) / 2));
    session.openFaultMenu({ kind: 'hop', id: target.id }, window.innerWidth / 3, window.innerHeight / 4);
  };
  return (
    <div className={css.passed}>
      <p>{t('fault.menu.passed')}</p>
      <Button size="small" onClick={goThere}>
        {t('fault.menu.goThere')}
      </Button>
    </div>
  );
}

/** Up and down go through the lines, Home and End to the first and last; a text field keeps Home and End for itself. */
export function moveFocus(
  event: Pick<KeyboardEvent, 'key' | 'preventDefault' | 'stopPropagation'>,
  box: HTMLElement,
): void {
  const buttons = [...box.querySelectorAll<HTMLElement>('button')];
  const at = buttons.indexOf(document.activeElement as HTMLElement);
  const inText = document.activeElement instanceof HTMLInputElement;
  const to = inText
    ? { ArrowDown: 0, ArrowUp: buttons.length - 1 }[event.key]
    : { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (to === undefined || buttons.length === 0) return;
  event.preventDefault();
  event.stopPropagation();
  buttons[(to + buttons.length) % buttons.length]?.focus();
}
