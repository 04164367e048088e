/** Our message beside the cluster's, and the names behind the groups. */
import { CircleCheck, Info, List, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { keyOf } from '../../kube/json/value.ts';
import type { Explanation, Remedy } from '../../scheduling/explanation.ts';
import { type Assessment, commandOf } from '../../snapshot/pending.ts';
import { fitErrorOf } from '../../snapshot/recorded-message.ts';
import { nodeGroupsOf } from '../../snapshot/report.ts';
import { Button } from '../kit/button.tsx';
import { CopyButton } from '../kit/copy-button.tsx';
import { useText } from '../kit/i18n.ts';
import { Sheet } from '../kit/sheet.tsx';
import { chosenShell, ShellChoice } from './shell-choice.tsx';
import css from './snapshot.module.css';

const ICONS = { same: CircleCheck, different: TriangleAlert, unrecorded: Info, none: Info } as const;

interface MessageBarProps {
  readonly assessment: Assessment;
  readonly explanation: Explanation;
  readonly remedies: readonly Remedy[] | undefined;
  /** The one that is pointed at. */
  readonly remedy: Remedy | undefined;
}

function Message({ label, message }: { readonly label: string; readonly message: string }) {
  return (
    <p>
      <span>{label}</span>
      <code>
        {message.split(/(?<=[:,] )(\d+)(?= )/).map((part, i) => (i % 2 === 0 ? part : <b key={i}>{part}</b>))}
      </code>
    </p>
  );
}

function Details({ explanation, remedies = [] }: MessageBarProps) {
  const t = useText();
  const shell = chosenShell.use();
  return (
    <div className={css.details}>
      {nodeGroupsOf(explanation.nodes, t.say).map(({ count, nodes, obstacles }) => (
        <section key={nodes[0]}>
          <h3>{t('hands.nodes', { n: count })}</h3>
          {obstacles.map(({ detail }) => (
            <p key={detail}>{detail.replaceAll('`', '')}</p>
          ))}
          {obstacles.length === 0 && <p>{t('snapshot.noObstacle')}</p>}
          <ul>
            {nodes.map((name) => (
              <li key={name}>{name}</li>
            ))}
          </ul>
        </section>
      ))}
      {remedies
        .filter((one) => commandOf(one, shell))
        .map((one) => (
          <section key={one.id}>
            <h3>{one.changes.map(({ title }) => t.say(title)).join(' + ')}</h3>
            <div className={css.command}>
              <code>{commandOf(one, shell)}</code>
              <CopyButton text={commandOf(one, shell)} label={t('panels.copy')} />
            </div>
          </section>
        ))}
    </div>
  );
}

export function MessageBar(props: MessageBarProps) {
  const t = useText();
  const [isOpen, setOpen] = useState(false);
  const {
    assessment: { comparison, message, recorded },
    explanation,
    remedies,
    remedy,
  } = props;
  const shell = chosenShell.use();
  const command = remedy && commandOf(remedy, shell);
  const Icon = ICONS[comparison];
  const hasSeveral =
    message !== '' &&
    explanation.nodes.some(({ obstacles }) => new Set(obstacles.map(({ plugin }) => plugin)).size > 1);
  return (
    <footer className={css.messages} data-comparison={comparison}>
      <header>
        <h3>
          <Icon size={19} aria-hidden /> {t.say({ code: `snapshot.comparison.${comparison}` })}
        </h3>
        <span>
          {comparison === 'different' ? t('snapshot.whyDifferent') : hasSeveral && t('snapshot.firstFilter')}
        </span>
        {remedies?.some(({ commands }) => commands.length > 0) && <ShellChoice />}
        <Button icon={List} onClick={() => setOpen(true)}>
          {t('snapshot.details')}
        </Button>
      </header>
      {comparison !== 'none' && (
        <Message
          label={t('snapshot.computed')}
          message={
            fitErrorOf(message) ||
            t('snapshot.passes', { n: explanation.nodes.filter(({ score }) => score !== null).length })
          }
        />
      )}
      {recorded !== '' && comparison !== 'same' && (
        <Message label={t('snapshot.recorded')} message={fitErrorOf(recorded)} />
      )}
      {command && <pre>{`${shell === 'posix' ? '$' : 'PS>'} ${command}`}</pre>}
      <Sheet open={isOpen} onOpenChange={setOpen} place="right" title={keyOf(explanation.pod)}>
        <Details {...props} />
      </Sheet>
    </footer>
  );
}
