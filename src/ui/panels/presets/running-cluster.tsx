import { RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { installablesOf } from './installable.ts';
import { nextMachineName, nodeMachines } from '../../widgets/objects/node-machines.ts';
import css from './presets.module.css';

/** What can be added to the cluster that is open and taken from it while it runs: each is an act like any other, and can be undone. */
export function RunningCluster() {
  const t = useText();
  const session = useSession();
  const roster = useSessionState((state) => state.roster);
  const machines = nodeMachines(roster);
  const next = nextMachineName(roster);
  const [chosen, setChosen] = useState('');
  const leaving = machines.includes(chosen) ? chosen : (machines.at(-1) ?? '');
  const deployments = new Set(useObjects('deployments.apps/').map(({ key }) => key));
  const installs = installablesOf((key) => deployments.has(key)).map(({ addOn, verb, line }) => ({
    line,
    title: t(`shell.running.${verb}`, { name: t(`shell.preset.${addOn}`) }),
  }));
  const leaveSheet = () => session.set({ overlay: null });
  const add = () => {
    leaveSheet();
    if (next !== undefined) void session.act({ kind: 'add-machine', machine: next });
  };
  const remove = () => {
    leaveSheet();
    void session.act({ kind: 'remove-machine', machine: leaving });
  };
  const reset = () => {
    leaveSheet();
    void session.reset();
  };
  const apply = (line: string) => {
    leaveSheet();
    void session.kubectl(line);
  };
  return (
    <section className={css.running} aria-label={t('shell.running')}>
      <h3>{t('shell.running')}</h3>
      {next !== undefined && (
        <div className={css.actions}>
          <Button size="small" look="fill" onClick={add}>
            {t('shell.running.addNode', { node: next })}
          </Button>
          <select
            aria-label={t('shell.running.node')}
            value={leaving}
            onChange={(event) => setChosen(event.target.value)}
          >
            {machines.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
          <Button size="small" look="fill" disabled={machines.length < 2} onClick={remove}>
            {t('shell.running.removeNode')}
          </Button>
        </div>
      )}
      <div className={css.actions}>
        {installs.map(({ title, line }) => (
          <Button key={line} size="small" look="fill" onClick={() => apply(line)}>
            {title}
          </Button>
        ))}
        <CommandButton size="small" commands={installs} />
        <Button size="small" look="fill" icon={RotateCcw} onClick={reset}>
          {t('shell.reset')}
        </Button>
      </div>
      <small>{t('shell.running.hint')}</small>
    </section>
  );
}
