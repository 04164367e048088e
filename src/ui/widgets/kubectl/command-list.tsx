import { resourcesOfDefinition } from '../../../kube/schema/custom-resources/custom-resources.ts';
import type { Definition } from '../../../kube/schema/custom-resources/definition.ts';
import { CopyButton } from '../../kit/copy-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { commandForCluster } from '../../trace/clusters/cluster-lens.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './command-list.module.css';
import { apiCallsOfCommand } from './command-calls.ts';
import type { Command } from './command.ts';
import './texts.ts';
import { useContextNamespace } from './use-context-namespace.ts';

const DEFINITIONS = 'customresourcedefinitions.apiextensions.k8s.io/';

/** Each line as it would run at the playhead, the files that it names, and what it asks of kube-apiserver. */
export function CommandList({ commands }: { readonly commands: readonly Command[] }) {
  const t = useText();
  return (
    <div className={css.list}>
      {commands.map((command, i) => (
        <div key={`${i} ${command.line}`} className={css.command}>
          {command.title !== undefined && command.title !== commands[i - 1]?.title && <b>{command.title}</b>}
          <CommandDetails command={command} />
        </div>
      ))}
      {commands.some(({ line }) => line.startsWith('kubectl')) && <p>{t('command.all')}</p>}
    </div>
  );
}

/** Wraps between its pieces only: a browser would tear a flag from its hyphens, and an address anywhere. */
function Pieces({ text, at }: { readonly text: string; readonly at: RegExp }) {
  return (
    <bdi>
      {text.split(at).map((piece, i) => (
        <span key={`${i} ${piece}`} className={css.piece}>
          {piece}
        </span>
      ))}
    </bdi>
  );
}

function CommandDetails({ command }: { readonly command: Command }) {
  const t = useText();
  const { trace, playhead } = useSession();
  const line = useSessionState(({ cluster }) =>
    commandForCluster(command.isAsIs ? '' : cluster, command.line),
  );
  const namespace = useContextNamespace() || 'default';
  const { files = {} } = command;
  const exists = (key: string) => trace.objectAt(key, playhead.us) !== undefined;
  const customs = trace
    .objectsAt(playhead.us, DEFINITIONS)
    .flatMap(({ object }) => resourcesOfDefinition(object as Definition));
  const calls = apiCallsOfCommand(line, { files, exists, customs, namespace }).map(
    ({ verb, path }) => `${verb} ${path}`,
  );
  return (
    <>
      <div className={`${css.row} ${css.line}`}>
        <code>
          $ <Pieces text={line} at={/(?<= )/} />
        </code>
        <CopyButton text={line} label={t('panels.copy')} />
      </div>
      {Object.entries(files).map(([name, text]) => (
        <div key={name} className={css.row}>
          <details>
            <summary>{name}</summary>
            <pre>{text}</pre>
          </details>
          <CopyButton text={text} label={t('command.copyFile', { name })} />
        </div>
      ))}
      {calls.length > 0 && (
        <div className={css.row}>
          <ul aria-label={t('command.calls')}>
            {calls.map((call, i) => (
              <li key={`${i} ${call}`}>
                <Pieces text={call} at={/(?=[/?&])/} />
              </li>
            ))}
          </ul>
          <CopyButton text={calls.join('\n')} label={t('command.copyCalls')} />
        </div>
      )}
      {line.startsWith('ssh ') && <p>{t('command.ssh')}</p>}
    </>
  );
}
